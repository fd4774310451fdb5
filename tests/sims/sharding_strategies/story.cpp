// Plays each task by hand, wrong moves included, and checks what the page says and shows.

#include <algorithm>
#include <catch2/catch_test_macros.hpp>

#include "../has_sentence.hpp"
#include "../narrated.hpp"
#include "../task_walk.hpp"
#include "sharding_strategies/model/model.hpp"
#include "sharding_strategies/narrator/labels.hpp"
#include "sharding_strategies/texts.hpp"
#include "stage/scene/scene.hpp"

using namespace microsims;
namespace texts = sharding_strategies_texts;

TEST_CASE("Sharding Strategies: each prediction comes true", "[sharding-strategies]") {
  constexpr std::string_view sim = "sharding-strategies";
  for (std::uint32_t seed = 1; seed <= play::story_seeds; ++seed) {
    Session session{*find_sim(sim), seed};
    const auto after = [&](std::string_view task) -> const ShardingStrategies& {
      play::open_task(session, task);
      play::do_it_for_me(session);
      return play::model_of<ShardingStrategies>(session);
    };
    CHECK(after("hash").table().change().moved > 30);
    const auto& ring = after("ring").table();
    CHECK(ring.change().moved > 0);
    CHECK(ring.change().moved == ring.counts().back());  // every row that moved is on the new shard
    CHECK(after("range").table().change().moved < 12);
    const auto asked = after("scan").asked();
    CHECK((asked->shards.size() <= 2 && asked->beside.size() == 4));
    CHECK(after("signup").hot_spot(0)->shard == 4);
    CHECK(after("lookup").table().change().moved == 12);
  }
  CHECK(play::correct_answer(sim, "ring") == texts::ring_answer_2);
  CHECK(play::correct_answer(sim, "scan") == texts::scan_answer_2);
  CHECK(play::correct_answer(sim, "signup") == texts::signup_answer_2);
  play::check_outcomes(sim,
                       {{"hash", "add-shard ...", texts::hash_result, {"% 4 = 1", "% 5 = 2"}},
                        {"range", "split-after-5 ...", texts::range_result, {"10 moved", "6–15"}},
                        {"range", "split-after-55 ...", texts::range_result, {"5 moved"}},
                        {"range", "add-shard ...", texts::range_result, {"7 moved"}},
                        {"hash", "add-shard add-shard", texts::hash_moving, {"% 6"}},
                        {"scan", "run-query ...", texts::scan_result},
                        {"scan", "query=one-key run-query ...", texts::scan_one_key},
                        {"scan", "query=country run-query ...", texts::scan_country},
                        {"scan", "query=join run-query ...", texts::scan_join},
                        {"signup", "insert ...", texts::signup_result, {texts::hot_spot}},
                        {"signup", "shard-key=name insert ...", texts::signup_other_key},
                        {"balance", "", {}, {fill(texts::fair_share, {{"rows", 20}})}},
                        {"lookup", "run-query ...", texts::lookup_answered},
                        {"lookup", "run-query ... directory-down=true", texts::lookup_down},
                        {"lookup",
                         "directory-down=true run-query ...",
                         texts::lookup_result,
                         {texts::lookup_failed, texts::row_is_here}}});
}

TEST_CASE("Sharding Strategies: an attack plays the flaw in each design", "[sharding-strategies]") {
  for (const auto& [design, outcome] : {std::pair{"", texts::design_moves},
                                        {"shard-key=name", texts::design_join},
                                        {"strategy=geographic", texts::design_join},
                                        {"strategy=range", texts::design_hot},
                                        {"strategy=directory", texts::design_directory},
                                        {"hash-by=logical", texts::design_result}}) {
    Session session{*find_sim("sharding-strategies"), 1};
    play::open_task(session, "design");
    play::moves(session, design);
    CHECK(play::attack(session) == outcome);
    // The join comes first, and only a design that passes it gets the sign-ups.
    const auto& model = play::model_of<ShardingStrategies>(session);
    CHECK(tasks::Attempt{model.record().marks()}.count("query-answered") == 1);
    CHECK(model.table().users().size() == (outcome == texts::design_join ? 60 : 70));
    const auto tests = model.design_tests();
    CHECK(std::count(tests.begin(), tests.end(), Tone::bad) ==
          (outcome == texts::design_result ? 0 : 1));
    if (const auto anomaly = sharding_sim::outcome(model, 0); anomaly.tone == Tone::bad) {
      CHECK(play::scene_shows(session, anomaly.brief));
      CHECK(play::narrated(model).describe().find(anomaly.words) != std::string::npos);
    }
  }
}

TEST_CASE("The shard key experiment names no other key for geographic sharding",
          "[sharding-strategies]") {
  const auto session = play::open(*find_sim("sharding-strategies"), "?strategy=geographic");
  const auto& questions = session->page().questions();
  bool was_found = false;
  for (Pane i = 0; i < questions.size(); ++i) {
    for (const std::string& line : answer_of(*session, first_question_pane + i, true).lines) {
      CHECK_FALSE(play::HasSentence{texts::keys_finding}.match(line));
      was_found |= play::HasSentence{texts::keys_geographic}.match(line);
    }
  }
  CHECK(was_found);
}

TEST_CASE("Sharding Strategies: tapping a row follows it, and isn't a move",
          "[sharding-strategies]") {
  Session session{*find_sim("sharding-strategies"), 1};
  play::open_task(session, "hash");
  Watched watched{session};
  const auto place_of = [&](std::string_view words) -> std::optional<ImVec2> {
    for (const auto& area : watched.scene.occupied_areas()) {
      if (area.words == words) return area.box.center();
    }
    return std::nullopt;
  };
  const auto tile = place_of("42");
  REQUIRE(tile);
  CHECK(watched.click(tile.value_or(ImVec2{})).empty());
  CHECK(place_of(phrase({play::model_of<ShardingStrategies>(session).hash_of(41, 0)})));
  watched.click(watched.scene.targets().back().box.center());
  watched.frame(1);
  CHECK(place_of(phrase({play::model_of<ShardingStrategies>(session).hash_of(42, 0)})));
}

TEST_CASE("Sharding Strategies: a shard is red for skew only well over its share",
          "[sharding-strategies]") {
  Session session{*find_sim("sharding-strategies"), 1};
  play::moves(session, "strategy=range shard-key=country ...");
  CHECK_FALSE(play::model_of<ShardingStrategies>(session).hot_spot(0));  // 20 of 60 rows
  play::moves(session, "add-shard ... strategy=geographic insert ...");
  CHECK(play::model_of<ShardingStrategies>(session).is_hot(2, 0));  // 45 of 70
}

TEST_CASE("Sharding Strategies: the boundary can be dropped between ticks",
          "[sharding-strategies]") {
  Session session{*find_sim("sharding-strategies"), 1};
  play::open_task(session, "range");
  Watched watched{session};
  watched.options.size = {1000, 560};
  watched.frame();
  watched.point(watched.scene.targets().back().box.center());
  watched.scene.pointer(scene_pane).press();
  watched.frame();
  watched.point({302, 135});
  watched.scene.pointer(scene_pane).release();
  const std::vector<Command> commands = watched.frame();
  REQUIRE(commands.size() == 1);
  CHECK(commands[0].id == "split-after-20");
}
