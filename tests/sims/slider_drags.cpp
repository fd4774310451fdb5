// A drag of a slider leaves only the values at which it stopped, so the run still fits in a link.

#include <algorithm>
#include <catch2/catch_test_macros.hpp>

#include "play.hpp"
#include "stage/narration/presenter.hpp"
#include "stage/session/counter.hpp"
#include "stage/session/session.hpp"
#include "tested_sims.hpp"

using namespace microsims;

namespace {

std::unique_ptr<Session> simulation_to_drag_in(const Sim& sim) {
  auto session = play::open(sim, "");
  session->navigator().show_simulation();
  return session;
}

// The sliders whose changes are moves. The others replace the run.
play::Ids logged_sliders(const Session& session) {
  play::Ids ids;
  for (const Control& control : session.model().controls().all()) {
    const auto effect = control.declared_effect;
    if (effect == Effect::replays_moves || effect == Effect::starts_over) continue;
    if (control.kind != ControlKind::slider || !control.is_enabled()) continue;
    if (control.place != ControlPlace::parameter) ids.push_back(control.id);
  }
  return ids;
}

void watch_for(Session& session, double wall_seconds) {
  REQUIRE_FALSE(session.advance(wall_seconds * session.model().time_scale()));
}

// Stays among the lowest values, because high ones can take long to simulate.
void wiggle_slider(Session& session, const std::string& id) {
  for (const int notch : {1, 2, 3, 2, 1, 0, 1, 2}) {
    watch_for(session, 0.02);
    const Range range = session.find(id)->range();
    const double value = std::min(range.min + notch * range.step, range.max);
    REQUIRE_FALSE(session.change_setting(id, value));
  }
}

}  // namespace

TEST_CASE("A drag of any slider leaves one command, which a link replays and one Undo takes back",
          "[all-sims][slider-drags]") {
  for (const Sim* sim : tested_sims()) {
    if (sim->starts_runs_afresh) continue;  // it has no Undo
    for (const std::string& id : logged_sliders(*simulation_to_drag_in(*sim))) {
      INFO(sim->id << ": " << id);
      const auto session = simulation_to_drag_in(*sim);
      const std::size_t earlier_count = session->timeline().commands().size();
      session->run().begin_gesture();
      wiggle_slider(*session, id);
      session->run().end_gesture();

      CHECK(session->timeline().commands().size() == earlier_count + 1);
      CHECK_FALSE(session->timeline().other_run());
      CHECK(play::history(*play::open(*sim, play::link_to(*session))) == play::history(*session));
      const TimedCommand drag = session->timeline().commands()[earlier_count];
      const Milliseconds began = drag.at - drag.dragged_for;
      session->simulation().undo();
      CHECK(session->timeline().end() == Timeline::Position{began, earlier_count});
    }
  }
}

TEST_CASE("A drag keeps a value at which it rested, and never touches an earlier drag",
          "[slider-drags]") {
  const Sim sim = play::sim_of_model<Counter>("counter");
  const auto session = play::open(sim, "");
  const auto sweep = [&](int from, int to) {
    for (int value = from; value <= to; ++value) {
      REQUIRE_FALSE(session->set("add", static_cast<double>(value)));
      watch_for(*session, 0.01);
    }
  };
  session->run().begin_gesture();
  sweep(2, 600);
  watch_for(*session, 1);
  sweep(601, 700);
  session->run().begin_gesture();
  sweep(701, 800);

  play::Ids values;
  for (const TimedCommand& move : session->timeline().commands())
    values.push_back(text_of(*move.command.value));
  CHECK(values == play::Ids{"600", "700", "800"});
  CHECK(session->timeline().now() == 8990ms);
  CHECK(play::history(*play::open(sim, play::link_to(*session))) == play::history(*session));
}

TEST_CASE("In a figure, a slow drag and a click give the same result", "[all-sims][slider-drags]") {
  for (const Sim* sim : tested_sims()) {
    if (!sim->is_specified) continue;
    for (const std::string& id : logged_sliders(*simulation_to_drag_in(*sim))) {
      INFO(sim->id << ": " << id);
      const auto dragged = simulation_to_drag_in(*sim);
      const auto clicked = simulation_to_drag_in(*sim);
      const Range range = dragged->find(id)->range();
      const double last = std::min(range.min + range.step, range.max);
      dragged->run().begin_gesture();
      for (const double value : {range.min, std::min(last + range.step, range.max), last}) {
        REQUIRE_FALSE(dragged->change_setting(id, value));
        watch_for(*dragged, 5);
      }
      REQUIRE_FALSE(clicked->change_setting(id, last));
      watch_for(*clicked, 5);
      CHECK(dragged->timeline().commands().size() == 1);
      CHECK(Presenter{*dragged}.status_line().text() == Presenter{*clicked}.status_line().text());
      CHECK(sim->narrator().describe(dragged->model()) ==
            sim->narrator().describe(clicked->model()));
    }
  }
}
