#pragma once
// Which node has which shard: a fixed number of shards is spread over nodes by weight. When nodes
// change, as few shards move as possible.
//
//   ShardMap map{16, {{.id = 1, .name = "a"}, {.id = 2, .name = "b"}}};    // 8 and 8 shards
//   map.join({.id = 3, .name = "c"});                                      // 6, 5 and 5
//   map.move(0, 2);                                                        // shard 0 to node 2
//
//   shards  0 1 2 3 4 5 6 7      range, list and logical sharding all use this map: when nodes
//   nodes   a a c a b b c b      change, keys stay in their shards, and whole shards move
//
// Shards are apportioned by the Webster/Sainte-Lague divisor method, so no existing node gains
// shards when another joins. How many shards a node has depends only on the nodes and their
// weights, but which shards it has also depends on the order of changes. Manual moves can leave the
// shares uneven until the nodes next change. Ties go to the lowest id, unless keep_ties() is called.

#include <cstddef>
#include <cstdint>
#include <vector>

#include "nodes.hpp"

namespace distributed {

class ShardMap {
 public:
  /// Throws std::invalid_argument if `shards` is 0, or if Nodes::add() rejects one of the nodes.
  explicit ShardMap(std::size_t shards, std::vector<Node> nodes = {});

  /// These three throw the same exceptions as Nodes.
  void join(Node node);
  void leave(NodeId id);
  void reweight(NodeId id, double weight);

  /// Throws std::out_of_range if there is no such shard or no node.
  NodeId owner(std::size_t shard) const;

  /// The shards of a node, ascending. Throws std::out_of_range if there is no such node.
  std::vector<std::size_t> shards_of(NodeId id) const;

  /// Gives a shard to another node. Throws std::out_of_range if there is no such shard or node.
  void move(std::size_t shard, NodeId to);

  /// Splits a shard into `shard` and `shard` + 1, both on the same node. Later shard numbers go up
  /// by one. Throws std::out_of_range if there is no such shard.
  void split(std::size_t shard);

  /// Merges `shard` and `shard` + 1 on the node of `shard`. Later shard numbers go down by one.
  /// Throws std::out_of_range unless both shards exist.
  void merge(std::size_t shard);

  /// From now on, a shard to which several nodes have an equal claim stays where it is. Call this
  /// after laying out even shares by hand, or the next change would move their remainders.
  void keep_ties() { keeps_ties_ = true; }

  std::size_t size() const { return size_; }
  const Nodes& nodes() const { return nodes_; }

 private:
  std::vector<std::size_t> shares() const;
  void level();

  Nodes nodes_;
  std::size_t size_;
  std::vector<NodeId> owners_;  // indexed by shard; empty without nodes
  bool keeps_ties_ = false;
};

}  // namespace distributed
