#pragma once

#include "stage/model/goal.hpp"

namespace microsims::split_brain {

const tasks::Goals& goals();

}  // namespace microsims::split_brain
