#pragma once
// Balancing a ring by hand, for the story and the view to agree on. It has three beats:
//
//   uneven ─ drags ─► even ─ a removal ─► ruined ─ Split ─► split ─ swaps, the worst loss ─► tested
//   └── balance it ─────┘└── lose a node ───┘└────────────── cure it ────────────────────────────┘
//
// After a failed test, another split leads back to the swaps. It starts them over if none is left.

#include "consistent_hash_ring/model/model.hpp"

namespace microsims::ring_sim {

constexpr NodeId balanced_nodes = 4;
/// The most of the sample that a node may have: with a quarter of the ring, and with half an arc more.
constexpr int balanced_load = 2600;
constexpr int survivable_load = 4000;

enum class Balancing { uneven, even, ruined, split, tested };

inline Balancing balancing_of(const ConsistentHashRing& model) {
  const bool has_lost_node = model.nodes().size() < balanced_nodes;
  if (model.settings().vnodes > 1) return has_lost_node ? Balancing::tested : Balancing::split;
  if (has_lost_node) return Balancing::ruined;
  return model.sample().most <= balanced_load ? Balancing::even : Balancing::uneven;
}

/// The most keys that a node should have at this point.
inline int load_limit_of(const ConsistentHashRing& model) {
  const bool is_whole = model.settings().vnodes == 1 && model.nodes().size() >= balanced_nodes;
  return is_whole ? balanced_load : survivable_load;
}

}  // namespace microsims::ring_sim
