#include "sharding_strategies/model/model.hpp"

#include <catch2/catch_test_macros.hpp>

using namespace microsims;

TEST_CASE("Departure and arrival counts match the schedule", "[stage]") {
  for (const std::uint32_t count : {0u, 1u, 7u, 100'000u}) {
    const Departures rows{.count = count, .wait = 1000ms};
    for (Milliseconds now = 0ms; now <= rows.end() + 100ms; now += 17ms) {
      const std::uint32_t departed = rows.departed(now), landed = rows.landed(now);
      CHECK((departed == 0 || rows.departs(departed - 1) <= now));
      CHECK((departed == count || rows.departs(departed) > now));
      CHECK((landed == 0 || rows.departs(landed - 1) + rows.travel_time <= now));
      CHECK((landed == count || rows.departs(landed) + rows.travel_time > now));
    }
    CHECK(rows.landed(rows.end()) == count);
    if (count > 0) CHECK(rows.landed(rows.end() - 1ms) < count);
  }
}
