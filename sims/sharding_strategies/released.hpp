#pragma once

#include "stage/model/sim.hpp"

namespace microsims::sharding_sim {

Released released();

}  // namespace microsims::sharding_sim
