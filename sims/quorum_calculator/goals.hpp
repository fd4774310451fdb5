#pragma once

#include "stage/model/goal.hpp"

namespace microsims::quorum_sim {

const tasks::Goals& goals();

}  // namespace microsims::quorum_sim
