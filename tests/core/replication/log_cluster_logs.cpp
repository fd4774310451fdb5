// Logs that get lost on their way, and the writes that wait for them: log_cluster_logs.cpp.

#include <catch2/catch_test_macros.hpp>

#include "log_cluster_begun.hpp"

using namespace distributed;
using namespace distributed::replication;
using simulation::milliseconds;
using simulation::seconds;
using Kind = LogClusterMessage::Kind;

namespace {

// Drops what is under way of that kind; returns how many.
int drop(LogCluster& cluster, Kind kind) {
  int dropped = 0;
  for (const auto& pulse : cluster.in_flight()) {
    if (pulse.kind != kind || pulse.lost()) continue;
    dropped += cluster.drop(pulse.id) == simulation::Disturbance::done;
  }
  return dropped;
}

}  // namespace

TEST_CASE("A log that is lost on its way is sent again", "[replication]") {
  LogCluster story = cluster(Promotion::timeout_only);
  story.write(0, 500);
  story.advance_to(milliseconds(500));
  REQUIRE(drop(story, Kind::append) == 2);
  CHECK_FALSE(story.settled());
  story.advance_to(milliseconds(1300));
  CHECK(story.value(1) == 0);
  story.advance_to(seconds(3));
  for (NodeId node = 0; node < 3; ++node) CHECK(story.value(node) == 500);
  CHECK(story.settled());
  CHECK(story.agrees());
}

TEST_CASE("With a majority rule a write waits until its log has come through", "[replication]") {
  LogCluster story = cluster(Promotion::majority);
  story.write(0, 500);
  CHECK(story.pending(story.writes()[0]));
  story.advance_to(milliseconds(500));
  REQUIRE(drop(story, Kind::append) == 2);
  story.advance_to(milliseconds(1300));
  CHECK_FALSE(story.writes()[0].confirmed);
  CHECK(story.pending(story.writes()[0]));
  story.advance_to(seconds(3));
  CHECK(story.writes()[0].confirmed);
  CHECK_FALSE(story.pending(story.writes()[0]));
}

TEST_CASE("A write that is lost on its way waits for nothing", "[replication]") {
  LogCluster story = cluster(Promotion::timeout_only);
  story.write(0, 500);
  REQUIRE(drop(story, Kind::write) == 1);
  CHECK_FALSE(story.pending(story.writes()[0]));
  story.advance_to(seconds(5));
  CHECK_FALSE(story.writes()[0].confirmed);
}

TEST_CASE("Leaders whose sync is lost compare their logs a little later", "[replication]") {
  LogCluster story = cluster(Promotion::timeout_only);
  story.partition({{0}, {1, 2}});
  story.advance_to(seconds(11));
  story.write(0, 500);
  story.write(1, 750);
  story.advance_to(seconds(15));
  story.heal();
  REQUIRE(drop(story, Kind::sync) == 2);
  CHECK_FALSE(story.settled());
  story.advance_to(milliseconds(15900));
  CHECK((story.elected() && !story.settled()));
  story.advance_to(seconds(20));
  CHECK(!story.contradiction().empty());
  // Nobody stands down before it is decided which write wins.
  CHECK(story.leaders() == std::vector<NodeId>{0, 1});
  CHECK(story.keep_last_write());
  story.advance_to(seconds(25));
  for (NodeId node = 0; node < 3; ++node) CHECK(story.value(node) == 750);
}

TEST_CASE("Whichever acknowledgements are lost, the split is resolved in the end",
          "[replication]") {
  for (const Promotion promotion : {Promotion::majority, Promotion::fencing}) {
    LogCluster story = cluster(promotion);
    story.partition({{0}, {1, 2}});
    story.advance_to(seconds(14));
    story.write(1, 750);
    story.advance_to(seconds(18));
    story.heal();
    int dropped = 0;
    for (int i = 1; i <= 20; ++i) {
      story.advance_to(seconds(18) + milliseconds(100) * i);
      dropped += drop(story, Kind::append_ack);
    }
    CHECK(dropped > 1);
    CHECK((story.elected() && !story.settled()));
    story.advance_to(seconds(30));
    CHECK(story.settled());
    CHECK(story.agrees());
  }
}

TEST_CASE("A run is settled once the first node, too, has the leader's log", "[replication]") {
  LogCluster story = cluster(Promotion::majority);
  story.partition({{0}, {1, 2}});
  story.advance_to(seconds(14));
  story.heal();
  story.write(story.leaders().back(), 750);
  for (Time at = seconds(14); at < seconds(17); at += milliseconds(50)) {
    story.advance_to(at);
    for (const auto& pulse : story.in_flight()) {
      if (pulse.to == 0 && pulse.kind == Kind::append) story.drop(pulse.id);
    }
    CHECK_FALSE(story.settled());
  }
  CHECK(story.value(2) == 750);
  story.advance_to(seconds(25));
  CHECK(story.value(0) == 750);
  CHECK(story.settled());
}

TEST_CASE("LogCluster numbers its writes from 1, as the databases do", "[replication]") {
  LogCluster story = cluster(Promotion::majority);
  for (const std::uint32_t number : {1u, 2u}) {
    CHECK(story.write(0, 500) == number);
    const LogCluster::Write copy = story.writes().at(number - 1);
    CHECK(copy.number == number);
    CHECK(story.pending(copy));
    story.advance_to(story.now() + seconds(60));
    CHECK(story.log(1).back().write == number);
  }
  CHECK_THROWS_AS(story.pending({}), std::out_of_range);
}

TEST_CASE("A lost write isn't pending again when its node is reelected", "[replication]") {
  LogCluster story = cluster(Promotion::majority);
  const auto wait = [&] { story.advance_to(story.now() + seconds(60)); };
  story.partition({{0}, {1, 2}});
  const std::uint32_t write = story.write(0, 100);
  wait();
  story.heal();
  wait();
  story.partition({{0, 2}, {1}});
  wait();
  REQUIRE(story.leaders() == std::vector<NodeId>{0});
  CHECK(story.writes()[write - 1].lost);
  CHECK_FALSE(story.pending(story.writes()[write - 1]));
}

TEST_CASE("Replication resumes when a link is restored through network()", "[replication]") {
  LogCluster story = cluster(Promotion::timeout_only);
  story.network().cut(0, 1);
  story.write(0, 500);
  story.advance_to(seconds(5));
  story.network().restore(0, 1);
  CHECK_FALSE(story.settled());
  CHECK(story.next_event() == story.now());
  story.advance_to(seconds(100));
  CHECK((story.settled() && story.agrees() && story.value(1) == 500));
}

TEST_CASE("A new leader commits the entries that it inherits", "[replication]") {
  LogCluster story = cluster(Promotion::majority);
  story.write(0, 500);
  story.advance_to(milliseconds(900));  // the replicas have it, but their acks are in flight
  story.crash(0);
  CHECK(story.value(1) == 0);
  story.advance_to(seconds(20));
  CHECK(story.value(1) == 500);
  CHECK((story.writes()[0].committed && !story.writes()[0].confirmed));
}
