#include "election/raft.hpp"

#include <catch2/catch_test_macros.hpp>
#include <set>
#include <stdexcept>

#include "../simulation/disturbed.hpp"

using namespace distributed;
using namespace distributed::election;
using simulation::milliseconds;
using simulation::seconds;

namespace {

using Kind = ElectionMessage::Kind;

Raft raft_of(std::size_t nodes, std::uint64_t seed) {
  RaftOptions options;
  options.nodes = nodes;
  return {options, Generator{seed}};
}

}  // namespace

TEST_CASE("A healthy cluster elects one leader and keeps it", "[election]") {
  for (const std::size_t nodes : {1u, 2u, 3u, 5u, 9u, 64u}) {
    Raft raft = raft_of(nodes, nodes);
    raft.advance_to(seconds(3));
    REQUIRE(raft.leader());
    const Raft::Victory won = raft.victories().back();
    raft.advance_to(seconds(60));
    CHECK(raft.victories().back().at == won.at);
    CHECK(raft.leaders() == std::vector<NodeId>{won.leader});
    for (NodeId node = 0; node < nodes; ++node) {
      CHECK(raft.term(node) == won.term);
      CHECK(raft.log(node) == Log{{won.term, 0}});
      CHECK(raft.committed(node) == 1);
      CHECK(raft.role(node) == (node == won.leader ? RaftRole::leader : RaftRole::follower));
    }
  }
}

TEST_CASE("The first election of a quiet network counts its messages", "[election]") {
  Raft raft = raft_of(5, 3);
  Time first = simulation::never;
  NodeId candidate = 0;
  for (NodeId node = 0; node < 5; ++node) {
    if (raft.deadline(node) < first) {
      first = raft.deadline(node);
      candidate = node;
    }
  }
  raft.advance_to(first);
  CHECK(raft.role(candidate) == RaftRole::candidate);
  CHECK(raft.vote(candidate) == candidate);
  CHECK(raft.messages_sent() == 4);
  for (const auto& pulse : raft.in_flight()) CHECK(pulse.kind == Kind::vote_request);
  raft.advance_to(first + milliseconds(10));
  CHECK(raft.messages_sent() == 8);
  CHECK(raft.vote((candidate + 1) % 5) == candidate);
  raft.advance_to(first + milliseconds(20));
  REQUIRE(raft.leader() == candidate);
  CHECK(raft.backers(candidate).count() == 3);
  CHECK(raft.in_flight().front().kind == Kind::append);
}

TEST_CASE(
    "When the leader crashes another is elected in a later term; the old one comes back as "
    "follower",
    "[election]") {
  Raft raft = raft_of(5, 4);
  raft.advance_to(seconds(2));
  const NodeId old = raft.leader().value();
  const std::uint32_t term = raft.term(old);
  raft.crash(old);
  CHECK_FALSE(raft.leader());
  raft.advance_to(seconds(4));
  REQUIRE(raft.leader());
  CHECK(*raft.leader() != old);
  CHECK(raft.term(*raft.leader()) > term);
  raft.restart(old);
  CHECK(raft.role(old) == RaftRole::follower);
  raft.advance_to(seconds(6));
  CHECK(raft.leaders().size() == 1);
  CHECK(raft.term(old) == raft.term(*raft.leader()));
}

TEST_CASE("In a partition only the majority elects; entries that the old leader added are dropped",
          "[election]") {
  Raft raft = raft_of(5, 5);
  raft.advance_to(seconds(2));
  const NodeId old = raft.leader().value();
  raft.network().partition({{old, (old + 1) % 5}});
  // What the minority's leader adds now is never committed.
  REQUIRE(raft.write(old));
  raft.advance_to(seconds(2.29));
  CHECK(raft.role(old) == RaftRole::leader);
  // It has not heard from a majority for as long as the longest timeout.
  raft.advance_to(seconds(4));
  CHECK(raft.role(old) != RaftRole::leader);
  const NodeId fresh = raft.leader().value();
  CHECK(raft.leaders() == std::vector<NodeId>{fresh});
  CHECK(raft.log(old).back().write == 1);
  CHECK(raft.committed(old) == 1);
  REQUIRE(raft.write(fresh));
  raft.network().heal();
  raft.advance_to(seconds(6));
  CHECK(raft.leaders().size() == 1);
  CHECK(raft.log(old) == raft.log(*raft.leader()));
  CHECK(raft.log(old)[1].write == 0);
  CHECK(raft.log(old)[2].write == 2);
  CHECK_FALSE(raft.promises().broken());
}

TEST_CASE("Without a majority nobody is elected", "[election]") {
  Raft raft = raft_of(5, 6);
  for (NodeId node = 0; node < 3; ++node) raft.crash(node);
  raft.advance_to(seconds(20));
  CHECK_FALSE(raft.leader());
  CHECK(raft.campaigns() > 20);
  CHECK(raft.victories().empty());
}

TEST_CASE("Only a node with an up-to-date log is elected", "[election]") {
  std::set<NodeId> winners;
  const Log older(9, {1, 0});
  const auto newer = [&](std::size_t of_term_2) {
    Log log(2, {1, 0});
    log.resize(2 + of_term_2, {2, 0});
    return log;
  };
  for (std::uint64_t seed = 0; seed < 60; ++seed) {
    Raft raft = raft_of(5, seed);
    for (const NodeId node : {0u, 1u}) raft.set_past(node, newer(1), 2);
    raft.set_past(2, newer(2), 2);
    for (const NodeId node : {3u, 4u}) raft.set_past(node, older, 2);
    raft.advance_to(seconds(5));
    REQUIRE(raft.leader());
    // A leader brings the others' logs up to its own: only the first leader had to have the entry.
    winners.insert(raft.victories().front().leader);
    CHECK_FALSE(raft.promises().broken());
  }
  // Three of five hold an entry of term 2, so nobody without it gets a majority; 0 and 1 may win
  // with each other's votes and those of 3 and 4.
  CHECK(winners == std::set<NodeId>{0, 1, 2});
}

TEST_CASE("An entry is committed when a majority has it, and the others learn it from the leader",
          "[election]") {
  Raft raft = raft_of(5, 8);
  raft.advance_to(seconds(2));
  const NodeId leader = raft.leader().value(), other = (leader + 1) % 5;
  CHECK_FALSE(raft.write(other));
  REQUIRE(raft.write(leader));
  CHECK(raft.committed(leader) == 1);
  raft.advance_to(raft.now() + milliseconds(19));
  CHECK(raft.committed(leader) == 1);
  CHECK(raft.log(other).size() == 2);
  raft.advance_to(raft.now() + milliseconds(1));
  CHECK(raft.committed(leader) == 2);
  CHECK(raft.committed(other) == 1);
  raft.advance_to(raft.now() + milliseconds(60));
  CHECK(raft.committed(other) == 2);
}

TEST_CASE("A follower's log becomes the leader's, wherever the two diverge", "[election]") {
  // After figure 7 of the paper: entries that followers may lack, or have in excess.
  const auto log_of = [](std::initializer_list<std::uint32_t> terms) {
    Log log;
    for (const std::uint32_t term : terms) log.push_back({term, 0});
    return log;
  };
  const Log leader = log_of({1, 1, 1, 4, 4, 5, 5, 6, 6, 6});
  const Log followers[] = {log_of({1, 1, 1, 4, 4, 5, 5, 6, 6}),
                           log_of({1, 1, 1, 4}),
                           log_of({1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6}),
                           log_of({1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7}),
                           log_of({1, 1, 1, 4, 4, 4, 4}),
                           log_of({1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3})};
  Raft raft = raft_of(7, 1);
  for (NodeId node = 1; node < 7; ++node) raft.set_past(node, followers[node - 1], 7);
  raft.set_past(0, leader, 7);
  raft.set_timeout(0, milliseconds(1));
  raft.advance_to(seconds(1));
  REQUIRE(raft.leader() == NodeId{0});
  for (NodeId node = 0; node < 7; ++node) {
    REQUIRE(raft.log(node).size() == 11);
    CHECK(raft.log(node) == raft.log(0));
    CHECK(raft.committed(node) == 11);
  }
  CHECK_FALSE(raft.promises().broken());
}

TEST_CASE("A leader that nobody answers stands down, and then disturbs those it reaches",
          "[election]") {
  for (const bool pre_vote : {false, true}) {
    RaftOptions options;
    options.nodes = 3;
    options.pre_vote = pre_vote;
    Raft raft{options, Generator{9}};
    raft.advance_to(seconds(2));
    const NodeId deaf = raft.leader().value();
    for (const NodeId other : {(deaf + 1) % 3, (deaf + 2) % 3}) {
      raft.network().cut_one_way(other, deaf);
    }
    raft.advance_to(seconds(3));
    const std::size_t victories = raft.victories().size();
    raft.advance_to(seconds(13));
    CHECK(raft.leader() != deaf);
    // Dissertation, section 9.6: with pre-votes its terms no longer unseat anyone.
    if (pre_vote) CHECK(raft.victories().size() == victories);
    if (!pre_vote) CHECK(raft.victories().size() > victories + 10);
  }
}

TEST_CASE("A node that comes back unseats the leader, unless it has to ask first", "[election]") {
  for (const bool pre_vote : {false, true}) {
    int unseated = 0;
    for (std::uint64_t seed = 0; seed < 50; ++seed) {
      RaftOptions options;
      options.pre_vote = pre_vote;
      Raft raft{options, Generator{seed}};
      raft.advance_to(seconds(2));
      const NodeId leader = raft.leader().value(), other = (leader + 1) % 5;
      const std::uint32_t term = raft.term(leader);
      raft.network().partition({{other}});
      raft.advance_to(seconds(4));
      CHECK((raft.term(other) > term) == !pre_vote);
      raft.network().heal();
      raft.advance_to(seconds(6));
      unseated += raft.victories().size() > 1;
    }
    CHECK(unseated == (pre_vote ? 0 : 50));
  }
}

TEST_CASE("A timeout can be set, so that votes split or a node stands first", "[election]") {
  Raft raft = raft_of(4, 2);
  for (NodeId node = 0; node < 4; ++node) raft.set_timeout(node, milliseconds(50));
  raft.advance_to(milliseconds(50));
  CHECK(raft.campaigns() == 4);
  raft.advance_to(milliseconds(150));
  CHECK(raft.victories().empty());
  raft.advance_to(seconds(2));
  CHECK(raft.victories().size() == 1);
}

TEST_CASE("Raft refuses invalid clusters", "[election]") {
  CHECK_THROWS_AS(Raft({.nodes = 0}, Generator{1}), std::invalid_argument);
  CHECK_THROWS_AS(Raft({.nodes = 65}, Generator{1}), std::invalid_argument);
  CHECK_THROWS_AS(Raft({.timeout_low = 0}, Generator{1}), std::invalid_argument);
  CHECK_NOTHROW(Raft({.timeout_low = 1, .timeout_high = 1}, Generator{1}));  // a microsecond
  CHECK_THROWS_AS(Raft({.timeout_high = 1}, Generator{1}), std::invalid_argument);
  CHECK_THROWS_AS(Raft({.heartbeat_interval = 0}, Generator{1}), std::invalid_argument);
  CHECK_THROWS_AS(Raft({.loss = 2}, Generator{1}), std::invalid_argument);
  Raft raft = raft_of(3, 1);
  CHECK_THROWS_AS(raft.crash(3), std::out_of_range);
  CHECK_THROWS_AS(raft.restart(3), std::out_of_range);
  CHECK_THROWS_AS(raft.role(3), std::out_of_range);
  CHECK_THROWS_AS(raft.write(3), std::out_of_range);
  CHECK_THROWS_AS(raft.set_past(3, {}, 1), std::out_of_range);
}

TEST_CASE("Whichever message arrives twice or late, Raft keeps its promises and its leader works",
          "[election]") {
  const auto day = [](Raft& run, int t) {
    if (t == 400 || t == 1200) {
      if (const auto leader = run.leader()) run.write(*leader);
    }
    if (t == 600) run.crash(run.leader().value_or(0));
  };
  const auto promises = [](const Raft& plain, const Raft& run) {
    CHECK_FALSE(run.promises().broken());
    REQUIRE(run.leaders().size() == 1);
    const NodeId leader = *run.leader();
    CHECK(run.committed(leader) == run.log(leader).size());
    CHECK(run.committed(leader) >= 3);
    // Nothing but a timeout can come between a message and the first victory.
    CHECK(run.victories()[0].term == plain.victories()[0].term);
    CHECK(run.victories()[0].leader == plain.victories()[0].leader);
  };
  for (const std::uint64_t seed : {1u, 2u}) {
    for (const simulation::Time behind :
         {simulation::Time{0}, milliseconds(4), milliseconds(250)}) {
      testing::for_each_message([&] { return raft_of(5, seed); }, 2500, day,
                                testing::duplicated(behind), promises);
    }
    const auto safe = [](const Raft&, const Raft& run) {
      CHECK_FALSE(run.promises().broken());
      CHECK(run.leader());
    };
    testing::for_each_late_or_lost([&] { return raft_of(5, seed); }, 2500, day, {milliseconds(450)},
                                   safe);
  }
}

TEST_CASE("Two of five never elect or commit, however often their messages arrive", "[election]") {
  Raft run = raft_of(5, 3);
  for (const NodeId node : {2u, 3u, 4u}) run.crash(node);
  simulation::MessageId seen = 0;
  for (int t = 0; t < 3000; ++t) {
    run.advance_to(milliseconds(t));
    while (seen < run.messages_sent() && seen < 2000) run.duplicate(++seen, milliseconds(1));
  }
  REQUIRE(run.campaigns() > 5);
  REQUIRE(seen > 50);
  CHECK(run.victories().empty());
  CHECK(run.promises().applied().empty());
}

TEST_CASE("A vote or a request for it that arrives twice changes neither the winner nor the time",
          "[election]") {
  const auto play = [](std::uint64_t seed, bool doubles, Kind kind, Time behind, int& copies) {
    Raft raft = raft_of(5, seed);
    simulation::MessageId seen = 0;
    for (int step = 0; step < 600; ++step) {
      if (step == 200) raft.network().partition({{0, 1}, {2, 3, 4}});
      if (step == 300) raft.network().heal();
      if (step == 400 && raft.leader()) raft.crash(*raft.leader());
      for (const auto& pulse : raft.in_flight()) {
        if (!doubles || pulse.id <= seen || pulse.copy_of != 0 || pulse.kind != kind) continue;
        copies += raft.duplicate(pulse.id, behind) == simulation::Disturbance::done;
      }
      seen = raft.messages_sent();
      raft.advance_to(raft.now() + milliseconds(5));
    }
    return raft;
  };
  for (std::uint64_t seed = 0; seed < 20; ++seed) {
    int copies = 0;
    const Raft once = play(seed, false, Kind::vote, 0, copies);
    for (const Kind kind : {Kind::vote_request, Kind::vote, Kind::ack}) {
      for (const Time behind : {Time{0}, milliseconds(3), milliseconds(40), milliseconds(400)}) {
        copies = 0;
        const Raft twice = play(seed, true, kind, behind, copies);
        CHECK(copies > 0);
        REQUIRE(twice.victories().size() == once.victories().size());
        for (std::size_t i = 0; i < once.victories().size(); ++i) {
          const Raft::Victory &a = once.victories()[i], &b = twice.victories()[i];
          CHECK((a.term == b.term && a.leader == b.leader && a.at == b.at));
        }
        CHECK(twice.campaigns() == once.campaigns());
        CHECK(twice.promises().applied() == once.promises().applied());
        for (NodeId node = 0; node < 5; ++node) {
          CHECK(twice.term(node) == once.term(node));
          CHECK(twice.deadline(node) == once.deadline(node));
        }
      }
    }
  }
}
