#pragma once
// Maglev hashing: a lookup is one access to a table of prime size, in which nodes of equal weight
// have the same number of entries, give or take one. Every node gets a turn in the first round,
// however light it is, so a heavy node can fall short of its share by up to one entry per node.
//
//   MaglevPartitioner cluster{{{.id = 1, .name = "a"}, {.id = 2, .name = "b"}}};
//   cluster.owner("alice");
//
// Each node has a permutation of the entries, (offset + j * skip) mod M. The nodes take turns: each
// takes the next entry of its permutation that is still free. Unlike on a ring, a change also moves
// a few entries between nodes that stay.
//
// Sources: D. Eisenbud et al., "Maglev", NSDI 2016, 3.4; hashes and weights as in Envoy,
// maglev_lb.cc: offset and skip from XXH64 with seeds 0 and 1, turns in the order of names, and a
// node with half the largest weight takes every second turn.

#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

#include "nodes.hpp"

namespace distributed {

/// The order in which a node takes entries, and its weight relative to the others.
struct MaglevPreference {
  std::uint32_t offset = 0;  ///< the first entry
  std::uint32_t skip = 1;    ///< the step between entries, 1 ... size - 1
  double weight = 1.0;
};

/// Builds the lookup table, whose entries are indexes into `preferences`. Throws
/// std::invalid_argument unless there is at least one node, `size` is a prime no smaller than the
/// number of nodes, and all offsets, skips and weights are in range.
std::vector<std::uint32_t> maglev_table(std::span<const MaglevPreference> preferences,
                                        std::uint32_t size);

class MaglevPartitioner {
 public:
  static constexpr std::uint32_t small_size = 65537, big_size = 655373;

  /// Throws std::invalid_argument if Nodes::add() rejects one of the nodes, or if maglev_table()
  /// rejects the size.
  explicit MaglevPartitioner(std::vector<Node> nodes = {}, std::uint32_t size = small_size);

  /// These three rebuild the whole table, and throw the same exceptions as Nodes. join() also
  /// throws std::invalid_argument if there would be more nodes than table entries.
  void join(Node node);
  void leave(NodeId id);
  void reweight(NodeId id, double weight);

  /// The node that has entry XXH64(key) mod size. Throws std::out_of_range if there are no nodes.
  NodeId owner(std::string_view key) const;
  NodeId owner_of_hash(std::uint64_t hash) const;

  const Nodes& nodes() const { return nodes_; }

  /// The node of each entry; empty without nodes.
  const std::vector<NodeId>& table() const { return table_; }

 private:
  void fill();

  Nodes nodes_;
  std::uint32_t size_;
  std::vector<NodeId> table_;
};

}  // namespace distributed
