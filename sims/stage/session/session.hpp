#pragma once
// One user's interaction with one sim. A session owns the parts below, and routes each command and
// the passing of time to the right one.
//
//   ActiveRun       the run on screen: its settings, Timeline, Playback, controls and Work
//   TaskPlayer      the task on screen and its goal
//   StoryRecord     finished steps, first answers and solved puzzles
//   PageState       open panels and offered controls
//   SimulationView  starts the run over, replays it, and undoes
//   Navigator       switches between views and tasks, and keeps their runs
//   FigureGoals     starts, leaves and ticks a figure's goals
//
//   Session session{*find_sim("quorum-calculator"), seed};
//   session.navigator().show_simulation();
//   session.press("simulate-write");
//   session.tick(wall_seconds);       // simulated time passes unless paused
//   session.seek(0.5);                // rewinds; the rest of the run is kept
//   session.press("simulate-write");  // forks the run
//   session.clear_run();              // a new run with the same settings
//   session.simulation().undo();      // back to the run before it
//   session.press("reset");           // back to the state after loading
//
// SessionBuilder opens a URL in a session, link.hpp writes one, and stage/narration describes a
// session to the user. A sim that keeps something from one run to the next derives its own session from
// this one (Sim::make_session), so code for any sim calls new_session().

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "stage/session/active_run.hpp"
#include "stage/session/figure_goals.hpp"
#include "stage/session/navigator.hpp"
#include "stage/session/page_state.hpp"
#include "stage/session/simulation_view.hpp"
#include "stage/story/task_player.hpp"

namespace microsims {

struct LinkedRun;

class Session {
 public:
  /// Starts at the story's first step, with the sim's defaults.
  Session(const Sim& sim, std::uint32_t seed);
  // Not copyable, because its members and the built-in controls hold references to it.
  Session(const Session&) = delete;
  Session& operator=(const Session&) = delete;
  virtual ~Session() = default;

  // The parts.

  ActiveRun& run() { return run_; }
  const ActiveRun& run() const { return run_; }
  SimulationView& simulation() { return simulation_; }
  const SimulationView& simulation() const { return simulation_; }
  Navigator& navigator() { return navigator_; }
  const Navigator& navigator() const { return navigator_; }
  FigureGoals& goals() { return goals_; }
  const FigureGoals& goals() const { return goals_; }
  PageState& page() { return page_; }
  const PageState& page() const { return page_; }
  const TaskPlayer& tasks() const { return tasks_; }

  // Shorthands for what most callers need of run().

  const Sim& sim() const { return run_.sim(); }
  const Model& model() const { return run_.model(); }
  const Narrator& narrator() const { return sim().narrator(); }
  /// The timeline, for seeking. Send commands through the session instead, which validates them.
  Timeline& timeline() { return run_.timeline(); }
  const Timeline& timeline() const { return run_.timeline(); }
  Playback& playback() { return run_.playback(); }
  const Playback& playback() const { return run_.playback(); }
  Work& work() { return run_.work(); }
  const Work& work() const { return run_.work(); }
  /// The model's controls and the built-in ones (builtin_controls.hpp). A jump or a reset invalidates
  /// the pointers.
  const std::vector<const Control*>& controls() const { return run_.controls(); }
  const Control* find(std::string_view id) const { return run_.control_set_for(id).find(id); }

  // Commands. A call that returns an error changes nothing.

  std::optional<Error> press(std::string_view id);
  std::optional<Error> set(std::string_view id, const Value& value);
  /// Like set(), but parses the value from text as it appears in a URL.
  std::optional<Error> set_text(std::string_view id, std::string_view text);
  /// Like set(), for a widget or a gesture. In the Simulation view, a setting then has its declared
  /// effect on the run.
  std::optional<Error> change_setting(std::string_view id, const Value& value);
  /// Executes the commands of one finished gesture. It skips any that are invalid or over the puzzle's
  /// budget, and returns the first error.
  std::optional<Error> perform_gesture(std::span<const Command> commands);
  /// See PageState::offer_only().
  std::optional<Error> offer_only(std::string_view ids);

  // Time.

  /// Lets wall-clock time pass, or takes a step of the pending work. If the session isn't
  /// running(), does nothing and returns false.
  bool tick(double wall_seconds);
  /// Whether tick() would change anything.
  bool running() const;
  /// Advances at once by up to a day of simulated time, and stops early if the model goes idle.
  /// Open-ended work goes on as time passes, so it is finished first.
  std::optional<Error> advance(double seconds);
  /// Cuts short the animation that a control of the model is waiting for, so that a press isn't lost.
  /// Returns whether the control can now be used.
  bool skip_until_enabled(std::string_view id);
  /// Pauses, and advances by Sim::step.
  void step();
  /// Jumps to a time within the run, after any commands given at that time. This is work.
  std::optional<Error> seek(double seconds);

  // Starting again.

  /// Clears the run, and keeps the learner's settings. A model that keeps results for comparison declares a
  /// "clear-run" button, which is pressed instead, so that links reproduce them.
  void clear_run();
  /// Returns to the author's settings, or in the story to the task with which the page loaded. Open panels
  /// stay open. The view stays too, and the other view keeps its work.
  void reset() { navigator_.return_to_loaded_state(); }

  // Links. A sim's own session can keep something of its own in one parameter.

  /// The parameter's name, or empty if there is none.
  virtual std::string_view own_parameter() const { return {}; }
  /// Takes its value from a URL. It `is_trusted` if the reader wrote it.
  virtual std::optional<Error> read_own_parameter(std::string_view /*text*/, bool /*is_trusted*/) {
    return std::nullopt;
  }
  /// The parameter for a link that starts from this model, as in "&name=value". Empty at its default.
  virtual std::string own_query(const Model&) const { return {}; }
  /// Returns true if the session will play a URL's run itself, later.
  virtual bool postpones(const LinkedRun&) { return false; }
  /// Whether the run's log has this control's commands, so that a link can hold them.
  virtual bool is_logged(std::string_view id) const { return run_.is_move(id); }

 protected:
  Session(const Sim& sim, std::uint32_t seed, ModelFactory make_model);

  /// Logs a valid move, and applies it to the model.
  virtual void make_move(Command move);
  /// Puts an empty run on screen. A task stays there, and goes on in the new run.
  void restart_with(InitialSettings settings);
  /// Like advance(), without its checks.
  void skip(double milliseconds);

 private:
  std::optional<Error> execute(Command command);
  std::optional<Error> use_builtin_control(const Command& command);
  std::optional<Error> validate_move(const Command& move) const;
  bool replaces_passing_value(const Command& move) const;
  void replace_passing_value(Command move);
  void log_and_apply(Command move, bool continues_gesture);
  void check_goals();

  ActiveRun run_;
  StoryRecord record_;
  TaskPlayer tasks_;
  PageState page_;
  SimulationView simulation_{run_, tasks_, page_};
  Navigator navigator_{run_, tasks_, record_, page_, simulation_};
  FigureGoals goals_{run_, tasks_, record_, navigator_};
};

/// A session of the kind that this sim needs.
std::unique_ptr<Session> new_session(const Sim& sim, std::uint32_t seed);

}  // namespace microsims
