#pragma once

#include "stage/model/task.hpp"

namespace microsims::retries_sim {

const tasks::Story& story();

}  // namespace microsims::retries_sim
