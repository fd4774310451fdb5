#pragma once

#include "stage/model/sim.hpp"

namespace microsims::levels_sim {

Released released();

}  // namespace microsims::levels_sim
