#include "partition/redis_slots.hpp"

#include <catch2/catch_test_macros.hpp>
#include <optional>

#include "partition/logical_shards.hpp"
#include "some_nodes.hpp"

using namespace distributed;

TEST_CASE("Keys have the slots that CLUSTER KEYSLOT gives", "[partition]") {
  // Examples of Redis' reference for the command.
  CHECK(redis_slot("somekey") == 11058);
  CHECK(redis_slot("foo{hash_tag}") == 2515);
  CHECK(redis_slot("bar{hash_tag}") == 2515);
  // Dragonfly's reference for the same command, which "is the same as in Valkey".
  CHECK(redis_slot("{user1}.following") == 8106);
}

TEST_CASE("A hash tag is what the Redis Cluster specification says", "[partition]") {
  CHECK(redis_key_tag("{user1000}.following") == "user1000");
  CHECK(redis_key_tag("{user1000}.followers") == "user1000");
  CHECK(redis_key_tag("foo{}{bar}") == "foo{}{bar}");
  CHECK(redis_key_tag("foo{{bar}}zap") == "{bar");
  CHECK(redis_key_tag("foo{bar}{zap}") == "bar");
  CHECK(redis_key_tag("foo") == "foo");
  CHECK(redis_key_tag("foo{bar") == "foo{bar");
  CHECK(redis_key_tag("}foo{bar}") == "bar");
}

TEST_CASE("A Redis cluster of three has the slots of its tutorial and moves as few as it must",
          "[partition]") {
  RedisCluster cluster{redis_slots,
                       {{.id = 1, .name = "a"}, {.id = 2, .name = "b"}, {.id = 3, .name = "c"}}};
  CHECK(cluster.shard_of("somekey") == 11058);
  CHECK(cluster.owner("foo{hash_tag}") == cluster.owner("bar{hash_tag}"));
  std::size_t slots[4] = {};
  for (NodeId id = 1; id <= 3; ++id) slots[id] = cluster.shards().shards_of(id).size();
  CHECK(slots[1] == 5461);
  CHECK(slots[2] == 5462);
  CHECK(slots[3] == 5461);
  const RedisCluster before = cluster;
  cluster.join({.id = 4, .name = "d"});
  std::size_t moved = 0;
  for (std::size_t slot = 0; slot < redis_slots; ++slot) {
    moved += before.shards().owner(slot) != cluster.shards().owner(slot);
  }
  CHECK(moved == 4096);
}

TEST_CASE("A new Redis cluster has the blocks of slots that redis-cli creates", "[partition]") {
  CHECK(RedisCluster{}.shard_of("somekey") == 11058);
  const std::vector<std::size_t> last_slots[] = {{16383},
                                                 {5460, 10922, 16383},
                                                 {3276, 6553, 9829, 13106, 16383},
                                                 {2340, 4680, 7021, 9361, 11702, 14042, 16383}};
  for (const auto& expected : last_slots) {
    const RedisCluster cluster{redis_slots,
                               testing::some_nodes(static_cast<NodeId>(expected.size()))};
    std::vector<std::size_t> last;
    for (const Node& node : cluster.nodes())
      last.push_back(cluster.shards().shards_of(node.id).back());
    CHECK(last == expected);
  }
}

TEST_CASE("In a new Redis cluster, only the node that changes gains or loses slots",
          "[partition]") {
  for (const NodeId size : {3, 10, 100, 150, 200, 500}) {
    const RedisCluster before{redis_slots, testing::some_nodes(size)};
    const auto count_moves = [&](const RedisCluster& after, std::optional<NodeId> changed) {
      std::size_t needless = 0;
      for (std::size_t slot = 0; slot < redis_slots; ++slot) {
        const NodeId was = before.shards().owner(slot);
        const NodeId is = after.shards().owner(slot);
        needless += is != was && is != changed && was != changed;
      }
      return needless;
    };
    CAPTURE(size);
    const NodeId first = before.nodes()[0].id;
    std::vector<RedisCluster> after(4, before);
    after[0].join({.id = 9999, .name = "new"});
    after[1].reweight(first, before.nodes()[0].weight);
    after[2].reweight(first, 2);
    after[3].leave(first);
    CHECK(count_moves(after[0], 9999) == 0);
    CHECK(count_moves(after[1], std::nullopt) == 0);
    CHECK(count_moves(after[2], first) == 0);
    CHECK(count_moves(after[3], first) == 0);
  }
}
