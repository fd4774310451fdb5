#pragma once

#include "stage/model/sim.hpp"

namespace microsims::two_phase_commit_sim {

Released released();

}  // namespace microsims::two_phase_commit_sim
