#pragma once

#include "stage/model/task.hpp"

namespace microsims {

const tasks::Story& replication_lag_story();

}  // namespace microsims
