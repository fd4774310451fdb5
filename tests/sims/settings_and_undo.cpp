// Plays each Simulation view by hand, at random, and checks what settings, Reset and Undo promise.
// RANDOM_RUNS in the environment says how many times.

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <cstdlib>
#include <map>
#include <optional>
#include <utility>

#include "play.hpp"
#include "random/distributions.hpp"
#include "random_input.hpp"
#include "sanitized.hpp"
#include "stage/narration/presenter.hpp"
#include "tested_sims.hpp"

using namespace microsims;

namespace {

/// Controls that also change a setting in plain sight, so the status line needn't name it.
struct VisibleSideEffect {
  std::string_view sim, controls, settings;
};
constexpr VisibleSideEffect visible_side_effects[] = {
    {"quorum-calculator", "n", "n,w,r"},
    {"read-replica-load", "add-replica,admit-*", "replicas,rate"},
    {"grow-a-database", "next-challenge", "challenge"},
    // Only the story has this button.
    {"replication-lag", "post", "hold"},
    // Any move in the election brings back its scene. Logs by hand draws none of them.
    {"leader-election", "*", "by-hand"},
};

class RandomLearner {
 public:
  RandomLearner(const Sim& sim, std::uint32_t seed) : session_(play::open(sim, "")), rng_(seed) {
    session_->navigator().show_simulation();
    for (const Control& control : session_->model().controls().all()) {
      const auto effect = control.declared_effect;
      if (effect && effect != Effect::changes_view) chosen_[control.id] = text_of(control.value());
    }
  }

  void take_turn() {
    if (below(4) == 0) rewind();
    const Command command = pick_command();
    append(moves_, {" ", command.id, "=", command.value ? text_of(*command.value) : ""});
    INFO(session_->sim().id << moves_);
    const std::string before = snapshot();
    const Control* used = session_->find(command.id);
    if (used && used->declared_effect == Effect::replays_moves) check_round_trip(command);
    const bool is_slider = command.value && std::holds_alternative<double>(*command.value);
    if (!(is_slider ? drag(command) : perform(command))) return;
    states_.push_back(before);
    wait();
  }

  void check_link() const {
    INFO(session_->sim().id << moves_);
    CHECK(play::all_of(play::narrated(*play::open(session_->sim(), play::link_to(*session_)))) ==
          play::all_of(play::narrated(*session_)));
  }

  void undo_everything() {
    for (; !states_.empty(); states_.pop_back()) {
      INFO(session_->sim().id << moves_ << ", undoing gesture " << states_.size());
      session_->simulation().undo();
      REQUIRE(snapshot() == states_.back());
    }
    CHECK_FALSE(session_->simulation().can_undo());
  }

 private:
  std::uint32_t below(std::size_t bound) {
    return distributed::uniform_below(rng_, static_cast<std::uint32_t>(bound));
  }

  std::string snapshot() const {
    const Timeline& timeline = session_->timeline();
    std::string whole_run = phrase({" until ", timeline.end().at.count()});
    for (const TimedCommand& move : timeline.commands())
      append(whole_run, {" ", move.command.id, "@", move.at.count()});
    return play::link_to(*session_) + whole_run + play::all_of(play::narrated(*session_));
  }

  void wait() {
    constexpr double waits[] = {0, 0.2, 0.7, 3};
    REQUIRE_FALSE(session_->advance(waits[below(4)]));
  }

  void rewind() {
    Timeline& timeline = session_->timeline();
    for (auto stops = 1 + below(6); stops > 0; --stops) timeline.go_to(timeline.previous_stop());
    append(moves_, {" (rewind to ", timeline.now().count(), ")"});
    // A rewind also takes back the settings that were moves. A disabled one may hide its value.
    for (auto& [id, value] : chosen_) {
      const Control& setting = *session_->find(id);
      value = setting.is_enabled() ? std::optional{text_of(setting.value())} : std::nullopt;
    }
  }

  // Settings get a fixed share of the turns, since a scene may have a hundred other controls.
  Command pick_command() {
    // Two drags of one slider in a row must stay two gestures.
    const Control* slider = session_->find(std::exchange(last_slider_, {}));
    if (slider && slider->is_enabled() && below(2) == 0) return command_for(*slider);
    if (session_->simulation().has_run_to_clear() && below(8) == 0)
      return {std::string{clear_run_command}, {}};
    const bool wants_setting = below(5) < 2;
    auto usable = play::usable_in_run(*session_);
    std::erase_if(usable, [&](const Control* control) {
      if (chosen_.contains(control->id)) return false;
      // An experiment's buttons take long, and a parameter has no widget.
      const bool runs_experiment = control->place == ControlPlace::explore &&
                                   control->kind == ControlKind::button &&
                                   session_->page().lists(*control);
      return wants_setting || runs_experiment || control->place == ControlPlace::parameter;
    });
    return command_for(*usable[below(usable.size())]);
  }

  Command command_for(const Control& control) {
    // Sliders stay low, because 100,000 rows or 20,000 requests a second take long to simulate.
    const auto draw = [this](std::uint32_t bound) { return below(std::min(bound, 10u)); };
    return {control.id, play::random_value(control, draw)};
  }

  bool execute(const Command& command) {
    if (command.value) return !session_->change_setting(command.id, *command.value);
    if (command.id != clear_run_command) return !session_->press(command.id);
    session_->clear_run();
    return true;
  }

  bool perform(const Command& command) {
    if (!execute(command)) return false;
    check_settings(command);
    return true;
  }

  // Passes through up to three values, while time goes on.
  bool drag(const Command& first) {
    session_->run().begin_gesture();
    const bool has_moved = perform(first);
    for (auto more = has_moved ? below(3) : 0; more > 0; --more) {
      wait();
      const Command next = command_for(*session_->find(first.id));
      append(moves_, {",", text_of(*next.value)});
      perform(next);
    }
    session_->run().end_gesture();
    last_slider_ = first.id;
    return has_moved;
  }

  void check_round_trip(const Command& change) {
    const std::string before = snapshot();
    const std::string run = play::all_of(play::narrated(*session_));
    const Command back{change.id, session_->find(change.id)->value()};
    REQUIRE(execute(change));
    REQUIRE(execute(back));
    CHECK(play::all_of(play::narrated(*session_)) == run);
    session_->simulation().undo();
    session_->simulation().undo();
    CHECK(snapshot() == before);
  }

  bool is_announced(const Command& command, const Control& setting) const {
    // A pattern doesn't excuse Reset or a setting.
    const bool is_move = command.id != clear_run_command && !chosen_.contains(command.id);
    for (const auto& [sim, controls, settings] : visible_side_effects) {
      const bool matches =
          is_move ? matches_any(command.id, controls) : is_listed(command.id, controls);
      if (matches && sim == session_->sim().id && is_listed(setting.id, settings)) return true;
    }
    return Presenter{*session_}.status_line().text().find(
               command_label(setting, setting.value())) != std::string::npos;
  }

  // A disabled setting may show a stand-in, but must have its value again once it is enabled.
  void check_settings(const Command& command) {
    for (auto& [id, value] : chosen_) {
      const Control& setting = *session_->find(id);
      if (id == command.id) {
        value = text_of(*command.value);
      } else if ((!value && setting.is_enabled()) || is_announced(command, setting)) {
        value = text_of(setting.value());
      }
      if (!setting.is_enabled() || text_of(setting.value()) == value) continue;
      FAIL_CHECK(session_->sim().id << ": " << command.id << " silently changed " << setting.id);
      value = text_of(setting.value());
    }
  }

  std::unique_ptr<Session> session_;
  distributed::Generator rng_;
  std::map<std::string, std::optional<std::string>> chosen_;
  std::vector<std::string> states_;  // before each gesture
  std::string moves_;
  std::string last_slider_;
};

}  // namespace

TEST_CASE("A replay can be reversed, no setting changes silently, and Undo restores each state",
          "[all-sims][at-random]") {
  const char* asked = std::getenv("RANDOM_RUNS");
  for (const Sim* sim : tested_sims()) {
    // An editor has its own Undo, and each of its runs starts afresh.
    if (sim->starts_runs_afresh) continue;
    const bool is_slow = is_listed(sim->id, "read-replica-load,grow-a-database");
    int runs = MICROSIMS_SANITIZED || is_slow ? 1 : 3;
    if (asked) runs = std::atoi(asked);
    for (int run = 1; run <= runs; ++run) {
      RandomLearner learner{*sim, static_cast<std::uint32_t>(run)};
      for (int turn = 0; turn < 16; ++turn) learner.take_turn();
      learner.check_link();
      learner.undo_everything();
    }
  }
}
