#pragma once
// Takes the learner through a story (model/task.hpp). It watches the run and never steers it,
// except when asked to play a solution or an attack. Each task starts its own run, so opening, restarting
// and undoing are all a jump to a position:
//
//   |-- the task's start --|-- the learner's moves --|-- an attack --|
//   beginning              start                     attack_start
//
// The scene never locks. The first win or loss stands until it is undone, and later moves are free play.

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "stage/model/task.hpp"
#include "stage/story/story_record.hpp"
#include "stage/story/task_script.hpp"
#include "stage/timeline/playback.hpp"

namespace microsims {

class TaskPlayer {
 public:
  enum class Screen {
    question,  ///< a prediction that hasn't been answered
    task,      ///< the learner is working toward the goal
    playing,   ///< a solution or an attack
    result,
    finished,  ///< the recap
    free       ///< the Simulation view
  };

  /// A position, with the number of marks before it.
  struct MarkedPosition : Timeline::Position {
    std::size_t marks = 0;
  };
  static MarkedPosition marked_position(const Timeline& timeline);
  /// Everything about an attempt that isn't in its run.
  struct State {
    MarkedPosition start{};
    bool is_answered = false, is_own = true, is_shown = false;
    std::optional<std::size_t> answer{};
    tasks::Status status{};
    Timeline::Position checked_at{};  // a final status stands until the run is rewound past this
    std::optional<std::size_t> first_free_move{};  // its index in the log
    std::optional<Timeline::Position>
        lost_at{};  // kept until the run forks, so a seek can't skip it

    std::optional<TaskScript> script{};
    double leftover_ms = 0;
    std::optional<MarkedPosition> attack_start{};
    std::optional<Timeline::Position> attack_end{};
  };

  /// `story` may be null. Every argument must outlive the player.
  TaskPlayer(const tasks::Story* story, const Narrator& narrator, Timeline& timeline,
             Playback& playback, StoryRecord& record)
      : story_(story),
        narrator_(narrator),
        timeline_(timeline),
        playback_(playback),
        record_(record) {}

  /// The story, or null if the sim has none or it is hidden.
  const tasks::Story* story() const { return is_hidden_ ? nullptr : story_; }
  void set_hidden(bool hidden);
  const Model& model() const { return timeline_.model(); }
  const Narrator& narrator() const { return narrator_; }
  const StoryRecord& record() const { return record_; }
  bool is_paused() const { return playback_.paused(); }
  /// Whether a task is on screen. The methods from task() on need one.
  bool is_in_task() const { return story() && !is_free_ && index_ < story_->size(); }

  Screen screen() const;
  /// The index of the task on screen, or of the one that the Story view returns to. The recap comes
  /// after the last.
  std::size_t index() const { return index_; }
  StoryRecord::Place place() const;
  /// Whether the learner has made a move since being told of a win or a loss.
  bool has_played_on() const { return state_.first_free_move.has_value(); }
  /// Whether the scene lets the learner operate this control.
  bool offers_in_scene(std::string_view control) const;
  /// Whether the page must keep the learner from using this control of the model.
  bool locks(std::string_view control) const;
  /// Whether using this control once more would exceed the budget of the puzzle on screen.
  bool is_unaffordable(std::string_view control) const {
    return matches_any(control, spent_controls());
  }
  /// The patterns of all such controls.
  std::string_view spent_controls() const;
  bool is_performing() const { return state_.script.has_value(); }
  /// Whether the clock waits for the answer to a question, or for the learner to leave the recap.
  bool holds_clock() const;
  /// The move that the hand points at: the first one in the solution that the learner can make. There is
  /// none once a step has been touched, or in a puzzle or a prediction, where it would give the answer away.
  std::optional<Command> hand() const;

  /// Starts a task on a new run that has its settings.
  void begin(std::size_t index, std::string_view start);
  /// Puts a task on screen for a run that has gone through `start` already. The attempt earns no credit
  /// if it has any moves yet.
  void join(std::size_t index, const Timeline& start);
  /// Puts an earlier attempt back on screen, once the timeline has its run again.
  void restore(std::size_t index, State state);
  /// Carries the attempt over to a new, empty run. See Sim::starts_runs_afresh.
  void follow_restart();
  const State& state() const { return state_; }
  /// Shows the recap.
  void finish();
  /// Hands the run over to the Simulation view. `can_return` keeps the attempt for resume().
  void leave(bool can_return);
  /// Returns to the attempt, unless the run has changed since leave().
  bool resume();
  /// Sets the task that the Story view returns to.
  void set_index(std::size_t index) { index_ = index; }

  /// Whether this move would come after the verdict, and so earn nothing.
  bool is_free_play(const Command& move) const;
  /// A new design starts from the cluster as it was before the attack. If this move would take back an
  /// attack, returns where that began.
  std::optional<Timeline::Position> attack_undone_by(const Command& move) const;
  void before_command(const Command& command);
  /// Checks the goal. Call this after each command and jump, and after time has passed.
  void check();

  const tasks::Task& task() const { return (*story_)[index_]; }
  bool is_puzzle() const { return story_->is_puzzle(index_); }
  bool is_only_watched() const { return task().asks() && task().controls.empty(); }
  const tasks::Status& status() const { return state_.status; }
  /// Whether a puzzle is doomed(), but the learner isn't told yet. They are told once they have opened
  /// a hint, spent the budget, run out of moves or made more than any solution needs.
  bool hides_loss() const;
  tasks::Attempt attempt() const;
  /// The index of the answer given in this attempt.
  std::optional<std::size_t> answer() const { return state_.answer; }
  /// The hints that have been opened. They stay open for every later attempt.
  std::vector<Text> hints() const;
  bool has_hints() const { return !task().sentences().hints.front().empty(); }
  bool has_more_hints() const {
    return has_hints() && record_.hints_opened(task().texts.id) < task().sentences().hints.size();
  }
  /// Whether the attempt is the learner's own, rather than a shown solution or a replayed link.
  bool is_own() const { return state_.is_own; }
  void set_own(bool is_own) { state_.is_own = is_own; }
  bool has_moves() const { return timeline_.position().applied > state_.start.applied; }

  bool can_undo() const { return has_moves() || (is_only_watched() && state_.is_answered); }
  /// Only if can_undo().
  Timeline::Position position_after_undo() const;

  void give_answer(std::optional<std::size_t> answer);
  void open_hint();
  void show_solution();
  void attack();
  /// Takes back the last move. A step that is only watched goes back to its question.
  void undo();
  void restart();

  /// While is_performing(), these replace Playback::tick() and Playback::skip(). skip() returns the time
  /// that is left when the script ends.
  void tick(double wall_seconds);
  Milliseconds skip(Milliseconds time);

 private:
  void open(std::size_t index, MarkedPosition start);
  bool is_decided() const;
  bool is_budget_spent() const;
  bool find_attack();
  void prepare_to_fork();
  void rewind(Timeline::Position position);
  void perform(std::string_view script);
  void record_win();

  const tasks::Story* story_;
  const Narrator& narrator_;
  Timeline& timeline_;
  Playback& playback_;
  StoryRecord& record_;
  bool is_hidden_ = false, is_free_ = false;
  std::optional<Timeline::Position> left_at_;

  std::size_t index_ = 0;
  State state_;
};

}  // namespace microsims
