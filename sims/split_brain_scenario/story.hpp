#pragma once

#include "stage/model/task.hpp"

namespace microsims::split_brain {

const tasks::Story& story();

}  // namespace microsims::split_brain
