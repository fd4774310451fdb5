#pragma once

#include "stage/model/sim.hpp"

namespace microsims::write_a_node_sim {

Released released();

}  // namespace microsims::write_a_node_sim
