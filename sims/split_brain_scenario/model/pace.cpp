// How fast a run is shown.

#include <algorithm>

#include "split_brain_scenario/model/timing.hpp"

namespace microsims::split_brain {

// The second goal is about comparing policies, so none of them makes the reader wait there.
bool SplitBrainScenario::is_specified_scene() const {
  return goal() != Goal::prevent && settings_.promotion == Promotion::timeout_only &&
         has_specified_write_to_come();
}

double SplitBrainScenario::time_scale() const {
  if (is_syncing()) return 0.4;
  const auto lasting_at_most = [this](double wait) {
    return std::max(settings_.timeout / wait, 1.0);
  };
  const bool is_first_scene = is_specified_scene() && specified_partitions_ == 1;
  if (is_specified_scene() && !run_.journal.has_timed_out) {
    if (is_first_scene) return lasting_at_most(10);
    if (goal() == Goal::split)
      return lasting_at_most(2.9);  // its hint is to write before the timeout
  }
  const bool is_new_leader =
      protocol_.elected() && protocol_.now() <= protocol_.elected_at() + pause_after_election;
  const bool is_only_waiting =
      protocol_.in_flight().empty() && !protocol_.fencing() && !is_new_leader;
  if (is_only_waiting) return std::clamp(0.7 * settings_.timeout, 7.0, 15.0);
  if (is_first_scene) return 1.6;
  return protocol_.split() ? 3.2 : 2;
}

}  // namespace microsims::split_brain
