#pragma once
// The scene and the experiments for readers who can't see them.

#include <string>

#include "consistent_hash_ring/model/model.hpp"
#include "stage/model/summary.hpp"

namespace microsims::ring_sim {

/// The last change, and then the nodes in clockwise order.
SceneSummary summarize(const ConsistentHashRing& model);
/// The same, with the bars as a sentence.
std::string describe_scene(const ConsistentHashRing& model);
std::string describe_findings(const ConsistentHashRing& model);

// The status line and the spoken responses share these sentences.

/// The way from a key's hash to its owner and its replicas.
std::string describe_key(const ConsistentHashRing& model, std::size_t index);
/// The last change, and the keys that it moved.
std::string describe_change(const ConsistentHashRing& model);
/// The lowest and the tallest bar.
std::string describe_range(const ConsistentHashRing& model);
/// Requires a sample that has outlines.
std::string describe_evenness(const ConsistentHashRing& model);

// The experiments show these as their findings.
std::string describe_methods(const ConsistentHashRing& model);
std::string describe_spread(const ConsistentHashRing& model);

}  // namespace microsims::ring_sim
