#pragma once
// The status line, what is spoken and the summary.

#include "replication_topology_comparison/model/model.hpp"
#include "stage/model/narrator.hpp"

namespace microsims::topology_sim {

const Narrator& narrator();

/// Whether the leaderless quorums overlap, and what follows from that.
std::string explanation_of_quorums(const Rules& rules);

}  // namespace microsims::topology_sim
