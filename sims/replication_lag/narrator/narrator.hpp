#pragma once

#include "stage/model/narrator.hpp"

namespace microsims::replication_lag_sim {

const Narrator& narrator();

}  // namespace microsims::replication_lag_sim
