#pragma once
// Range partitioning: keys in alphabetical order, cut into ranges; each range belongs to a node.
//
//   RangePartitioner cluster{{"g", "p"}, {{.id = 1, .name = "a"}, {.id = 2, .name = "b"}}};
//   cluster.owner("mango");          // the node with the range from "g" to before "p"
//   cluster.split("k");              // splits that range at "k"; no key moves
//   cluster.move(2, 1);
//   cluster.merge(0);                // ranges 0 and 1 become one, on the node of range 0
//   cluster.owners_between("b", "h");            // the nodes that a scan of these keys must ask
//   RangePartitioner even{even_splits(keys, 3), nodes};
//
//   ... f | g ... k ... o | p ...    adjacent keys stay together, which makes scans cheap but
//     0   |       1       |   2      hot spots more likely
//
// Ranges move between nodes as shards do (shard_map.hpp): the number of a node's ranges is in
// proportion to its weight.
//
// A new node can take half of one range, which moves M/(2N) of the M keys on N nodes and relieves
// only one node. Alternatively, all ranges can be redrawn evenly, which moves many more keys
// (recut_share). If keys increase monotonically, as serial numbers and dates do, all new keys fall
// into the last range, and one node takes every insert.

#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "shard_map.hpp"

namespace distributed {

class RangePartitioner {
 public:
  /// Range i is [splits[i - 1], splits[i]). Throws std::invalid_argument unless the splits are in
  /// ascending order, or if Nodes::add() rejects one of the nodes.
  explicit RangePartitioner(std::vector<std::string> splits, std::vector<Node> nodes = {});

  /// These three throw the same exceptions as Nodes.
  void join(Node node) { ranges_.join(std::move(node)); }
  void leave(NodeId id) { ranges_.leave(id); }
  void reweight(NodeId id, double weight) { ranges_.reweight(id, weight); }

  /// Throws std::out_of_range if there is no node.
  NodeId owner(std::string_view key) const { return ranges_.owner(range_of(key)); }

  /// The number of the range that a key falls into.
  std::size_t range_of(std::string_view key) const;

  /// Splits the range that contains `key` at `key`. Both parts stay on the same node. Throws
  /// std::invalid_argument if `key` is already a split point.
  void split(std::string_view key);

  /// Merges `range` with the next one, on the node of `range`: if the next one was on another node,
  /// its keys move. Throws std::out_of_range if there is no next range.
  void merge(std::size_t range);

  /// The distinct owners of the ranges that overlap [low, high), in range order; empty if low >=
  /// high. Throws std::out_of_range if there are no nodes.
  std::vector<NodeId> owners_between(std::string_view low, std::string_view high) const;

  /// Gives a range to another node. Throws std::out_of_range if there is no such range or node.
  void move(std::size_t range, NodeId to) { ranges_.move(range, to); }

  const Nodes& nodes() const { return ranges_.nodes(); }
  const std::vector<std::string>& splits() const { return splits_; }
  const ShardMap& ranges() const { return ranges_; }

 private:
  std::vector<std::string> splits_;
  ShardMap ranges_;
};

/// Split points that divide sorted keys into `ranges` ranges whose sizes differ by at most one key.
/// Returns fewer if there are duplicate keys or too few keys. Throws std::invalid_argument if
/// `ranges` is 0 or the keys are not sorted.
std::vector<std::string> even_splits(std::span<const std::string> keys, std::size_t ranges);

/// The fraction of keys that move when N equal ranges are redrawn as N + 1 and the new node takes
/// the range at index `newcomer`, 0 to N. It is 1/2 at either end, and 1/4 or slightly more in the
/// middle. Each old node contributes 1/N minus the overlap of its old and new ranges. Throws
/// std::invalid_argument if nodes = 0 or newcomer > nodes.
double recut_share(std::size_t nodes, std::size_t newcomer);

}  // namespace distributed
