#pragma once

#include "stage/model/sim.hpp"

namespace microsims::retries_sim {

Released released();

}  // namespace microsims::retries_sim
