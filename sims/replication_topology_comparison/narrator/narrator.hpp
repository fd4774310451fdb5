#pragma once
// The status line, what is spoken and the summary.

#include "replication_topology_comparison/model/model.hpp"
#include "stage/model/narrator.hpp"

namespace microsims::topology_sim {

const Narrator& narrator();

/// What the topology's current settings mean, in a sentence or two.
std::string explanation_of(const Rules& rules, Topology topology);

}  // namespace microsims::topology_sim
