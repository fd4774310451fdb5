#pragma once

#include "stage/model/sim.hpp"

namespace microsims::cap_sim {

Released released();

}  // namespace microsims::cap_sim
