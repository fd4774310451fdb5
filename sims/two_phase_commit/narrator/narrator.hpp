#pragma once

#include "stage/model/narrator.hpp"

namespace microsims::two_phase_commit_sim {

const Narrator& narrator();

}  // namespace microsims::two_phase_commit_sim
