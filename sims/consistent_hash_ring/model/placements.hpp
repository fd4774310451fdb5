#pragma once
// Positions on the ring that were chosen by hand instead of hashed, like Cassandra's initial_token.

#include <array>
#include <vector>

#include "partition/ring.hpp"

namespace microsims::ring_sim {

struct Placements {
  /// The first two positions of the first eight nodes can be chosen, in steps of 10 degrees.
  static constexpr unsigned nodes = 8, tokens = 2;
  static constexpr int step = 10;

  /// By node and token, from 10 to 360. A token with 0 is at its hash. One that halves an arc
  /// can be between two steps.
  std::array<std::array<int, tokens>, nodes> degrees{};

  bool has(distributed::NodeId node) const {
    return node <= nodes && degrees[node - 1][0] + degrees[node - 1][1] > 0;
  }
  /// Where one of a node's tokens is, whether it was chosen or hashed.
  distributed::Ring::Point point_of(const distributed::Node& node, unsigned token) const;
  distributed::Ring ring_of(const distributed::Nodes& members, int vnodes) const;
};

/// The arc that leads up to a node's only token, and the next node clockwise.
struct Arc {
  distributed::Ring::Point start;
  distributed::Ring::Point end;
  distributed::NodeId neighbor;
};
Arc arc_of(const distributed::Ring& ring, distributed::NodeId node);

}  // namespace microsims::ring_sim
