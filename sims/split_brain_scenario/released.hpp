#pragma once

#include "stage/model/sim.hpp"

namespace microsims::split_brain {

Released released();

}  // namespace microsims::split_brain
