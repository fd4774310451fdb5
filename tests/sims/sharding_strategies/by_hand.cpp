// Plays the Simulation view by hand, and checks what it shows and says.

#include <catch2/catch_test_macros.hpp>

#include "../figure_play.hpp"
#include "../has_sentence.hpp"
#include "../sanitized.hpp"
#include "sharding_strategies/model/model.hpp"
#include "sharding_strategies/texts.hpp"

using namespace microsims;
namespace texts = sharding_strategies_texts;

TEST_CASE("Sharding Strategies: no two ranges of names share a label", "[sharding-strategies]") {
  play::Figure figure{"sharding-strategies", "?shard-key=name"};
  figure.use("add-shard");
  figure.settle();
  const auto& model = play::model_of<ShardingStrategies>(figure.session());
  for (int shard = 1; shard < 5; ++shard)
    CHECK(model.contents(shard, 1, true) != model.contents(5, 1, true));
}

TEST_CASE("Sharding Strategies: the things to try work in order", "[sharding-strategies]") {
  play::Figure figure{"sharding-strategies"};
  figure.use("add-shard");
  figure.settle();
  CHECK(figure.shows(fill(texts::figure_moved, {{"part", 46}, {"whole", 60}})));
  figure.tap("insert");
  figure.settle();
  CHECK_THAT(figure.said(), play::HasSentence{texts::runs_hot});
  CHECK(figure.shows(" 67 "));
  figure.change("shard-key=country");
  figure.settle();
  CHECK_THAT(figure.said(), play::HasSentence{texts::hot_by_skew});
  figure.change("strategy=geographic");
  CHECK(play::model_of<ShardingStrategies>(figure.session()).contents(5) == "US");
}

TEST_CASE("Sharding Strategies: boundaries and countries move in the Simulation view",
          "[sharding-strategies]") {
  play::Figure figure{"sharding-strategies", "?strategy=range"};
  const auto model = [&]() -> const auto& {
    return play::model_of<ShardingStrategies>(figure.session());
  };
  const auto move_to_last_spot = [&](std::string_view handle) {
    figure.tap(handle);
    std::string spot;
    for (const Canvas::Target& target : figure.targets()) {
      if (target.kind == Canvas::Target::Kind::spot) spot = target.id;
    }
    figure.tap(spot);
    figure.settle();
  };
  move_to_last_spot("boundary");
  CHECK(model().shards() == 5);
  figure.change("strategy=geographic");
  move_to_last_spot("country-1");
  CHECK(model().table().placement().owner(0) == 4);
}

TEST_CASE("Sharding Strategies: the counts on screen match a tally of the rows",
          "[sharding-strategies]") {
  for (std::uint32_t seed = 1; seed <= (MICROSIMS_SANITIZED ? 1U : 6U); ++seed) {
    play::Figure figure{"sharding-strategies"};
    const auto model = [&]() -> const auto& {
      return play::model_of<ShardingStrategies>(figure.session());
    };
    std::vector<std::uint8_t> owners[] = {model().table(0).owners(), model().table(1).owners()};
    std::vector<std::string> claims;
    figure.after_command = [&](const Command& command) {
      claims.clear();
      for (int side = 0; side < 2; ++side) {
        const auto& now = model().table(side).owners();
        int moved = 0;
        for (std::size_t row = 0; row < owners[side].size(); ++row)
          moved += now[row] != owners[side][row];
        owners[side] = now;
        if (matches_any(command.id, "add-shard,split-*,move-*") && !model().change_failed())
          claims.push_back(fill(texts::figure_moved, {{"part", moved}, {"whole", now.size()}}));
      }
    };
    figure.check = [&] {
      if (model().moving()) return;
      for (const std::string& claim : claims) CHECK(figure.shows(claim));
    };
    figure.play_at_random(seed, 20);
  }
}

TEST_CASE("Sharding Strategies: each side gets its own verdict", "[sharding-strategies]") {
  for (const auto& [link, label, sentence] :
       {std::tuple{"?beside=geographic&query=join&do=run-query@0&at=9", texts::join_is_remote,
                   texts::join_differs},
        {"?strategy=directory&do=directory-down=true@0,insert@0&at=0", texts::needs_no_directory,
         texts::directory_blocks},
        {"?strategy=range&do=insert@0,shard-key=signup@5&at=5", texts::key_signup,
         texts::hot_highest_signup}}) {
    const play::Figure figure{"sharding-strategies", link};
    CHECK(figure.shows(label));
    CHECK_THAT(figure.said(), play::HasSentence{sentence});
  }
}

TEST_CASE("Sharding Strategies: a query for two countries goes only to their shards",
          "[sharding-strategies]") {
  play::Figure figure{"sharding-strategies", "?strategy=geographic&beside=hash&query=range"};
  figure.use("strategy=range,shard-key=country,strategy=geographic");
  for (int i = 0; i < 6; ++i) {
    figure.use("run-query");
    const auto& model = play::model_of<ShardingStrategies>(figure.session());
    const std::uint32_t first = model.asked()->query.low;
    for (int side = 0; side < 2; ++side) {
      const auto& placement = model.table(side).placement();
      CHECK(model.shards_contacted(side) ==
            (placement.owner(first) == placement.owner(first + 1) ? 1 : 2));
    }
  }
}

TEST_CASE("Sharding Strategies: the status line answers the last move", "[sharding-strategies]") {
  using play::HasSentence;
  const auto said_after = [](const char* settings, const std::string& moves) {
    play::Figure figure{"sharding-strategies", settings};
    figure.use(moves);
    figure.settle();
    return figure.said();
  };
  const char* directory = "?strategy=directory&beside=hash";
  CHECK_THAT(said_after(directory, "directory-down=true"), HasSentence(texts::lookup_down));
  CHECK_THAT(said_after(directory, "directory-down=true,directory-down=false"),
             HasSentence(texts::directory_is_back));
  CHECK_THAT(said_after(directory, "directory-down=true,query=range,run-query"),
             HasSentence(texts::no_lookup));
  CHECK_THAT(
      said_after(directory, "shard-key=country,cache=100,look-up,directory-down=true,run-query"),
      HasSentence(texts::used_cache));
  CHECK_THAT(said_after(directory, "insert"), HasSentence(texts::new_rows, {{"asked", 4}}));
  CHECK_THAT(said_after("?strategy=geographic", "insert"),
             HasSentence(texts::table_grew, {{"rows", 70}}));
  CHECK_THAT(said_after("?strategy=geographic", "move-1-to-3"), HasSentence(texts::counter));
  CHECK_THAT(said_after("", "add-shard,run-query"), HasSentence(texts::answered_both_places));
}
