#pragma once

#include "stage/model/sim.hpp"

namespace microsims::election_sim {

Released released();

}  // namespace microsims::election_sim
