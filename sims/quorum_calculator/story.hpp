#pragma once

#include "stage/model/task.hpp"

namespace microsims::quorum_sim {

const tasks::Story& story();

}  // namespace microsims::quorum_sim
