#include "stage/diagrams/kit/traffic.hpp"

#include <catch2/catch_test_macros.hpp>
#include <cmath>

using namespace microsims;

TEST_CASE("A message is where the time between sending and arrival says it is", "[kit]") {
  Message message{.number = 1, .from = 0, .to = 1, .sent = 1000us, .due = 3000us};
  CHECK_FALSE(place_of(message, 999us));
  CHECK(place_of(message, 2000us)->share == 0.5f);
  CHECK(place_of(message, 2000us)->sign == MessagePosition::Sign::dot);
  CHECK(place_of(message, 1500us)->share < 0.25f);  // starts gently
  // Late, it waits at its end.
  CHECK(place_of(message, 9000us)->share > 0.99f);
  message.fate = Delivery::arrived;
  message.ended = 3000us;
  CHECK(place_of(message, 2999us));
  CHECK_FALSE(place_of(message, 3000us));
}

TEST_CASE("A lost message leaves a cross where it was lost, which fades", "[kit]") {
  for (const Delivery fate : {Delivery::lost, Delivery::dropped}) {
    const Message message{
        .number = 1, .from = 0, .to = 1, .fate = fate, .sent = 0us, .due = 4000us, .ended = 2000us};
    CHECK(place_of(message, 1999us)->sign == MessagePosition::Sign::dot);
    const auto cross = place_of(message, 2000us);
    REQUIRE(cross);
    CHECK(cross->sign == MessagePosition::Sign::cross);
    CHECK(cross->share == 0.5f);
    CHECK(cross->opacity == 1);
    CHECK(std::abs(place_of(message, 2000us + fade_duration / 2)->opacity - 0.5f) < 1e-3f);
    CHECK_FALSE(place_of(message, 2000us + fade_duration));
  }
}

TEST_CASE("A message that is sent over a cut link is seen to go as far as the cut", "[kit]") {
  const Message message{.number = 1,
                        .from = 0,
                        .to = 1,
                        .fate = Delivery::lost,
                        .sent = 1000us,
                        .due = 5000us,
                        .ended = 1000us};
  CHECK(place_of(message, 2999us)->sign == MessagePosition::Sign::dot);
  CHECK(place_of(message, 3000us)->sign == MessagePosition::Sign::cross);
  CHECK(place_of(message, 3000us)->share == 0.5f);
  CHECK(place_of(message, 4999us));
  CHECK_FALSE(place_of(message, 5000us));
}

TEST_CASE("A refused message ends with a bar at its receiver", "[kit]") {
  const Message message{.number = 1,
                        .from = 0,
                        .to = 1,
                        .fate = Delivery::refused,
                        .sent = 0us,
                        .due = 2000us,
                        .ended = 2000us};
  const auto bar = place_of(message, 2001us);
  REQUIRE(bar);
  CHECK(bar->sign == MessagePosition::Sign::bar);
  CHECK(bar->share == 1);
}
