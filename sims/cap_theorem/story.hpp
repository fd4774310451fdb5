#pragma once

#include "stage/model/task.hpp"

namespace microsims {

const tasks::Story& cap_theorem_story();

}  // namespace microsims
