#include "election/electorate.hpp"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>

using namespace distributed;
using namespace distributed::election;
using simulation::milliseconds;
using simulation::seconds;

namespace {

constexpr ElectionAlgorithm both[] = {ElectionAlgorithm::raft, ElectionAlgorithm::bully};

std::vector<ElectionEvent> play(Electorate& nodes) {
  while (!nodes.settled()) nodes.advance_to(nodes.next_event());
  return nodes.take_events();
}

long count(const std::vector<ElectionEvent>& events, ElectionEvent::Kind kind) {
  return std::count_if(events.begin(), events.end(),
                       [&](const ElectionEvent& event) { return event.kind == kind; });
}

}  // namespace

TEST_CASE("An electorate begins at rest, with a leader that all know", "[election]") {
  for (const auto algorithm : both) {
    for (const std::uint32_t size : {3u, 5u, 7u}) {
      for (std::uint64_t seed = 0; seed < 30; ++seed) {
        Electorate nodes({algorithm, size}, Generator{seed});
        REQUIRE(nodes.settled());
        REQUIRE_FALSE(nodes.undecided());
        REQUIRE(nodes.leaders().size() == 1);
        for (NodeId node = 0; node < size; ++node) {
          REQUIRE(nodes.allegiance(node) == nodes.allegiance(0));
        }
        REQUIRE(nodes.take_events().empty());
        REQUIRE(nodes.cluster().in_flight().empty());
      }
    }
  }
}

TEST_CASE("After a crash another node leads, and the electorate rests again", "[election]") {
  for (const auto algorithm : both) {
    for (std::uint64_t seed = 0; seed < 100; ++seed) {
      Electorate nodes({algorithm}, Generator{seed});
      const NodeId old = *nodes.leader();
      nodes.crash(old);
      const auto events = play(nodes);
      REQUIRE_FALSE(nodes.undecided());
      REQUIRE(nodes.leader() != old);
      REQUIRE(count(events, ElectionEvent::elected) >= 1);
      const auto& election = nodes.elections().back();
      REQUIRE(election.winner == *nodes.leader());
      REQUIRE(election.took > milliseconds(150));
      // Bully costs what its law says, whichever process noticed first.
      if (!nodes.is_raft()) REQUIRE(nodes.bully_messages() == *nodes.bully_messages_by_law());
      nodes.restart(old);
      play(nodes);
      REQUIRE((nodes.leader() == old) == !nodes.is_raft());
    }
  }
}

TEST_CASE("Votes split if all stand at once, and a later election is won", "[election]") {
  for (const std::uint32_t size : {3u, 5u, 7u}) {
    for (std::uint64_t seed = 0; seed < 50; ++seed) {
      Electorate nodes({ElectionAlgorithm::raft, size}, Generator{seed}, Situation::split_vote);
      const auto events = play(nodes);
      REQUIRE(count(events, ElectionEvent::stood) >= size);
      REQUIRE(nodes.leader());
      REQUIRE(nodes.elections().front().term >= nodes.raft().victories().front().term + 2);
    }
  }
}

TEST_CASE("Five Bully processes that all notice at once need nineteen messages", "[election]") {
  Electorate nodes({ElectionAlgorithm::bully}, Generator{1}, Situation::split_vote);
  play(nodes);
  CHECK(nodes.bully_messages() == BullyMessages{10, 6, 3});
}

TEST_CASE("A candidate that lacks a committed entry is refused", "[election]") {
  for (const std::uint32_t size : {3u, 5u, 7u}) {
    for (std::uint64_t seed = 0; seed < 50; ++seed) {
      Electorate nodes({ElectionAlgorithm::raft, size}, Generator{seed},
                       Situation::stale_candidate);
      const auto events = play(nodes);
      REQUIRE(events.front().kind == ElectionEvent::behind);
      REQUIRE(nodes.leader());
      REQUIRE(nodes.elections().front().winner != events.front().node);
      for (NodeId node = 0; node < size; ++node) {
        if (nodes.up(node)) REQUIRE(nodes.raft().committed(node) >= 5);
      }
    }
  }
}

TEST_CASE("A flapping node unseats leaders, but none with pre-votes", "[election]") {
  for (const bool pre_vote : {false, true}) {
    long elected = 0;
    for (std::uint64_t seed = 0; seed < 50; ++seed) {
      Electorate nodes({ElectionAlgorithm::raft, 5, pre_vote}, Generator{seed},
                       Situation::flapping_node);
      const auto events = play(nodes);
      REQUIRE(count(events, ElectionEvent::cut_off) == 2);
      REQUIRE(count(events, ElectionEvent::back) == 2);
      REQUIRE_FALSE(nodes.undecided());
      elected += count(events, ElectionEvent::elected);
      REQUIRE((count(events, ElectionEvent::asked) > 0) == pre_vote);
    }
    CHECK((elected == 0) == pre_vote);
    if (!pre_vote) CHECK(elected >= 50);
  }
}

TEST_CASE("Cut in two, Bully has two leaders and Raft one; cut in three, Raft has none",
          "[election]") {
  for (const auto algorithm : both) {
    for (const std::uint32_t size : {3u, 5u, 7u}) {
      for (std::uint64_t seed = 0; seed < 50; ++seed) {
        const bool raft = algorithm == ElectionAlgorithm::raft;
        Electorate two({algorithm, size}, Generator{seed}, Situation::two_sides);
        play(two);
        REQUIRE(two.leaders().size() == (raft ? 1 : 2));
        REQUIRE_FALSE(two.undecided());
        Electorate three({algorithm, size}, Generator{seed}, Situation::three_sides);
        play(three);
        REQUIRE(three.leaders().size() == (raft ? 0 : 3));
        REQUIRE(three.undecided() == raft);
      }
    }
  }
}

TEST_CASE("An old leader gives up what it wrote without a majority", "[election]") {
  Electorate nodes({}, Generator{3}, Situation::two_sides);
  const NodeId old = *nodes.leader();
  nodes.write();
  auto events = play(nodes);
  CHECK(count(events, ElectionEvent::deposed) == 1);
  CHECK(count(events, ElectionEvent::committed) == 0);
  nodes.write();
  events = play(nodes);
  CHECK(count(events, ElectionEvent::committed) == 1);
  CHECK_FALSE(nodes.is_whole());
  nodes.heal();
  CHECK(nodes.is_whole());
  events = play(nodes);
  // The leader, and the node that had followed it.
  CHECK(count(events, ElectionEvent::given_up) == 2);
  CHECK(nodes.raft().log(old) == nodes.raft().log(*nodes.leader()));
  CHECK_FALSE(nodes.raft().promises().broken());
}

TEST_CASE("If the nodes can never agree, the electorate rests after a while, and can be woken",
          "[election]") {
  // A node that hears all others but the leader stands again and again.
  Electorate nodes({}, Generator{1});
  nodes.cut(*nodes.leader(), (*nodes.leader() + 1) % 5, true);
  const Time began = nodes.now();
  play(nodes);
  CHECK(nodes.settled());
  CHECK(nodes.now() < began + seconds(4));
  nodes.wake();
  CHECK_FALSE(nodes.settled());
  play(nodes);
  for (NodeId node = 0; node < 5; ++node) nodes.crash(node);
  play(nodes);
  CHECK(nodes.leaders().empty());
}

TEST_CASE("An election does not depend on the size of the time steps", "[election]") {
  for (const auto algorithm : both) {
    Electorate coarse({algorithm}, Generator{5}, Situation::flapping_node), fine = coarse;
    const Time end = coarse.now() + seconds(3);
    coarse.advance_to(end);
    while (fine.now() < end) fine.advance_to(std::min(fine.now() + 700, end));
    const auto a = coarse.take_events(), b = fine.take_events();
    REQUIRE(a.size() == b.size());
    REQUIRE(a.size() > 3);
    for (std::size_t i = 0; i < a.size(); ++i) {
      CHECK((a[i].at == b[i].at && a[i].kind == b[i].kind && a[i].node == b[i].node));
    }
  }
}

TEST_CASE("If the network is cut in two, the leader is with the node after it", "[election]") {
  for (std::uint64_t seed = 0; seed < 10; ++seed) {
    const Electorate nodes({}, Generator{seed}, Situation::two_sides);
    const NodeId leader = *nodes.leader();
    for (NodeId after = 1; after < 5; ++after) {
      REQUIRE(nodes.linked(leader, (leader + after) % 5) == (after == 1));
    }
  }
}

TEST_CASE("An electorate doesn't settle before an isolated follower has timed out", "[election]") {
  for (std::uint64_t seed = 1; seed <= 40; ++seed) {
    Electorate nodes({.pre_vote = seed % 2 == 0}, Generator{seed});
    const NodeId leader = *nodes.leader();
    const NodeId follower = (leader + 1) % nodes.size();
    for (NodeId other = 0; other < nodes.size(); ++other) {
      if (other != follower) nodes.cut(follower, other, true);
    }
    const Time cut_at = nodes.now();
    play(nodes);
    CHECK(nodes.role(follower) == Electorate::Role::candidate);
    CHECK(nodes.leader() == leader);
    CHECK(nodes.now() - cut_at < seconds(1));
  }
}
