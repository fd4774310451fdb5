// Who leads next under each rule of promotion: log_cluster_leaders.cpp.

#include <catch2/catch_test_macros.hpp>

#include "log_cluster_begun.hpp"
#include "replication/log_cluster.hpp"

using namespace distributed;
using namespace distributed::replication;
using simulation::seconds;

TEST_CASE("With a majority rule there is one leader: the old one stands down", "[replication]") {
  LogCluster story = cluster(Promotion::majority);
  story.partition({{0}});
  story.advance_to(seconds(5));
  story.write(0, 500);
  story.advance_to(seconds(9));
  // Logged, but never confirmed: the leader reaches no majority.
  CHECK(story.log(0).size() == 1);
  CHECK(story.value(0) == 0);
  CHECK_FALSE(story.writes()[0].confirmed);
  story.advance_to(seconds(10));
  CHECK(story.leaders().empty());
  story.advance_to(seconds(10.8));
  CHECK(story.leaders() == std::vector<NodeId>{1});
  story.write(0, 501);
  story.write(1, 750);
  story.advance_to(seconds(13));
  CHECK(story.writes()[1].refused);
  CHECK(story.writes()[2].confirmed);
  story.heal();
  story.advance_to(seconds(20));
  CHECK(story.settled());
  for (NodeId node = 0; node < 3; ++node) CHECK(story.value(node) == 750);
  CHECK(story.writes()[0].lost);
}

TEST_CASE("A leader on the side of the majority stays, whatever the others do", "[replication]") {
  LogCluster story = cluster(Promotion::majority, 5);
  story.partition({{0, 1, 2}, {3, 4}});
  story.write(0, 500);
  story.advance_to(seconds(60));
  CHECK((story.split() && !story.elected()));
  CHECK(story.leaders() == std::vector<NodeId>{0});
  CHECK(story.writes()[0].confirmed);
  CHECK(story.value(4) == 0);
  story.heal();
  story.advance_to(seconds(120));
  CHECK(story.agrees());
  CHECK(story.value(4) == 500);
}

TEST_CASE("Under a majority rule, a cluster split in halves has no leader until the network heals",
          "[replication]") {
  LogCluster story = cluster(Promotion::majority, 4);
  story.partition({{0, 1}, {2, 3}});
  story.advance_to(seconds(60));
  CHECK(story.leaders().empty());
  story.heal();
  story.advance_to(seconds(90));
  CHECK(story.elected_at() > seconds(60));
  CHECK(story.leaders().size() == 1);
}

TEST_CASE("Bully elects the highest node of the part that lost its leader", "[replication]") {
  LogCluster story = cluster(Promotion::bully, 5);
  story.partition({{0}});
  story.advance_to(seconds(20));
  CHECK(story.leaders() == std::vector<NodeId>{0, 4});
  LogCluster other = cluster(Promotion::bully, 5);
  other.partition({{0, 4}, {1, 2, 3}});
  other.advance_to(seconds(20));
  CHECK(other.leaders() == std::vector<NodeId>{0, 3});
  CHECK(other.epoch(1) == other.epoch(3));
}

TEST_CASE("Fencing powers the old leader off before the new one leads", "[replication]") {
  LogCluster story = cluster(Promotion::fencing);
  story.partition({{0}});
  story.advance_to(seconds(8));
  story.write(0, 500);
  story.advance_to(seconds(11));
  CHECK(story.writes()[0].confirmed);
  REQUIRE(story.fencing());
  CHECK(story.fencing()->by == 1);
  CHECK(story.fencing()->done_at == seconds(12));
  CHECK(story.leaders() == std::vector<NodeId>{0});
  story.advance_to(seconds(12));
  CHECK(story.role(0) == LogCluster::Role::down);
  CHECK(story.leaders() == std::vector<NodeId>{1});
  CHECK_FALSE(story.fencing());
  story.write(0, 501);
  story.write(1, 750);
  story.advance_to(seconds(15));
  CHECK_FALSE(story.writes()[1].confirmed);
  story.heal();
  story.advance_to(seconds(30));
  CHECK(story.settled());
  for (NodeId node = 0; node < 3; ++node) {
    CHECK(story.role(node) == (node == 1 ? LogCluster::Role::leader : LogCluster::Role::replica));
    REQUIRE(story.log(node).size() == 1);
    CHECK(story.value(node) == 750);
  }
  // One leader at a time, and still an asynchronous failover loses what only the old one had.
  CHECK(story.writes()[0].lost);
}

TEST_CASE("Another cut leaves a timeout running, and a restored link cancels it", "[replication]") {
  LogCluster story = cluster(Promotion::timeout_only);
  story.cut(0, 2);
  story.advance_to(seconds(4));
  story.cut(0, 1);
  CHECK(story.timeout(2)->due_at == seconds(10));
  CHECK(story.timeout(1)->due_at == seconds(14));
  story.restore(0, 2);
  CHECK_FALSE(story.timeout(2));
  story.advance_to(seconds(14));
  CHECK(story.leaders() == std::vector<NodeId>{0, 1});
}

TEST_CASE("Cuts in the same instant time out in the order of the nodes", "[replication]") {
  LogCluster story = cluster(Promotion::timeout_only);
  story.cut(0, 2);
  story.cut(0, 1);
  CHECK(story.timeout(1)->due_at == seconds(10));
  CHECK(story.timeout(2)->due_at == seconds(11));
}

TEST_CASE("A candidate tries again during a partition only if it could win", "[replication]") {
  LogCluster story = cluster(Promotion::majority);
  story.partition({{0}, {1}, {2}});
  story.advance_to(seconds(60));
  CHECK((story.settled() && story.leaders().empty()));
  story.restore(1, 2);
  story.advance_to(seconds(120));
  CHECK((story.settled() && story.leaders().size() == 1));
}

TEST_CASE("A crashed leader is replaced, and restarts as a replica", "[replication]") {
  for (const Promotion promotion :
       {Promotion::timeout_only, Promotion::majority, Promotion::bully, Promotion::fencing}) {
    LogCluster story = cluster(promotion);
    story.crash(0);
    story.advance_to(seconds(20));
    story.write(story.leaders().at(0), 750);
    story.restart(0);
    story.advance_to(seconds(30));
    CHECK(story.role(0) == LogCluster::Role::replica);
    CHECK(story.value(0) == 750);
  }
}

TEST_CASE("A node that missed one fenced takeover leads the next in a later epoch",
          "[replication]") {
  LogCluster story = cluster(Promotion::fencing);
  story.partition({{1}, {0, 2}});
  story.advance_to(seconds(13));
  REQUIRE(story.leaders() == std::vector<NodeId>{1});
  story.write(1, 750);
  story.advance_to(seconds(15));
  // The others restart, but are cut off again before they hear from the new leader.
  story.heal();
  story.partition({{1}, {0, 2}});
  story.advance_to(seconds(40));
  REQUIRE(story.leaders() == std::vector<NodeId>{0});
  CHECK(story.epoch(0) > story.epoch(1));
  story.heal();
  story.advance_to(seconds(60));
  CHECK(story.log(1) == story.log(0));
}

TEST_CASE("A candidate that lacks a committed write gets no vote", "[replication]") {
  LogCluster story = cluster(Promotion::majority);
  story.cut(0, 1);
  story.write(0, 500);
  story.advance_to(seconds(5));
  story.crash(0);
  story.advance_to(seconds(60));
  CHECK(story.leaders() == std::vector<NodeId>{2});
  CHECK(story.value(1) == 500);
}

TEST_CASE("A Bully candidate doesn't defer to the follower of an older leader", "[replication]") {
  LogCluster story = cluster(Promotion::bully);
  story.partition({{1}});
  story.write(0, 500);
  story.advance_to(seconds(20));
  story.crash(1);
  story.restart(1);
  story.heal();
  story.advance_to(seconds(60));
  CHECK((story.settled() && story.agrees() && story.value(1) == 500));
}
