#pragma once
// The scene for screen readers. It names the nodes that the picture marks with colors.

#include "quorum_calculator/model/names.hpp"
#include "stage/model/summary.hpp"

namespace microsims::quorum_sim {

SceneSummary summarize(const Outcome& outcome);

// Spoken responses share these sentences. Each is empty if no replica fits.
std::string about_replicas(Text sentence, const std::vector<int>& nodes, int version = 0);
std::string about_delayed_writes(const Outcome& outcome);

}  // namespace microsims::quorum_sim
