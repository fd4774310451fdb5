#pragma once
// The settings that each run of a page starts from. None is ever made as a move. There are
// three layers, of which the later ones win:
//
//                      1. the sim's   2. the author's              3. what it states
//   Simulation view    defaults       all settings
//   a task             defaults       the example, and whatever    Task::settings
//                                     can't affect its goal
//   a link             defaults       the example, unless the      its parameters
//                                     link has a run, or is from Share
//
// The author's *example* is the amounts and names in Story::authors_example. Whatever else a task or a link
// doesn't state, it expects at its default. read_url_settings() works out the first and
// the last row once, when the page opens, and for_task() the one between.

#include "stage/model/sim.hpp"
#include "stage/model/task.hpp"
#include "stage/session/initial_settings.hpp"

namespace microsims {

class PageSettings {
 public:
  /// `story_seed` is for the tasks that have no seed of their own.
  PageSettings(const Sim& sim, InitialSettings authors, std::uint32_t story_seed)
      : sim_(&sim), authors_(std::move(authors)), story_seed_(story_seed) {}

  /// What the Simulation view starts from, and Restore Defaults returns to.
  const InitialSettings& authors() const { return authors_; }
  InitialSettings for_task(const tasks::Task& task) const;
  /// The author's example as a query, such as "balance=1000&deposit=50&".
  std::string example() const;
  std::uint32_t story_seed() const { return story_seed_; }

 private:
  bool is_of_example(std::string_view id) const;

  const Sim* sim_;
  InitialSettings authors_;
  std::uint32_t story_seed_;
};

/// Whether both give the same seed, and the same value to each of the model's controls.
bool are_alike(const Sim& sim, const InitialSettings& one, const InitialSettings& other);

/// Whether the task starts from these settings for some author.
bool can_start(const Sim& sim, const InitialSettings& settings, const tasks::Task& task);

}  // namespace microsims
