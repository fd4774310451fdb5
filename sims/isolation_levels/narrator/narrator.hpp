#pragma once

#include "stage/model/narrator.hpp"

namespace microsims::isolation_levels_sim {

const Narrator& narrator();

}  // namespace microsims::isolation_levels_sim
