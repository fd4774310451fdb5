#pragma once
// How evenly keys, or a ring's arcs, are spread over nodes.
//
//   Balance spread = key_balance(cluster, keys);
//   spread.max_over_mean();              // 1 is perfect
//   spread.variation();                  // coefficient of variation, 0 is perfect
//   expected_ring_variation(10, 100);    // 0.0948: in theory, for 10 nodes with 100 points each
//
// A node's load is its share of the keys divided by its fair share, which is proportional to its
// weight.

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

#include "partitioner.hpp"
#include "ring.hpp"

namespace distributed {

struct Share {
  NodeId node = 0;
  double share = 0;  ///< the node's fraction of all keys, or of the ring; 0 ... 1
  double fair = 0;   ///< the node's fraction of the total weight; 0 ... 1
};

struct Balance {
  std::vector<Share> shares;  ///< in the order of the nodes' ids

  /// The largest load, where 1 is the mean; 0 without nodes.
  double max_over_mean() const;

  /// The coefficient of variation of the loads, whose mean is taken as 1; 0 without nodes.
  double variation() const;
};

/// The nodes' shares, given their key counts in the order of `nodes`; all 0 if there are no keys.
/// Throws std::invalid_argument unless there is one finite, nonnegative count per node.
Balance balance(const Nodes& nodes, const std::vector<double>& counts);

/// The share of `keys` that each node owns. `keys` is a range whose elements convert to
/// std::string_view. Throws std::out_of_range if there are keys but no nodes.
template <Partitioner P, typename Keys>
Balance key_balance(const P& cluster, const Keys& keys) {
  std::vector<double> counts(cluster.nodes().size());
  for (const std::string_view key : keys) ++counts[cluster.nodes().index(cluster.owner(key))];
  return balance(cluster.nodes(), counts);
}

/// The share of the circle that each node owns. A node's share of the keys approaches this as the
/// number of keys grows.
template <typename Scheme>
Balance arc_balance(const HashRing<Scheme>& ring) {
  std::vector<double> arcs(ring.nodes().size());
  const auto points = ring.table().points();
  for (std::size_t i = 0; i < points.size(); ++i) {
    const auto arc = points[i] - points[i == 0 ? points.size() - 1 : i - 1];
    // If all points coincide, the first owns the whole circle, but that arc wraps around to 0.
    const bool owns_all = i == 0 && points.front() == points.back();
    arcs[ring.nodes().index(ring.table().owner(i))] += owns_all ? 1.0 : static_cast<double>(arc);
  }
  return balance(ring.nodes(), arcs);
}

/// The coefficient of variation of the shares of N nodes with k random points each on a ring: a
/// share is Beta(k, (N-1)k) distributed, which gives sqrt((N-1) / (kN+1)). Throws
/// std::invalid_argument if `nodes` or `points` is 0.
double expected_ring_variation(std::uint32_t nodes, std::uint32_t points);

}  // namespace distributed
