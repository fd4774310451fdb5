#pragma once
// What the Simulation view can do to its run besides adding a move: start it over, replay it under a
// changed setting, and undo. The rules are in "Settings, Reset and Undo" in stage/README.md.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "stage/session/active_run.hpp"
#include "stage/session/page_state.hpp"
#include "stage/session/replayer.hpp"
#include "stage/story/task_player.hpp"

namespace microsims {

/// A model that keeps results across Reset declares a button with this id. See Session::clear_run().
inline constexpr std::string_view clear_run_command = "clear-run";

/// A run that Reset, a changed setting or a move after a rewind has replaced.
struct Replacement {
  InitialSettings settings;
  Timeline before;                 // as the learner left it
  bool continues_gesture = false;  // as in TimedCommand
  Timeline::Position after{};      // where the learner took over the new run

  /// A replay keeps the moves as the learner made them, and how long earlier replays of them went on
  /// playing. The next replay starts from these, so that changing a setting back restores a skipped move.
  std::optional<RunRecipe> original{};
  Milliseconds played_on = 0ms;
};
/// Oldest first.
using ReplacedRuns = std::vector<Replacement>;

class SimulationView {
 public:
  /// Every argument must outlive this.
  SimulationView(ActiveRun& run, TaskPlayer& tasks, const PageState& page)
      : run_(run), tasks_(tasks), page_(page) {}

  /// Always true in a page that shows no story.
  bool is_on_screen() const;
  /// Whether the page has Undo, and its Reset button calls Session::clear_run() and leaves
  /// Session::reset() to Restore Defaults.
  bool keeps_settings_on_reset() const;
  /// The model's button that Reset presses, or null if Reset starts a new run. Each press is a move, so
  /// Reset starts a new run after all once the run has filled half of what a link can hold.
  const Control* clear_button() const;
  bool has_run_to_clear() const;
  /// Whether time has passed, or the learner has done more than choose settings.
  bool has_played() const;

  /// Starts a new run with the learner's settings.
  void start_over();
  /// Changes a setting whose effect is `replays_moves` or `starts_over`. A replay is done as work.
  std::optional<Error> replace_run(std::string_view setting, const Value& value, Effect effect);
  /// Call this before each move. Returns whether Undo takes it back together with what came before.
  bool prepare_for_move();

  /// Takes back the last gesture, as work. A task has TaskPlayer::undo() instead.
  void undo();
  bool can_undo() const;
  /// The runs that Undo can bring back belong to the run on screen, and leave the screen with it.
  ReplacedRuns exchange_history(ReplacedRuns other) {
    return std::exchange(replaced_, std::move(other));
  }

  /// What a setting or Undo has just done to the run. It is part of the status line until the next
  /// move or jump.
  std::string_view notice() const;
  /// A replay's outcome matters more than its notice, which therefore follows the news. Any other notice
  /// opens the status line.
  bool is_notice_of_replay() const { return is_notice_of_replay_; }
  void show_notice(std::string_view notice);

 private:
  class Replay;

  RunRecipe played_run() const;
  Replacement begin_replacement(ActiveRun::Gesture gesture);
  void finish_replacement(Replacement replacement);
  // `chosen` is a model that has the learner's settings.
  InitialSettings settings_to_keep(const RunRecipe& played, const Model& chosen) const;
  InitialSettings authors_if_alike(InitialSettings settings) const;
  void start_over_with(InitialSettings next);
  void start_instead(InitialSettings next, Timeline run, Replacement replacement);
  std::optional<Timeline::Position> start_of_last_gesture() const;
  void take_back_gesture();
  bool take_back_moves(Timeline::Position start);
  bool take_back_replacement();

  ActiveRun& run_;
  TaskPlayer& tasks_;
  const PageState& page_;
  ReplacedRuns replaced_;
  std::string notice_;
  std::uint32_t jumps_at_notice_ = 0;
  bool is_notice_of_replay_ = false;
};

}  // namespace microsims
