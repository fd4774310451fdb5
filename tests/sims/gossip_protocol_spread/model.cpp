#include "gossip_protocol_spread/model/model.hpp"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <catch2/generators/catch_generators.hpp>
#include <catch2/matchers/catch_matchers_floating_point.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>
#include <cmath>
#include <set>

#include "played.hpp"

using namespace microsims;
using namespace distributed::gossip;
using Catch::Matchers::ContainsSubstring;
using Catch::Matchers::WithinAbs;
using play::enabled;
using play::state;

namespace {

constexpr double long_enough = 600;

std::uint32_t count(const Gossip& sim, Status status) {
  std::uint32_t found = 0;
  for (std::uint32_t i = 0; i < sim.outcome().nodes.size(); ++i)
    found += sim.outcome().spread.status(i) == status;
  return found;
}

std::uint32_t count_shown(const Gossip& sim, Status status) {
  std::uint32_t found = 0;
  for (std::uint32_t i = 0; i < sim.outcome().nodes.size(); ++i)
    found += sim.outcome().shown(i) == status;
  return found;
}

}  // namespace

TEST_CASE("There are 12 nodes, and Node 4 is down", "[gossip-protocol-spread]") {
  Gossip sim{1};
  CHECK(sim.outcome().nodes.size() == 12);
  CHECK(count(sim, Status::down) == 1);
  CHECK(sim.outcome().spread.status(3) == Status::down);
  CHECK_THAT(state(sim), ContainsSubstring(R"({"id":"node-4","status":"down"})"));
}

TEST_CASE("At first, no node knows that Node 4 is down", "[gossip-protocol-spread]") {
  Gossip sim{1};
  CHECK(count(sim, Status::unknown) == 11);
  CHECK(sim.outcome().spread.informed() == 0);
  CHECK_FALSE(sim.moving());
  CHECK_THAT(
      state(sim),
      ContainsSubstring(
          R"("round":0,"informed":0,"total":11,"messages":0,"toldNothingNew":0,"fanout":2)"));
  CHECK_THAT(state(sim), ContainsSubstring(R"("history":[])"));
}

TEST_CASE("Start Gossip lets one random live node notice: round 0, informed 1 of 11",
          "[gossip-protocol-spread]") {
  std::set<std::uint32_t> first;
  for (std::uint64_t seed = 0; seed < 200; ++seed) {
    Gossip sim{seed};
    press(sim, "start");
    CHECK(sim.outcome().spread.round() == 0);
    CHECK(sim.outcome().spread.informed() == 1);
    CHECK(sim.outcome().spread.status(sim.outcome().source) == Status::fresh);
    first.insert(sim.outcome().source);
  }
  CHECK(first.size() == 11);
  CHECK_FALSE(first.contains(3));
}

TEST_CASE("There is a Start Gossip button, a Next Round button and a fanout slider from 1 to 4",
          "[gossip-protocol-spread]") {
  const Gossip sim{1};
  CHECK(sim.controls().find("start")->label == texts::start.view());
  CHECK(sim.controls().find("next-round")->label == texts::next_round.view());
  const Control& fanout = *sim.controls().find("fanout");
  CHECK(fanout.label == texts::fanout.view());
  CHECK(fanout.kind == ControlKind::slider);
  CHECK(fanout.range().min == 1);
  CHECK(fanout.range().max == 4);
  CHECK(std::get<double>(fanout.value()) == 2);
}

TEST_CASE("Next Round can be pressed until the run is over", "[gossip-protocol-spread]") {
  Gossip sim{1};
  CHECK(enabled(sim, "start"));
  CHECK(enabled(sim, "next-round"));
  start_by_hand(sim);
  CHECK_FALSE(enabled(sim, "start"));
  while (sim.outcome().is_running()) press(sim, "next-round");
  CHECK(enabled(sim, "start"));
  CHECK_FALSE(enabled(sim, "next-round"));
}

TEST_CASE("Next Round starts a round immediately", "[gossip-protocol-spread]") {
  Gossip sim{1};
  start_by_hand(sim);
  sim.advance(long_enough);
  CHECK(sim.outcome().spread.round() == 0);
  for (std::uint32_t round = 1; sim.outcome().is_running(); ++round) {
    press(sim, "next-round");
    CHECK(sim.outcome().spread.round() == round);
  }
}

TEST_CASE("A round starts automatically every 1.5 seconds", "[gossip-protocol-spread]") {
  Gossip sim{1};
  press_and_wait(sim, "start", 1.49);
  CHECK(sim.outcome().spread.round() == 0);
  sim.advance(0.01);
  CHECK(sim.outcome().spread.round() == 1);
  sim.advance(1.5);
  CHECK(sim.outcome().spread.round() == 2);
  // Next Round restarts the 1.5-second timer.
  sim.advance(0.7);
  press(sim, "next-round");
  CHECK(sim.outcome().spread.round() == 3);
  sim.advance(1.4);
  CHECK(sim.outcome().spread.round() == 3);
}

TEST_CASE("An author can set the time between rounds, and links carry it",
          "[gossip-protocol-spread]") {
  for (const double seconds : {1.0, 2.3, 5.0}) {
    const auto session =
        play::open(played_gossip, phrase({"?exchange=pull&round-time=", number_text(seconds, 1)}));
    press(*session, "start");
    REQUIRE_FALSE(session->advance(2 * seconds - 0.01));
    const auto shared = play::open(played_gossip, play::link_to(*session));
    CHECK(spread_of(*shared).round() == 1);
    REQUIRE_FALSE(shared->advance(0.01));
    CHECK(spread_of(*shared).round() == 2);
  }
  const Gossip sim{1};
  for (const char* bad : {"0", "6", "1.25", "fast"})
    CHECK(sim.controls().set_text("round-time", bad));
}

TEST_CASE("Each informed node picks as many distinct peers as the fanout",
          "[gossip-protocol-spread]") {
  for (const int fanout : {1, 2, 3, 4}) {
    Gossip sim{7};
    set(sim, "fanout", number_text(fanout));
    start_by_hand(sim);
    while (sim.outcome().is_running()) {
      std::set<std::uint32_t> informed;
      for (std::uint32_t i = 0; i < 12; ++i) {
        if (sim.outcome().spread.status(i) >= Status::fresh) informed.insert(i);
      }
      press(sim, "next-round");
      std::set<std::uint32_t> callers;
      std::set<std::pair<std::uint32_t, std::uint32_t>> pairs;
      for (const Contact& contact : sim.outcome().spread.contacts()) {
        CHECK(contact.from != contact.to);
        CHECK(contact.to != sim.settings().down());
        callers.insert(contact.from);
        pairs.insert({contact.from, contact.to});
      }
      CHECK(callers == informed);
      CHECK(pairs.size() == sim.outcome().spread.contacts().size());
      CHECK(pairs.size() == informed.size() * fanout);
    }
  }
}

TEST_CASE("Each other live node is selected equally often", "[gossip-protocol-spread]") {
  // 4000 first rounds choose 2 of 10 peers each: 800 expected for each of 11 as caller or peer in
  // total; 5 standard deviations of a binomial are about 130.
  std::vector<int> chosen(12);
  Gossip sim{3};
  set(sim, "auto", "false");
  for (int run = 0; run < 4000; ++run) {
    press(sim, "start");
    press(sim, "next-round");
    for (const Contact& contact : sim.outcome().spread.contacts()) ++chosen[contact.to];
    while (sim.outcome().is_running()) press(sim, "next-round");
  }
  for (int i = 0; i < 12; ++i) {
    if (i != 3) CHECK(std::abs(chosen[i] - 8000 / 11) < 130);
  }
  CHECK(chosen[3] == 0);
}

TEST_CASE("Newly informed nodes are new, and spread on the next round",
          "[gossip-protocol-spread]") {
  for (std::uint64_t seed = 0; seed < 30; ++seed) {
    Gossip sim{seed};
    start_by_hand(sim);
    while (sim.outcome().is_running()) {
      std::vector<Status> before;
      for (std::uint32_t i = 0; i < 12; ++i) before.push_back(sim.outcome().spread.status(i));
      press(sim, "next-round");
      for (std::uint32_t i = 0; i < 12; ++i) {
        const Status now = sim.outcome().spread.status(i);
        if (before[i] == Status::fresh) CHECK(now == Status::spread);
        if (before[i] == Status::unknown) CHECK((now == Status::unknown || now == Status::fresh));
        if (before[i] == Status::spread || before[i] == Status::down) CHECK(now == before[i]);
      }
    }
    CHECK(count(sim, Status::spread) == 11);
  }
}

TEST_CASE("The history holds the nodes informed in each round, and messages are counted",
          "[gossip-protocol-spread]") {
  Gossip sim{1};
  start_by_hand(sim);
  std::string history = "1";
  std::size_t messages = 0;
  CHECK_THAT(state(sim), ContainsSubstring("\"history\":[" + history + "]"));
  while (sim.outcome().is_running()) {
    press(sim, "next-round");
    messages += sim.outcome().spread.contacts().size();
    CHECK(sim.outcome().spread.exchanges() == messages);
    history += "," + std::to_string(sim.outcome().spread.informed());
    CHECK_THAT(state(sim), ContainsSubstring("\"history\":[" + history + "]"));
  }
}

TEST_CASE("The mean of many runs follows the expected curve", "[gossip-protocol-spread]") {
  // 3000 runs: the standard error of the mean is below 2.5/55 = 0.05.
  const int fanout = GENERATE(1, 2, 4);
  const char* exchange = GENERATE("push", "pull", "push-pull");
  Gossip sim{11};
  set(sim, "fanout", number_text(fanout));
  set(sim, "exchange", exchange);
  set(sim, "loss", "20");
  set(sim, "auto", "false");
  std::vector<double> sum(4);
  for (int run = 0; run < 3000; ++run) {
    press(sim, "start");
    while (sim.outcome().is_running()) press(sim, "next-round");
    const auto& history = sim.outcome().spread.history();
    for (std::size_t round = 0; round < sum.size(); ++round) {
      sum[round] += history[std::min(round, history.size() - 1)];
    }
  }
  for (std::size_t round = 0; round < std::min(sum.size(), sim.outcome().expected.size());
       ++round) {
    CHECK_THAT(sum[round] / 3000, WithinAbs(sim.outcome().expected[round], 0.2));
  }
}

TEST_CASE("A new fanout applies from the next round, and updates the expected curve",
          "[gossip-protocol-spread]") {
  Gossip sim{2};
  start_by_hand(sim);
  press(sim, "next-round");
  CHECK(sim.outcome().spread.contacts().size() == 2);
  set(sim, "fanout", "4");
  CHECK(sim.outcome().is_running());
  CHECK(sim.outcome().expected_from == 1);
  CHECK(sim.outcome().expected.front() == sim.outcome().spread.informed());
  const std::uint32_t informed = sim.outcome().spread.informed();
  press(sim, "next-round");
  CHECK(sim.outcome().spread.contacts().size() == 4 * informed);
}

TEST_CASE("The messages of a round take about a second; the picture changes as they arrive",
          "[gossip-protocol-spread]") {
  for (const char* exchange : {"push", "pull", "push-pull"}) {
    Gossip sim{4};
    set(sim, "exchange", exchange);
    start_by_hand(sim);
    CHECK(sim.moving());
    CHECK(sim.outcome().shown_informed() == 0);
    CHECK(count_shown(sim, Status::unknown) == 11);
    sim.advance(2);
    CHECK_FALSE(sim.moving());
    CHECK(sim.outcome().shown_informed() == 1);
    while (sim.outcome().is_running()) {
      const std::uint32_t before = sim.outcome().spread.informed();
      press(sim, "next-round");
      CHECK(sim.outcome().shown_informed() == before);
      std::uint32_t shown = before;
      for (int i = 0; i < 22; ++i) {
        sim.advance(0.05);
        CHECK(sim.outcome().shown_informed() >= shown);
        shown = sim.outcome().shown_informed();
        CHECK(count_shown(sim, Status::fresh) + count_shown(sim, Status::spread) == shown);
      }
      sim.advance(0.1);
      CHECK_FALSE(sim.moving());
      CHECK(sim.outcome().shown_informed() == sim.outcome().spread.informed());
      for (std::uint32_t i = 0; i < 12; ++i)
        CHECK(sim.outcome().shown(i) == sim.outcome().spread.status(i));
    }
  }
}

TEST_CASE("A run ends with every live node green and the model idle", "[gossip-protocol-spread]") {
  for (std::uint64_t seed = 0; seed < 20; ++seed) {
    Gossip sim{seed};
    press_and_wait(sim, "start", long_enough);
    CHECK_FALSE(sim.moving());
    CHECK_FALSE(sim.outcome().is_running());
    CHECK(count(sim, Status::spread) == 11);
    CHECK(sim.outcome().spread.history().back() == 11);
  }
}

TEST_CASE("Pull stops in the round in which it converges", "[gossip-protocol-spread]") {
  for (std::uint64_t seed = 0; seed < 20; ++seed) {
    Gossip sim{seed};
    play::set(sim, "exchange", "pull");
    press_and_wait(sim, "start", long_enough);
    CHECK_FALSE(sim.moving());
    const auto& history = sim.outcome().spread.history();
    CHECK(history.back() == 11);
    CHECK(history[history.size() - 2] < 11);
    CHECK_FALSE(play::narrated(sim).status_line().control.empty());
  }
}

TEST_CASE("There can be 12 to 2000 nodes", "[gossip-protocol-spread]") {
  Gossip sim{1};
  for (const std::uint32_t nodes : {12u, 13u, 65u, 66u, 500u, 2000u}) {
    set(sim, "nodes", number_text(nodes));
    CHECK(sim.outcome().nodes.size() == nodes);
    CHECK(sim.outcome().spread.live() == nodes - 1);
    press_and_wait(sim, "start", long_enough);
    CHECK(sim.outcome().spread.complete());
    CHECK_FALSE(sim.moving());
  }
  CHECK(sim.controls().set("nodes", 11.0));
  CHECK(sim.controls().set("nodes", 2001.0));
}

TEST_CASE("The callers are the informed nodes for push, the rest for pull, and all for push-pull",
          "[gossip-protocol-spread]") {
  const std::size_t callers[] = {1, 10, 11};
  int i = 0;
  for (const char* exchange : {"push", "pull", "push-pull"}) {
    Gossip sim{1};
    set(sim, "exchange", exchange);
    start_by_hand(sim);
    press(sim, "next-round");
    CHECK(sim.outcome().spread.contacts().size() == 2 * callers[i++]);
  }
}

TEST_CASE("Lost messages bring no news", "[gossip-protocol-spread]") {
  Gossip sim{1};
  set(sim, "loss", "50");
  start_by_hand(sim);
  int lost = 0, all = 0;
  while (sim.outcome().is_running()) {
    press(sim, "next-round");
    for (const Contact& contact : sim.outcome().spread.contacts()) {
      lost += contact.lost;
      ++all;
      if (contact.lost) CHECK_FALSE(contact.useful);
    }
  }
  CHECK(lost > all / 4);
  CHECK(lost < all * 3 / 4);
}

TEST_CASE("Redundant messages are counted as they arrive", "[gossip-protocol-spread]") {
  for (const char* exchange : {"push", "pull", "push-pull"}) {
    Gossip sim{4};
    set(sim, "exchange", exchange);
    start_by_hand(sim);
    std::uint64_t wasted = 0;
    while (sim.outcome().is_running()) {
      const std::uint32_t before = sim.outcome().spread.informed();
      press(sim, "next-round");
      CHECK(sim.outcome().shown_calls().wasted == wasted);
      for (int i = 0; i < 11; ++i) {
        const auto [all, vain] = sim.outcome().shown_calls();
        CHECK(all - vain == sim.outcome().shown_informed() - 1);
        sim.advance(0.1);
      }
      sim.advance(2);
      // A second message to the same node in one round is redundant.
      std::set<std::uint32_t> recorded;
      for (const Contact& contact : sim.outcome().spread.contacts()) {
        const bool answered = contact.news == News::to_caller;
        const bool first =
            contact.useful && recorded.insert(answered ? contact.from : contact.to).second;
        wasted += !first;
      }
      CHECK(recorded.size() == sim.outcome().spread.informed() - before);
      CHECK(sim.outcome().shown_calls().wasted == wasted);
    }
    CHECK_THAT(state(sim), ContainsSubstring(phrase({"\"toldNothingNew\":", wasted, ","})));
  }
}

TEST_CASE("Any node can be the one that crashes", "[gossip-protocol-spread]") {
  for (const std::uint32_t down : {1u, 7u, 12u}) {
    Gossip sim{1};
    set(sim, "down-node", number_text(down));
    CHECK(count(sim, Status::down) == 1);
    press_and_wait(sim, "start", long_enough);
    CHECK(sim.outcome().spread.status(down - 1) == Status::down);
    CHECK(count(sim, Status::spread) == 11);
    CHECK_THAT(play::narrated(sim).describe(), HasSentence(texts::group, {{"down", down}}));
    CHECK_THAT(sim.record().marks().front().words, HasSentence(texts::noticed, {{"down", down}}));
  }
  Gossip sim{1};
  set(sim, "nodes", "40");
  set(sim, "down-node", "40");
  set(sim, "nodes", "12");
  CHECK(sim.settings().down() == 11);
}

TEST_CASE("The busiest node is the first, which sends in every round", "[gossip-protocol-spread]") {
  Gossip sim{1};
  set(sim, "fanout", "3");
  for (int run = 0; run < 2; ++run) {
    press_and_wait(sim, "start", long_enough);
    CHECK(sim.outcome().gossip_reach().most_sent == 3 * sim.outcome().spread.round());
  }
}

TEST_CASE("A broadcast reaches every live node if no message is lost", "[gossip-protocol-spread]") {
  Gossip sim{1};
  press(sim, "broadcast");
  CHECK(count_shown(sim, Status::unknown) == 10);
  sim.advance(long_enough);
  CHECK(count_shown(sim, Status::fresh) == 10);
  CHECK(count_shown(sim, Status::down) == 1);
  press(sim, "start");
  CHECK(count_shown(sim, Status::unknown) == 11);
}
