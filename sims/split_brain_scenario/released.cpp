// What only the links and embeds of earlier releases need.

#include "split_brain_scenario/model/model.hpp"

namespace microsims::split_brain {

// Sim::defaults turns the retries on. Only stored links have trials.
void SplitBrainScenario::declare_released_options() {
  const auto restart = [this] { start_over_if_begun(); };
  controls_.toggle("retry-writes", texts::retry_writes, settings_.has_retries)
      .shown(Shown::never)
      .on_change(restart);
  controls_.toggle("replay-cuts", texts::replay_cuts, settings_.has_trials)
      .shown(Shown::never)
      .on_change(restart);
}

}  // namespace microsims::split_brain
