#pragma once

#include "stage/model/goal.hpp"

namespace microsims::topology_sim {

const tasks::Goals& goals();

}  // namespace microsims::topology_sim
