#pragma once

#include "stage/model/task.hpp"

namespace microsims {

const tasks::Story& read_replica_load_story();

}  // namespace microsims
