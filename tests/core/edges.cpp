// Values at the edge: nothing, one, equal, the largest.
#include <catch2/catch_test_macros.hpp>
#include <cfloat>
#include <stdexcept>

#include "clocks/stamp_study.hpp"
#include "crdt/pn_counter.hpp"
#include "election/ballot.hpp"
#include "gossip/convergence.hpp"
#include "gossip/memberlist.hpp"
#include "history/contradiction.hpp"
#include "partition/fan_out.hpp"
#include "partition/jump.hpp"
#include "partition/range.hpp"
#include "partition/shard_ids.hpp"
#include "queueing/read_replicas_law.hpp"
#include "quorum/coordinator.hpp"
#include "random/elementary.hpp"
#include "replication/commit_wait.hpp"
#include "replication/lost_writes.hpp"
#include "sharding/router.hpp"

using namespace distributed;
using simulation::never;

TEST_CASE("Stamps at the end of their range go on in order, or refuse", "[edges]") {
  LamportClock lamport;
  CHECK_THROWS_AS(lamport.receive(UINT64_MAX), std::out_of_range);
  CHECK(lamport.receive(UINT64_MAX - 1) == UINT64_MAX);
  CHECK_THROWS_AS(lamport.tick(), std::out_of_range);
  HybridClock hybrid;
  CHECK_THROWS_AS(hybrid.receive({never, UINT32_MAX}, 0), std::out_of_range);
  CHECK(hybrid.receive({10, UINT32_MAX}, 0) == HybridStamp{11, 0});
  CHECK_THROWS_AS(BoundedClock{}.read(never, 0), std::out_of_range);
  CHECK_THROWS_AS(BoundedClock{}.read(-never, 0), std::out_of_range);
  CHECK_THROWS_AS(StampedEvents({never}).write(0, 5000), std::out_of_range);
  CHECK_THROWS_AS((election::Ballot{UINT32_MAX, {}}.stand(0)), std::out_of_range);
  InstagramSequence ids;
  CHECK_THROWS_AS(ids.next(UINT64_MAX, 0), std::out_of_range);
  CHECK(ids.next(5, 0));
}

TEST_CASE("Counters at the end of their range are exact, or refuse", "[edges]") {
  GCounter grows;
  grows.increment(0, UINT64_MAX);
  CHECK_THROWS_AS(grows.increment(0), std::out_of_range);
  CHECK(grows.value() == UINT64_MAX);
  grows.increment(1);
  CHECK_THROWS_AS(grows.value(), std::out_of_range);
  PnCounter both;
  for (const ReplicaId replica : {0, 1, 2}) both.add(replica, INT64_MAX);
  CHECK_THROWS_AS(both.value(), std::out_of_range);
  for (const ReplicaId replica : {0, 1, 2}) both.add(replica, INT64_MIN);
  CHECK(both.value() == -3);
  CHECK(gossip::retransmit_limit(1u << 31, 10) == UINT32_MAX);
}

TEST_CASE("A study of stamps belongs to its caller", "[edges]") {
  const StampStudies perfect = study_stamps(0);
  CHECK(study_stamps(simulation::milliseconds(500))[0].reversed > perfect[0].reversed);
}

TEST_CASE("Edge values that 0.1.0 answered correctly are not refused", "[edges]") {
  Generator rng{1};
  CHECK(replication::misordered(0, 0, 10, rng) == 0);
  CHECK(replication::none_lost_probability(DBL_MAX, 2) == 0);
  CHECK(replication::missed_probability(SIZE_MAX, 0, 1) == 1);
  CHECK(portable_pow(0, 0) == 1);
  CHECK(gossip::expected_rounds(gossip::Exchange::push, UINT32_MAX, 1, 1) == infinity);
  CHECK(gossip::spread_law(gossip::Exchange::push, 10'000, 1, 0, 1).expected[1] == 2);
  CHECK(mean_slowest(std::vector{1.0, infinity}, 2) == infinity);
  CHECK(mean_time_of_bursts({1, 1, 1}, 0x1p600) == 0x1p-600);
  CHECK(queueing::read_capacity({.service_rate = 0, .keys = 0, .sessions = 0}) == 0);
  const Users users{1, 3, 0};
  CHECK_NOTHROW(Router({users, {Strategy::directory}, 2}, 2, false));
}

TEST_CASE("A rack without tokens doesn't cost a key one of its replicas", "[edges]") {
  CassandraRing ring{{},
                     {{.id = 1, .name = "a", .rack = "x"}, {.id = 2, .name = "b", .rack = "x"}}};
  ring.join({.id = 3, .name = "c", .rack = "y"}, {});
  CHECK(ring.preference_list("alice", 2).size() == 2);
}

TEST_CASE("The largest weights and counts take no longer than their result needs", "[edges]") {
  JumpPartitioner cluster{{{1, "a", 1e6}, {2, "b", 1e6}}};
  cluster.leave(1);
  CHECK((cluster.buckets() == std::vector<NodeId>(1'000'000, 2)));
  const std::vector<std::string> keys{"a", "b", "c"};
  CHECK(even_splits(keys, SIZE_MAX) == std::vector<std::string>{"b", "c"});
}

TEST_CASE("A range of countries may reach beyond the last", "[edges]") {
  const Placement placement{{1, 20, 0}, {Strategy::geographic}, 3};
  CHECK(UserQuery{QueryKind::range, Column::country, 7, 99}.asked(placement) ==
        std::vector<NodeId>{3});
}

TEST_CASE("A coordinator neither invents replicas nor counts others as members", "[edges]") {
  Coordinator client{5, {2, 1, 1}, {0, 1e300}, Generator{1}};
  CHECK(client.some_of({4}, 3) == std::vector{4});
  client.QuorumClient::write(1, client.trips({4}, never));
  for (const auto& member : client.members()) CHECK_FALSE(member.wrote);
}

TEST_CASE("A reason blames no single write if two wrote the same value", "[edges]") {
  using history::Operation, history::Reason;
  const history::History twice{{0, Operation::read, 0, 1, 0, 1},
                               {0, Operation::write, 0, 1, 2, 3},
                               {1, Operation::write, 0, 1, 2, 3}};
  CHECK(history::reason(twice, {0, 1}).kind == Reason::too_early);
  CHECK(history::reason(twice, {0, 1, 2}).kind == Reason::no_order);
}
