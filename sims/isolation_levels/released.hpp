#pragma once

#include "stage/model/sim.hpp"

namespace microsims::isolation_levels_sim {

Released released();

}  // namespace microsims::isolation_levels_sim
