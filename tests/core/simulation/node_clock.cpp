#include "simulation/node_clock.hpp"

#include <catch2/catch_test_macros.hpp>
#include <cmath>
#include <stdexcept>

using namespace distributed::simulation;

TEST_CASE("A node's clock has an offset and a drift", "[simulation]") {
  const NodeClock clock{.offset = seconds(1), .drift = 0.25};
  CHECK(clock.read(seconds(4)) == seconds(6));
  CHECK(clock.due(seconds(4), seconds(5)) == seconds(8));
  CHECK(clock.due(7, -1) == 7);
  CHECK(clock.due(7, never) == never);
}

TEST_CASE("A timer is due at the first instant at which the clock has counted its delay",
          "[simulation]") {
  for (const double drift : {-0.5, -1.0 / 3, -1e-9, 0.0, 1e-4, 0.1, 0.5}) {
    const NodeClock clock{.offset = end_of_time, .drift = drift};
    for (const Time now : {Time{0}, Time{1}, Time{999'983}, end_of_time}) {
      for (const Time delay : {Time{1}, Time{3}, seconds(1), end_of_time / 2}) {
        CAPTURE(drift, now, delay);
        const Time due = clock.due(now, delay);
        CHECK(clock.read(due) - clock.read(now) >= delay);
        CHECK(clock.read(due - 1) - clock.read(now) < delay);
      }
    }
  }
}

TEST_CASE("A clock can't be behind, stand still or race", "[simulation]") {
  for (const NodeClock clock : {NodeClock{-1}, {never}, {0, -1}, {0, 0.6}, {0, std::nan("")}}) {
    CHECK_THROWS_AS(clock.check(), std::invalid_argument);
  }
}
