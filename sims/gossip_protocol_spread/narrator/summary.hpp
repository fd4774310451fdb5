#pragma once
// The scene for a screen reader, and the sentences that it shares with the status line.

#include <string>

#include "gossip_protocol_spread/model/outcome.hpp"
#include "stage/model/summary.hpp"

namespace microsims::gossip_sim {

constexpr std::size_t longest_spoken_list = 9;

SceneSummary summarize(const Outcome& outcome);

std::string about_cluster(const Outcome& outcome);
/// Requires a broadcast.
std::string about_broadcast(const Outcome& outcome);
/// Requires a crash by the reader.
std::string about_crashes(const Outcome& outcome);
/// Names the live nodes that know, if any do.
std::string about_informed(const Outcome& outcome);
/// The rounds and peak traffic of a run that has converged.
std::string about_cost(const Outcome& outcome);
/// The shape of the run's curve. Empty until it has converged, and if the reader crashed nodes.
std::string about_curve(const Outcome& outcome);

}  // namespace microsims::gossip_sim
