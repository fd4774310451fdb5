// The learner's moves in a transfer by hand, and what a shard can find out from the others.

#include "two_phase_commit/model.hpp"

namespace microsims::two_phase_commit_sim {

void TwoPhaseCommit::declare_moves_by_hand() {
  constexpr NodeId most_shards = 5;
  for (NodeId shard = 1; shard <= most_shards; ++shard) {
    const auto deliver = [this, shard] {
      const Kind kind = *next_message(shard);
      if (node(coordinator).transaction == 0) begin_transaction(true);
      nodes_[coordinator].waiting.erase(shard);
      send(coordinator, shard, {kind, node(coordinator).transaction});
    };
    controls_
        .button(phrase({"deliver-", shard}), fill(texts::deliver, {{"number", shard}}), deliver)
        .when([this, shard] { return next_message(shard).has_value(); }, texts::nothing_waits)
        .place = ControlPlace::picture;
  }
  controls_.button("time-out", texts::time_out, [this] { expire_timers(); })
      .when([this] { return is_by_hand(); },
            [this] {
              return node(coordinator).transaction == 0 ? texts::no_timer : texts::not_by_hand;
            });
}

std::optional<CommitMessage::Kind> TwoPhaseCommit::next_message(NodeId shard) const {
  if (shard >= size() || !up(coordinator)) return std::nullopt;
  const CommitNode& self = node(coordinator);
  if (self.transaction == 0) return Kind::prepare;
  const auto found = self.waiting.find(shard);
  return found == self.waiting.end() ? std::nullopt : std::optional{found->second};
}

void TwoPhaseCommit::expire_timers() {
  nodes_[coordinator].had_timers = up(coordinator) && !node(coordinator).awaited.empty();
  if (up(coordinator)) {
    node(coordinator).phase == Phase::asking ? decide(Phase::aborted, texts::answer_missing)
                                             : notify_from(1);
  }
  for (NodeId shard = 1; shard < size(); ++shard) {
    if (!up(shard) || !is_locked(shard)) continue;
    nodes_[coordinator].had_timers = true;
    time_out(shard);
  }
}

bool TwoPhaseCommit::learn_from_peers(NodeId id) {
  const int transaction = node(id).transaction;
  nodes_[id].has_asked = true;
  nodes_[id].asked_at = now();
  for (NodeId peer = 1; peer < size(); ++peer) {
    if (peer == id || !up(peer)) continue;
    CommitNode& other = nodes_[peer];
    // A shard that hasn't voted is free to abort, and then nobody can commit.
    if (other.transaction < transaction)
      other = {Phase::aborted, transaction, false, other.commits};
    const bool knows = other.transaction == transaction &&
                       (other.phase == Phase::committed || other.phase == Phase::aborted);
    if (!knows) continue;
    nodes_[id].phase = other.phase;
    nodes_[id].learned_from = peer;
    nodes_[id].commits += other.phase == Phase::committed;
    mark(MarkKind::act, "learned",
         fill(texts::shard_learned, {{"shard", name(id)}, {"peer", name(peer)}}),
         static_cast<int>(id));
    check_for_partial_commit();
    return true;
  }
  return false;
}

}  // namespace microsims::two_phase_commit_sim
