#include "failure/swim.hpp"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <catch2/generators/catch_generators.hpp>
#include <catch2/matchers/catch_matchers_floating_point.hpp>
#include <stdexcept>

#include "failure/swim_detection.hpp"
#include "random/distributions.hpp"

using namespace distributed;
using namespace distributed::failure;
using Catch::Matchers::WithinRel;

namespace {

constexpr MemberState alive = MemberState::alive, suspect = MemberState::suspect,
                      dead = MemberState::dead;

}  // namespace

TEST_CASE("An update changes an opinion exactly as SWIM's table says", "[failure]") {
  // Das, Gupta, Motivala, DSN 2002, section 4.2.
  const auto wins = [](MemberState state, std::uint32_t i, MemberState over, std::uint32_t j) {
    return overrides({0, state, i}, {0, over, j});
  };
  for (std::uint32_t i = 0; i < 4; ++i) {
    for (std::uint32_t j = 0; j < 4; ++j) {
      CHECK(wins(alive, i, suspect, j) == (i > j));
      CHECK(wins(alive, i, alive, j) == (i > j));
      CHECK(wins(suspect, i, suspect, j) == (i > j));
      CHECK(wins(suspect, i, alive, j) == (i >= j));
      CHECK(wins(dead, i, alive, j));
      CHECK(wins(dead, i, suspect, j));
      CHECK_FALSE(wins(alive, i, dead, j));
      CHECK_FALSE(wins(suspect, i, dead, j));
      CHECK_FALSE(wins(dead, i, dead, j));
    }
  }
}

TEST_CASE("A failure is first noticed after as many periods as SWIM's analysis says", "[failure]") {
  // DSN 2002, section 3.1; geometric, so 1500 runs have a deviation of 2.5 % at most.
  const std::uint32_t members = GENERATE(3u, 8u, 25u);
  Generator rng{members};
  double periods = 0;
  constexpr int runs = 1500;
  for (int run = 0; run < runs; ++run) {
    Swim group{{.members = members, .probing = Probing::random}, rng};
    group.crash(members / 2);
    while (group.observers(members / 2, suspect) == 0) group.run_period(rng);
    periods += group.period();
  }
  CHECK_THAT(periods / runs, WithinRel(1 / detection_probability(members), 0.08));
}

TEST_CASE("Every member finds out about a dead one, and about nobody else", "[failure]") {
  const Probing probing = GENERATE(Probing::random, Probing::round_robin);
  const std::uint32_t members = GENERATE(2u, 5u, 40u);
  Generator rng{members};
  Swim group{{.members = members, .suspicion_periods = 4, .probing = probing}, rng};
  for (int period = 0; period < 10; ++period) group.run_period(rng);
  CHECK(group.changes().empty());
  group.crash(1);
  while (group.observers(1, dead) < members - 1) {
    group.run_period(rng);
    REQUIRE(group.period() < 200);
  }
  for (std::uint32_t other = 0; other < members; ++other) {
    if (other != 1) CHECK(group.observers(other, alive) == members - 1 - (other != 1 ? 1 : 0));
    CHECK(group.incarnation(other) == 0);
  }
  // A dead member is not probed any more.
  for (int period = 0; period < 20; ++period) {
    group.run_period(rng);
    for (const SwimMessage& message : group.messages()) CHECK(message.to != 1);
  }
}

TEST_CASE("Round-robin probing notices within two passes", "[failure]") {
  // DSN 2002, section 4.3: 2n - 1 periods at worst for any one member.
  Generator rng{5};
  for (int run = 0; run < 200; ++run) {
    Swim group{{.members = 6, .suspicion_periods = 1000}, rng};
    for (std::uint32_t period = uniform_below(rng, 10); period > 0; --period) {
      group.run_period(rng);
    }
    const std::uint32_t start = group.period();
    // Nobody but member 0 can hear of it, so it has to find out by itself.
    for (std::uint32_t from = 0; from < 6; ++from) {
      for (std::uint32_t to = 0; to < 6; ++to) {
        if (from != to && from != 0 && to != 0) group.set_link(from, to, false);
      }
    }
    group.crash(3);
    while (group.opinion(0, 3).state == alive) group.run_period(rng);
    CHECK(group.period() - start <= 2 * 6 - 1);
  }
}

TEST_CASE("A dead member is declared dead when its suspicion times out, not before", "[failure]") {
  const std::uint32_t patience = GENERATE(1u, 3u, 8u);
  Generator rng{patience};
  Swim group{{.members = 12, .suspicion_periods = patience}, rng};
  group.crash(4);
  std::uint32_t suspected = 0;
  while (group.observers(4, dead) == 0) {
    group.run_period(rng);
    if (suspected == 0 && group.observers(4, suspect) > 0) suspected = group.period();
    REQUIRE(group.period() < 100);
  }
  CHECK(group.period() - suspected == patience);
}

TEST_CASE("A member that was only slow refutes with a higher incarnation", "[failure]") {
  Generator rng{3};
  Swim group{{.members = 10, .suspicion_periods = 8}, rng};
  group.crash(6);
  while (group.observers(6, suspect) < 9) {
    group.run_period(rng);
    REQUIRE(group.observers(6, dead) == 0);
  }
  CHECK(group.incarnation(6) == 0);
  group.restart(6);
  for (int period = 0; period < 8; ++period) group.run_period(rng);
  CHECK(group.incarnation(6) == 1);
  CHECK(group.observers(6, alive) == 9);
  for (std::uint32_t other = 0; other < 10; ++other) {
    CHECK(group.opinion(other, 6).incarnation == 1);
  }
}

TEST_CASE("Without suspicion loss kills members that are well; with it far fewer", "[failure]") {
  // DSN 2002, section 4.2: suspicion is there to lower the rate of false positives.
  const auto killed = [](std::uint32_t patience) {
    Generator rng{12};
    std::uint32_t count = 0;
    for (int run = 0; run < 20; ++run) {
      Swim group{{.members = 15, .indirect = 2, .suspicion_periods = patience, .loss = 0.1}, rng};
      for (int period = 0; period < 30; ++period) group.run_period(rng);
      for (std::uint32_t member = 0; member < 15; ++member) {
        count += group.observers(member, dead) > 0;
      }
    }
    return count;
  };
  const std::uint32_t hasty = killed(0), patient = killed(8);
  CAPTURE(hasty, patient);
  CHECK(hasty > 100);
  CHECK(patient * 10 < hasty);
}

TEST_CASE("A cut link between two members is bridged by the others", "[failure]") {
  Generator rng{7};
  Swim group{{.members = 8, .indirect = 2}, rng};
  group.set_link(0, 1, false);
  group.set_link(1, 0, false);
  bool asked = false;
  for (int period = 0; period < 100; ++period) {
    group.run_period(rng);
    CHECK(group.changes().empty());
    for (const SwimMessage& message : group.messages()) {
      asked |= message.kind == SwimMessage::Kind::ping_request;
      if (message.from + message.to == 1) CHECK(message.lost);
    }
  }
  CHECK(asked);
  Swim direct{{.members = 8, .indirect = 0}, rng};
  direct.set_link(0, 1, false);
  direct.set_link(1, 0, false);
  for (int period = 0; period < 20; ++period) direct.run_period(rng);
  CHECK(direct.incarnation(0) + direct.incarnation(1) > 0);
}

TEST_CASE("A member that hears of its own death leaves", "[failure]") {
  Generator rng{8};
  Swim group{{.members = 6, .suspicion_periods = 1}, rng};
  group.crash(2);
  while (group.observers(2, dead) < 5) group.run_period(rng);
  CHECK_FALSE(group.running(2));
  group.restart(2);
  CHECK(group.running(2));
  // The others no longer call it; it hears of its death in an ack.
  for (int period = 0; period < 3; ++period) group.run_period(rng);
  CHECK(group.observers(2, dead) == 5);
}

TEST_CASE("Opinions obey SWIM in every run: no incarnation falls, nobody rises from the dead",
          "[failure]") {
  Generator seeds{10};
  for (int run = 0; run < 40; ++run) {
    Generator rng = seeds.split();
    const std::uint32_t members = 2 + uniform_below(seeds, 12);
    Swim group{{.members = members,
                .indirect = uniform_below(seeds, 4),
                .suspicion_periods = uniform_below(seeds, 6),
                .piggyback = 1 + uniform_below(seeds, 4),
                .loss = uniform_unit(seeds) * 0.6,
                .probing = bernoulli(seeds, 0.5) ? Probing::random : Probing::round_robin},
               rng};
    std::vector<Opinion> before(members * members);
    for (int period = 0; period < 60; ++period) {
      if (bernoulli(rng, 0.1)) group.crash(uniform_below(rng, members));
      if (bernoulli(rng, 0.1)) group.restart(uniform_below(rng, members));
      group.run_period(rng);
      for (std::uint32_t a = 0; a < members; ++a) {
        for (std::uint32_t b = 0; b < members; ++b) {
          const Opinion& now = group.opinion(a, b);
          Opinion& then = before[a * members + b];
          if (now.state != dead) REQUIRE(now.incarnation >= then.incarnation);
          REQUIRE(now.incarnation <= group.incarnation(b));
          if (then.state == dead) REQUIRE(now.state == dead);
          if (a == b) REQUIRE(now.state == alive);
          then = now;
        }
      }
    }
  }
}

TEST_CASE("Swim refuses what makes no sense", "[failure]") {
  Generator rng{1};
  CHECK_THROWS_AS(Swim({.members = 1}, rng), std::invalid_argument);
  CHECK_THROWS_AS(Swim({.members = 5, .retransmit_multiplier = 0}, rng), std::invalid_argument);
  CHECK_THROWS_AS(Swim({.members = 5, .piggyback = 0}, rng), std::invalid_argument);
  CHECK_THROWS_AS(Swim({.members = 5, .loss = 1.5}, rng), std::invalid_argument);
  Swim group{{.members = 3}, rng};
  CHECK_THROWS_AS(group.crash(3), std::out_of_range);
  CHECK_THROWS_AS(group.restart(3), std::out_of_range);
  CHECK_THROWS_AS(group.running(3), std::out_of_range);
  CHECK_THROWS_AS(group.opinion(0, 3), std::out_of_range);
  CHECK_THROWS_AS(group.set_link(3, 0, true), std::out_of_range);
}
