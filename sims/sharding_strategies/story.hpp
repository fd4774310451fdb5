#pragma once

#include "stage/model/task.hpp"

namespace microsims {

const tasks::Story& sharding_strategies_story();

}  // namespace microsims
