#include "replication/single_leader.hpp"

#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_floating_point.hpp>
#include <stdexcept>
#include <tuple>

#include "../simulation/disturbed.hpp"
#include "random/distributions.hpp"

using namespace distributed;
using namespace distributed::replication;
using simulation::Latency;
using simulation::milliseconds;
using simulation::never;
using simulation::seconds;

namespace {

SingleLeader cluster(ReplicationMode mode) {
  SingleLeaderOptions options;
  options.mode = mode;
  return {options, Generator{1}};
}

}  // namespace

TEST_CASE("The client waits for no replica, one replica or all of them", "[replication]") {
  // The client's link takes 5 ms, other links 40 ms, except one of 10 ms and one of 90 ms.
  const auto latency = [](ReplicationMode mode) {
    SingleLeader leader = cluster(mode);
    leader.network().set_latency(0, 3, Latency::constant(milliseconds(10)));
    leader.network().set_latency(0, 4, Latency::constant(milliseconds(90)));
    leader.write(500);
    leader.advance_to(seconds(1));
    CHECK(leader.writes()[0].everywhere_at() == milliseconds(5 + 90));
    return leader.writes()[0].latency();
  };
  CHECK(latency(ReplicationMode::asynchronous) == milliseconds(5 + 5));
  CHECK(latency(ReplicationMode::semi_synchronous) == milliseconds(5 + 10 + 40 + 5));
  CHECK(latency(ReplicationMode::synchronous) == milliseconds(5 + 90 + 40 + 5));
}

TEST_CASE("Any node can be the first leader", "[replication]") {
  SingleLeader cluster({.leader = 3}, Generator{1});
  cluster.write(500);
  cluster.advance_to(simulation::seconds(1));
  CHECK(cluster.role(3) == Role::leader);
  CHECK(cluster.writes()[0].had_at[3] < cluster.writes()[0].had_at[0]);
  CHECK(cluster.value(0) == 500);
  CHECK_THROWS_AS(SingleLeader({.leader = 5}, Generator{1}), std::invalid_argument);
}

TEST_CASE("With one leader a write costs what the law says", "[replication]") {
  for (const ReplicationMode mode :
       {ReplicationMode::asynchronous, ReplicationMode::semi_synchronous,
        ReplicationMode::synchronous}) {
    SingleLeader leader = cluster(mode);
    CHECK_FALSE(leader.figures());
    for (NodeId node = 1; node < 5; ++node) {
      leader.network().set_latency(0, node, Latency::constant(milliseconds(17 * node)));
      leader.network().set_latency(node, 0, Latency::constant(milliseconds(60 - 7 * node)));
    }
    leader.write(500);
    leader.advance_to(seconds(1));
    CHECK(leader.law().latency_ms == leader.figures()->latency_ms);
    CHECK(leader.law().everywhere_ms == leader.figures()->everywhere_ms);
    CHECK_THAT(*leader.law().stale_share,
               Catch::Matchers::WithinAbs(*leader.figures()->stale_share, 1e-12));
    for (NodeId node = 0; node < 5; ++node) CHECK(leader.acked(node));
  }
}

TEST_CASE("Every node ends with the leader's log, value and version", "[replication]") {
  SingleLeader leader = cluster(ReplicationMode::asynchronous);
  CHECK(leader.version(3) == 0);
  CHECK(leader.value(3) == 0);
  leader.write(500);
  leader.advance_to(milliseconds(20));
  leader.write(750);
  leader.advance_to(milliseconds(50));
  CHECK(leader.value(0) == 750);
  CHECK(leader.value(1) == 500);
  CHECK(leader.lag(1) == 1);
  leader.advance_to(seconds(1));
  for (NodeId node = 0; node < 5; ++node) {
    CHECK(leader.log(node) == leader.log(0));
    CHECK(leader.version(node) == 2);
    CHECK(leader.value(node) == 750);
    CHECK(leader.lag(node) == 0);
    CHECK(leader.role(node) == (node == 0 ? Role::leader : Role::replica));
  }
}

TEST_CASE("One write costs a round trip for each replica and for the client", "[replication]") {
  SingleLeader leader = cluster(ReplicationMode::asynchronous);
  leader.write(500);
  CHECK(leader.in_flight().size() == 1);
  CHECK(leader.in_flight()[0].from == leader.client());
  CHECK(leader.in_flight()[0].kind == SingleLeaderMessage::Kind::write);
  leader.advance_to(milliseconds(5));
  CHECK(leader.in_flight().size() == 5);
  leader.advance_to(milliseconds(45));
  CHECK(leader.in_flight().size() == 4);
  CHECK(leader.in_flight()[0].kind == SingleLeaderMessage::Kind::ack);
  leader.advance_to(seconds(100));
  CHECK(leader.in_flight().empty());
  CHECK(leader.messages_sent() == 10);
}

TEST_CASE("Asynchronous replicas serve stale reads until they have the write", "[replication]") {
  SingleLeader leader = cluster(ReplicationMode::asynchronous);
  leader.write(500);
  leader.advance_to(seconds(1));
  // Acknowledged at 10 ms, on four of five nodes at 45 ms.
  CHECK_THAT(leader.writes()[0].stale_reads(1000, leader.now()),
             Catch::Matchers::WithinRel(35 * 4.0 / 5, 1e-9));
  SingleLeader careful = cluster(ReplicationMode::synchronous);
  careful.write(500);
  careful.advance_to(seconds(1));
  CHECK(careful.writes()[0].stale_reads(1000, careful.now()) == 0);
}

TEST_CASE("A synchronous write waits for a node that is down, a semi-synchronous one does not",
          "[replication]") {
  SingleLeader careful = cluster(ReplicationMode::synchronous);
  SingleLeader relaxed = cluster(ReplicationMode::semi_synchronous);
  for (SingleLeader* leader : {&careful, &relaxed}) {
    leader->crash(2);
    leader->write(500);
    leader->advance_to(seconds(3));
  }
  CHECK(careful.writes()[0].latency() == never);
  CHECK(relaxed.writes()[0].latency() == milliseconds(90));
  careful.restart(2);
  careful.advance_to(seconds(4));
  CHECK(careful.writes()[0].latency() == seconds(3) + milliseconds(40 + 40 + 5));
}

TEST_CASE("A partitioned replica lags and catches up when the network heals", "[replication]") {
  SingleLeader leader = cluster(ReplicationMode::asynchronous);
  leader.partition({{0, 1, 2}, {3, 4}});
  for (int i = 0; i < 10; ++i) leader.write(i);
  leader.advance_to(seconds(100));
  CHECK(leader.lag(2) == 0);
  CHECK(leader.lag(3) == 10);
  CHECK(leader.writes()[9].latency() == milliseconds(10));
  leader.heal();
  leader.advance_to(seconds(100) + milliseconds(40));
  CHECK(leader.lag(3) == 0);
}

TEST_CASE("An asynchronous failover takes the replica with the least lag and loses what it lacks",
          "[replication]") {
  SingleLeader leader = cluster(ReplicationMode::asynchronous);
  leader.network().set_latency(0, 3, Latency::constant(milliseconds(10)));
  leader.write(1);
  leader.advance_to(milliseconds(30));
  leader.write(2);
  leader.advance_to(milliseconds(46));
  leader.write(3);
  leader.advance_to(milliseconds(56));
  CHECK_FALSE(leader.fail_over());  // the leader is up
  // Node 3 has writes 1 and 2, the others write 1; writes 2 and 3 are acknowledged.
  leader.crash(0);
  leader.advance_to(milliseconds(57));
  const Failover failover = leader.fail_over().value();
  CHECK(failover.old_leader == 0);
  CHECK(failover.new_leader == 3);
  CHECK(failover.lost_confirmed == std::vector<std::uint32_t>{3});
  CHECK(failover.lost_unconfirmed.empty());
  CHECK(leader.role(3) == Role::leader);
  CHECK(leader.writes()[2].lost);
  leader.write(4);
  leader.advance_to(seconds(1));
  leader.restart(0);
  leader.advance_to(seconds(2));
  for (NodeId node = 0; node < 5; ++node) {
    CHECK(leader.log(node) == leader.log(3));
    CHECK(leader.value(node) == 4);
  }
  CHECK(leader.log(0).size() == 3);
}

TEST_CASE("A failover never loses a confirmed write unless the leader answered too early",
          "[replication]") {
  Generator rng{72};
  std::size_t lost_asynchronously = 0;
  for (const ReplicationMode mode :
       {ReplicationMode::asynchronous, ReplicationMode::semi_synchronous,
        ReplicationMode::synchronous}) {
    for (int trial = 0; trial < 300; ++trial) {
      SingleLeaderOptions options;
      options.mode = mode;
      options.link = Latency::exponential(milliseconds(2), milliseconds(30));
      options.loss = 0.1;
      SingleLeader leader(options, rng.split());
      for (int i = 0; i < 20; ++i) {
        leader.write(i);
        leader.advance_to(leader.now() + milliseconds(uniform_below(rng, 20)));
      }
      leader.crash(0);
      const Failover failover = leader.fail_over().value();
      if (mode == ReplicationMode::asynchronous) {
        lost_asynchronously += failover.lost_confirmed.size();
      } else {
        REQUIRE(failover.lost_confirmed.empty());
      }
      leader.advance_to(leader.now() + seconds(30));
      for (NodeId node = 1; node < 5; ++node) {
        REQUIRE(leader.log(node) == leader.log(leader.leader()));
      }
    }
  }
  CHECK(lost_asynchronously > 300);
}

TEST_CASE("Without a live replica there is no failover", "[replication]") {
  SingleLeader leader = cluster(ReplicationMode::asynchronous);
  for (NodeId node = 0; node < 5; ++node) leader.crash(node);
  CHECK_FALSE(leader.fail_over());
}

TEST_CASE("Single-leader replication refuses invalid clusters", "[replication]") {
  CHECK_THROWS_AS(SingleLeader({.nodes = 1}, Generator{1}), std::invalid_argument);
  CHECK_THROWS_AS(SingleLeader({.acks = 5}, Generator{1}), std::invalid_argument);
  CHECK_THROWS_AS(SingleLeader({.acks = 0}, Generator{1}), std::invalid_argument);
  CHECK_THROWS_AS(SingleLeader({.acks = 4, .ack_timeout = 0}, Generator{1}), std::invalid_argument);
  CHECK_THROWS_AS(SingleLeader({.retry_interval = 0}, Generator{1}), std::invalid_argument);
  CHECK_NOTHROW(SingleLeader({.retry_interval = 1}, Generator{1}));
  SingleLeader leader = cluster(ReplicationMode::asynchronous);
  CHECK_THROWS_AS(leader.crash(5), std::out_of_range);
  CHECK_THROWS_AS(leader.restart(5), std::out_of_range);
  CHECK_THROWS_AS(leader.log(5), std::out_of_range);
  CHECK_THROWS_AS(leader.partition({{5}}), std::out_of_range);
}

namespace {

// Writes while a replica is cut off, a leader that fails, another that comes back.
void rough_single_leader_day(SingleLeader& run, int t) {
  if (t == 0 || t == 30 || t == 45 || t == 700 || t == 1800) run.write(100 + t);
  if (t == 40) run.partition({{0, 1, 2, 3}, {4}});
  if (t == 300) run.heal();
  if (t == 720) run.crash(0);
  if (t == 800) run.fail_over();
  if (t == 1500) run.restart(0);
}

struct SingleLeaderOutcome {
  std::vector<std::vector<LogEntry>> logs;
  std::vector<std::tuple<Time, bool, bool, std::vector<Time>>> writes;

  explicit SingleLeaderOutcome(const SingleLeader& run) {
    for (NodeId node = 0; node < run.size(); ++node) logs.push_back(run.log(node));
    for (const WriteRecord& write : run.writes()) {
      writes.emplace_back(write.acknowledged_at, write.confirmed, write.lost, write.had_at);
    }
  }
  bool operator==(const SingleLeaderOutcome&) const = default;
};

}  // namespace

TEST_CASE("A message that arrives twice has the same effect as once", "[replication]") {
  for (const auto mode : {ReplicationMode::asynchronous, ReplicationMode::semi_synchronous,
                          ReplicationMode::synchronous}) {
    for (const Time behind : {Time{0}, milliseconds(7), milliseconds(900)}) {
      testing::for_each_message(
          [&] { return cluster(mode); }, 4000, rough_single_leader_day, testing::duplicated(behind),
          [](const SingleLeader& plain, const SingleLeader& disturbed) {
            CHECK(SingleLeaderOutcome(plain) == SingleLeaderOutcome(disturbed));
          });
    }
  }
}

TEST_CASE("A copy of a write that a failover threw away does not come back", "[replication]") {
  SingleLeader run = cluster(ReplicationMode::asynchronous);
  run.write(500);
  run.duplicate(1, seconds(20));
  run.partition({{0}, {1, 2, 3, 4}});
  run.advance_to(milliseconds(10));
  run.crash(0);
  REQUIRE(run.fail_over()->lost_confirmed == std::vector<std::uint32_t>{1});
  run.heal();
  run.restart(0);
  run.advance_to(seconds(10));
  for (const NodeId node : {1u, 2u, 3u, 4u}) run.crash(node);
  REQUIRE(run.fail_over()->new_leader == 0);
  run.advance_to(seconds(30));
  CHECK(run.log(0).empty());
}

TEST_CASE("A single leader has settled when nobody it reaches is behind", "[replication]") {
  SingleLeader cluster(SingleLeaderOptions{}, Generator{1});
  CHECK(cluster.settled());
  cluster.write(1);
  CHECK_FALSE(cluster.settled());
  cluster.advance_to(milliseconds(20));
  for (const auto& pulse : cluster.in_flight()) {
    if (pulse.to == 1) cluster.drop(pulse.id);
  }
  cluster.advance_to(milliseconds(400));
  // Nothing is under way, but what was dropped will be sent again.
  CHECK(cluster.in_flight().empty());
  CHECK_FALSE(cluster.settled());
  cluster.crash(1);
  CHECK(cluster.settled());
  cluster.restart(1);
  cluster.advance_to(milliseconds(600));
  CHECK(cluster.settled());
  CHECK(cluster.version(1) == 1);
}

TEST_CASE("A semi-synchronous leader waits for as many acknowledgements as it is told",
          "[replication]") {
  for (std::size_t acks = 1; acks <= 4; ++acks) {
    SingleLeaderOptions options;
    options.mode = ReplicationMode::semi_synchronous;
    options.acks = acks;
    SingleLeader leader(options, Generator{1});
    for (NodeId node = 1; node < 5; ++node) {
      leader.network().set_latency(0, node, Latency::constant(milliseconds(10 * node)));
    }
    leader.write(500);
    leader.advance_to(seconds(1));
    CHECK(leader.writes()[0].latency() == milliseconds(50 + 10 * double(acks)));
  }
}

TEST_CASE("Like MySQL, a leader turns asynchronous after 10 s, and back when a replica catches up",
          "[replication]") {
  CHECK(mysql_ack_timeout == seconds(10));
  SingleLeaderOptions options;
  options.mode = ReplicationMode::semi_synchronous;
  options.ack_timeout = mysql_ack_timeout;
  SingleLeader leader(options, Generator{1});
  leader.partition({{0}, {1, 2, 3, 4}});
  leader.write(1);
  leader.advance_to(seconds(4));
  leader.write(2);
  leader.advance_to(seconds(10));
  CHECK_FALSE(leader.degraded());
  leader.advance_to(seconds(10) + milliseconds(5));
  CHECK(leader.degraded());
  leader.write(3);
  leader.advance_to(seconds(20));
  // The first write waits for the whole time-out, the second is answered with it, the third does
  // not wait.
  CHECK(leader.writes()[0].latency() == seconds(10) + milliseconds(10));
  CHECK(leader.writes()[1].latency() == seconds(6) + milliseconds(10));
  CHECK(leader.writes()[2].latency() == milliseconds(10));
  leader.heal();
  leader.advance_to(leader.now() + milliseconds(79));
  CHECK(leader.degraded());
  leader.advance_to(leader.now() + milliseconds(1));
  CHECK_FALSE(leader.degraded());
  leader.write(4);
  leader.advance_to(seconds(30));
  CHECK(leader.writes()[3].latency() == milliseconds(90));
}

TEST_CASE("With a time-out a semi-synchronous failover can lose confirmed writes too",
          "[replication]") {
  for (const Time timeout : {milliseconds(500), never}) {
    SingleLeaderOptions options;
    options.mode = ReplicationMode::semi_synchronous;
    options.ack_timeout = timeout;
    SingleLeader leader(options, Generator{1});
    leader.partition({{0}, {1, 2, 3, 4}});
    leader.write(1);
    leader.advance_to(seconds(1));
    leader.crash(0);
    const Failover failover = leader.fail_over().value();
    CHECK(failover.lost_confirmed.size() == (timeout == never ? 0 : 1));
    CHECK(failover.lost_unconfirmed.size() == (timeout == never ? 1 : 0));
    CHECK_FALSE(leader.degraded());
  }
}

TEST_CASE("Writes that come back with the old leader have diverged, and are dropped",
          "[replication]") {
  SingleLeader leader = cluster(ReplicationMode::asynchronous);
  leader.write(1);
  leader.advance_to(seconds(1));
  leader.partition({{0}, {1, 2, 3, 4}});
  leader.write(2);
  leader.write(3);
  leader.advance_to(seconds(2));
  leader.crash(0);
  CHECK(leader.fail_over()->lost_confirmed == std::vector<std::uint32_t>{2, 3});
  CHECK(leader.diverged(0).empty());  // there is no conflicting write yet
  leader.write(4);
  leader.advance_to(seconds(3));
  CHECK(leader.diverged(0) == std::vector<std::uint32_t>{2, 3});
  CHECK(leader.diverged(2).empty());
  CHECK(leader.dropped().empty());
  leader.heal();
  leader.restart(0);
  leader.advance_to(seconds(4));
  REQUIRE(leader.dropped().size() == 1);
  CHECK(leader.dropped()[0].node == 0);
  CHECK(leader.dropped()[0].writes == std::vector<std::uint32_t>{2, 3});
  CHECK(leader.dropped()[0].at == seconds(3) + milliseconds(40));
  CHECK(leader.diverged(0).empty());
  CHECK(leader.log(0) == leader.log(leader.leader()));
}

TEST_CASE("A leader that is up but cut off can be deposed, one that can be reached cannot",
          "[replication]") {
  // This happened at GitHub on 21 October 2018: a cut of 43 s, a new leader elected on the other
  // side.
  SingleLeader leader = cluster(ReplicationMode::asynchronous);
  CHECK_FALSE(leader.depose());
  leader.write(1);
  leader.advance_to(seconds(1));
  leader.partition({{0, 1}, {2, 3, 4}});
  CHECK_FALSE(leader.depose());
  leader.partition({{0}, {1, 2, 3, 4}});
  leader.write(2);
  leader.advance_to(seconds(2));
  const Failover failover = leader.depose().value();
  CHECK(failover.old_leader == 0);
  CHECK(failover.new_leader == 1);
  CHECK(failover.lost_confirmed == std::vector<std::uint32_t>{2});
  leader.write(3);
  leader.advance_to(seconds(44));
  CHECK(leader.diverged(0) == std::vector<std::uint32_t>{2});
  CHECK(leader.up(0));
  leader.heal();
  leader.advance_to(seconds(45));
  for (NodeId node = 0; node < 5; ++node) CHECK(leader.value(node) == 3);
  CHECK(leader.dropped().size() == 1);
}

TEST_CASE("A read sees what its node has applied when it arrives", "[replication]") {
  SingleLeaderOptions options;
  options.apply = Latency::constant(milliseconds(20));
  SingleLeader leader(options, Generator{1});
  leader.write(500);  // at the leader at 5 ms, at replicas at 45, seen at 65
  leader.advance_to(milliseconds(20));
  leader.read(1);  // arrives at 25 ms
  leader.read(0);
  leader.advance_to(milliseconds(55));
  CHECK(leader.version(1) == 1);
  CHECK(leader.visible_version(1) == 0);
  CHECK(leader.visible_value(1) == 0);
  CHECK(leader.applied(1) == 0);
  CHECK(leader.visible_at(1, 1) == milliseconds(65));
  CHECK(leader.visible_at(0, 1) == milliseconds(5));
  CHECK(leader.visible_at(1, 2) == never);
  CHECK(leader.lag_time(1) == milliseconds(50));
  CHECK(leader.lag_time(0) == 0);
  leader.read(1);  // arrives at 60 ms
  leader.advance_to(milliseconds(60));
  leader.read(1);  // arrives at 65 ms
  leader.advance_to(seconds(1));
  CHECK(leader.lag_time(1) == 0);
  const std::uint32_t seen[] = {0, 1, 0, 1};
  for (std::size_t i = 0; i < 4; ++i) {
    CHECK(leader.reads()[i].version == seen[i]);
    CHECK(leader.reads()[i].value == (seen[i] == 1 ? 500 : 0));
    CHECK(leader.reads()[i].latency() == milliseconds(10));
    CHECK(leader.reads()[i].waited() == 0);
    CHECK(leader.reads()[i].satisfied);
  }
}

TEST_CASE("A read waits for the write that it needs, as long as it has patience", "[replication]") {
  SingleLeaderOptions options;
  options.apply = Latency::constant(milliseconds(20));
  SingleLeader leader(options, Generator{1});
  leader.write(1);  // seen by replicas at 65 ms
  leader.read(1, 1);
  leader.read(2, 1, milliseconds(10));
  leader.read(3, 1, milliseconds(300));
  leader.advance_to(milliseconds(50));
  leader.read(4, 1);  // arrives at 55 ms: the write is there, not applied
  leader.advance_to(milliseconds(65));
  leader.read(4, 1);  // need not wait
  leader.advance_to(seconds(1));
  const Time waited[] = {milliseconds(60), milliseconds(10), milliseconds(60), milliseconds(10), 0};
  const bool satisfied[] = {true, false, true, true, true};
  for (std::size_t i = 0; i < 5; ++i) {
    CHECK(leader.reads()[i].waited() == waited[i]);
    CHECK(leader.reads()[i].latency() == waited[i] + milliseconds(10));
    CHECK(leader.reads()[i].satisfied == satisfied[i]);
    CHECK(leader.reads()[i].version == (satisfied[i] ? 1u : 0u));
  }
  CHECK_THROWS_AS(leader.read(1, 2), std::invalid_argument);
  CHECK_THROWS_AS(leader.read(1, 1, -1), std::invalid_argument);
  CHECK_THROWS_AS(leader.read(5), std::out_of_range);
}

TEST_CASE("A long transaction holds up all that follow it on a replica, not on the leader",
          "[replication]") {
  SingleLeader leader = cluster(ReplicationMode::asynchronous);
  leader.write(1, seconds(5));
  leader.write(2);
  leader.advance_to(seconds(3));
  CHECK(leader.visible_version(0) == 2);
  CHECK(leader.visible_version(1) == 0);
  CHECK(leader.lag(1) == 0);
  CHECK(leader.lag_time(1) == seconds(3) - milliseconds(5));
  leader.advance_to(seconds(5) + milliseconds(45));
  CHECK(leader.visible_version(1) == 2);
}

TEST_CASE("A node that crashes answers no read and applies what was left when it is back",
          "[replication]") {
  SingleLeaderOptions options;
  options.apply = Latency::constant(seconds(1));
  SingleLeader leader(options, Generator{1});
  leader.write(1);
  leader.read(1, 1);
  leader.advance_to(milliseconds(500));
  leader.crash(1);
  leader.advance_to(seconds(5));
  CHECK(leader.reads()[0].latency() == never);
  CHECK(leader.visible_version(1) == 0);
  leader.restart(1);
  leader.advance_to(seconds(6) - 1);
  CHECK(leader.visible_version(1) == 0);
  leader.advance_to(seconds(6));
  CHECK(leader.visible_version(1) == 1);
  CHECK(leader.reads()[0].latency() == never);
  CHECK(leader.reads()[0].discarded_at == milliseconds(500));
}

TEST_CASE("Reads are the same if any message arrives twice, and with time steps of any size",
          "[replication]") {
  const auto start = [] {
    SingleLeaderOptions options;
    options.mode = ReplicationMode::semi_synchronous;
    options.acks = 2;
    options.ack_timeout = milliseconds(300);
    options.apply = Latency::exponential(milliseconds(1), milliseconds(20));
    return SingleLeader(options, Generator{9});
  };
  const auto day = [](SingleLeader& run, int t) {
    rough_single_leader_day(run, t);
    if (t % 50 == 20 && !run.writes().empty()) {
      run.read(static_cast<NodeId>(t / 50 % 5), run.writes().back().number, milliseconds(100));
    }
  };
  const auto answers = [](const SingleLeader& run) {
    std::vector<std::tuple<Time, std::uint32_t, bool>> all;
    for (const NodeRead& read : run.reads()) {
      all.emplace_back(read.answered_at, read.version, read.satisfied);
    }
    return all;
  };
  testing::for_each_message(start, 2500, day, testing::duplicated(milliseconds(7)),
                            [&](const SingleLeader& plain, const SingleLeader& disturbed) {
                              CHECK(SingleLeaderOutcome(plain) == SingleLeaderOutcome(disturbed));
                              CHECK(answers(plain) == answers(disturbed));
                            });
  SingleLeader coarse = start(), fine = start();
  for (int t = 0; t < 2500; ++t) {
    coarse.advance_to(milliseconds(t));
    for (Time step = fine.now(); step < milliseconds(t); step += 130) fine.advance_to(step);
    fine.advance_to(milliseconds(t));
    day(coarse, t);
    day(fine, t);
  }
  CHECK(SingleLeaderOutcome(coarse) == SingleLeaderOutcome(fine));
  CHECK(answers(coarse) == answers(fine));
}

TEST_CASE("New rules hold from now on, and answer waiting writes that already satisfy them",
          "[replication]") {
  SingleLeader leader = cluster(ReplicationMode::synchronous);
  leader.crash(4);
  leader.write(1);
  leader.advance_to(seconds(1));
  CHECK(leader.writes()[0].latency() == never);
  leader.change(ReplicationMode::semi_synchronous, 3, milliseconds(100));
  leader.advance_to(seconds(2));
  CHECK(leader.writes()[0].latency() == seconds(1) + milliseconds(5));
  leader.crash(3);
  leader.write(2);
  leader.advance_to(seconds(2) + milliseconds(90));
  leader.change(ReplicationMode::semi_synchronous, 3, milliseconds(200));  // starts again
  leader.advance_to(seconds(2) + milliseconds(289));
  CHECK_FALSE(leader.degraded());
  leader.advance_to(seconds(3));
  CHECK(leader.degraded());
  CHECK(leader.writes()[1].latency() == milliseconds(295));
  leader.change(ReplicationMode::synchronous, 1, never);
  CHECK_FALSE(leader.degraded());
  leader.write(3);
  leader.advance_to(seconds(5));
  CHECK(leader.writes()[2].latency() == never);
  leader.change(ReplicationMode::asynchronous, 1, never);
  leader.advance_to(seconds(6));
  CHECK(leader.writes()[2].latency() == seconds(2) + milliseconds(5));
  CHECK_THROWS_AS(leader.change(ReplicationMode::asynchronous, 5, never), std::invalid_argument);
}

TEST_CASE("Unseen writes are counted, and replicas take the given time to apply them",
          "[replication]") {
  SingleLeader leader = cluster(ReplicationMode::asynchronous);
  leader.set_apply(Latency::constant(milliseconds(100)));
  leader.write(1);
  leader.write(2);
  leader.advance_to(milliseconds(60));  // received
  CHECK(leader.lag(1) == 0);
  CHECK(leader.unseen(1) == 2);
  CHECK(leader.unseen(0) == 0);
  leader.advance_to(milliseconds(145));
  CHECK(leader.unseen(1) == 1);
  CHECK(leader.lag_time(1) == milliseconds(140));
  leader.advance_to(milliseconds(245));
  CHECK(leader.unseen(1) == 0);
}

TEST_CASE("A leader that was down resends messages that are lost after its return",
          "[replication]") {
  SingleLeader leader = cluster(ReplicationMode::asynchronous);
  const auto drop_data = [&] {
    for (const auto& pulse : leader.in_flight()) {
      if (pulse.from == 0 && pulse.to < 5) leader.drop(pulse.id);
    }
  };
  leader.write(500);
  leader.advance_to(milliseconds(10));
  drop_data();
  leader.crash(0);
  leader.advance_to(seconds(5));
  leader.restart(0);
  drop_data();
  leader.advance_to(seconds(10));
  for (NodeId node = 0; node < 5; ++node) CHECK(leader.value(node) == 500);
}

TEST_CASE("A write waits for as long as the failover takes", "[replication]") {
  for (const Time failover : {milliseconds(150), seconds(2)}) {
    SingleLeader cluster({.failover_after = failover, .clients_retry = true, .clients = 2},
                         Generator{1});
    cluster.crash(0);
    cluster.advance_to(milliseconds(30));
    cluster.write_from(1, 500);
    cluster.advance_to(failover - 1);
    CHECK(cluster.leader() == 0);
    CHECK(cluster.next_event() == failover);
    CHECK_FALSE(cluster.settled());
    cluster.advance_to(seconds(5));
    CHECK(cluster.last_failover()->new_leader == 1);
    CHECK(cluster.writes()[0].acknowledged_at == failover + milliseconds(10));
    CHECK(cluster.settled());
  }
}

TEST_CASE("A failover needs its quorum, and a restart of the leader cancels it", "[replication]") {
  SingleLeader cluster({.failover_after = seconds(2), .failover_quorum = 3, .clients_retry = true},
                       Generator{1});
  for (const NodeId node : {0U, 1U, 2U}) cluster.crash(node);
  cluster.write(500);
  cluster.advance_to(seconds(9));
  CHECK(cluster.failover_due() == simulation::never);
  cluster.restart(2);
  CHECK(cluster.failover_due() == seconds(11));
  cluster.advance_to(seconds(10));
  cluster.restart(0);
  cluster.advance_to(seconds(20));
  CHECK_FALSE(cluster.last_failover());
  CHECK(cluster.writes()[0].acknowledged_at == seconds(10) + milliseconds(10));
  CHECK_THROWS_AS(SingleLeader({.failover_quorum = 5}, Generator{1}), std::invalid_argument);
  CHECK_THROWS_AS(cluster.write_from(1, 500), std::out_of_range);
}

TEST_CASE("A retried write is applied once, whenever its leader crashes", "[replication]") {
  for (int at = 0; at < 100; ++at) {
    SingleLeader cluster({.mode = ReplicationMode::semi_synchronous,
                          .failover_after = seconds(1),
                          .clients_retry = true},
                         Generator{1});
    cluster.write(500);
    cluster.advance_to(milliseconds(at));
    cluster.crash(0);
    for (NodeId node = 1; node < 5; ++node) cluster.network().cut(0, node);
    cluster.advance_to(seconds(3));
    cluster.restart(0);
    cluster.heal();
    cluster.advance_to(seconds(6));
    CHECK(cluster.writes()[0].latency() < seconds(2));
    CHECK_FALSE(cluster.writes()[0].lost);
    for (NodeId node = 0; node < 5; ++node) CHECK(cluster.log(node).size() == 1);
  }
}

TEST_CASE("A leader that leads again doesn't apply a resent write twice", "[replication]") {
  SingleLeader cluster(
      {.nodes = 3, .mode = ReplicationMode::semi_synchronous, .clients_retry = true}, Generator{1});
  cluster.partition({{0}});
  cluster.write(100);
  cluster.advance_to(milliseconds(10));
  cluster.crash(0);
  cluster.fail_over();
  cluster.crash(1);
  cluster.restart(0);
  REQUIRE(cluster.fail_over()->new_leader == 0);
  cluster.heal();
  cluster.advance_to(seconds(60));
  CHECK(cluster.log(0).size() == 1);
  CHECK(cluster.writes()[0].confirmed);
}

TEST_CASE("A write that a second failover brings back is no longer lost", "[replication]") {
  SingleLeader cluster({.nodes = 2}, Generator{1});
  cluster.partition({{0}});
  cluster.write(100);
  cluster.advance_to(seconds(1));
  cluster.depose();
  CHECK(cluster.writes()[0].lost);
  cluster.crash(1);
  cluster.fail_over();
  cluster.restart(1);
  cluster.heal();
  cluster.advance_to(seconds(60));
  CHECK(cluster.value(1) == 100);
  CHECK_FALSE(cluster.writes()[0].lost);
  CHECK(cluster.figures()->copies == 2);
}

TEST_CASE("A semi-synchronous leader still times out after a restart", "[replication]") {
  for (const bool clients_retry : {false, true}) {
    SingleLeader cluster({.nodes = 2,
                          .mode = ReplicationMode::semi_synchronous,
                          .ack_timeout = milliseconds(100),
                          .clients_retry = clients_retry},
                         Generator{1});
    cluster.crash(1);
    cluster.write(100);
    cluster.advance_to(milliseconds(10));
    cluster.crash(0);
    cluster.restart(0);
    CHECK_FALSE(cluster.settled());
    cluster.advance_to(seconds(60));
    CHECK(cluster.writes()[0].latency() == milliseconds(10 + 100 + 5));
  }
}

TEST_CASE("The expected latency allows for a timeout", "[replication]") {
  SingleLeader cluster({.mode = ReplicationMode::semi_synchronous, .ack_timeout = milliseconds(30)},
                       Generator{1});
  CHECK(cluster.law().latency_ms == 40.);
  cluster.write(100);
  cluster.advance_to(seconds(1));
  CHECK(cluster.figures()->latency_ms == 40.);
}

TEST_CASE("A leader resumes as soon as a link is restored", "[replication]") {
  SingleLeader cluster({.nodes = 2}, Generator{1});
  cluster.network().cut(0, 1);
  cluster.write(1);
  cluster.advance_to(seconds(10));
  CHECK_FALSE(cluster.agrees());
  cluster.network().restore(0, 1);
  cluster.advance_to(seconds(100));
  CHECK(cluster.writes()[0].everywhere_at() == seconds(10) + milliseconds(40));
  CHECK(cluster.settled());
}

TEST_CASE("A new leader applies its log before it answers a read", "[replication]") {
  SingleLeader cluster({}, Generator{1});
  cluster.write(100, seconds(1));
  cluster.advance_to(milliseconds(50));
  cluster.crash(0);
  cluster.fail_over();
  cluster.read(cluster.leader());
  cluster.advance_to(seconds(2));
  CHECK(cluster.reads()[0].value == 100);
  CHECK(cluster.reads()[0].served_at == seconds(1) + milliseconds(45));
}

TEST_CASE("A new leader answers an inherited write only if its client asks again",
          "[replication]") {
  for (const bool clients_retry : {false, true}) {
    SingleLeader cluster(
        {.mode = ReplicationMode::semi_synchronous, .clients_retry = clients_retry}, Generator{1});
    cluster.write(100);
    cluster.advance_to(milliseconds(50));
    cluster.crash(0);
    cluster.fail_over();
    cluster.advance_to(seconds(2));
    CHECK(cluster.log(cluster.leader()).size() == 1);
    CHECK(cluster.writes()[0].confirmed == clients_retry);
  }
}
