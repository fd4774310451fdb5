#pragma once
// Jump consistent hash: finds the bucket of a key without a table, and moves a key only when it
// must.
//
//   jump_hash(key, 100);                      // 0 ... 99
//
//   number of buckets   1 2 3 4 5 6 7 8 9      as buckets are added, a key jumps less and less
//   one key's bucket    0 0 0 3 3 3 3 7 7      often, and always to the newest bucket
//
// Buckets are numbered, and only the last one can be removed. So JumpPartitioner keeps a list with
// the node of each bucket. When a node leaves, the node of the last bucket takes its place, and the
// keys of that last bucket move too. The list, and so the owners, depend on the order in which
// nodes came and went.
//
// Source: J. Lamping and E. Veach, "A Fast, Minimal Memory, Consistent Hash Algorithm",
// arXiv:1406.2294, 2014.

#include <cstdint>
#include <string_view>
#include <vector>

#include "nodes.hpp"

namespace distributed {

/// The bucket of a key, 0 ... buckets - 1. Throws std::invalid_argument if buckets < 1.
std::int32_t jump_hash(std::uint64_t key, std::int32_t buckets);

class JumpPartitioner {
 public:
  /// Each node gets as many buckets as its weight, in the order given. Throws std::invalid_argument
  /// as Nodes does, and for a non-integer weight.
  explicit JumpPartitioner(std::vector<Node> nodes = {});

  /// These three throw std::invalid_argument for any change that Nodes rejects or for a non-integer
  /// weight, and std::out_of_range for an unknown node.
  void join(Node node);
  void leave(NodeId id);
  void reweight(NodeId id, double weight);

  /// Throws std::out_of_range if there is no node.
  NodeId owner(std::string_view key) const;
  NodeId owner_of_hash(std::uint64_t hash) const;

  const Nodes& nodes() const { return nodes_; }

  /// The node of each bucket.
  const std::vector<NodeId>& buckets() const { return buckets_; }

 private:
  void remove_last_buckets_of(NodeId id, std::uint32_t count);

  Nodes nodes_;
  std::vector<NodeId> buckets_;
};

}  // namespace distributed
