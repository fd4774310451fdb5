#pragma once
// Logical shards: there are many more shards than nodes. A key's hash determines its shard
// permanently, and a map assigns shards to nodes.
//
//   LogicalShards cluster{1024, {{.id = 1, .name = "a"}, {.id = 2, .name = "b"}}};
//   cluster.owner("alice");
//   cluster.move(cluster.shard_of("alice"), 2);
//   RedisCluster slots{redis_slots, nodes};         // 16384 slots, by CRC16 (redis_slots.hpp)
//
// Redis Cluster's slots, Elasticsearch's shards and Riak's partitions work like this. The map is
// small enough for every client, and a shard can be moved by hand. Nodes passed to the
// constructor get contiguous blocks of shards, as at Pinterest, whose 4096 shards on 8 machines are
// 0 to 511, 512 to 1023 and so on ("Sharding Pinterest: How we scaled our MySQL fleet", 2015).

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "../hash/xxh64.hpp"
#include "redis_slots.hpp"
#include "shard_map.hpp"

namespace distributed {

/// Hash policies. A key's shard is its hash modulo the number of shards.
struct NumberByXxh64 {
  static std::uint64_t of(std::string_view key) { return xxh64(key); }
};
struct NumberByRedisSlot {
  static std::uint64_t of(std::string_view key) { return redis_slot(key); }
};

template <typename Number>
class LogicalShardsBy {
  static constexpr bool is_redis = std::is_same_v<Number, NumberByRedisSlot>;

 public:
  /// Throws std::invalid_argument if `shards` is 0, or if Nodes::add() rejects one of the nodes.
  explicit LogicalShardsBy(std::size_t shards = is_redis ? redis_slots : 1024,
                           std::vector<Node> nodes = {})
      : shards_(shards, std::move(nodes)) {
    if constexpr (is_redis) lay_out_as_redis(shards_);
  }

  /// These three throw the same exceptions as Nodes.
  void join(Node node) { shards_.join(std::move(node)); }
  void leave(NodeId id) { shards_.leave(id); }
  void reweight(NodeId id, double weight) { shards_.reweight(id, weight); }

  /// Throws std::out_of_range if there is no node.
  NodeId owner(std::string_view key) const { return shards_.owner(shard_of(key)); }

  /// The key's hash modulo the number of shards. It does not depend on the nodes.
  std::size_t shard_of(std::string_view key) const {
    return static_cast<std::size_t>(Number::of(key) % shards_.size());
  }

  /// Gives a shard to another node. Throws std::out_of_range if there is no such shard or node.
  void move(std::size_t shard, NodeId to) { shards_.move(shard, to); }

  const Nodes& nodes() const { return shards_.nodes(); }
  const ShardMap& shards() const { return shards_; }

 private:
  ShardMap shards_;
};

using LogicalShards = LogicalShardsBy<NumberByXxh64>;
using RedisCluster = LogicalShardsBy<NumberByRedisSlot>;

}  // namespace distributed
