// The links that the sims write. tests/golden/links opens stored ones.

#include <catch2/catch_test_macros.hpp>

#include "play.hpp"
#include "stage/migrations/migrate.hpp"
#include "stage/session/link.hpp"

using namespace microsims;

TEST_CASE("A link to settings opens whole, also where one setting depends on a later one",
          "[links][cross-sim]") {
  const Sim& sim = *find_sim("coordination-service");
  const auto session = play::open(sim, "?servers=5&do=server-2=false@0,server-5=false@0");
  const auto linked = play::open(sim, settings_query(*session));
  CHECK(play::state(linked->model()) == play::state(session->model()));
  CHECK_FALSE(linked->find("server-5")->flag());
}

TEST_CASE("No migration touches a handwritten link that has only today's names",
          "[links][all-sims]") {
  for (const Sim* sim : all_sims()) {
    const auto session_owner = new_session(*sim, 1);
    const Session& session = *session_owner;
    std::string settings = "seed=1&speed=1";
    std::string moves;
    for (const Control* control : session.controls()) {
      if (!session.model().controls().find(control->id)) continue;
      if (control->kind == ControlKind::button) {
        append(moves, {control->id, "@1,"});
        continue;
      }
      const std::string setting = phrase({control->id, "=", text_of(control->value())});
      append(settings, {"&", setting});
      append(moves, {setting, "@1,"});
    }
    // Twice over, so that each move also comes after every other.
    const std::string run = phrase({"do=", moves, moves, "drop=m1@1,duplicate=m2@1&at=2"});
    for (const std::string& query : {run, phrase({settings, "&", run})}) {
      const MigratedLink link = migrate(sim->id, query);
      CAPTURE(sim->id);
      CHECK(link.query == query);
      CHECK(link.warnings.empty());
      CHECK(link.retired_moves.empty());
    }
  }
}

TEST_CASE("A puzzle keeps the times and policies that it relies on", "[links][cross-sim]") {
  const Sim& sim = *find_sim("split-brain-scenario");
  const auto session = play::open(sim, "?task=depose&timeout=3&promotion=bully");
  CHECK(play::state(session->model()) == play::state(play::open(sim, "?task=depose")->model()));
  CHECK_FALSE(session->tasks().status().is_final());
}
