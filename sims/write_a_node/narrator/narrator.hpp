#pragma once

#include "stage/model/narrator.hpp"

namespace microsims::write_a_node_sim {

const Narrator& narrator();

}  // namespace microsims::write_a_node_sim
