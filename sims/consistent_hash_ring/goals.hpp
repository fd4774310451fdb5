#pragma once

#include "stage/model/goal.hpp"

namespace microsims::ring_sim {

const tasks::Goals& goals();

}  // namespace microsims::ring_sim
