// A figure's Reset and Restore Defaults, and the link from its tour to the story.

#include <catch2/catch_test_macros.hpp>
#include <map>

#include "play.hpp"
#include "sanitized.hpp"
#include "tested_sims.hpp"

using namespace microsims;

namespace {

std::map<std::string, std::string> values_placed(const Session& session, ControlPlace place) {
  std::map<std::string, std::string> values;
  for (const Control& control : session.model().controls().all()) {
    if (control.place == place && control.kind != ControlKind::button && !control.prompt)
      values[control.id] = text_of(control.value());
  }
  return values;
}

}  // namespace

TEST_CASE("A figure's Reset keeps the learner's settings, and reset() restores the author's",
          "[all-sims][at-random]") {
  constexpr std::uint32_t seeds = MICROSIMS_SANITIZED ? 2 : 12;
  for (const Sim* sim : tested_sims()) {
    if (!sim->is_specified) continue;
    for (std::uint32_t seed = 1; seed <= seeds; ++seed) {
      const auto session = play::open(*sim, "");
      const std::string opening = play::link_to(*session);
      CHECK(session->page().on_first_screen(*session->find("reset")));
      CHECK_FALSE(session->has_run_to_clear());
      distributed::Generator rng{seed};
      for (int move = 0; move < 20; ++move) {
        play::use_any(*session, rng);
        REQUIRE_FALSE(session->advance(0.5));
      }
      INFO(sim->id << play::link_to(*session));
      const auto settings = values_placed(*session, ControlPlace::panel);
      play::set(*session, "speed", "2");

      session->clear_run();
      CHECK(values_placed(*session, ControlPlace::panel) == settings);
      CHECK(session->playback().speed() == 2);
      CHECK_FALSE(session->has_run_to_clear());
      CHECK(play::open(*sim, play::link_to(*session))->model().describe() ==
            session->model().describe());

      REQUIRE_FALSE(session->follow({.commands = std::string{story_command}}));
      CHECK(session->current_task() == session->task_ids().front());
      session->show_simulation();
      CHECK(values_placed(*session, ControlPlace::panel) == settings);

      play::press(*session, "reset");
      CHECK(play::link_to(*session) == opening);
    }
  }
}

TEST_CASE("Reset undoes a crash, and keeps the URL's settings along with the learner's",
          "[all-sims]") {
  for (const Sim* sim : tested_sims()) {
    if (sim->id != "quorum-calculator") continue;
    const auto session = play::open(*sim, "?n=7");
    REQUIRE_FALSE(session->follow({.commands = "w=6,node-2-down=true,simulate-write,clear-run"}));
    CHECK(play::link_to(*session) == play::link_to(*play::open(*sim, "?n=7&w=6")));
    session->reset();
    CHECK(play::link_to(*session) == play::link_to(*play::open(*sim, "?n=7")));
    CHECK(session->keeps_settings_on_reset());
    REQUIRE_FALSE(session->offer_only("w,reset"));
    CHECK_FALSE(session->keeps_settings_on_reset());
  }
}
