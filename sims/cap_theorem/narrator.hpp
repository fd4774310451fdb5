#pragma once

#include "stage/model/narrator.hpp"

namespace microsims::cap_sim {

const Narrator& narrator();

}  // namespace microsims::cap_sim
