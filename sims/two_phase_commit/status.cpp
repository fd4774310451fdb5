// The status line of the Simulation view, and the pace of playback.

#include <algorithm>
#include <cstdlib>

#include "two_phase_commit/model.hpp"

namespace microsims::two_phase_commit_sim {

std::string TwoPhaseCommit::owners_of(const std::vector<NodeId>& shards) const {
  std::vector<std::string> owners;
  for (const NodeId shard : shards) owners.emplace_back(owner(shard));
  return list_of(owners);
}

std::string TwoPhaseCommit::describe() const {
  return phrase(
      {NodesModelBase::describe(), " ", fill(texts::sum_is, {{"sum", dollars(money().sum)}})});
}

// Speeds through timeouts, and slows down after the commit point so that the user has time to act.
double TwoPhaseCommit::time_scale() const {
  if (is_by_hand()) return 2;
  if (up(coordinator) && node(coordinator).notified_one) return 0.55;
  const auto& messages = record_.messages();
  const bool in_flight = std::any_of(messages.rbegin(), messages.rend(),
                                     [](const Message& message) { return message.is_in_flight(); });
  return in_flight ? 0.8 : 2.5;
}

// How the latest transfer ended, or why it can't end. Empty before the first one.
std::string TwoPhaseCommit::finding() const {
  const CommitNode& self = node(coordinator);
  const auto blocked = shards_in(Phase::blocked), alone = shards_in(Phase::alone);
  const auto committed = shards_in(Phase::committed);
  if (!blocked.empty()) {
    if (std::none_of(blocked.begin(), blocked.end(), [this](NodeId shard) { return up(shard); })) {
      return fill(
          texts::blocked_and_down,
          {{"owners", owners_of(blocked)}, {"count", blocked.size()}, {"shards", names(blocked)}});
    }
    const bool one_knows =
        !asks_peers_ && (!committed.empty() || !shards_in(Phase::aborted).empty());
    return fill(one_knows ? texts::do_not_ask : texts::must_wait,
                {{"owners", owners_of(blocked)}, {"count", blocked.size()}});
  }
  if (self.is_partial) {
    int missing = 0;
    for (const NodeId shard : alone) missing += change(shard);
    return fill(missing > 0 ? texts::half_done : texts::half_too_much,
                {{"owners", owners_of(alone)}, {"amount", dollars(std::abs(missing))}});
  }
  if (!alone.empty()) return fill(texts::no_harm, {{"shards", names(alone)}});
  if (committed.size() == size() - 1) {
    return self.has_blocked ? texts::waiting_paid : texts::all_together;
  }
  if (self.phase != Phase::aborted) return {};
  return self.was_refused ? texts::one_is_enough : texts::yes_was_missing;
}

Text TwoPhaseCommit::progress() const {
  const CommitNode& self = node(coordinator);
  if (!up(coordinator)) return texts::hear_nothing;
  if (self.phase == Phase::asking) return texts::asks_first;
  if (self.phase != Phase::committed) return texts::tells_abort;
  return self.has_blocked ? texts::repeats_commit : texts::tells_commit;
}

StatusLine TwoPhaseCommit::status_line() const {
  if (!moment().empty()) return {.news = texts::decided, .control = node_control_id(coordinator)};
  if (moving()) return {.news = progress()};
  StatusLine status{.news = finding(), .control = "begin"};
  Text obstacle{};
  for (NodeId id = size(); id-- > 0;) {
    if (up(id)) continue;
    status.control = node_control_id(id);
    if (node(coordinator).awaited.contains(id)) obstacle = texts::awaits_restart;
  }
  if (!up(coordinator)) obstacle = texts::is_down_now;
  if (!status.news.empty() && !obstacle.empty() && shards_in(Phase::blocked).empty())
    append(status.news, {" ", obstacle});
  if (!status.news.empty()) return status;
  if (node(coordinator).phase != Phase::idle) {
    status.news = node(coordinator).phase == Phase::asking ? progress() : texts::not_all_know;
    return status;
  }
  std::vector<NodeId> paid;
  for (NodeId shard = 2; shard < size(); ++shard) paid.push_back(shard);
  status.news = fill(paid.size() == 1 ? texts::wants_to_pay : texts::wants_to_pay_each,
                     {{"payer", owner(1)},
                      {"amount", dollars(payment)},
                      {"owners", owners_of(paid)},
                      {"count", size() - 1}});
  return status;
}

}  // namespace microsims::two_phase_commit_sim
