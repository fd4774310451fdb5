#pragma once

#include "stage/model/sim.hpp"

namespace microsims::quorum_sim {

Released released();

}  // namespace microsims::quorum_sim
