#include "split_brain_scenario/view/labels.hpp"

namespace microsims::split_brain {

namespace {

std::string about_reach(Text words, NodeId node, const Outcome& outcome) {
  return fill(words,
              {{"count", outcome.nodes[node].reaches.size()}, {"nodes", outcome.nodes.size()}});
}

Reason share_of(NodeId node, const Outcome& outcome) {
  if (outcome.nodes[node].lacks_majority)
    return {about_reach(texts::why_minority, node, outcome), Tone::bad};
  return {about_reach(texts::why_majority, node, outcome), Tone::good};
}

Reason reason_under_majority(NodeId node, const Outcome& outcome) {
  const NodeState& state = outcome.nodes[node];
  if (state.leads()) return share_of(node, outcome);
  const bool is_home = node == 0 || node == outcome.clients[1].target;
  if (!is_home || state.leader) return {};
  if (state.lacks_majority) return share_of(node, outcome);
  return {outcome.election == Election::none ? texts::why_not_elected : Text{}, Tone::bad};
}

Reason reason_for_loss(NodeId node, const Outcome& outcome) {
  const ClientState& client = outcome.clients[node == 0 ? 0 : 1];
  if (client.lost == 0 || client.write->at != node) return {};
  if (outcome.journal.resolution == Resolution::manual) return {};
  if (!outcome.is_resolved()) return {texts::why_rolled_back, Tone::bad};
  return {fill(texts::why_discarded, {{"count", client.lost_writes}}), Tone::bad};
}

Reason reason_for_leader(NodeId node, const Outcome& outcome, Wording wording) {
  const bool is_bully = outcome.has_policy(Promotion::bully);
  const bool is_newest = outcome.journal.elected == node;
  if (is_newest && (is_bully || wording == Wording::specified)) return {texts::elected_new_leader};
  if (outcome.has_policy(Promotion::fencing)) return {};  // the fenced nodes name it
  if (wording == Wording::story && outcome.nodes[node].term > 1) return {texts::why_took_over};
  if (outcome.leaders.size() != 2) return {};
  for (const NodeId other : outcome.nodes[node].reaches) {
    if (outcome.has_heartbeat(node, other) && outcome.nodes[other].leader != node)
      return {fill(texts::why_ignored, {{"node", node_name(other)}})};
  }
  return {texts::why_still_leads};
}

Reason reason_while_split(NodeId node, const Outcome& outcome, Wording wording) {
  const NodeState& state = outcome.nodes[node];
  if (!state.is_up())
    return {fill(texts::why_fenced, {{"node", node_name(state.fencer.value_or(0))}}), Tone::bad};
  if (outcome.has_policy(Promotion::majority)) return reason_under_majority(node, outcome);
  if (state.leads()) return reason_for_leader(node, outcome, wording);
  // Among five nodes, it isn't obvious why a replica that lost Node 1 doesn't take over.
  if (wording == Wording::specified || outcome.nodes.size() == 3) return {};
  if (!state.leader || outcome.are_linked(0, node)) return {};
  return {fill(texts::why_follows, {{"node", node_name(*state.leader)}}), Tone::good};
}

}  // namespace

Reason reason_for(NodeId node, const Outcome& outcome, Wording wording) {
  // The story has moved on to the writes.
  if (wording == Wording::story && outcome.has_diverged) return {};
  if (outcome.nodes[node].has_rolled_back) return {texts::why_rolled_back, Tone::bad};
  return outcome.is_split ? reason_while_split(node, outcome, wording)
                          : reason_for_loss(node, outcome);
}

Reason standing_of(NodeId rival, const Outcome& outcome) {
  const NodeState& state = outcome.nodes[rival];
  if (state.leads() && state.lacks_majority) return {texts::why_cannot_commit, Tone::bad};
  if (state.leads()) return share_of(rival, outcome);
  if (outcome.refusal && outcome.refusal->has_deposed && outcome.refusal->rival == rival)
    return {texts::why_stepped_down, Tone::bad};
  if (!outcome.vote || outcome.vote->candidate != rival)
    return {about_reach(texts::why_reaches, rival, outcome)};
  return {fill(texts::why_votes, {{"count", outcome.vote->supporters.size()},
                                  {"needed", outcome.nodes.size() / 2 + 1}}),
          outcome.vote->has_failed ? Tone::bad : Tone::plain};
}

Reason audit_of(const Outcome& outcome) {
  if (outcome.surplus == 0) return {texts::is_correct, Tone::good};
  // Whoever merged the writes by hand will want another try.
  if (outcome.journal.resolution == Resolution::manual) return {texts::is_wrong, Tone::bad};
  return {fill(texts::should_be, {{"balance", money(outcome.correct_balance)}}), Tone::bad};
}

}  // namespace microsims::split_brain
