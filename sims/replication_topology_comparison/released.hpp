#pragma once
// What only the links and embeds of earlier releases need.

#include "stage/model/sim.hpp"

namespace microsims::topology_sim {

Released released();

}  // namespace microsims::topology_sim
