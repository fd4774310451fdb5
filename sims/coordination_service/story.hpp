#pragma once

#include "stage/model/task.hpp"

namespace microsims {

const tasks::Story& coordination_service_story();

}  // namespace microsims
