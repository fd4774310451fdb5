#pragma once

#include "stage/model/sim.hpp"

namespace microsims::clocks_sim {

Released released();

}  // namespace microsims::clocks_sim
