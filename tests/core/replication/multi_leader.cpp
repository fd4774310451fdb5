#include "replication/multi_leader.hpp"

#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_floating_point.hpp>
#include <limits>
#include <set>
#include <stdexcept>
#include <tuple>
#include <vector>

#include "../simulation/disturbed.hpp"

using namespace distributed;
using namespace distributed::replication;
using simulation::Latency;
using simulation::milliseconds;
using simulation::never;
using simulation::seconds;

namespace {

MultiLeader cluster(ConflictPolicy policy) {
  MultiLeaderOptions options;
  options.policy = policy;
  return {options, Generator{1}};
}

}  // namespace

TEST_CASE("Followers follow the last leader before them", "[replication]") {
  const MultiLeader pair = cluster(ConflictPolicy::last_write_wins);
  CHECK(pair.role(0) == Role::leader);
  CHECK(pair.role(1) == Role::replica);
  CHECK(pair.role(2) == Role::leader);
  CHECK(pair.leader_of(1) == 0);
  CHECK(pair.leader_of(2) == 2);
  CHECK(pair.leader_of(4) == 2);
  MultiLeaderOptions late;
  late.leaders = {2, 3};
  CHECK(MultiLeader(late, Generator{1}).leader_of(0) == 2);
}

TEST_CASE("A write is acknowledged at home and reaches the other region later", "[replication]") {
  MultiLeader pair = cluster(ConflictPolicy::last_write_wins);
  pair.write(0, 500);
  pair.advance_to(milliseconds(5));
  // The write to the leader's follower and to the other leader, and the answer.
  CHECK(pair.in_flight().size() == 3);
  pair.advance_to(seconds(10));
  const WriteRecord& write = pair.writes()[0];
  CHECK(write.latency() == milliseconds(10));
  CHECK(write.had_at[0] == milliseconds(5));
  CHECK(write.had_at[1] == milliseconds(15));
  CHECK(write.had_at[2] == milliseconds(85));
  CHECK(write.had_at[4] == milliseconds(95));
  CHECK(write.everywhere_at() == milliseconds(95));
  for (NodeId node = 0; node < 5; ++node) CHECK(pair.value(node) == 500);
  CHECK(pair.conflicts().empty());
  // write, answer, four states, four acks; nothing is sent twice and nothing moves afterwards.
  CHECK(pair.messages_sent() == 10);
  CHECK(pair.in_flight().empty());
  // Stale: node 1 for 5 ms, nodes 2 to 4 for 75, 85 and 85 ms.
  CHECK_THAT(write.stale_reads(1000, pair.now()),
             Catch::Matchers::WithinRel((5 + 75 + 85 + 85) / 5.0, 1e-9));
}

TEST_CASE("With several leaders a write costs what the law says", "[replication]") {
  for (const NodeId taker : {NodeId{0}, NodeId{2}}) {
    MultiLeader pair = cluster(ConflictPolicy::last_write_wins);
    pair.network().set_latency(2, 0, Latency::constant(milliseconds(70)));
    pair.network().set_latency(2, 3, Latency::constant(milliseconds(25)));
    pair.write(taker, 500);
    pair.advance_to(seconds(1));
    const Figures law = pair.law(taker);
    CHECK(law.latency_ms == pair.figures()->latency_ms);
    CHECK(law.everywhere_ms == pair.figures()->everywhere_ms);
    CHECK_THAT(*law.stale_share, Catch::Matchers::WithinAbs(*pair.figures()->stale_share, 1e-12));
    CHECK(pair.takers() == std::vector<NodeId>{taker});
  }
}

TEST_CASE("Writes that know of each other do not conflict", "[replication]") {
  MultiLeader pair = cluster(ConflictPolicy::last_write_wins);
  pair.write(0, 500);
  pair.advance_to(seconds(1));
  pair.write(2, 750);
  pair.advance_to(seconds(2));
  CHECK(pair.conflicts().empty());
  for (NodeId node = 0; node < 5; ++node) CHECK(pair.value(node) == 750);
  CHECK_FALSE(pair.writes()[0].lost);
}

TEST_CASE("Last write wins: all nodes keep the later write, the other is lost", "[replication]") {
  MultiLeader pair = cluster(ConflictPolicy::last_write_wins);
  pair.write(2, 750);
  pair.advance_to(milliseconds(20));
  pair.write(0, 500);
  pair.advance_to(milliseconds(50));
  CHECK(pair.value(0) == 500);
  CHECK(pair.value(2) == 750);
  pair.advance_to(seconds(1));
  for (NodeId node = 0; node < 5; ++node) {
    CHECK(pair.value(node) == 500);
    CHECK(pair.siblings(node).size() == 1);
    CHECK(pair.clock(node) == pair.clock(0));
  }
  REQUIRE(pair.conflicts().size() == 1);
  const Conflict& conflict = pair.conflicts()[0];
  CHECK((conflict.first == 1 && conflict.second == 2));
  CHECK(conflict.winner == 2u);
  CHECK(conflict.found_by == 0);
  CHECK(conflict.found_at == milliseconds(85));
  CHECK((pair.writes()[0].lost && pair.writes()[0].confirmed));
  CHECK_FALSE(pair.writes()[1].lost);
}

TEST_CASE("If two writes are made in the same instant, the higher leader's wins", "[replication]") {
  MultiLeader pair = cluster(ConflictPolicy::last_write_wins);
  pair.write(2, 750);
  pair.write(0, 500);
  pair.advance_to(seconds(1));
  for (NodeId node = 0; node < 5; ++node) CHECK(pair.value(node) == 750);
  CHECK(pair.writes()[1].lost);
}

TEST_CASE("A CRDT counts both writes", "[replication]") {
  MultiLeader pair = cluster(ConflictPolicy::crdt);
  pair.write(0, 500);
  pair.write(2, -120);
  pair.advance_to(seconds(1));
  for (NodeId node = 0; node < 5; ++node) CHECK(pair.value(node) == 380);
  REQUIRE(pair.conflicts().size() == 1);
  CHECK_FALSE(pair.conflicts()[0].winner);
  CHECK_FALSE(pair.writes()[0].lost);
  CHECK_FALSE(pair.writes()[1].lost);
}

TEST_CASE("The application sees both values until it resolves them", "[replication]") {
  MultiLeader pair = cluster(ConflictPolicy::application);
  pair.write(0, 500);
  pair.write(2, 750);
  pair.advance_to(seconds(1));
  for (NodeId node = 0; node < 5; ++node) {
    std::multiset<std::int64_t> values;
    for (const Sibling& sibling : pair.siblings(node)) values.insert(sibling.value);
    CHECK(values == std::multiset<std::int64_t>{500, 750});
  }
  CHECK(pair.conflicts().size() == 1);
  CHECK(pair.resolve(0, 600) == 3);
  CHECK(pair.value(0) == 600);
  pair.advance_to(seconds(2));
  for (NodeId node = 0; node < 5; ++node) {
    CHECK(pair.siblings(node).size() == 1);
    CHECK(pair.value(node) == 600);
    CHECK(pair.version(node) == 3);
  }
  CHECK(pair.conflicts().size() == 1);
  CHECK(pair.writes()[2].everywhere_at() != never);
}

TEST_CASE("A cut between regions lets both go on, and the conflict shows when it heals",
          "[replication]") {
  MultiLeader pair = cluster(ConflictPolicy::last_write_wins);
  pair.partition({{0, 1}, {2, 3, 4}});
  pair.write(0, 500);
  pair.write(2, 750);
  pair.advance_to(seconds(1000));
  CHECK(pair.value(1) == 500);
  CHECK(pair.value(3) == 750);
  CHECK(pair.conflicts().empty());
  CHECK(pair.writes()[0].latency() == milliseconds(10));
  CHECK(pair.writes()[0].everywhere_at() == never);
  pair.heal();
  pair.advance_to(seconds(1001));
  CHECK(pair.conflicts().size() == 1);
  for (NodeId node = 0; node < 5; ++node) CHECK(pair.value(node) == 750);
}

TEST_CASE("Multi-leader replication refuses invalid clusters and leaders", "[replication]") {
  CHECK_THROWS_AS(MultiLeader({.leaders = {}}, Generator{1}), std::invalid_argument);
  CHECK_THROWS_AS(MultiLeader({.leaders = {5}}, Generator{1}), std::invalid_argument);
  CHECK_THROWS_AS(MultiLeader({.leaders = {2, 0}}, Generator{1}), std::invalid_argument);
  CHECK_THROWS_AS(MultiLeader({.leaders = {1, 1}}, Generator{1}), std::invalid_argument);
  CHECK_THROWS_AS(MultiLeader({.retry_interval = 0}, Generator{1}), std::invalid_argument);
  CHECK_THROWS_AS(MultiLeader({.loss = 1.5}, Generator{1}), std::invalid_argument);
  MultiLeader pair = cluster(ConflictPolicy::application);
  CHECK_THROWS_AS(pair.write(1, 1), std::invalid_argument);
  CHECK_THROWS_AS(pair.resolve(1, 1), std::invalid_argument);
  pair.crash(2);
  CHECK_THROWS_AS(pair.resolve(2, 1), std::invalid_argument);
  CHECK_THROWS_AS(pair.crash(5), std::out_of_range);
  CHECK_THROWS_AS(pair.siblings(5), std::out_of_range);
}

namespace {

// Two leaders with conflicting writes, a region that is cut off, a leader that is down for a while.
void rough_multi_leader_day(MultiLeader& run, int t) {
  if (t == 0) run.write(0, 100);
  if (t == 3) run.write(2, 20);
  if (t == 40) run.partition({{0, 1}, {2, 3, 4}});
  if (t == 50) run.write(0, 3000);
  if (t == 60 || t == 700) run.write(2, 4);
  if (t == 400) run.heal();
  if (t == 710) run.crash(0);
  if (t == 1500) run.restart(0);
  if (t == 1600) run.write(0, 50000);
}

// Everything that can be seen of the nodes, the writes and the conflicts.
using MultiLeaderOutcome = std::tuple<std::vector<std::int64_t>, std::vector<std::uint32_t>,
                                      std::vector<VersionVector>, std::vector<std::vector<Time>>,
                                      std::vector<std::tuple<Time, bool, bool>>, std::vector<Time>>;

MultiLeaderOutcome outcome(const MultiLeader& run) {
  MultiLeaderOutcome seen;
  for (NodeId node = 0; node < run.size(); ++node) {
    std::get<0>(seen).push_back(run.value(node));
    for (const Version& version : run.log(node)) {
      std::get<0>(seen).push_back(version.value);
      std::get<5>(seen).push_back(version.had_at);
    }
    for (const Sibling& sibling : run.siblings(node)) std::get<1>(seen).push_back(sibling.write);
    std::get<2>(seen).push_back(run.clock(node));
  }
  for (const WriteRecord& write : run.writes()) {
    std::get<3>(seen).push_back(write.had_at);
    std::get<4>(seen).emplace_back(write.acknowledged_at, write.confirmed, write.lost);
  }
  for (const Conflict& conflict : run.conflicts()) std::get<5>(seen).push_back(conflict.found_at);
  return seen;
}

constexpr ConflictPolicy policies[] = {ConflictPolicy::last_write_wins, ConflictPolicy::crdt,
                                       ConflictPolicy::application};

}  // namespace

TEST_CASE("A message that reaches a leader or replica twice has the same effect as once",
          "[replication]") {
  for (const ConflictPolicy policy : policies) {
    for (const Time behind : {Time{0}, milliseconds(7), milliseconds(900)}) {
      testing::for_each_message([&] { return cluster(policy); }, 4000, rough_multi_leader_day,
                                testing::duplicated(behind),
                                [](const MultiLeader& plain, const MultiLeader& disturbed) {
                                  CHECK(outcome(plain) == outcome(disturbed));
                                });
    }
  }
}

TEST_CASE("Several leaders have settled when each knows that the nodes it serves have all it has",
          "[replication]") {
  MultiLeader cluster(MultiLeaderOptions{}, Generator{1});
  CHECK(cluster.settled());
  cluster.write(0, 1);
  cluster.advance_to(milliseconds(6));
  for (const auto& pulse : cluster.in_flight()) {
    if (pulse.to == 1) cluster.drop(pulse.id);
  }
  cluster.advance_to(milliseconds(400));
  CHECK(cluster.in_flight().empty());
  CHECK_FALSE(cluster.settled());
  cluster.advance_to(milliseconds(1000));
  CHECK(cluster.settled());
  CHECK(cluster.version(1) == 1);
}

TEST_CASE("One of several leaders answers once enough nodes have the write", "[replication]") {
  // Three followers are 10 ms away, and the other leader is 80 ms away.
  constexpr int latencies[] = {10, 30, 30, 30, 170};
  for (std::size_t acks = 0; acks < 5; ++acks) {
    MultiLeader cluster({.acks = acks}, Generator{1});
    cluster.write(0, 500);
    cluster.advance_to(seconds(2));
    const WriteRecord& write = cluster.writes()[0];
    CHECK(write.latency() == milliseconds(latencies[acks]));
    CHECK(write.copies(write.acknowledged_at) > acks);
    CHECK(cluster.law(0).latency_ms == cluster.figures()->latency_ms);
    CHECK(cluster.law(0).everywhere_ms == cluster.figures()->everywhere_ms);
  }
  CHECK_THROWS_AS(MultiLeader({.acks = 5}, Generator{1}), std::invalid_argument);
}

TEST_CASE("Any node of a multi-leader database serves reads from its own copy", "[replication]") {
  MultiLeader cluster({}, Generator{1});
  cluster.write(0, 500);
  cluster.advance_to(milliseconds(20));
  cluster.crash(3);
  for (const NodeId node : {1U, 2U, 3U}) cluster.read(node);
  cluster.advance_to(seconds(1));
  CHECK(cluster.reads()[0].value == 500);
  CHECK(cluster.reads()[1].value == 0);
  CHECK(cluster.reads()[1].latency() == milliseconds(10));
  CHECK(cluster.reads()[2].latency() == simulation::never);
}

TEST_CASE("A client turns to a surviving leader, and its write counts once", "[replication]") {
  MultiLeader down({.redirect_after = milliseconds(50)}, Generator{1});
  down.crash(0);
  down.write(0, 500);
  down.advance_to(seconds(1));
  CHECK(down.takers()[0] == 2);
  CHECK(down.writes()[0].latency() == milliseconds(10));

  using enum ConflictPolicy;
  for (const ConflictPolicy policy : {last_write_wins, crdt, application}) {
    for (int at = 0; at < 30; ++at) {
      MultiLeader cluster({.policy = policy, .acks = 2, .redirect_after = milliseconds(50)},
                          Generator{1});
      cluster.write(0, 500);
      cluster.advance_to(milliseconds(at));
      cluster.crash(0);
      cluster.advance_to(seconds(1));
      // The first leader answers at 25 ms.
      CHECK(cluster.writes()[0].latency() == milliseconds(at < 25 ? at + 50 + 30 : 30));
      cluster.restart(0);
      cluster.advance_to(seconds(5));
      CHECK(cluster.conflicts().empty());
      for (NodeId node = 0; node < 5; ++node) {
        CHECK(cluster.value(node) == 500);
        CHECK(cluster.siblings(node).size() == 1);
      }
    }
  }
}

TEST_CASE("A leader's second write in one instant beats its first", "[replication]") {
  MultiLeader cluster({}, Generator{1});
  cluster.write(0, 1);
  cluster.write(2, 2);
  cluster.write(2, 3);
  cluster.advance_to(milliseconds(6));
  simulation::MessageId third = 0;
  for (const auto& message : cluster.in_flight()) {
    if (message.from == 0 && message.to == 2) cluster.drop(message.id);
    if (message.from == 2 && message.to == 0) third = message.id;
  }
  cluster.drop(third);
  cluster.advance_to(seconds(60));
  for (NodeId node = 0; node < 5; ++node) CHECK(cluster.value(node) == 3);
}

TEST_CASE("Two writes that are redirected together leave one value", "[replication]") {
  MultiLeader cluster(
      {.policy = ConflictPolicy::application, .acks = 2, .redirect_after = milliseconds(100)},
      Generator{1});
  cluster.write(2, 100);
  cluster.advance_to(milliseconds(20));
  cluster.write(2, 200);
  cluster.crash(2);
  for (const auto& message : cluster.in_flight()) {
    if (message.from == 2) cluster.drop(message.id);
  }
  cluster.advance_to(seconds(1));
  cluster.restart(2);
  cluster.advance_to(seconds(60));
  for (NodeId node = 0; node < 5; ++node) CHECK(cluster.value(node) == 200);
}

TEST_CASE("A redirected write that was overwritten doesn't come back", "[replication]") {
  MultiLeader cluster(
      {.policy = ConflictPolicy::application, .acks = 1, .redirect_after = milliseconds(100)},
      Generator{1});
  cluster.partition({{0}});
  cluster.write(0, 100);
  cluster.advance_to(milliseconds(20));
  cluster.crash(0);
  cluster.heal();
  cluster.advance_to(seconds(1));
  cluster.write(2, 200);
  cluster.advance_to(seconds(2));
  cluster.restart(0);
  cluster.advance_to(seconds(60));
  CHECK(cluster.siblings(2).size() == 1);
  CHECK(cluster.value(0) == 200);
  CHECK(cluster.conflicts().empty());
}

TEST_CASE("Leaders that wait for each other take a round trip more, and block while one is down",
          "[replication]") {
  MultiLeader cluster({.waits_for_leaders = true}, Generator{1});
  cluster.write(1);
  cluster.advance_to(seconds(1));
  CHECK(cluster.writes()[0].latency() == milliseconds(2 * 5 + 2 * 80));
  CHECK(cluster.figures()->latency_ms == cluster.law(0).latency_ms);
  CHECK(cluster.figures()->everywhere_ms == cluster.law(0).everywhere_ms);
  cluster.crash(2);
  cluster.write(2);
  cluster.advance_to(seconds(10));
  CHECK_FALSE(cluster.writes()[1].confirmed);
  cluster.restart(2);
  cluster.advance_to(seconds(20));
  CHECK(cluster.writes()[1].confirmed);
}

TEST_CASE("Leaders resume as soon as a link is restored", "[replication]") {
  MultiLeader cluster({.nodes = 2, .leaders = {0}}, Generator{1});
  cluster.network().cut(0, 1);
  cluster.write(1);
  cluster.advance_to(seconds(10));
  cluster.network().restore(0, 1);
  cluster.advance_to(seconds(100));
  CHECK(cluster.writes()[0].everywhere_at() == seconds(10) + milliseconds(10));
  CHECK(cluster.settled());
}

TEST_CASE("A counter refuses an amount that could overflow it", "[replication]") {
  constexpr std::int64_t most = std::numeric_limits<std::int64_t>::max();
  MultiLeader pair = cluster(ConflictPolicy::crdt);
  pair.write(0, most);
  pair.write(2, -most - 1);
  CHECK_THROWS_AS(pair.write(2, 1), std::out_of_range);
  CHECK_THROWS_AS(pair.write(0, -1), std::out_of_range);
  pair.advance_to(seconds(1));
  CHECK_THROWS_AS(pair.resolve(0, most), std::out_of_range);
  CHECK(pair.writes().size() == 2);
  CHECK(pair.value(4) == -1);
}
