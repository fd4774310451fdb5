#pragma once
// The run on screen: its settings, its timeline, its clock and the controls that act on it. It knows
// nothing about views, tasks or Undo.

#include <cstdint>
#include <memory>
#include <string_view>
#include <utility>
#include <vector>

#include "stage/session/editor_state.hpp"
#include "stage/session/page_settings.hpp"
#include "stage/session/run_recipe.hpp"
#include "stage/timeline/playback.hpp"

namespace microsims {

class ActiveRun {
 public:
  /// The first run is that of the story's first step, if the sim has a story.
  ActiveRun(const Sim& sim, std::uint32_t seed);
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
  /// Null if this sim has no code editor.
  EditorState* editor() const { return editor_.get(); }
  /// Whether the editor has background work to do.
  bool working() const { return editor_ && editor_->working(); }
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
  Controls& builtin_controls() { return builtin_controls_; }
  /// Call this after declaring the built-in controls, since controls() points to them.
  void rebuild_control_list();

  // Replacing the run.

  std::unique_ptr<Model> new_model(const InitialSettings& settings) const;
  /// Puts an empty run on screen. Every new run after the first begins here.
  void start(InitialSettings settings);
  /// Swaps the run on screen with one that was set aside. Call after_jump() if the new one has a model.
  void exchange(InitialSettings& initial, Timeline& timeline);
  /// Call this when the timeline has jumped, or holds another run.
  void after_jump();
  /// Returns the clock to the speed and the pause that the run's settings ask for.
  void reset_playback();

  // Gestures. Undo takes back everything between the two calls at once.

  void begin_gesture() { gesture_ = Gesture::begun; }
  void end_gesture() { gesture_ = Gesture::none; }
  /// Call this once for each move or replacement of the run. Returns whether it continues a gesture.
  bool add_to_gesture();
  /// After a rewind, the rest of a gesture no longer follows its first part.
  void interrupt_gesture();

  /// A caller compares these with their earlier values to find out whether anything has happened.
  struct Counters {
    std::uint64_t changes = 0;  // counts every input, but not time passing in Session::tick()
    std::uint32_t jumps = 0;    // counts sudden changes of state: each seek, step or reset
  };
  const Counters& counters() const { return counters_; }
  void count_change() { ++counters_.changes; }
  void count_jump();

 private:
  enum class Gesture { none, begun, has_acted };

  const Sim* sim_;
  Controls builtin_controls_;
  PageSettings settings_;
  InitialSettings initial_;
  std::unique_ptr<EditorState> editor_;
  Timeline timeline_;
  Playback playback_;
  std::vector<const Control*> controls_;
  Gesture gesture_ = Gesture::none;
  Counters counters_;
};

}  // namespace microsims
