#pragma once

#include "stage/model/sim.hpp"

namespace microsims::paxos_sim {

Released released();

}  // namespace microsims::paxos_sim
