#include "partition/partitioner.hpp"

#include <algorithm>
#include <catch2/catch_template_test_macros.hpp>
#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_floating_point.hpp>
#include <map>
#include <stdexcept>
#include <string>
#include <type_traits>
#include <vector>

#include "partition/bounded_loads.hpp"
#include "partition/directory.hpp"
#include "partition/geographic.hpp"
#include "partition/hash_mod.hpp"
#include "partition/jump.hpp"
#include "partition/logical_shards.hpp"
#include "partition/maglev.hpp"
#include "partition/range.hpp"
#include "partition/rendezvous.hpp"
#include "partition/ring.hpp"
#include "some_keys.hpp"

using namespace distributed;
using Catch::Matchers::WithinAbs;
using Catch::Matchers::WithinRel;
using testing::some_keys;

namespace {

Node node(NodeId id, double weight = 1) {
  return {.id = id, .name = "node-" + std::to_string(id), .weight = weight, .region = "eu"};
}

template <typename P>
P grown(NodeId count, double heavier_each = 0) {
  P cluster;
  for (NodeId id = 0; id < count; ++id) cluster.join(node(id, 1 + id * heavier_each));
  return cluster;
}

// Ranges of single letters would be too few for statistics: a thousand of them, cut at keys.
struct Ranges : RangePartitioner {
  Ranges() : RangePartitioner(splits()) {}
  static std::vector<std::string> splits() {
    std::vector<std::string> keys = some_keys(5000);
    std::sort(keys.begin(), keys.end());
    std::vector<std::string> every_fifth;
    for (std::size_t i = 5; i < keys.size(); i += 5) every_fifth.push_back(keys[i]);
    return every_fifth;
  }
};

}  // namespace

#define ALL_PARTITIONERS                                                                  \
  Ring, KetamaRing, EnvoyRing, CassandraRing, HashModPartitioner, JumpPartitioner,        \
      RendezvousPartitioner, MaglevPartitioner, Ranges, LogicalShards, Directory<>,       \
      Directory<Ring>, GeographicPartitioner<>, GeographicPartitioner<MaglevPartitioner>, \
      BoundedLoads<>

TEMPLATE_TEST_CASE("Every partitioner fits the concept, and gives each key to an existing node",
                   "[partition]", ALL_PARTITIONERS) {
  STATIC_REQUIRE(Partitioner<TestType>);
  TestType cluster;
  CHECK(cluster.nodes().empty());
  CHECK_THROWS_AS(cluster.owner("key"), std::out_of_range);
  const std::vector<std::string> keys = some_keys(200);
  for (NodeId id = 0; id < 6; ++id) {
    cluster.join(node(id));
    for (const std::string& key : keys) REQUIRE(cluster.nodes().contains(cluster.owner(key)));
  }
  cluster.reweight(3, 2);
  CHECK(cluster.nodes().at(3).weight == 2);
  for (const NodeId id : {2u, 0u, 5u, 3u, 1u}) {
    cluster.leave(id);
    for (const std::string& key : keys) REQUIRE(cluster.nodes().contains(cluster.owner(key)));
  }
  CHECK(cluster.owner("key") == 4);
  cluster.leave(4);
  CHECK_THROWS_AS(cluster.owner("key"), std::out_of_range);
}

TEMPLATE_TEST_CASE("Every partitioner refuses bad nodes and stays as it was", "[partition]",
                   ALL_PARTITIONERS) {
  TestType cluster = grown<TestType>(3);
  const TestType before = cluster;
  CHECK_THROWS_AS(cluster.join(node(1)), std::invalid_argument);
  CHECK_THROWS_AS(cluster.join({.id = 1, .name = "other", .region = "eu"}), std::invalid_argument);
  CHECK_THROWS_AS(cluster.join({.id = 7, .name = "node-1", .region = "eu"}), std::invalid_argument);
  CHECK_THROWS_AS(cluster.join({.id = 7, .name = "", .region = "eu"}), std::invalid_argument);
  CHECK_THROWS_AS(cluster.join(node(7, 0)), std::invalid_argument);
  CHECK_THROWS_AS(cluster.leave(7), std::out_of_range);
  CHECK_THROWS_AS(cluster.reweight(7, 1), std::out_of_range);
  CHECK_THROWS_AS(cluster.reweight(1, -1), std::invalid_argument);
  CHECK(cluster.nodes().size() == 3);
  for (const std::string& key : some_keys(100)) REQUIRE(cluster.owner(key) == before.owner(key));
}

TEMPLATE_TEST_CASE("A key moves only to the node that joins", "[partition]", Ring, CassandraRing,
                   JumpPartitioner, RendezvousPartitioner, Ranges, LogicalShards, Directory<>,
                   GeographicPartitioner<>) {
  TestType cluster;
  cluster.join(node(0));
  const std::vector<std::string> keys = some_keys(5000);
  for (NodeId id = 1; id < 12; ++id) {
    const TestType before = cluster;
    cluster.join(node(id));
    std::size_t moved = 0;
    for (const std::string& key : keys) {
      if (cluster.owner(key) == before.owner(key)) continue;
      REQUIRE(cluster.owner(key) == id);
      ++moved;
    }
    // 1/(N+1) on average; the share on a ring varies by sqrt((N-1)/(kN+1)), here at most 24 %.
    CHECK_THAT(static_cast<double>(moved) / 5000, WithinRel(1.0 / (id + 1), 0.5));
  }
}

TEMPLATE_TEST_CASE("A key moves only if its node leaves", "[partition]", Ring, CassandraRing,
                   RendezvousPartitioner, Ranges, LogicalShards, Directory<>,
                   GeographicPartitioner<>) {
  TestType cluster = grown<TestType>(10);
  const std::vector<std::string> keys = some_keys(5000);
  for (const NodeId id : {4u, 0u, 9u, 5u, 1u}) {
    const TestType before = cluster;
    cluster.leave(id);
    for (const std::string& key : keys) {
      if (before.owner(key) != id) REQUIRE(cluster.owner(key) == before.owner(key));
    }
  }
}

TEMPLATE_TEST_CASE("A heavier node only takes keys, and a lighter one only gives keys",
                   "[partition]", Ring, RendezvousPartitioner) {
  const TestType before = grown<TestType>(8, 0.5);
  TestType heavier = before;
  heavier.reweight(3, 4);
  TestType lighter = heavier;
  lighter.reweight(3, 0.25);
  TestType without = lighter;
  without.leave(3);
  for (const std::string& key : some_keys(20000)) {
    if (heavier.owner(key) != before.owner(key)) REQUIRE(heavier.owner(key) == 3);
    if (lighter.owner(key) != heavier.owner(key)) REQUIRE(heavier.owner(key) == 3);
    REQUIRE((without.owner(key) != lighter.owner(key)) == (lighter.owner(key) == 3));
  }
}

TEMPLATE_TEST_CASE("A preference list has the owner, then the nodes that would take over",
                   "[partition]", Ring, RendezvousPartitioner) {
  const TestType cluster = grown<TestType>(8, 0.5);
  for (const std::string& key : some_keys(500)) {
    const std::vector<NodeId> all = cluster.preference_list(key, 20);
    REQUIRE(all.size() == 8);
    REQUIRE(cluster.preference_list(key, 3) == std::vector(all.begin(), all.begin() + 3));
    TestType fewer = cluster;
    for (const NodeId id : all) {
      REQUIRE(fewer.owner(key) == id);
      fewer.leave(id);
    }
  }
}

TEMPLATE_TEST_CASE("The owner of a key does not depend on the order in which nodes joined",
                   "[partition]", Ring, KetamaRing, EnvoyRing, CassandraRing, HashModPartitioner,
                   RendezvousPartitioner, MaglevPartitioner, Directory<Ring>,
                   GeographicPartitioner<>, BoundedLoads<>) {
  const TestType one = grown<TestType>(5);
  TestType other;
  for (const NodeId id : {7u, 3u, 0u, 4u, 8u, 2u, 1u}) other.join(node(id, id == 2 ? 3 : 1));
  other.leave(8);
  other.reweight(2, 1);
  other.leave(7);
  for (const std::string& key : some_keys(2000)) REQUIRE(one.owner(key) == other.owner(key));
}

TEMPLATE_TEST_CASE("Nodes get keys in proportion to their weights", "[partition]", Ring, KetamaRing,
                   EnvoyRing, CassandraRing, HashModPartitioner, JumpPartitioner,
                   RendezvousPartitioner, MaglevPartitioner, Ranges, LogicalShards, Directory<>,
                   GeographicPartitioner<>) {
  TestType cluster;
  const double weights[] = {1, 2, 3, 4};
  for (NodeId id = 0; id < 4; ++id) cluster.join(node(id, weights[id]));
  std::map<NodeId, double> share;
  const std::vector<std::string> keys = some_keys(5000);
  for (const std::string& key : keys) share[cluster.owner(key)] += 1.0 / 5000;
  // Keys alone deviate by 0.007; a ring of few tokens by much more: Cassandra's 160 by 0.04.
  const double slack = std::is_same_v<TestType, CassandraRing> ? 0.16 : 0.06;
  for (NodeId id = 0; id < 4; ++id) CHECK_THAT(share[id], WithinAbs(weights[id] / 10, slack));
}

TEMPLATE_TEST_CASE("Weights that aren't in a simple ratio may be huge or tiny", "[partition]",
                   KetamaRing, EnvoyRing, MaglevPartitioner, RendezvousPartitioner) {
  const auto cluster_in = [](double unit) {
    TestType cluster;
    cluster.join({.id = 1, .name = "a", .weight = unit});
    cluster.join({.id = 2, .name = "b", .weight = 1.7320508075688772 * unit});
    return cluster;
  };
  const TestType usual = cluster_in(1);
  for (const double unit : {0x1p-1000, 0x1p130, 0x1p1023}) {
    const TestType scaled = cluster_in(unit);
    for (int key = 0; key < 200; ++key) {
      REQUIRE(scaled.owner(std::to_string(key)) == usual.owner(std::to_string(key)));
    }
  }
}
