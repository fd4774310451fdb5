#pragma once

#include "stage/model/sim.hpp"

namespace microsims::gossip_sim {

Released released();

}  // namespace microsims::gossip_sim
