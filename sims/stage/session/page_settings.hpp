#pragma once
// The author's settings, which come from the URL, and those of the run on screen. The two differ in a
// task, and once the learner has changed a setting.

#include <optional>

#include "stage/session/initial_settings.hpp"

namespace microsims {

class PageSettings {
 public:
  /// `builtin_controls` must outlive this.
  PageSettings(std::uint32_t seed, const Controls& builtin_controls)
      : builtin_controls_(&builtin_controls), current_{seed} {}

  /// What the run on screen started from.
  const InitialSettings& current() const { return current_; }
  /// What the page loaded with.
  const InitialSettings& loaded() const { return loaded_ ? *loaded_ : current_; }
  /// The author's settings for the Simulation view.
  InitialSettings for_simulation() const;
  /// A task's own values, such as "n=5&w=2", and its seed, or 0 for story_seed().
  InitialSettings for_task(std::string_view values, std::uint32_t seed) const;
  /// The seed of a task that has none of its own.
  std::uint32_t story_seed() const { return story_seed_.value_or(loaded().seed); }
  bool has_story_seed() const { return story_seed_.has_value(); }
  /// If not, current(), loaded() and for_simulation() are all the same.
  bool may_differ() const { return loaded_ || are_of_task_; }
  /// Keeps only the values of built-in controls, such as the speed.
  InitialSettings without_model_values(InitialSettings settings) const;

  /// Changes current(), and keeps loaded().
  void use(InitialSettings settings);
  /// Makes current() count as loaded.
  void adopt_current() { loaded_.reset(); }

  // While the page loads.

  InitialSettings& edit() { return current_; }
  /// Changes the Simulation view's seed. Tasks keep the previous one.
  void set_simulation_seed(std::uint32_t seed);
  /// A link to a task spells out that task's settings, which the Simulation view must not inherit.
  void set_are_of_task(bool are_of_task) { are_of_task_ = are_of_task; }

 private:
  const Controls* builtin_controls_;
  InitialSettings current_;
  std::optional<InitialSettings> loaded_;    // only while they differ from current_
  std::optional<std::uint32_t> story_seed_;  // only if it differs from the Simulation view's
  bool are_of_task_ = false;
};

}  // namespace microsims
