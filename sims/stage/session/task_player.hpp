#pragma once
// Takes the learner through a hands-on story (model/task.hpp). It watches the run and never steers it,
// except when asked to play a solution or an attack. Each task starts its own run, so opening, restarting
// and undoing are all a jump to a position:
//
//   |-- the task's start --|-- the learner's moves --|-- an attack --|
//   beginning              start_                    attack_start_

#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "stage/model/task.hpp"
#include "stage/session/playback.hpp"
#include "stage/session/story_record.hpp"
#include "stage/session/task_script.hpp"

namespace microsims {

class TaskPlayer {
 public:
  enum class Screen {
    question,  ///< a prediction that hasn't been answered
    task,      ///< the learner is working toward the goal
    playing,   ///< a solution or an attack
    result,
    finished,  ///< past the last puzzle: free play, with the recap
    free       ///< free play
  };

  /// `story` may be null. All four must outlive the player.
  TaskPlayer(const tasks::Story* story, Timeline& timeline, Playback& playback, StoryRecord& record)
      : story_(story), timeline_(timeline), playback_(playback), record_(record) {}

  /// The story, or null if the sim has no hands-on story or it is hidden.
  const tasks::Story* story() const { return is_hidden_ ? nullptr : story_; }
  void set_hidden(bool hidden);
  /// Whether a task is on screen. The methods from task() on need one.
  bool is_in_task() const { return story() && !is_free_ && index_ < story_->size(); }

  Screen screen() const;
  /// The index of the task on screen, or of the one that free play returns to.
  std::size_t index() const { return index_; }
  StoryRecord::Place place() const;
  /// See Canvas::has_cue().
  std::string cue() const;
  /// Whether the scene lets the learner operate this control.
  bool offers_in_scene(std::string_view control) const;
  /// Whether the page must keep the learner from using this control of the model.
  bool locks(std::string_view control) const;
  bool is_performing() const { return script_.has_value(); }
  /// Whether the clock waits for the answer to a question.
  bool holds_clock() const;

  /// Starts a task on a new run that has its settings.
  void begin(std::size_t index, std::string_view start);
  /// Puts a task on screen if the run is an attempt at it. `initial` is the model that the task starts
  /// from. The attempt earns no credit if it has any moves yet.
  void join(std::size_t index, const Model& initial);
  void finish();
  /// Switches to free play. `can_return` keeps the attempt for resume().
  void leave(bool can_return);
  /// Returns to the attempt, unless the run has changed since leave().
  bool resume();
  /// Sets the task that free play returns to.
  void set_index(std::size_t index) { index_ = index; }

  /// Call this before each command. Returns true if the command only answered a question.
  bool intercept(const Command& command);
  /// Checks the goal. Call this after each command and jump, and after time has passed.
  void check();
  /// Call this when the language has changed.
  void reword();

  const tasks::Task& task() const { return (*story_)[index_]; }
  bool is_puzzle() const { return story_->is_puzzle(index_); }
  const tasks::Status& status() const { return status_; }
  tasks::Attempt attempt() const;
  /// The index of the answer given in this attempt.
  std::optional<std::size_t> answer() const { return answer_; }
  /// The hint on screen, if any.
  Text hint() const;
  bool has_more_hints() const {
    return is_puzzle() && hints_shown_ < task().sentences().hints.size();
  }
  /// Whether the attempt is the learner's own, rather than a shown solution or a replayed link.
  bool is_own() const { return is_own_; }
  void set_own(bool is_own) { is_own_ = is_own; }
  bool has_moves() const { return timeline_.position().applied > start_.applied; }

  void give_answer(std::optional<std::size_t> answer);
  /// Shows the next hint or, if there is none, plays the solution.
  void help();
  void attack();
  void undo();
  void restart();

  /// While is_performing(), these replace Playback::tick() and Playback::skip(). skip() returns the time
  /// that is left when the script ends.
  void tick(double wall_seconds);
  Milliseconds skip(Milliseconds time);

 private:
  /// A position, with the number of marks before it.
  struct Point : Timeline::Position {
    std::size_t marks = 0;
  };
  static Point point_of(const Timeline& timeline);

  void open(std::size_t index, Point start);
  bool continues(const Timeline& other) const;
  bool find_attack(const Model& initial);
  void rewind(Timeline::Position position);
  void perform(std::string_view script);
  void record_win();

  const tasks::Story* story_;
  Timeline& timeline_;
  Playback& playback_;
  StoryRecord& record_;
  bool is_hidden_ = false, is_free_ = false;
  std::optional<Timeline::Position> left_at_;

  std::size_t index_ = 0;
  Point start_;
  bool is_answered_ = false, is_own_ = true, is_shown_ = false;
  std::optional<std::size_t> answer_;
  std::size_t hints_shown_ = 0;
  std::optional<std::size_t> hint_at_;  // a hint stays up until the next command
  tasks::Status status_;
  Timeline::Position checked_at_;  // a final status stands until the run is rewound past this

  std::optional<TaskScript> script_;
  double leftover_ms_ = 0;
  std::optional<Point> attack_start_;
  std::optional<Timeline::Position> attack_end_;
};

}  // namespace microsims
