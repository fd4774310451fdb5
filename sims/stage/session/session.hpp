#pragma once
// One user's interaction with one sim. A session owns the parts below, keeps them in sync, and routes
// each command to the right one.
//
//   Timeline      the command log, rewinding and forking
//   Playback      the wall clock: speed, pauses and pacing
//   TaskPlayer    the task on screen and its goal
//   StoryRecord   finished steps, first answers and solved puzzles
//   PageState     open panels and offered controls
//   PageSettings  the author's settings, and those of the run on screen
//   SavedRuns     the runs of the views and tasks that aren't on screen
//   ReplacedRuns  the runs that Undo can bring back
//
//   Session session{*find_sim("quorum-calculator"), seed};
//   session.press("simulate-write");
//   session.tick(wall_seconds);       // simulated time passes unless paused
//   session.seek(0.5);                // rewinds; the rest of the run is kept
//   session.press("simulate-write");  // forks the run
//   session.clear_run();              // a new run with the same settings
//   session.undo();                   // back to the run before it
//   session.press("reset");           // back to the state after loading
//
// SessionBuilder opens a URL in a session, link.hpp writes one, and stage/narration describes a
// session to the user.

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "stage/session/editor_state.hpp"
#include "stage/session/page_settings.hpp"
#include "stage/session/page_state.hpp"
#include "stage/session/saved_runs.hpp"
#include "stage/story/task_player.hpp"
#include "stage/timeline/playback.hpp"

namespace microsims {

/// Besides controls, an Idea's commands can name Session::clear_run() and Session::show_story().
inline constexpr std::string_view clear_run_command = "clear-run";
inline constexpr std::string_view story_command = "story";

class Session {
 public:
  Session(const Sim& sim, std::uint32_t seed);
  // Not copyable, because its members and the built-in controls hold references to it.
  Session(const Session&) = delete;
  Session& operator=(const Session&) = delete;

  const Sim& sim() const { return *sim_; }
  const Model& model() const { return timeline_.model(); }
  const Narrator& narrator() const { return sim_->narrator(); }
  const PageSettings& settings() const { return settings_; }
  const InitialSettings& initial() const { return settings_.current(); }
  /// The timeline, for seeking. Send commands through the session instead, which validates them.
  Timeline& timeline() { return timeline_; }
  const Timeline& timeline() const { return timeline_; }
  Playback& playback() { return playback_; }
  const Playback& playback() const { return playback_; }
  const TaskPlayer& tasks() const { return tasks_; }
  const StoryRecord& record() const { return record_; }
  const PageState& page() const { return page_; }
  /// The editor's state, or null if this sim has no code editor.
  EditorState* editor() const { return editor_.get(); }

  /// The model's controls and the built-in ones (builtin_controls.hpp), in control_order. A jump or a
  /// reset invalidates the pointers.
  const std::vector<const Control*>& controls() const { return controls_; }
  const Control* find(std::string_view id) const { return control_set_for(id).find(id); }

  // What the page offers.

  /// See PageState::offer_only().
  std::optional<Error> offer_only(std::string_view ids);
  /// Shows or hides the story for good, whichever controls are offered. A scored story stays, and an
  /// author's own guide replaces it.
  void pin_story(bool is_shown);

  // Input. A call that returns an error changes nothing.

  std::optional<Error> press(std::string_view id);
  std::optional<Error> set(std::string_view id, const Value& value);
  /// Like set(), but parses the value from text as it appears in a URL.
  std::optional<Error> set_text(std::string_view id, std::string_view text);
  /// Cuts short the animation that a control of the model is waiting for, so that a press isn't lost.
  /// Returns whether the control can now be used.
  bool skip_until_enabled(std::string_view id);
  /// Executes the commands of one finished gesture, which Undo then takes back together. It skips
  /// any that are invalid or over the puzzle's budget, and returns the first error.
  std::optional<Error> perform_gesture(std::span<const Command> commands);

  // The Simulation view (session_simulation.cpp).

  /// Like set(), for a widget or a gesture. In the Simulation view, a setting then has its declared
  /// effect on the run.
  std::optional<Error> change_setting(std::string_view id, const Value& value);
  /// Executes an idea's commands, up to the first that fails.
  std::optional<Error> follow(const Idea& idea);
  /// Whether the page has Undo, and its Reset button calls clear_run() and leaves reset() to Restore Defaults.
  bool keeps_settings_on_reset() const;
  /// Clears the run, and keeps the learner's settings. A model that keeps results for comparison declares a
  /// "clear-run" button, which is pressed instead, so that links reproduce them.
  void clear_run();
  bool has_run_to_clear() const;
  /// Takes back the last move, change of a setting or clear_run(). A task has TaskPlayer::undo() instead.
  void undo();
  bool can_undo() const;
  /// What a setting or Undo has just done to the run. It opens the status line until the next command or jump.
  const std::string& notice() const { return notice_; }

  // The two views (session_views.cpp).

  /// Whether the Simulation view is on screen. It is the only view of a page that shows no story.
  bool is_in_simulation() const;
  /// Each returns to its view as it was left.
  void show_simulation();
  void show_story();
  void show_recap();
  /// Switches to the Simulation view and takes the run on screen along, which scripts and URLs expect.
  void play_freely();

  // The story (session_story.cpp). These do nothing if it is hidden.

  /// The ids of its steps, then of its puzzles.
  std::vector<std::string_view> task_ids() const;
  /// The id of the step or puzzle on screen. Empty in the Simulation view and the recap.
  std::string current_task() const;
  /// Starts a step or puzzle on a new run. An unknown id switches to the Simulation view.
  std::optional<Error> open_task(std::string_view id);
  /// Like open_task(), but returns to an attempt that was left unfinished, if there is one.
  std::optional<Error> go_to_task(std::string_view id);
  /// Like open_task(), for the URL parameter `task`: it keeps the URL's run, and reset() returns here.
  std::optional<Error> load_task(std::string_view id);
  /// Answers the prediction, gives a hint, plays the solution or goes on, whichever is next.
  void advance_story(std::optional<std::size_t> answer = std::nullopt);
  /// Calls one of the actions of TaskPlayer, such as undo(), if a task is on screen.
  void act_in_task(void (TaskPlayer::*action)());
  /// The record and the place in the story, as text (story_record.hpp).
  std::string progress() const;
  /// Adds to the record. If it `moves`, it also goes to the text's place. False if the text is malformed.
  bool restore_progress(std::string_view text, bool moves);

  // Time.

  /// Lets wall-clock time pass, or does a slice of the editor's work. If the session isn't
  /// running(), does nothing and returns false.
  bool tick(double wall_seconds);
  /// Whether tick() would change anything.
  bool running() const {
    return working() || (is_performing() ? !playback_.paused() : playback_.running() && !is_held());
  }
  /// Whether the story is playing a script.
  bool is_performing() const { return tasks_.is_performing(); }
  /// Whether the clock waits for the learner to answer a question.
  bool is_held() const { return tasks_.holds_clock(); }
  /// Whether the editor has background work to do.
  bool working() const { return editor_ && editor_->working(); }
  /// Finishes the editor's work, then advances at once by up to a day of simulated time. Stops early
  /// if the model goes idle.
  std::optional<Error> advance(double seconds);
  /// Pauses, and advances by Sim::step.
  void step();
  /// Jumps to a time within the run, after any commands given at that time.
  std::optional<Error> seek(double seconds);

  // Resetting and restarting.

  /// Returns to the state that the sim had when the page loaded. Open panels stay open. The view
  /// stays too, and the other view keeps its work.
  void reset();
  /// Whether reset() would change anything.
  bool touched() const;
  /// For an editor: starts a new run from this seed, the current settings and `overrides` ("cut=true&lose=true").
  /// Unless it is `permanent`, reset() undoes it. A task stays on screen, and reset() undoes it there
  /// in any case.
  void start_editor_run(std::uint32_t seed, std::string_view overrides, bool permanent);
  /// Call this after set_string_table(). It replays the run to put its history into the new language.
  void retranslate();

  /// A caller compares these with their earlier values to find out whether anything has happened.
  struct Counters {
    std::uint64_t changes = 0;  // counts every input, but not time passing in tick()
    std::uint32_t jumps = 0;    // counts sudden changes of state: each seek, step or reset
  };
  const Counters& counters() const { return counters_; }

 private:
  // SessionBuilder calls the private functions of this first group, and no others. It also changes
  // settings_, page_, tasks_, counters_ and is_replaying_.
  friend class SessionBuilder;
  /// Puts a run on screen. Every run after the first begins here.
  void start_run(const RunRecipe& run);
  void add_opening_settings();
  void drop_opening_settings();
  void check_story();
  void declare_controls();
  bool has_default_settings(const Model& initial_model, std::string_view unrelated) const;
  bool is_builtin(std::string_view id) const { return builtin_controls_.find(id) != nullptr; }
  const Controls& control_set_for(std::string_view id) const;

  // Replacing the Simulation view's run. `chosen` is a model that has the learner's settings.
  std::unique_ptr<Replacement> begin_replacement() const;
  void start_over_with(const Model& chosen, std::unique_ptr<Replacement> replacement);
  void replay_with(const Model& chosen, std::unique_ptr<Replacement> replacement);
  void replace_run(RunRecipe& next, std::unique_ptr<Replacement> replacement);

  std::unique_ptr<Model> new_model(const InitialSettings& settings) const;
  std::size_t task_index(std::string_view id) const;
  InitialSettings settings_after_reset() const;
  bool would_skip_own_run(std::string_view id, Milliseconds wait) const;
  void set_run_aside();
  void bring_back_run(SavedRun& saved);
  void bring_back_simulation();
  bool has_unfinished_attempt(std::size_t index) const;
  void switch_to_task(std::size_t index, std::string_view start, bool continues);
  void reset_playback();
  void hide_story(bool is_hidden);
  bool is_at_opening_with_settings() const;
  void begin_task(std::size_t index, std::string_view start);
  void join_task(std::size_t index);
  void reset_story();
  void rebuild_control_list();
  void count_jump();
  void skip(double milliseconds);
  std::optional<Error> execute(Command command);

  const Sim* sim_;
  Controls builtin_controls_;
  PageSettings settings_;
  std::unique_ptr<EditorState> editor_;
  Timeline timeline_;
  Playback playback_{timeline_, narrator()};
  StoryRecord record_;
  TaskPlayer tasks_;
  bool is_story_pinned_ = false;
  bool is_replaying_ = false;  // a link's commands are running, so no goal is checked
  std::string notice_;
  std::string loaded_task_;  // the task in the URL
  SavedRuns saved_runs_;
  ReplacedRuns replaced_runs_;
  PageState page_;
  std::vector<const Control*> controls_;
  Counters counters_;
};

}  // namespace microsims
