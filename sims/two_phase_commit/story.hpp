#pragma once

#include "stage/model/task.hpp"

namespace microsims::two_phase_commit_sim {

const tasks::Story& story();

}  // namespace microsims::two_phase_commit_sim
