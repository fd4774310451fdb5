#pragma once

#include "stage/model/task.hpp"

namespace microsims {

const tasks::Story& grow_a_database_story();

}  // namespace microsims
