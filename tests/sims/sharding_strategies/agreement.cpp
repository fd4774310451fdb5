// Checks that the status lines agree with the scene.

#include <catch2/catch_test_macros.hpp>

#include "../narrated.hpp"
#include "../wander.hpp"
#include "sharding_strategies/model/model.hpp"
#include "sharding_strategies/narrator/labels.hpp"
#include "sharding_strategies/texts.hpp"
#include "stage/text/sentences.hpp"

using namespace microsims;

TEST_CASE("A hot spot in the scene is explained, and is a shard with extra rows",
          "[sharding-strategies]") {
  int explained = 0;
  play::wander<ShardingStrategies>("sharding-strategies", 30, [&](const ShardingStrategies& sim) {
    const int side = sim.hot_spot(0) ? 0 : 1;
    const auto hot = sim.hot_spot(side);
    if (!hot) return;
    ++explained;
    if (sim.table().change().kind == ShardingStrategies::Kind::inserted) {
      std::string opening =
          fill(sharding_strategies_texts::table_grew, {{"rows", sim.table().users().size()}});
      const int spread = sim.shards_contacted(1 - side);
      if (sim.table().scheme().key != distributed::Column::user_id && !sim.hot_spot(1 - side) &&
          spread > 1)
        opening = fill(sharding_strategies_texts::inserts_spread,
                       {{"by", sharding_sim::by_strategy(sim, 1 - side)}, {"count", spread}});
      CHECK(play::narrated(sim).status_line().news ==
            joined(opening, sharding_sim::hot_spot_news(sim, side)));
      return;
    }
    CHECK(play::narrated(sim).status_line().news == sharding_sim::hot_spot_news(sim, side));
    CHECK(sim.row_counts(side)[hot->shard] * sim.shards() > sim.table().users().size());
  });
  CHECK(explained > 0);
}

TEST_CASE("Four equal ranges show no hot spot until users are inserted", "[sharding-strategies]") {
  ShardingStrategies sim{1};
  play::set(sim, "strategy", "range");
  CHECK_FALSE(sim.hot_spot(0));
  play::press(sim, "insert");
  sim.advance(play::long_enough);
  CHECK(sim.hot_spot(0));
  CHECK_FALSE(sim.hot_spot(1));
}

// The announcer leaves out an event that the status line repeats.
TEST_CASE("The hint after a move starts with the text of its event", "[sharding-strategies]") {
  for (const char* strategy : {"hash", "range", "directory", "geographic"}) {
    ShardingStrategies sim{1};
    play::set(sim, "strategy", strategy);
    play::press(sim, "add-shard");
    sim.advance(play::long_enough);
    REQUIRE(sim.record().marks().back().id == "moved");
    CHECK(play::narrated(sim).status_line().news.starts_with(sim.record().marks().back().words));
  }
}
