// How fast a run is shown.

#include "split_brain_scenario/model/model.hpp"
#include "split_brain_scenario/model/timing.hpp"

namespace microsims::split_brain {

bool SplitBrainScenario::is_specified_scene() const {
  return settings_.promotion == Promotion::timeout_only && has_specified_write_to_come();
}

double SplitBrainScenario::time_scale() const {
  if (is_syncing()) return 0.4;
  if (is_specified_scene() && specified_partitions_ == 1 && !run_.journal.has_timed_out) return 1;
  const bool is_new_leader =
      protocol_.elected() && protocol_.now() <= protocol_.elected_at() + pause_after_election;
  const bool is_only_waiting =
      protocol_.in_flight().empty() && !protocol_.fencing() && !is_new_leader;
  if (is_only_waiting) return 7;
  if (is_specified_scene()) return 1.6;
  return protocol_.split() ? 2.5 : 2;
}

}  // namespace microsims::split_brain
