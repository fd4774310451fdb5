#pragma once
// The sloppy-quorum experiment. With N = 3 and W = R = 2, two of a key's three home replicas are down
// during a write, and are back in time to answer the next read.

#include <array>

#include "quorum/replica_group.hpp"

namespace microsims::quorum_sim {

/// The cluster right after one operation.
struct OutageStage {
  static constexpr int home_replicas = 3, node_count = 5;
  struct Node {
    int version = 0;  // 0 for a stand-in that holds nothing
    bool is_up = true, took_part = false;
  };
  std::array<Node, node_count> nodes{};
  bool succeeded = false, is_stale = false;
  int version = 0;  // what was written or read
};

/// The write during the outage, a read after it, and a read after the replicas have caught up.
std::array<OutageStage, 3> play_outage(distributed::QuorumKind kind);

}  // namespace microsims::quorum_sim
