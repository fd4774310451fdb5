#pragma once

#include "stage/model/sim.hpp"

namespace microsims::growth_sim {

Released released();

}  // namespace microsims::growth_sim
