// Plays the Simulation view by hand, and checks what it shows and says.

#include <catch2/catch_test_macros.hpp>

#include "../figure_play.hpp"
#include "../has_sentence.hpp"
#include "../sanitized.hpp"
#include "grow_a_database/model/model.hpp"
#include "grow_a_database/narrator/labels.hpp"
#include "grow_a_database/texts.hpp"

using namespace microsims;
namespace texts = grow_a_database_texts;

TEST_CASE("Grow a Database: the status says why a cache falls short", "[grow-a-database]") {
  play::Figure figure{"grow-a-database"};
  for (const char* chip : {"grow", "grow", "toggle-cache"}) {
    figure.tap(chip);
    figure.settle();
  }
  CHECK_THAT(figure.said(), play::HasSentence{texts::still_scans});
}

TEST_CASE("Grow a Database: the things to try work in order, and so does an incident",
          "[grow-a-database]") {
  play::Figure figure{"grow-a-database"};
  for (const auto& [chip, outcome] : {std::pair{"grow", texts::all_served},
                                      {"grow", texts::not_answered},
                                      {"toggle-index", texts::all_kept},
                                      {"toggle-index", texts::not_answered},
                                      {"add-cores", texts::all_kept},
                                      {"grow", texts::not_answered},
                                      {"toggle-index", texts::all_kept},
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
      if (!has_cache) CHECK(figure.shows(growth_sim::hourly_cost_text(0.0408 * cores * copies)));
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
  CHECK_FALSE(model.database().is_leader(1));
  CHECK(model.database().is_leader(2));
  CHECK(model.comparable().gauges.answered_share > 0.999);
  CHECK(model.server_load(2) == model.load().busy());
}

TEST_CASE("Grow a Database: a region outage takes the cache down, and fills no queue",
          "[grow-a-database]") {
  play::Figure figure{"grow-a-database"};
  figure.use("toggle-cache,event=region,happen");
  figure.settle();
  const auto& model = play::model_of<GrowADatabase>(figure.session());
  CHECK(model.present().gauges.answered_share == 0);
  CHECK(figure.shows(fill(texts::cache_hits, {{"share", "0%"}})));
  CHECK_FALSE(figure.shows(texts::queue_full));
  figure.use("repair,grow,grow,grow");
  figure.settle();
  CHECK(model.database().cache_up());
  CHECK(figure.shows(texts::queue_full));
}

TEST_CASE("Grow a Database: the status line answers the last move", "[grow-a-database]") {
  using play::HasSentence;
  play::Figure figure{"grow-a-database"};
  const auto said_after = [&](const char* moves) {
    figure.use(moves);
    figure.settle();
    return figure.said();
  };
  CHECK_THAT(said_after("write-share=0.9"), HasSentence(texts::cpu_demand));
  CHECK_THAT(said_after("happen,repair"), HasSentence(texts::all_served));
  CHECK_THAT(said_after("happen,toggle-quorum,add-cores"),
             HasSentence(texts::crash_without_replica));
  CHECK_THAT(said_after("show-hint"), HasSentence(texts::reason_replica));
  CHECK_THAT(said_after("challenge=startup,toggle-index,write-share=0"),
             HasSentence(texts::all_kept));
  CHECK_THAT(said_after("add-replica"),
             HasSentence(texts::budget_is, {{"cost", growth_sim::hourly_cost_text(8 * 0.0408)}}));
  CHECK_THAT(said_after("happen"), HasSentence(texts::replica_lacks_writes));
}

TEST_CASE("Grow a Database: labels and refusals fit the design", "[grow-a-database]") {
  GrowADatabase model{1};
  for (const char* id : {"add-replica", "toggle-quorum", "toggle-region"})
    play::press_and_wait(model, id, 0);
  CHECK(growth_sim::cause_of(model, GrowADatabase::Work::lookup).empty());
  CHECK(model.controls().find("remove-replica")->reason() == texts::needs_replica.view());
  CHECK(model.controls().find("apply")->reason() == texts::exhausted.view());
  play::set(model, "challenge", "celebrity");
  CHECK_THAT(growth_sim::cpu_demand_text(model), play::HasSentence(texts::cpu_demand));
}

TEST_CASE("Grow a Database explains high latency below full CPU demand", "[grow-a-database]") {
  play::Figure figure{"grow-a-database"};
  for (const char* move : {"grow", "grow", "add-cores", "grow", "add-cores", "add-cores"}) {
    figure.use(move);
    figure.settle();
  }
  CHECK_THAT(play::narrated(figure.session()).describe(),
             play::HasSentence(texts::slow_below_capacity));
}
