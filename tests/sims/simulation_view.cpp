// What every Simulation view has in common: where its controls are, what its settings do, and Reset.

#include <catch2/catch_test_macros.hpp>
#include <map>

#include "play.hpp"
#include "random/distributions.hpp"
#include "random_input.hpp"
#include "sanitized.hpp"
#include "tested_sims.hpp"

using namespace microsims;

namespace {

std::map<std::string, std::string> setting_values(const Session& session) {
  std::map<std::string, std::string> values;
  for (const Control& control : session.model().controls().all()) {
    if (control.declared_effect) values[control.id] = text_of(control.value());
  }
  return values;
}

std::optional<Value> another_value(const Control& control, distributed::Generator& rng) {
  const auto draw = [&rng](std::uint32_t bound) { return distributed::uniform_below(rng, bound); };
  for (int attempt = 0; attempt < 40; ++attempt) {
    auto value = play::random_value(control, draw);
    if (value != control.value()) return value;
  }
  return std::nullopt;
}

}  // namespace

TEST_CASE("Settings holds only settings, and each declares its effect", "[all-sims]") {
  for (const Sim* sim : tested_sims()) {
    const auto session = play::open(*sim, "");
    for (const Control& control : session->model().controls().all()) {
      INFO(sim->id << ", " << control.id);
      const bool is_setting = control.declared_effect.has_value();
      if (control.place != ControlPlace::panel || control.prompt || !session->page().lists(control))
        continue;
      if (control.kind == ControlKind::button) {
        // A figure has its other buttons in the menu.
        CHECK((sim->is_specified || session->page().on_first_screen(control)));
      } else {
        CHECK(is_setting);
      }
    }
  }
}

TEST_CASE("A setting that is changed during a run has its declared effect", "[all-sims]") {
  for (const Sim* sim : tested_sims()) {
    if (sim->starts_runs_afresh) continue;
    const auto declared = sim->make_model(1);
    for (const Control& control : declared->controls().all()) {
      const auto effect = control.declared_effect;
      if (!effect) continue;
      const auto session = play::open(*sim, "");
      session->navigator().show_simulation();
      distributed::Generator rng{1};
      for (int move = 0; move < 8; ++move) {
        play::use_any(*session, rng);
        REQUIRE_FALSE(session->advance(0.5));
      }
      const auto value = another_value(*session->find(control.id), rng);
      if (!value || !session->find(control.id)->is_enabled()) continue;
      INFO(sim->id << play::link_to(*session) << ", " << control.id << "=" << text_of(*value));
      const MessageNumber hidden = session->model().record().last_hidden_message();
      const std::size_t commands = session->timeline().position().applied;

      REQUIRE_FALSE(session->change_setting(control.id, *value));
      CHECK(text_of(session->find(control.id)->value()) == text_of(*value));
      CHECK(play::narrated(*play::open(*sim, play::link_to(*session))).describe() ==
            play::narrated(*session).describe());
      if (*effect == Effect::starts_over) {
        CHECK_FALSE(session->simulation().has_run_to_clear());
      } else if (*effect != Effect::replays_moves) {
        CHECK(session->timeline().position().applied == commands + 1);
        if (*effect != Effect::resets_scene)
          CHECK(session->model().record().last_hidden_message() == hidden);
      }
    }
  }
}

TEST_CASE("A hidden control or tab appears only if `only` lists it or the URL opens it",
          "[all-sims]") {
  const auto has_widget = [](const Session& session, std::string_view id) {
    return session.page().lists(*session.find(id));
  };
  for (const Sim* sim : tested_sims()) {
    if (sim->id != "clocks-and-order") continue;
    const auto plain = play::open(*sim, "");
    CHECK_FALSE(has_widget(*plain, "node"));
    CHECK_FALSE(has_widget(*plain, "diagram"));
    CHECK_FALSE(has_widget(*play::open(*sim, "?node=2"), "node"));
    CHECK(has_widget(*play::open(*sim, "?diagram=true"), "diagram"));
    REQUIRE_FALSE(plain->offer_only("node,write"));
    CHECK(has_widget(*plain, "node"));
  }
}

TEST_CASE("`only` gives a widget to the scene's moves that it names", "[all-sims]") {
  for (const Sim* sim : tested_sims()) {
    const auto session = play::open(*sim, "");
    REQUIRE_FALSE(session->offer_only("first"));
    for (const Control* control : session->controls()) {
      const bool is_named = is_listed(control->id, sim->only_first);
      if (control->place != ControlPlace::picture || control->prompt) continue;
      INFO(sim->id << ", " << control->id);
      CHECK(session->page().on_first_screen(*control) ==
            (is_named && control->kind != ControlKind::toggle));
    }
  }
}

TEST_CASE("Reset keeps the learner's settings, and reset() restores the author's",
          "[all-sims][at-random]") {
  constexpr std::uint32_t seeds = MICROSIMS_SANITIZED ? 1 : 6;
  for (const Sim* sim : tested_sims()) {
    if (sim->starts_runs_afresh) continue;
    for (std::uint32_t seed = 1; seed <= seeds; ++seed) {
      const auto session = play::open(*sim, "");
      session->navigator().show_simulation();
      const std::string opening = play::link_to(*session);
      CHECK(session->page().on_first_screen(*session->find("reset")));
      CHECK_FALSE(session->simulation().has_run_to_clear());
      distributed::Generator rng{seed};
      for (int move = 0; move < 20; ++move) {
        play::use_any(*session, rng);
        REQUIRE_FALSE(session->advance(0.5));
      }
      INFO(sim->id << play::link_to(*session));
      const auto settings = setting_values(*session);
      session->playback().set_speed(2);

      session->clear_run();
      CHECK(setting_values(*session) == settings);
      CHECK(session->playback().speed() == 2);
      CHECK_FALSE(session->simulation().has_run_to_clear());
      CHECK(play::narrated(*play::open(*sim, play::link_to(*session))).describe() ==
            play::narrated(*session).describe());

      session->navigator().show_story();
      CHECK(session->navigator().current_task() == session->navigator().task_ids().front());
      session->navigator().show_simulation();
      CHECK(setting_values(*session) == settings);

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
    play::perform(*session, "w=6,node-2-down=true,simulate-write");
    session->clear_run();
    CHECK(play::link_to(*session) == play::link_to(*play::open(*sim, "?n=7&w=6")));
    session->reset();
    CHECK(play::link_to(*session) == play::link_to(*play::open(*sim, "?n=7")));
    CHECK(session->simulation().keeps_settings_on_reset());
    REQUIRE_FALSE(session->offer_only("w,reset"));
    CHECK_FALSE(session->simulation().keeps_settings_on_reset());
  }
}
