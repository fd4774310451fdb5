#pragma once
// Hash modulo N: simple and evenly balanced, but nearly every key moves when N changes.
//
//   HashModPartitioner cluster{{{.id = 1, .name = "a"}, {.id = 2, .name = "b"}}};
//   cluster.owner("alice");
//
// When N grows to N + 1, exactly N of the hashes 0 ... N(N+1) - 1 keep their node, so only 1/(N+1)
// of the keys stay in place.
//
// A node gets as many slots as its weight, which must be an integer. Slots are ordered by node id.

#include <cstdint>
#include <string_view>
#include <vector>

#include "nodes.hpp"

namespace distributed {

class HashModPartitioner {
 public:
  /// Throws std::invalid_argument as Nodes does, and for a non-integer weight.
  explicit HashModPartitioner(std::vector<Node> nodes = {});

  /// These three throw std::invalid_argument for any change that Nodes rejects or for a non-integer
  /// weight, and std::out_of_range for an unknown node.
  void join(Node node);
  void leave(NodeId id);
  void reweight(NodeId id, double weight);

  /// The node in slot XXH64(key) mod N, where N is the number of slots. Throws std::out_of_range if
  /// there are no nodes.
  NodeId owner(std::string_view key) const;
  NodeId owner_of_hash(std::uint64_t hash) const;

  const Nodes& nodes() const { return nodes_; }

 private:
  void number_places();

  Nodes nodes_;
  std::vector<NodeId> places_;
};

/// The fraction of hashes that change nodes when nodes join or leave, if all weights are 1. Throws
/// std::invalid_argument if either list is empty.
double hash_mod_moves(const Nodes& before, const Nodes& after);

}  // namespace distributed
