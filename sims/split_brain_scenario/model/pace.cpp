// How fast a run is shown.

#include "split_brain_scenario/model/model.hpp"

namespace microsims::split_brain {

namespace {

// The specified episode counts its ten seconds in real time, but another policy or a second try counts faster.
double automatic_pace(const Outcome& outcome) {
  const bool is_specified = outcome.has_policy(Promotion::timeout_only);
  if (outcome.has_timed_out()) return is_specified ? 1.6 : 1.2;
  if (outcome.past_result(outcome.settings.promotion)) return 5;
  return is_specified ? 1 : 2.5;
}

// A user who sends the writes never waits more than three seconds for the next move.
double pace_by_hand(const Outcome& outcome, const LogCluster& cluster) {
  if (outcome.clients[0].fate == Fate::under_way || outcome.clients[1].fate == Fate::under_way)
    return outcome.has_policy(Promotion::majority) ? 1.5 : 0.8;
  if (outcome.is_decided) return 3;
  if (outcome.has_timed_out()) return cluster.quiet() && !outcome.fencer ? 6 : 2;
  if (outcome.settings.nodes() > 3) return 7;
  return outcome.has_policy(Promotion::timeout_only) ? 4 : 6;
}

// A countdown leaves time for another move, and so does a leader that is about to step down.
double live_pace(const Outcome& outcome, const LogCluster& cluster) {
  if (outcome.clients[0].fate == Fate::under_way || outcome.clients[1].fate == Fate::under_way)
    return 1.5;
  if (outcome.is_decided) return cluster.quiet() ? 5 : 2;
  if (!outcome.journal.is_custom) return automatic_pace(outcome);
  return cluster.quiet() && !outcome.fencer ? 3.5 : 2;
}

}  // namespace

double SplitBrainScenario::time_scale() const {
  const Outcome outcome = this->outcome();
  if (outcome.is_syncing) return 0.4;
  if (!outcome.is_split) {
    if (outcome.leaders.empty() && protocol_.quiet()) return 5;
    return outcome.is_retrying || journal_.is_live ? 1.5 : 1;
  }
  if (journal_.is_live) return live_pace(outcome, protocol_);
  if (journal_.is_trial) return protocol_.quiet() || outcome.have_replies_arrived ? 5 : 2;
  return settings_.writes_by_hand() ? pace_by_hand(outcome, protocol_) : automatic_pace(outcome);
}

}  // namespace microsims::split_brain
