// The elections that the reader calls while the timers are held, and who refuses whom.

#include "split_brain_scenario/model/model.hpp"

namespace microsims::split_brain {

void SplitBrainScenario::declare_votes() {
  for (const NodeId node : {0U, 1U}) {
    const std::string label = fill(texts::node_asks, {{"node", node_name(node)}});
    Control& ask =
        controls_.button(texts::ask_ids[node], label, [this, node] { ask_for_votes(node); });
    allow_unless(ask.shown(Shown::in_scene), [this, node] { return why_not_ask(node); });
  }
}

bool SplitBrainScenario::awaits_calls() const {
  return settings_.promotion == Promotion::majority && settings_.by_hand && protocol_.split() &&
         !run_.is_timer_started;
}

Text SplitBrainScenario::why_not_ask(NodeId node) const {
  if (!awaits_calls()) return texts::votes_follow_timeouts;
  if (protocol_.leader_of(node)) return texts::has_a_leader;
  return protocol_.electing() ? texts::wait_for_votes : Text{};
}

void SplitBrainScenario::ask_for_votes(NodeId node) {
  age_writes();
  const MessageNumber latest = record_.messages().empty() ? 0 : record_.messages().back().number;
  act([this, node, latest] {
    run_.call = Call{.candidate = node, .after = latest};
    run_.stale_leader_refusal.reset();
    run_.journal.has_timed_out = true;
    protocol_.time_out(node);
  });
}

void SplitBrainScenario::note_vote() {
  if (!run_.call || !run_.call->is_open || protocol_.electing()) return;
  run_.call->is_open = false;
  if (protocol_.role(run_.call->candidate) != Role::leader)
    mark_node(MarkKind::lost, "not-elected", texts::was_not_elected, run_.call->candidate);
}

// A leader that has stepped down out of its successor's reach has heard of it from a follower.
void SplitBrainScenario::note_refusal_of(NodeId stale_leader) {
  if (!awaits_calls() || protocol_.leader_of(stale_leader)) return;
  for (const NodeId voter : reach_of(stale_leader)) {
    if (const std::optional<NodeId> leader = protocol_.leader_of(voter))
      run_.stale_leader_refusal = Refusal{voter, stale_leader, *leader, true};
  }
}

void SplitBrainScenario::add_vote(Outcome& outcome) const {
  if (!awaits_calls()) return;
  outcome.refusal = run_.stale_leader_refusal;
  if (!run_.call) return;
  const NodeId candidate = run_.call->candidate;
  const bool leads = protocol_.role(candidate) == Role::leader;
  Vote vote{.candidate = candidate,
            .is_open = run_.call->is_open,
            .has_failed = !run_.call->is_open && !leads,
            .supporters = {candidate}};
  for (const Message& message : record_.messages()) {
    if (message.number <= run_.call->after) continue;
    const auto kind = static_cast<LogClusterMessage::Kind>(message.kind);
    const bool is_for_candidate = message.to == lane_of_node(candidate);
    if (kind == LogClusterMessage::Kind::vote && is_for_candidate &&
        message.fate == Delivery::arrived)
      vote.supporters.push_back(node_of_lane(message.from));
    if (kind != LogClusterMessage::Kind::request_vote || message.fate != Delivery::refused)
      continue;
    const NodeId voter = node_of_lane(message.to);
    const std::optional<NodeId> leader = protocol_.leader_of(voter);
    if (leader && !leads) outcome.refusal = Refusal{voter, candidate, *leader};
  }
  outcome.vote = std::move(vote);
}

}  // namespace microsims::split_brain
