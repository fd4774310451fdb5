#pragma once

#include "stage/model/sim.hpp"

namespace microsims::replication_lag_sim {

Released released();

}  // namespace microsims::replication_lag_sim
