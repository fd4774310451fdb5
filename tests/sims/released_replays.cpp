// Students hand in links to their solutions, so a link that won a puzzle must go on winning it.

#include <catch2/catch_test_macros.hpp>

#include "task_walk.hpp"
#include "tested_sims.hpp"

using namespace microsims;

TEST_CASE("A replay from 0.7.0 still plays to its win", "[all-sims][tasks]") {
  constexpr std::pair<std::string_view, std::string_view> replays[] = {
#include "released_replays.inc"
  };
  for (const Sim* sim : tested_sims()) {
    for (const auto& [id, link] : replays) {
      if (id != sim->id) continue;
      INFO(id << link);
      const auto session = play::open(*sim, link);
      CHECK(session->tasks().screen() == TaskPlayer::Screen::result);
      CHECK_FALSE(session->tasks().has_played_on());
    }
  }
}
