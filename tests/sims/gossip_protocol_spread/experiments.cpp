// What Experiments measures.

#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_floating_point.hpp>

#include "gossip/convergence.hpp"
#include "played.hpp"

using namespace microsims;
using namespace distributed::gossip;
using Catch::Matchers::WithinAbs;

namespace {

double mean_rounds(const Gossip& sim, Exchange exchange) {
  return *sim.costs(exchange).front().value;
}

}  // namespace

TEST_CASE("A larger fanout needs fewer rounds", "[gossip-protocol-spread]") {
  double before = 1e9;
  for (const double fanout : {1, 2, 3, 4}) {
    Gossip sim{1};
    set(sim, "fanout", number_text(fanout));
    press_and_wait(sim, "run-many", 10);
    const double rounds = mean_rounds(sim, Exchange::push);
    CHECK(rounds < before - 0.3);
    before = rounds;
  }
}

TEST_CASE("The trials' mean matches the exact distribution", "[gossip-protocol-spread]") {
  Gossip sim{1};
  press(sim, "run-many");
  CHECK(sim.moving());
  sim.advance(0.5);
  CHECK(sim.measurements().runs() == 125);
  sim.advance(10);
  REQUIRE(sim.measurements().runs() == 500);
  CHECK_FALSE(sim.moving());
  for (const Exchange exchange : {Exchange::push, Exchange::pull, Exchange::push_pull}) {
    const SpreadTrials::Tally tally =
        sim.measurements().trials().tally(exchange, sim.measurements().runs());
    std::uint32_t runs = 0;
    for (const std::uint32_t some : tally.rounds) runs += some;
    CHECK(runs == 500);
    CHECK_THAT(mean_rounds(sim, exchange), WithinAbs(expected_rounds(exchange, 11, 2, 0), 0.15));
  }
}

TEST_CASE("With push and fanout 1 the mean of many runs lies in Doerr and Künnemann's band",
          "[gossip-protocol-spread]") {
  Gossip sim{1};
  set(sim, "nodes", "1025");
  set(sim, "fanout", "1");
  press_and_wait(sim, "run-many", 10);
  const double mean = mean_rounds(sim, Exchange::push);
  CHECK(mean > push_rounds_lower(1024));
  CHECK(mean < push_rounds_upper(1024));
}

TEST_CASE("Changing a setting discards the trials", "[gossip-protocol-spread]") {
  Gossip sim{1};
  for (const auto& [id, value] : {std::pair{"fanout", "3"}, {"loss", "10"}, {"nodes", "20"}}) {
    press_and_wait(sim, "run-many", 5);
    CHECK(sim.measurements().runs() > 0);
    set(sim, id, value);
    CHECK(sim.measurements().runs() == 0);
    CHECK_FALSE(sim.moving());
  }
}

TEST_CASE("Trials finish at the same times however the run is divided into steps",
          "[gossip-protocol-spread]") {
  Gossip fine{1}, coarse{1};
  for (Gossip* sim : {&fine, &coarse}) press(*sim, "run-many");
  CHECK(fine.measurements().runs() == 0);
  for (int i = 0; i < 700; ++i) fine.advance(0.001);
  coarse.advance(0.7);
  CHECK(coarse.measurements().runs() == 175);
  CHECK(play::state(fine) == play::state(coarse));
  coarse.advance(100);
  CHECK(coarse.measurements().runs() == coarse.measurements().trials().wanted());
  CHECK_FALSE(coarse.moving());
}

TEST_CASE("With fanout 2, 100 nodes take about 7 rounds and 1,000 about 11, as the lesson says",
          "[gossip-protocol-spread]") {
  for (const auto& [nodes, rounds] : {std::pair{"100", 7}, {"1000", 11}}) {
    Gossip sim{1};
    set(sim, "nodes", nodes);
    press_and_wait(sim, "run-many", 10);
    CHECK_THAT(mean_rounds(sim, Exchange::push), WithinAbs(rounds, 0.5));
  }
}
