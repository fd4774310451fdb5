#pragma once

#include "stage/model/sim.hpp"

namespace microsims::repair_sim {

Released released();

}  // namespace microsims::repair_sim
