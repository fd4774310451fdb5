#pragma once

#include "stage/model/sim.hpp"

namespace microsims::ring_sim {

Released released();

}  // namespace microsims::ring_sim
