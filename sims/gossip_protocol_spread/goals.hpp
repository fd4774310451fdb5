#pragma once

#include "stage/model/goal.hpp"

namespace microsims::gossip_sim {

const tasks::Goals& goals();

}  // namespace microsims::gossip_sim
