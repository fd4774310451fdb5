#pragma once

#include "stage/model/narrator.hpp"

namespace microsims::sharding_sim {

const Narrator& narrator();

}  // namespace microsims::sharding_sim
