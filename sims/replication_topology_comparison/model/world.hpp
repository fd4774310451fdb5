#pragma once
// The network that all three topologies share.
//
//     region A          :  region B          The client is next to node 1. With two regions,
//   client (1)   (2)    :  (3)  (4)  (5)     links that cross the border are slower.

#include <algorithm>
#include <array>
#include <cmath>

#include "random/distributions.hpp"
#include "replication/write_record.hpp"

namespace microsims {

using distributed::replication::NodeId;
using distributed::simulation::Time;

/// Each pair of nodes has a constant latency, drawn once from the seed. That makes the topologies
/// comparable and the expected values exact. A trial has fixed latencies instead: a client's nearest
/// node is 10 ms away and each further one 2 ms more, neighbors are 14 ms apart and each further
/// node 2 ms more, and the ocean adds 80 ms.
class World {
 public:
  static constexpr NodeId nodes = 5;
  static constexpr std::array<NodeId, nodes> all{0, 1, 2, 3, 4};
  static constexpr int beside_ms = 5;     // between a client and the node next to it
  static constexpr int link_ms = 40;      // the mean latency within a region
  static constexpr int between_ms = 120;  // the mean latency between regions
  static constexpr NodeId home = 0;       // the node next to the client
  static constexpr Time ocean = distributed::simulation::milliseconds(80);

  /// Where a trial's clients are. With two cities, region A is New York and region B is Tokyo.
  enum class Site : std::uint8_t { no_trial, one_city, tokyo, new_york };

  explicit World(distributed::Generator& rng) {
    for (NodeId a = 0; a < nodes; ++a) {
      for (NodeId b = a + 1; b < nodes; ++b) {
        stretch_[a][b] = stretch_[b][a] = distributed::uniform_between(rng, 0.65, 1.35);
      }
    }
  }

  bool regions = false;
  Site site = Site::no_trial;

  static constexpr bool is_in_region_b(NodeId node) { return node >= 2; }
  bool has_two_cities() const { return site >= Site::tokyo; }
  /// Whether the ocean lies between a trial's client and this node.
  bool is_overseas(NodeId node) const {
    return has_two_cities() && is_in_region_b(node) != (site == Site::tokyo);
  }

  /// The one-way latency between two nodes, in whole milliseconds.
  Time link(NodeId a, NodeId b) const {
    if (site != Site::no_trial)
      return distributed::simulation::milliseconds(12 + 2 * (std::max(a, b) - std::min(a, b))) +
             (is_overseas(a) != is_overseas(b)) * ocean;
    const int mean = regions && is_in_region_b(a) != is_in_region_b(b) ? between_ms : link_ms;
    return distributed::simulation::milliseconds(std::max(1., std::round(mean * stretch_[a][b])));
  }
  /// The one-way latency between a client and a node. In one city, Ann and Ben are at opposite ends.
  Time from_client(NodeId node, std::size_t client = 0) const {
    if (site != Site::no_trial) {
      NodeId closer = client == 0 ? node : nodes - 1 - node;
      if (has_two_cities()) closer = is_in_region_b(node) ? node - 2 : node;
      return distributed::simulation::milliseconds(10 + 2 * closer) + is_overseas(node) * ocean;
    }
    return node == home ? distributed::simulation::milliseconds(beside_ms) : link(home, node);
  }

 private:
  std::array<std::array<double, nodes>, nodes> stretch_{};
};

}  // namespace microsims
