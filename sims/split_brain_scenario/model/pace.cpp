// How fast a run is shown.

#include "split_brain_scenario/model/model.hpp"

namespace microsims::split_brain {

namespace {

// The specified scene counts its ten seconds in real time, but another policy or a second try counts faster.
double specified_pace(const Outcome& outcome, const PastResults& past_results) {
  const bool is_default = outcome.has_policy(Promotion::timeout_only);
  if (outcome.journal.has_timed_out) return is_default ? 1.6 : 1.2;
  if (past_results[static_cast<std::size_t>(outcome.settings.promotion)]) return 5;
  return is_default ? 1 : 2.5;
}

}  // namespace

double SplitBrainScenario::time_scale() const {
  const Outcome outcome = this->outcome();
  if (outcome.is_syncing) return 0.4;
  if (outcome.awaits_writes) return specified_pace(outcome, past_results_);
  if (!outcome.is_split && !outcome.leaders.empty()) return 1.5;
  if (outcome.clients[0].fate == Fate::under_way || outcome.clients[1].fate == Fate::under_way)
    return 1.5;
  if (!protocol_.in_flight().empty() || outcome.fencer) return 2.5;
  // A countdown leaves time for another move, unless the reader has started it because there is none.
  return settings_.by_hand ? 7 : 5;
}

}  // namespace microsims::split_brain
