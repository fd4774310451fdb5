// How fast a run is shown.

#include <algorithm>

#include "split_brain_scenario/model/timing.hpp"

namespace microsims::split_brain {

bool SplitBrainScenario::is_specified_scene() const {
  return settings_.promotion == Promotion::timeout_only && has_specified_write_to_come();
}

// With no message in flight, what passes is a timeout, during which the reader may act.
bool SplitBrainScenario::is_playing_run() const {
  return protocol_.in_flight().empty();
}

double SplitBrainScenario::time_scale() const {
  if (is_syncing()) return 0.4;
  if (awaits_calls()) return 1.2;  // each vote matters
  const auto lasting_at_most = [this](double wait) {
    return std::max(settings_.timeout / wait, 1.0);
  };
  const bool is_first_scene = is_specified_scene() && specified_partitions_ == 1;
  // Even a later wait leaves the time to write before the timeout.
  if (is_specified_scene() && !run_.journal.has_timed_out)
    return lasting_at_most(is_first_scene ? 10 : 2.9);
  const bool is_new_leader =
      protocol_.elected() && protocol_.now() <= protocol_.elected_at() + pause_after_election;
  const bool is_only_waiting =
      protocol_.in_flight().empty() && !protocol_.fencing() && !is_new_leader;
  if (is_only_waiting) return std::clamp(0.7 * settings_.timeout, 7.0, 15.0);
  if (is_first_scene) return 1.6;
  return protocol_.split() ? 3.2 : 2;
}

}  // namespace microsims::split_brain
