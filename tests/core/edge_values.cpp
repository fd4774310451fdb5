// Arguments at the edge of what a header allows, and formulas at the edge of their range.

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_floating_point.hpp>
#include <cmath>
#include <limits>

#include "coordination/lock_service.hpp"
#include "coordination/session_timeout.hpp"
#include "gossip/convergence.hpp"
#include "growth/shop.hpp"
#include "history/contradiction.hpp"
#include "history/linearizability.hpp"
#include "history/sequential.hpp"
#include "partition/balance.hpp"
#include "partition/bounded_loads.hpp"
#include "partition/maglev.hpp"
#include "partition/membership_change.hpp"
#include "partition/range.hpp"
#include "queueing/read_replicas_law.hpp"
#include "quorum/client.hpp"
#include "sharding/user_query.hpp"
#include "simulation/draw.hpp"

namespace edge_values {

using namespace distributed;
using Catch::Matchers::WithinAbs, Catch::Matchers::WithinRel;
using history::History, history::Operation;
using simulation::Draw;

constexpr double largest = std::numeric_limits<double>::max();

std::vector<std::string> some_keys(int count) {
  std::vector<std::string> keys;
  for (int key = 0; key < count; ++key) keys.push_back("key-" + std::to_string(key));
  return keys;
}

std::vector<Node> weighted_nodes(Draw& draw, std::initializer_list<double> weights) {
  std::vector<Node> nodes;
  for (NodeId id = draw.number("nodes", 1u, 6u); id > 0; --id) {
    nodes.push_back({id, std::to_string(id), draw.one_of("weight", weights)});
  }
  return nodes;
}

TEST_CASE("If all points of a ring coincide, the owner of the keys has the whole circle") {
  CassandraRing ring;
  const std::uint64_t token[] = {0};
  ring.join({.id = 1, .name = "a"}, token);
  ring.join({.id = 2, .name = "b"}, token);
  const Balance spread = arc_balance(ring);
  CHECK(spread.shares[ring.nodes().index(ring.owner("alice"))].share == 1);
  CHECK(spread.shares[0].share + spread.shares[1].share == 1);
}

TEST_CASE("Bounded loads place every key within capacity, for any valid factor") {
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    Draw draw{seed};
    const double factor = draw.one_of("factor", {1.0, 1.25, 1e9, 0x1p64, largest});
    BoundedLoads<> cluster{Ring{{.vnodes = 8}, weighted_nodes(draw, {0.5, 1, 1.5, 20})}, factor};
    cluster.add(some_keys(draw.number("keys", 0, 30)));
    INFO(draw.text());
    std::size_t placed = 0;
    for (const Node& node : cluster.nodes()) {
      REQUIRE(cluster.load(node.id) <= cluster.capacity(node.id));
      placed += cluster.load(node.id);
    }
    REQUIRE(placed == cluster.keys());
  }
}

TEST_CASE("Merging a range that doesn't exist throws and changes nothing") {
  RangePartitioner cluster{{"m"}, {{.id = 1, .name = "a"}}};
  CHECK_THROWS_AS(cluster.merge(cluster.range_of("apple") - 1), std::out_of_range);
  CHECK_THROWS_AS(cluster.merge(1), std::out_of_range);
  CHECK(cluster.splits() == std::vector<std::string>{"m"});
}

TEST_CASE("A heavy node misses its share of Maglev's table by at most one entry per node") {
  std::vector<Node> nodes{{.id = 0, .name = "big", .weight = 100}};
  for (NodeId id = 1; id <= 100; ++id) nodes.push_back({.id = id, .name = std::to_string(id)});
  const MaglevPartitioner cluster{nodes};
  const auto entries = std::count(cluster.table().begin(), cluster.table().end(), 0u);
  CHECK_THAT(static_cast<double>(entries), WithinAbs(65537 / 2.0, 101));
}

TEST_CASE("A membership change takes the weights into account, whole or not") {
  const std::vector<std::string> keys = some_keys(2000);
  const MembershipChange joins{Ring{{}, {{1, "big", 4.5}}}, {2, "small", 0.5}, true};
  const MembershipChange leaves{joins.after, {.id = 2, .name = "small"}, false};
  for (const MembershipChange& change : {joins, leaves}) {
    CHECK_THAT(change.least(), WithinAbs(0.1, 1e-12));
    const std::vector<MethodMoves> methods = compare_methods(change, keys);
    CHECK(methods.back().moved == change.moved_by_hash_mod(keys));
    // With a single other node, every method moves just the small node's keys.
    for (const MethodMoves& method : methods) {
      CHECK_THAT(static_cast<double>(method.moved), WithinAbs(200, 70));
    }
  }
}

TEST_CASE("Gossip's laws are probabilities and means, whatever the loss") {
  using namespace gossip;
  for (std::uint64_t seed = 1; seed <= 150; ++seed) {
    Draw draw{seed};
    const auto exchange =
        draw.one_of("mode", {Exchange::push, Exchange::pull, Exchange::push_pull});
    const std::uint32_t nodes = draw.number("nodes", 1u, 18u);
    const std::uint32_t fanout = draw.number("fanout", 1u, 5u);
    const double loss = draw.one_of("loss", {0.0, 0x1p-53, 0.2, 1 - 0x1p-53, 1.0});
    INFO(draw.text());
    const SpreadLaw law = spread_law(exchange, nodes, fanout, loss, 30);
    const auto are_within = [](const std::vector<double>& values, double low, double high) {
      return std::all_of(values.begin(), values.end(),
                         [=](double value) { return value >= low && value <= high; });
    };
    REQUIRE(are_within(law.complete, 0, 1));
    REQUIRE(are_within(law.expected, 1, nodes));
    REQUIRE(are_within(expected_curve(exchange, nodes, fanout, loss, 30), 1, nodes));
    REQUIRE(expected_rounds(exchange, nodes, fanout, loss) >= (nodes > 1 ? 1 - 1e-12 : 0));
  }
  // Between two nodes, the wait for the first answer that arrives is geometric.
  CHECK_THAT(expected_rounds(Exchange::pull, 2, 1, 1 - 0x1p-53), WithinRel(0x1p53, 1e-12));
}

TEST_CASE("Writes that timed out don't hide a stale read") {
  History operations{{0, Operation::write, 0, 98, 1, 2},
                     {0, Operation::write, 0, 99, 3, 4},
                     {0, Operation::read, 0, 98, 5, 6}};
  for (std::uint32_t client = 1; client <= 50; ++client) {
    operations.push_back({client, Operation::write, 0, client, 0});
  }
  CHECK_FALSE(history::is_linearizable(operations));
  CHECK_FALSE(history::is_sequentially_consistent(operations));
  operations[2].value = 20;
  CHECK(history::is_linearizable(operations));
}

TEST_CASE("Two clients never share a name in a witness") {
  const History operations{{0, Operation::write, 0, 1, 0, 1}, {26, Operation::read, 0, 0, 2, 3}};
  CHECK(witness(operations, contradiction(operations, history::is_linearizable)) ==
        "Client A2 read 0 after Client A had written 1");
}

TEST_CASE("An idle shop answers exactly all of its requests") {
  for (int percent = 0; percent <= 100; ++percent) {
    const growth::Demand demand{.requests = 1, .write_share = percent / 100.0};
    REQUIRE(growth::gauges({.index = true}, demand).answered_share == 1);
  }
  CHECK(growth::most_requests({.index = true}, {.requests = 1, .write_share = 0.06},
                              {.answered_share = 1}) > 0);
}

TEST_CASE("There is no exact law for stale reads with a shared queue") {
  CHECK_FALSE(queueing::stale_share_law({.traffic = {800},
                                         .read_share = 0.5,
                                         .replicas = 1,
                                         .routing = queueing::Routing::one_queue,
                                         .keys = 1}));
}

TEST_CASE("A query may include a column's last value") {
  CHECK(UserQuery{QueryKind::range, Column::name, 190, Users::names}.condition() ==
        "name from Vida on");
  CHECK(UserQuery{QueryKind::range, Column::country, 7, 99}.condition() == "country = FR or GB");
  CHECK_THROWS_AS(Users::text(Column::name, Users::names), std::out_of_range);
  CHECK_THROWS_AS(Users::key(Column::country, Users::countries), std::out_of_range);
  CHECK_THROWS_AS(Users(1, 10, 1).value(10, Column::name), std::out_of_range);
}

TEST_CASE("The share of pauses that expire a session is 0 to 1, however long they are") {
  for (const double pause : {1e-300, 0.001, 1.0, 1e300}) {
    const double share = coordination::SessionTimeout{4, 1}.ended_for_nothing(pause);
    CHECK((share >= 0 && share <= 1));
  }
}

TEST_CASE("A lock service takes `never` as a session timeout, but not between keep-alives") {
  using coordination::LockService, simulation::never;
  CHECK_THROWS_AS(LockService({.keep_alive_interval = never}, Generator{1}), std::invalid_argument);
  LockService service{{.session_timeout = never}, Generator{1}};
  service.take_lock(0);
  service.advance_to(simulation::seconds(2));
  CHECK(service.holder() == 0u);
  CHECK(service.session_ends(0) == never);
}

TEST_CASE("A quorum client rejects a trip to a replica that doesn't exist") {
  QuorumClient client{3};
  CHECK_THROWS_AS(client.write(1, {{.node = 3}}), std::out_of_range);
  CHECK_THROWS_AS(client.read(1, {{.node = -1}}), std::out_of_range);
  CHECK(client.latest() == 1);
  CHECK(client.requests().empty());
}

}  // namespace edge_values
