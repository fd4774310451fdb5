#pragma once
// Moves the learner between the two views and among the story's tasks, each of which has its own run.
// The active run is a task's while that task is on screen, and the Simulation view's at all other times.
// The others wait here.

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "stage/session/simulation_view.hpp"
#include "stage/story/linked_attempt.hpp"

namespace microsims {

class Navigator {
 public:
  /// Every argument must outlive this.
  Navigator(ActiveRun& run, TaskPlayer& tasks, StoryRecord& record, PageState& page,
            SimulationView& simulation)
      : run_(run),
        tasks_(tasks),
        record_(record),
        page_(page),
        simulation_(simulation),
        saved_tasks_(task_ids().size()) {}

  // For a sim's own session, which keeps something from one run to the next. Each may be empty.

  /// Called before the run leaves the screen for another view's or another task's.
  Callback<void()> on_leaving_run;
  /// Called before return_to_loaded_state() starts its run.
  Callback<void()> on_reset;
  /// Whether a link would hold something even though the run is empty.
  Callback<bool()> has_own_state;

  // The two views.

  /// Each returns to its view as it was left.
  void show_simulation();
  void show_story();
  void show_recap();
  /// Switches to the Simulation view and takes the run on screen along, which scripts and URLs expect.
  void play_freely();
  /// The same, but keeps the attempt for show_story() only if it `can_return`.
  void leave_story(bool can_return);

  // The story. These do nothing if it is hidden.

  /// The ids of its steps, then of its puzzles.
  std::vector<std::string_view> task_ids() const;
  /// The position of an id among them, even if the story is hidden. If there is none, the number of tasks.
  std::size_t task_index(std::string_view id) const;
  /// The id of the step or puzzle on screen. Empty in the Simulation view and the recap.
  std::string current_task() const;
  /// Starts a step or puzzle on a new run. An unknown id switches to the Simulation view.
  std::optional<Error> open_task(std::string_view id);
  /// Like open_task(), but returns to an attempt that was left unfinished, if there is one.
  std::optional<Error> go_to_task(std::string_view id);
  /// Like go_to_task(), for a figure's goal. Call it from the Simulation view. The story keeps its place.
  void visit_task(std::string_view id);
  bool is_visiting() const { return story_place_ && tasks_.is_in_task(); }
  /// Answers the prediction, gives a hint, plays the solution or goes on, whichever is next.
  void advance_story(std::optional<std::size_t> answer = std::nullopt);
  /// Calls one of the actions of TaskPlayer, such as undo(), if a task is on screen. Undo is work.
  void act_in_task(void (TaskPlayer::*action)());
  /// The record and the place in the story, as text (story_record.hpp).
  std::string progress() const;
  /// Adds to the record. If it `moves`, it also goes to the text's place. False if the text is malformed.
  bool restore_progress(std::string_view text, bool moves);
  /// Call this before each move.
  void announce_move(const Command& command);

  // Where the page opens, and Session::reset() returns to (navigator_loading.cpp).

  /// Puts the Simulation view on screen, with an empty run. Call this only on a new session.
  void open_page(PageSettings settings, const InitialSettings& first_run);
  /// Shows or hides the story for good, whichever controls are offered. A scored story stays, and an
  /// author's own guide replaces it.
  void pin_story(bool is_shown);
  /// Unless it is pinned, the story is hidden in a page that offers only some controls.
  void follow_offered_controls();
  /// Like open_task(), for the URL parameter `task`: it keeps the URL's run.
  std::optional<Error> load_task(std::string_view id);
  /// Call these around a link's commands, which earn no credit in the story. `task` is the one that the
  /// link names, if any, and `shown_at` the time at which it opens.
  void begin_link(std::string_view task, Milliseconds shown_at);
  void end_link() { is_playing_link_ = false; }
  bool is_playing_link() const { return is_playing_link_; }
  /// See Session::reset().
  void return_to_loaded_state();
  /// Whether Session::reset() would change anything.
  bool has_changes_to_reset() const;

 private:
  struct SavedRun {
    InitialSettings settings;
    Timeline timeline;
    Playback::Clock clock;
    TaskPlayer::State attempt;
    ReplacedRuns replaced;
  };

  bool has_unfinished_attempt(std::size_t index) const;
  void switch_to_task(std::size_t index, std::string_view start, bool continues);
  void begin_task(std::size_t index, std::string_view start);
  void set_run_aside();
  void bring_back_run(SavedRun& saved);
  void bring_back_simulation();
  void end_visit();

  void hide_story(bool is_hidden);
  std::unique_ptr<LinkedAttempt> attempt_at(std::size_t index, Milliseconds shown_at);

  ActiveRun& run_;
  TaskPlayer& tasks_;
  StoryRecord& record_;
  PageState& page_;
  SimulationView& simulation_;
  // Null for the run on screen, and for those that haven't begun.
  std::unique_ptr<SavedRun> saved_simulation_;
  std::vector<std::unique_ptr<SavedRun>> saved_tasks_;
  std::unique_ptr<LinkedAttempt> linked_attempt_;
  std::size_t loaded_task_ = 0;  // the task in the URL, or else the first
  std::optional<std::size_t>
      story_place_;  // during a visit, the task that the Story view returns to
  bool is_story_pinned_ = false;
  bool is_playing_link_ = false;
};

}  // namespace microsims
