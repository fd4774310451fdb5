#pragma once
// The three panels and the scorecard, for readers who can't see them.

#include "replication_topology_comparison/model/model.hpp"
#include "stage/model/summary.hpp"

namespace microsims::topology_sim {

SceneSummary scene_summary(const ReplicationTopologyComparison& model);
/// What the test on screen does.
std::string trial_question(const ReplicationTopologyComparison& model);
/// Empty if no node is down.
std::string crashes_in_words(const ReplicationTopologyComparison& model);

}  // namespace microsims::topology_sim
