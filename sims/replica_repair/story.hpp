#pragma once

#include "stage/model/task.hpp"

namespace microsims {

const tasks::Story& replica_repair_story();

}  // namespace microsims
