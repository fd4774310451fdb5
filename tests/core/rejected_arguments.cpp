// Like rejected_calls.cpp, for placements, quorums, histories and the utilities.

#include "clocks/stamped_copies.hpp"
#include "crdt/or_set.hpp"
#include "history/levels.hpp"
#include "history/models.hpp"
#include "history/precedence.hpp"
#include "history/serial_order.hpp"
#include "history/visited.hpp"
#include "partition/bounded_loads.hpp"
#include "partition/geographic.hpp"
#include "partition/least_moves.hpp"
#include "partition/online_move.hpp"
#include "partition/value_ranges.hpp"
#include "partition/whole_values.hpp"
#include "quorum/coordinator.hpp"
#include "quorum/measured_wars.hpp"
#include "quorum/replica_group.hpp"
#include "random/distributions.hpp"
#include "random/elementary.hpp"
#include "rejected_calls.hpp"
#include "sharding/sharded_table.hpp"
#include "sharding/user_query.hpp"
#include "text/number.hpp"

namespace rejected_arguments {

using namespace distributed;
using rejected_calls::check_rejects;
using simulation::never;

constexpr double not_a_number = std::numeric_limits<double>::quiet_NaN();

template <typename Cluster>
void check_huge_weights(const char* name, Cluster cluster) {
  cluster.join({1, "a", 1, "eu"});
  const auto future = [](Cluster& each) {
    each.join({2, "b", 1, "eu"});
    return std::pair{each.owner("alice"), each.nodes().total_weight()};
  };
  check_rejects(name, cluster, future,
                {[](Cluster& each) {
                   each.join({3, "c", 1e300, "eu"});
                 },
                 [](Cluster& each) { each.reweight(1, 1e300); },
                 [](Cluster& each) { each.reweight(1, not_a_number); },
                 [](Cluster& each) { each.nodes()[1]; }});
}

TEST_CASE("Rings reject a call without a trace", "[edges]") {
  check_huge_weights("Ring", Ring{});
  check_huge_weights("CassandraRing", CassandraRing{});
  check_huge_weights("BoundedLoads", BoundedLoads<>{});
  check_huge_weights("GeographicPartitioner", GeographicPartitioner<>{});

  const Ring ring{{.vnodes = 2}, {{1, "a"}}};
  check_rejects("Ring", ring, [](auto& each) { return each.points_of(1); },
                {[](auto& each) { each.next_of(2, 0); }});
  const Vnode<std::uint32_t> first = ring.next(0);
  check_rejects(
      "PointTable", ring.table(),
      [](auto& table) { return std::vector(table.points().begin(), table.points().end()); },
      {[](auto& table) { table.owner(2); },
       [&](auto& table) {
         table.erase({{first.point, 2}});
       },
       [&](auto& table) {
         table.erase({first, first, first});
       }});

  using Owners = std::vector<NodeId>;
  const std::vector<std::size_t> rows{SIZE_MAX, 2};
  check_rejects("owners of values", Owners{1, 2}, [](auto& owners) { return owners; },
                {[&](auto& owners) { split_fullest(owners, rows, 3); },
                 [&](auto& owners) { merge_with_neighbour(owners, rows, 2); },
                 [&](auto& owners) { relieve(owners, rows, 3); },
                 [&](auto& owners) { hand_over(owners, rows, 2, 1); }});
}

TEST_CASE("Placements reject a call without a trace", "[edges]") {
  const Users users{1, 20, 0};
  const Users fewer{1, 10, 0};
  const Users more{1, 30, 0};
  const auto future = [&](Placement& each) {
    each.add_shard(users);
    return std::tuple{each.shards(), each.owners(), each.logical()};
  };
  for (const Scheme& scheme :
       {Scheme{Strategy::hash}, Scheme{Strategy::hash, HashBy::logical}, Scheme{Strategy::range},
        Scheme{.strategy = Strategy::range, .growth = RangeGrowth::recut},
        Scheme{Strategy::directory}}) {
    check_rejects(
        "Placement", Placement{users, scheme, 2}, future,
        {[&](auto& each) { each.add_shard(fewer); }, [&](auto& each) { each.remove_shard(fewer); },
         [&](auto& each) { each.take_in(fewer); }, [](auto& each) { each.split_at(0); },
         [](auto& each) { each.move_value(0, 3); }});
    check_rejects("Placement of one shard", Placement{users, scheme, 1}, future,
                  {[&](auto& each) { each.remove_shard(users); },
                   [&](auto& each) { each.law(users, false); }});
  }
  for (const Strategy strategy : {Strategy::range, Strategy::directory}) {
    check_rejects(
        "Placement before take_in()", Placement{users, {strategy}, 2}, future,
        {[&](auto& each) { each.add_shard(more); }, [&](auto& each) { each.remove_shard(more); },
         [&](auto& each) { change_shards(each, more, true); }});
  }
  check_rejects("Users", Users{1, 1, 0}, [](auto& each) { return each.size(); },
                {[](auto& each) { each.add(UINT32_MAX); }, [](auto& each) { each.add(6'000'000); },
                 [](auto& each) { each.value(1, Column::name); }});
  check_rejects("ShardedTable", ShardedTable{users, {}, 255},
                [](auto& table) {
                  return std::pair{table.owners(), table.users().size()};
                },
                {[](auto& table) { table.insert(UINT32_MAX); },
                 [](auto& table) { table.change_shards(true); }});
}

TEST_CASE("Quorums reject a call without a trace", "[edges]") {
  Coordinator client{3, {3, 1, 1}, {0.5, 0.9}, Generator{1}};
  client.write(0);
  client.hold(1);
  const auto future = [](Coordinator& each) {
    const bool is_held = each.find(1)->held;
    each.write(each.now());
    return std::tuple{is_held, each.latest(), each.requests().size(), each.end()};
  };
  check_rejects(
      "Coordinator", client, future,
      {[](QuorumClient& each) { each.write(-1, {}); },
       [](QuorumClient& each) { each.write(1, {{.answered = never}}); },
       [](QuorumClient& each) { each.write(1, {{.leg = Trip::Leg::back}}); },
       [](QuorumClient& each) { each.read(1, {{.held = true}}); },
       [](auto& each) { each.deliver(1, -1); }, [](auto& each) { each.deliver(1, never); },
       [](auto& each) { each.deliver(9, 0); }, [](auto& each) { each.delay(1, never); },
       [](auto& each) { each.duplicate(1, never); }, [](auto& each) { each.release(1, -1); },
       [](auto& each) { each.hold(9); }, [](auto& each) { each.crash(3); },
       [](auto& each) {
         each.some_of({0, 1}, -1);
       },
       [](auto& each) { each.read_past(0, -1); }, [](auto& each) { each.read_past(0, never); },
       [](auto& each) {
         each.change({4, 1, 1});
       }});
  check_rejects("ReplicaGroup", ReplicaGroup{{3, 2, 2}, 3, QuorumKind::strict},
                [](auto& group) { return group.write().written; },
                {[](auto& group) { group.crash(-1); }, [](auto& group) { group.restart(3); },
                 [](auto& group) { group.version(3); }});

  CoarseLatencyHistogram latencies;
  latencies.add(1);
  for (int i = 0; i < 31; ++i) latencies.add(latencies);
  check_rejects("CoarseLatencyHistogram", latencies,
                [](auto& each) {
                  return std::pair{each.count(), each.quantile(1)};
                },
                {[](auto& each) { each.add(not_a_number); }, [](auto& each) { each.add(each); },
                 [](auto& each) { each.quantile(not_a_number); }});
}

TEST_CASE("Histories, clocks and generators reject a call without a trace", "[edges]") {
  check_rejects("Precedence", history::Precedence{2},
                [](auto& order) { return order.before(0, 1); },
                {[](auto& order) { order.put(0, 2); }, [](auto& order) { order.put(2, 1); },
                 [](auto& order) { order.before(2, 0); }, [](auto& order) { order.forget(2); },
                 [](auto& order) { order.between({1}, 3, 0); },
                 [](auto& order) { order.between({1}, 0, 2); }});
  check_rejects("Visited", history::Visited{2},
                [](auto& seen) {
                  return seen.number({1, 2});
                },
                {[](auto& seen) { seen.number({1}); }, [](auto& seen) { seen.insert({}); }});
  check_rejects("StampedCopies", StampedCopies{{0, 0}, Generator{1}},
                [](auto& copies) {
                  const std::size_t write = copies.write(0);
                  return copies.events().events().at(write).bounded;
                },
                {[](auto& copies) {
                   copies.set_clocks({5, never}, {});
                 },
                 [](auto& copies) { copies.set_clocks({5}, {.base = -1}); },
                 [](auto& copies) { copies.set_clocks({5}, {.base = never / 2}); },
                 [](auto& copies) { copies.set_clocks({5}, {.drift = not_a_number}); },
                 [](auto& copies) { copies.write(2); },
                 [](auto& copies) {
                   copies.send(0, {1, 2});
                 }});
  check_rejects(
      "Generator", Generator{1}, [](auto& rng) { return rng(); },
      {[](auto& rng) { exponential(rng, -1); }, [](auto& rng) { exponential(rng, not_a_number); },
       [](auto& rng) { pareto(rng, 1, 0); }, [](auto& rng) { pareto(rng, -1, 1); },
       [](auto& rng) { sample(rng, 1, 2); }});
}

TEST_CASE("An OR-Set stays as it was if its element type throws", "[edges]") {
  struct Element {
    int value;
    bool operator==(const Element&) const = default;
    bool operator<(const Element& other) const {
      if (value < 0 || other.value < 0) throw std::invalid_argument("negative");
      return value < other.value;
    }
  };
  OrSet<Element> set;
  set.add({1}, 0);
  check_rejects("OrSet", set, [](auto& each) { return each; },
                {[](auto& each) { each.add({-1}, 0); }});
}

TEST_CASE("Functions check their indexes, ids and ranges", "[edges]") {
  const history::History one{{.kind = history::Operation::write, .value = 1, .answer = 1}};
  std::vector<std::size_t> order;
  REJECTS(history::comes_before(one, 0, 1));
  REJECTS(history::part_of(one, {1}));
  REJECTS(history::reason(one, {1}));
  REJECTS(history::witness(one, {1}));
  REJECTS(history::contradiction(one, nullptr));
  REJECTS(history::example(0, 9));
  REJECTS(history::example(64, 0));
  REJECTS(history::what_breaks(one, 9));
  REJECTS(history::seek_order(one, {{1}}, true, order));
  const history::RegisterModel model;
  history::ModelMachine machine{model, history::CallList<history::RegisterModel>{}};
  REJECTS(history::search_order({.entries = {}, .dependencies = {{0, 0}}}, machine, 1));
  REJECTS(history::search_order({.entries = {{.group = 0}}, .dependencies = {}}, machine, 1));

  REJECTS(QuorumClient{-1});
  REJECTS(Coordinator{3, {}, {-1, 1}, Generator{1}});
  REJECTS(Coordinator{3, {}, {0, not_a_number}, Generator{1}});
  REJECTS(DelaySampler{constant_delay(1)}.at(std::uint64_t{1} << 53));
  REJECTS(pareto_delay(1e300, 1));
  REJECTS(exponential_delay(1e308));
  REJECTS(MeasuredWars{}.of({}, static_cast<LatencyProfile>(4)));

  const std::vector<std::size_t> rows{SIZE_MAX, 2};
  REJECTS(Ring{}.next_of(1, 0));
  REJECTS(Ring{{}, {{1, "a", 1e300}}});
  REJECTS(EnvoyRing{{std::uint64_t{1} << 63, UINT64_MAX}, {{1, "a"}}});
  REJECTS(relative_weights(std::vector{1.0, -1.0}));
  REJECTS(relative_weights(std::vector{not_a_number}));
  REJECTS(least_moves(rows, std::vector<std::size_t>{1}));
  REJECTS(least_moves_to_even(rows, 1, 2));
  REJECTS(even_runs(std::vector{SIZE_MAX / 2}, UINT32_MAX));
  REJECTS(dealt(std::vector<std::size_t>{1}, UINT32_MAX));
  REJECTS(requests_per_read(1, 2));
  REJECTS(Placement{{1, 1, 0}, {Strategy::geographic}, UINT32_MAX});
  REJECTS(ring_of_shards(UINT32_MAX));
  REJECTS(Users::name_of_rank(0));
  REJECTS(Users::name_of_rank(201));
  REJECTS(name_of(static_cast<Column>(4)));

  REJECTS(BoundedClock{.drift = -1}.read(0, 1));
  REJECTS(StampedEvents{{0}, {.base = INT64_MIN}});
  REJECTS(Generator{Generator::State{}});
  REJECTS(rearrange(order.data(), 1, {1}));
  REJECTS(number_text(1, -1));
  REJECTS(number_text(1, 10));
  REJECTS(significant_text(infinity));
}

}  // namespace rejected_arguments
