#pragma once

#include "stage/model/sim.hpp"

namespace microsims::replica_sim {

Released released();

}  // namespace microsims::replica_sim
