#include "replication/replica_set.hpp"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_floating_point.hpp>

#include "random/distributions.hpp"
#include "replication/lost_writes.hpp"

using namespace distributed;
using namespace distributed::replication;
using Catch::Matchers::WithinRel;
using simulation::milliseconds;
using simulation::never;
using simulation::seconds;
using Event = ReplicaSetEvent;

namespace {

void pass(ReplicaSet& set, double ms) {
  set.advance_to(set.now() + milliseconds(ms));
}

std::vector<int> kinds(const std::vector<Event>& events) {
  std::vector<int> kinds;
  for (const Event& event : events) kinds.push_back(event.kind);
  return kinds;
}

// Lets it come to rest; returns whether it did within a minute.
bool rests(ReplicaSet& set) {
  const Time end = set.now() + seconds(60);
  while (!set.settled() && set.next_event() < end) set.advance_to(set.next_event());
  return set.settled() || set.next_event() == never;
}

}  // namespace

TEST_CASE("A write is committed, received, applied and answered, each at the right time",
          "[replication]") {
  ReplicaSet set(1);
  CHECK(set.longest_log() == 2);
  CHECK(set.settled());
  set.write();
  CHECK(set.latency_by_law() == 10);
  pass(set, 5);
  CHECK(kinds(set.take_events()) == std::vector<int>{Event::committed});
  pass(set, 5);
  CHECK(kinds(set.take_events()) == std::vector<int>{Event::answered});
  CHECK(set.last_own()->latency() == milliseconds(10));
  pass(set, 15);  // half a link from the commit
  CHECK(kinds(set.take_events()) == std::vector<int>{Event::received});
  CHECK(set.cluster().applied(1) == 2);
  CHECK(rests(set));
  int received = 0, applied = 0;
  for (const Event& event : set.take_events()) {
    received += event.kind == Event::received;
    applied += event.kind == Event::applied;
  }
  CHECK(received == 2);
  CHECK(applied == 3);
  CHECK(set.furthest_behind() == 0);
  CHECK(set.cluster().applied(3) == 3);
}

TEST_CASE("A replica that is read 20 ms after the write does not have it", "[replication]") {
  ReplicaSet set(1);
  set.write();
  pass(set, 10);
  set.read(2);
  pass(set, 10);
  REQUIRE(set.answered_reads().size() == 1);
  const ReplicaSet::Outcome out = set.outcome(*set.answered_reads()[0]);
  CHECK(out.stale);
  CHECK_FALSE(out.backwards);
  CHECK(out.own == 3);
  CHECK(set.answered_reads()[0]->version == 2);
  CHECK(set.answered_reads()[0]->answered_at - set.origin() == milliseconds(20));
  set.read(0);
  pass(set, 10);
  CHECK_FALSE(set.outcome(*set.answered_reads()[1]).stale);
  set.read(3);
  pass(set, 10);
  CHECK(set.outcome(*set.answered_reads()[2]).backwards);
  CHECK(set.reads_that_are(&ReplicaSet::Outcome::stale) == 2);
  CHECK(set.served(2, set.origin() + milliseconds(15)) != nullptr);
  CHECK(set.served(1, set.origin() + milliseconds(15)) == nullptr);
}

TEST_CASE("A read before its client knows that the write is done is old, not stale",
          "[replication]") {
  ReplicaSet set(1);
  set.write();
  set.read(2);
  pass(set, 10);
  const ReplicaSet::Outcome out = set.outcome(*set.answered_reads()[0]);
  CHECK_FALSE(out.stale);
  CHECK(out.early);
  CHECK(out.bad());
  set.read(0);
  pass(set, 10);
  CHECK(set.outcome(*set.answered_reads()[1]).sees_last);
  CHECK_FALSE(set.outcome(*set.answered_reads()[1]).bad());
}

TEST_CASE("No law is given if something interfered", "[replication]") {
  ReplicaSet::Settings settings;
  settings.mode = ReplicationMode::synchronous;
  ReplicaSet set(1);
  set.change(settings);
  set.write();
  CHECK(set.latency_by_law() == 130);
  settings.link_ms = 80;
  set.change(settings);
  CHECK_FALSE(set.latency_by_law());
  CHECK(rests(set));
  set.write();
  CHECK(set.latency_by_law() == 250);
  CHECK(rests(set));
  CHECK(set.latency_by_law() == 250);
  // A burst has no rate, and writes that have just begun have not lasted as long as the lag.
  set.burst();
  pass(set, 8);
  set.crash_leader();
  CHECK_FALSE(set.lost_by_law());
}

TEST_CASE("Waiting for the position of a write prevents stale reads, and takes a second at most",
          "[replication]") {
  ReplicaSet set(1);
  set.set_remedy(Remedy::wait_for_position);
  set.write();
  pass(set, 10);
  set.read(3);
  CHECK(rests(set));
  CHECK_FALSE(set.outcome(*set.answered_reads()[0]).stale);
  CHECK(set.answered_reads()[0]->latency() > milliseconds(55));

  set.cut_off_leader(true);
  set.write();
  pass(set, 10);
  set.read(3);
  pass(set, 1009);
  CHECK(set.answered_reads().size() == 1);
  pass(set, 1);
  REQUIRE(set.answered_reads().size() == 2);
  CHECK(set.outcome(*set.answered_reads()[1]).stale);
}

TEST_CASE("The replica with the least lag takes over; what it lacks was confirmed and is lost",
          "[replication]") {
  ReplicaSet set(1);
  set.write();
  pass(set, 20);
  set.take_events();
  set.crash_leader();
  CHECK(set.leader() == 1);
  CHECK(set.lost() == std::vector<std::uint32_t>{3});
  CHECK(kinds(set.take_events()) == std::vector<int>{Event::promoted, Event::lost});
  set.write();
  pass(set, 100);
  set.restart(0);
  CHECK(rests(set));
  CHECK(set.diverged() == std::vector<std::uint32_t>{3});
  for (NodeId node = 0; node < 4; ++node) CHECK(set.cluster().version(node) == 4);
  set.read(2);
  CHECK(rests(set));
  CHECK(set.told() == 4);
}

TEST_CASE("No node leads until one is up", "[replication]") {
  ReplicaSet set(1);
  for (NodeId node = 1; node < 4; ++node) set.crash(node);
  set.crash_leader();
  CHECK_FALSE(set.cluster().up(set.leader()));
  CHECK(set.settled());
  set.restart(2);
  CHECK(set.leader() == 2);
}

TEST_CASE("A leader that is cut off goes on confirming until it is missed", "[replication]") {
  ReplicaSet set(1);
  set.cut_off_leader(true);
  CHECK(set.promotion_comes());
  set.write();
  pass(set, 39);
  CHECK(set.told() == 3);
  CHECK(set.leader() == 0);
  pass(set, 1);
  CHECK(set.leader() == 1);
  CHECK(set.lost() == std::vector<std::uint32_t>{3});
  CHECK(set.cut_off() == NodeId{0});
  set.write();
  pass(set, 100);
  set.cut_off_leader(false);
  CHECK(rests(set));
  CHECK(set.diverged() == std::vector<std::uint32_t>{3});
  CHECK(set.cluster().log(0) == set.cluster().log(1));
}

TEST_CASE("A semi-synchronous leader waits, turns asynchronous after its time-out, and turns back",
          "[replication]") {
  ReplicaSet set(1);
  ReplicaSet::Settings settings;
  settings.mode = ReplicationMode::semi_synchronous;
  set.change(settings);
  for (NodeId node = 1; node < 4; ++node) set.crash(node);
  set.write();
  CHECK_FALSE(set.latency_by_law());
  pass(set, 9999);
  CHECK_FALSE(set.cluster().degraded());
  CHECK(set.told() == 0);
  pass(set, 11);
  CHECK(set.told() == 3);
  CHECK(set.last_own()->latency() == seconds(10) + milliseconds(10));
  set.take_events();
  set.restart(1);
  CHECK(rests(set));
  const auto events = kinds(set.take_events());
  CHECK(std::count(events.begin(), events.end(), int{Event::restored}) == 1);
}

TEST_CASE("Other clients write at their rate, and a crash loses as many writes as the law says",
          "[replication]") {
  double lost = 0, law = 0;
  std::size_t written = 0;
  constexpr int runs = 400;
  for (int run = 0; run < runs; ++run) {
    ReplicaSet set(static_cast<std::uint64_t>(run));
    set.others_write();
    pass(set, 480);
    written += set.cluster().writes().size() - ReplicaSet::writes_before;
    if (!set.others_are_writing()) continue;  // the last write has arrived: there is no law
    set.crash_leader();
    lost += double(set.lost_last());
    law += set.lost_by_law().value();
  }
  CHECK_THAT(double(written) / runs, WithinRel(0.48 * 60, 0.03));
  CHECK_THAT(lost, WithinRel(law, 0.1));
  ReplicaSet set(1);
  set.burst();
  CHECK(rests(set));
  CHECK(set.cluster().writes().size() == ReplicaSet::writes_before + 10);
}

TEST_CASE("A long transaction holds up the writes after it on a replica", "[replication]") {
  ReplicaSet set(1);
  set.write_long();
  set.write();
  pass(set, 224);
  CHECK(set.cluster().lag(1) == 0);
  CHECK(set.cluster().unseen(1) == 2);
  CHECK(set.cluster().visible_at(1, 3) == set.now() + milliseconds(1));
  CHECK(set.furthest_behind() == milliseconds(219));
}

TEST_CASE("A replica set does not depend on the size of the time steps", "[replication]") {
  const auto play = [](double step) {
    ReplicaSet set(7);
    std::vector<int> all;
    Generator rng{3};
    for (int i = 0; i < 60; ++i) {
      switch (uniform_below(rng, 7)) {
        case 0:
          set.write();
          break;
        case 1:
          set.read(uniform_below(rng, 4));
          break;
        case 2: {
          const NodeId node = uniform_below(rng, 4);
          bernoulli(rng, 0.6) ? set.restart(node) : set.crash(node);
          break;
        }
        case 3:
          set.others_write();
          break;
        case 4:
          set.burst();
          break;
        case 5:
          set.cut_off_leader(bernoulli(rng, 0.5));
          break;
        default:
          set.read(std::nullopt);
      }
      for (double gone = 0; gone < 48; gone += step) pass(set, step);
      const auto events = kinds(set.take_events());
      all.insert(all.end(), events.begin(), events.end());
    }
    return all;
  };
  const auto whole = play(48);
  CHECK(whole.size() > 100);
  CHECK(play(1) == whole);
  CHECK(play(16) == whole);
}

TEST_CASE("No law for the cost of a write is given while nodes catch up after a failover",
          "[replication]") {
  ReplicaSet set(1);
  set.write();
  pass(set, 10);
  set.crash_leader();
  set.restart(0);
  set.write();
  CHECK_FALSE(set.latency_by_law());
  CHECK(rests(set));
  set.write();
  CHECK(set.latency_by_law() == 10);
}

TEST_CASE("The remedies hold when a write overtakes an earlier one", "[replication]") {
  for (const Remedy remedy : {Remedy::leader, Remedy::wait_for_position}) {
    ReplicaSet set(1);
    set.set_remedy(remedy);
    const std::uint32_t delayed = set.write();
    set.cluster().delay(set.cluster().messages_sent(), milliseconds(500));
    const std::uint32_t overtaking = set.write();
    for (const int wait : {300, 215, 1000}) {
      pass(set, wait);
      set.read(3);
    }
    pass(set, 5000);
    CHECK(set.cluster().is_newer(delayed, overtaking));
    CHECK(set.told() == delayed);
    REQUIRE(set.answered_reads().size() == 3);
    for (const NodeRead* read : set.answered_reads()) CHECK_FALSE(set.outcome(*read).bad());
    CHECK(set.cluster().statistics().stale == 0);
  }
}
