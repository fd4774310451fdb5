#pragma once

#include "stage/model/task.hpp"

namespace microsims::isolation_levels_sim {

const tasks::Story& story();

}  // namespace microsims::isolation_levels_sim
