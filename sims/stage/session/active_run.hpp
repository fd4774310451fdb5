#pragma once
// The run on screen: its settings, its timeline, its clock, the controls that act on it and
// any work that is in progress on it. It knows nothing about views, tasks or Undo.

#include <cstdint>
#include <functional>
#include <memory>
#include <string_view>
#include <utility>
#include <vector>

#include "stage/session/page_settings.hpp"
#include "stage/session/run_recipe.hpp"
#include "stage/session/work.hpp"
#include "stage/timeline/playback.hpp"

namespace microsims {

/// Creates a model with its defaults, from a seed.
using ModelFactory = std::function<std::unique_ptr<Model>(std::uint64_t)>;

class ActiveRun {
 public:
  /// The first run is that of the story's first step, if the sim has a story.
  ActiveRun(const Sim& sim, std::uint32_t seed, ModelFactory make_model);
  // Not copyable, because its members hold references to each other.
  ActiveRun(const ActiveRun&) = delete;
  ActiveRun& operator=(const ActiveRun&) = delete;

  const Sim& sim() const { return *sim_; }
  const Model& model() const { return timeline_.model(); }
  const PageSettings& settings() const { return settings_; }
  void use_page_settings(PageSettings settings) { settings_ = std::move(settings); }
  /// The settings that this run started from.
  const InitialSettings& initial() const { return initial_; }
  Timeline& timeline() { return timeline_; }
  const Timeline& timeline() const { return timeline_; }
  Playback& playback() { return playback_; }
  const Playback& playback() const { return playback_; }
  Work& work() { return work_; }
  const Work& work() const { return work_; }
  /// Whether no command has been given and no time has passed.
  bool is_empty() const { return timeline_.end() == Timeline::Position{}; }

  // Controls.

  /// The model's controls and the built-in ones, grouped by their place on the page.
  const std::vector<const Control*>& controls() const { return controls_; }
  /// The same, in the order in which a link sets them.
  std::vector<const Control*> controls_as_declared() const;
  /// The set in which to look up this id: the built-in controls or the model's.
  const Controls& control_set_for(std::string_view id) const;
  bool is_builtin(std::string_view id) const { return builtin_controls_.find(id) != nullptr; }
  /// Whether this is a control of the model or a fault. The other built-in controls leave the model alone.
  bool is_move(std::string_view id) const;
  Controls& builtin_controls() { return builtin_controls_; }
  /// Call this after declaring the built-in controls, since controls() points to them.
  void rebuild_control_list();

  // Jumping within the run, as work().

  void jump_to(Timeline::Position position);
  /// Calls `action`, which jumps to that position, once the jump no longer takes any time.
  void prepare_jump(Timeline::Position position, Callback<void()> action);

  // Replacing the run.

  /// Writes the settings that it has applied to `query`, if there is one.
  std::unique_ptr<Model> new_model(const InitialSettings& settings,
                                   std::string* query = nullptr) const;
  /// Puts an empty run on screen.
  void start(InitialSettings settings);
  /// Puts a run on screen that began with these settings. Every new run after the first comes through here.
  void start(InitialSettings settings, Timeline timeline);
  /// Swaps the run on screen with one that was set aside. Call after_jump() if the new one has a model.
  void exchange(InitialSettings& initial, Timeline& timeline);
  /// Call this when the timeline has jumped, or holds another run.
  void after_jump();
  /// Returns the clock to the speed and the pause that the run's settings ask for.
  void reset_playback();

  // Gestures. Undo takes back everything between the two calls at once.

  /// Numbers the gestures from 1. Outside any, it is 0.
  using Gesture = std::uint64_t;

  void begin_gesture() { gesture_ = ++gestures_begun_; }
  void end_gesture() { gesture_ = 0; }
  Gesture gesture() const { return gesture_; }
  /// Whether the current gesture has changed the run already.
  bool is_mid_gesture() const { return gesture_ != 0 && gesture_ == last_acting_gesture_; }
  /// Call this once for each move or replacement of the run, with the gesture that asked for it. That may
  /// have ended since. Returns whether the change continues the gesture.
  bool add_to_gesture(Gesture gesture);
  /// After a rewind, the rest of a gesture no longer follows its first part.
  void interrupt_gesture() { last_acting_gesture_ = 0; }

  /// A caller compares these with their earlier values to find out whether anything has happened.
  struct Counters {
    std::uint64_t changes = 0;  // counts every input, but not time passing in Session::tick()
    std::uint32_t jumps = 0;    // counts sudden changes of state: each seek, step or reset
  };
  const Counters& counters() const { return counters_; }
  void count_change() { ++counters_.changes; }
  void count_jump();

 private:
  const Sim* sim_;
  Controls builtin_controls_;
  PageSettings settings_;
  InitialSettings initial_;
  ModelFactory make_model_;
  Timeline timeline_;
  Playback playback_;
  std::vector<const Control*> controls_;
  Gesture gesture_ = 0;
  Gesture gestures_begun_ = 0;
  Gesture last_acting_gesture_ = 0;
  Counters counters_;
  Work work_;
};

}  // namespace microsims
