#pragma once

#include "stage/model/task.hpp"

namespace microsims {

const tasks::Story& clocks_and_order_story();

}  // namespace microsims
