#pragma once

#include "stage/model/task.hpp"

namespace microsims {

const tasks::Story& consistency_levels_story();

}  // namespace microsims
