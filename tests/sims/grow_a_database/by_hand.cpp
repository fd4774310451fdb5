// Plays the Simulation view by hand, and checks what it shows and says.

#include <catch2/catch_test_macros.hpp>

#include "../figure_play.hpp"
#include "../has_sentence.hpp"
#include "../sanitized.hpp"
#include "grow_a_database/model.hpp"
#include "grow_a_database/texts.hpp"

using namespace microsims;
namespace texts = grow_a_database_texts;

TEST_CASE("Grow a Database: the things to try work in order, and so does an incident",
          "[grow-a-database]") {
  play::Figure figure{"grow-a-database"};
  for (const auto& [chip, outcome] : {std::pair{"grow", texts::all_served},
                                      {"grow", texts::not_answered},
                                      {"toggle-index", texts::all_served},
                                      {"toggle-index", texts::not_answered},
                                      {"add-cores", texts::all_served},
                                      {"grow", texts::not_answered},
                                      {"toggle-index", texts::all_served},
                                      {"happen", texts::not_answered},
                                      {"repair", texts::all_served}}) {
    INFO(chip);
    figure.tap(chip);
    figure.settle();
    CHECK_THAT(figure.said(), play::HasSentence{outcome});
  }
  figure.change("challenge=startup");
  figure.tap("toggle-index");
  figure.settle();
  CHECK_THAT(figure.said(), play::HasSentence{texts::challenge_solved});
}

TEST_CASE("Grow a Database: turning off random incidents stops one that is due",
          "[grow-a-database]") {
  play::Figure figure{"grow-a-database"};
  figure.use("toggle-index,toggle-pool,toggle-cache,add-cores,grow,grow,grow,grow");
  figure.wait(4);
  REQUIRE(figure.session().model().moving());
  figure.change("by-itself=false");
  figure.settle();
  CHECK_FALSE(play::model_of<GrowADatabase>(figure.session()).event());
}

TEST_CASE("Grow a Database: the cost on screen is that of the servers that were bought",
          "[grow-a-database]") {
  for (std::uint32_t seed = 1; seed <= (MICROSIMS_SANITIZED ? 1U : 4U); ++seed) {
    play::Figure figure{"grow-a-database"};
    figure.controls = {"add-cores", "add-replica", "add-shards", "remove-cores"};
    int cores = 4;  // of one server in every shard
    int copies = 1;
    bool has_cache = false;
    figure.after_command = [&](const Command& command) {
      if (is_listed(command.id, "add-cores,add-shards")) cores *= 2;
      if (is_listed(command.id, "remove-cores,remove-shards")) cores /= 2;
      if (command.id == "add-replica") ++copies;
      if (command.id == "remove-replica") --copies;
      if (command.id == "toggle-cache") has_cache = !has_cache;
    };
    figure.check = [&] {
      if (!has_cache) CHECK(figure.shows(hourly_cost_text(0.0408 * cores * copies)));
    };
    figure.play_at_random(seed, 10);
  }
}

TEST_CASE("Grow a Database: a lost quorum is named, and left out of a comparison of designs",
          "[grow-a-database]") {
  play::Figure figure{"grow-a-database"};
  figure.use("add-replica,add-shards,happen,toggle-quorum");
  figure.settle();
  CHECK_THAT(figure.said(), play::HasSentence{texts::quorum_lost});
  const auto& model = play::model_of<GrowADatabase>(figure.session());
  CHECK(model.comparable().gauges.answered_share > 0.999);
  CHECK(model.server_load(2) == model.load().busy());
}
