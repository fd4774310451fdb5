#pragma once

#include "stage/model/narrator.hpp"

namespace microsims::lock_sim {

const Narrator& narrator();

}  // namespace microsims::lock_sim
