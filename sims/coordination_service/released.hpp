#pragma once

#include "stage/model/sim.hpp"

namespace microsims::lock_sim {

Released released();

}  // namespace microsims::lock_sim
