// The status line of the Simulation view.

#include "paxos/model.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::paxos_sim {

StatusLine Paxos::status_line() const {
  const NodeId next = is_chosen(ann) || !protocol_.up(proposer_a) ? proposer_b : proposer_a;
  return {.news = moving() ? progress() : finding(),
          .control = protocol_.up(next) ? (next == proposer_a ? "propose-a" : "propose-b")
                                        : control_of(next)};
}

// What is happening while messages are in flight.
std::string Paxos::progress() const {
  if (is_livelocked()) return texts::news_livelock;
  if (seat_.is_duel && seat_.rejections == 0 && protocol_.chosen().empty()) return texts::news_duel;
  std::vector<NodeId> active;
  for (const NodeId node : proposer_ids) {
    const Phase phase = protocol_.proposer(node).phase;
    if (phase != Phase::idle && phase != Phase::succeeded) active.push_back(node);
  }
  if (active.empty()) return texts::news_in_flight;
  if (seat_.is_duel && protocol_.chosen().size() == 1)
    return fill(texts::news_already_chosen, {{"value", value_name(protocol_.chosen().front())}});
  if (active.size() > 1) return texts::news_competing;
  const protocol::Proposer& self = protocol_.proposer(active.front());
  const Text news = self.phase == Phase::preparing  ? texts::news_preparing
                    : self.phase == Phase::rejected ? texts::news_rejected
                    : self.value == self.wanted     ? texts::news_proposing
                                                    : texts::news_adopting;
  return fill(
      news,
      {{"node", name(active.front())}, {"ballot", self.ballot}, {"value", value_name(self.value)}});
}

// How things stand while nothing is in flight.
std::string Paxos::finding() const {
  const auto& chosen = protocol_.chosen();
  if (chosen.size() > 1) return seat_.violation ? texts::news_conflict : texts::news_forgotten;
  if (seat_.attempts.empty()) return texts::news_start;
  const std::string blocked = obstacle();
  if (chosen.empty()) {
    if (!blocked.empty()) return blocked;
    return holders_of(ann) + holders_of(ben) > 0 ? texts::news_not_chosen : texts::news_no_majority;
  }
  const NamedValues winner = {{"value", value_name(chosen.front())}};
  if (seat_.erased != 0 && holders_of(chosen.front()) < 2)
    return joined(fill(texts::news_erased, winner), blocked);
  if (seat_.has_backed_off) return joined(fill(texts::news_backed_off, winner), blocked);
  const Attempt& last = seat_.attempts.back();
  const bool was_adopted = last.has_adopted && last.fate == Attempt::Fate::chosen;
  return joined(fill(was_adopted ? texts::news_adopted : texts::news_chosen,
                     {{"node", name(last.proposer)}, {"value", value_name(chosen.front())}}),
                blocked);
}

// What the latest ballot is waiting for. Empty if it has ended.
std::string Paxos::obstacle() const {
  const Attempt& last = seat_.attempts.back();
  if (last.fate != Attempt::Fate::open) return {};
  Text reason = texts::news_stalled;
  if (protocol_.proposer(last.proposer).phase == Phase::idle) {
    reason = texts::news_abandoned;
  } else if (waiting_requests(last.proposer) != 0) {
    const bool explains_retry = protocol_.chosen().empty() && rejection_of(last.proposer);
    reason = explains_retry ? texts::duel_retried : texts::news_waiting;
  }
  return fill(reason, {{"node", name(last.proposer)}, {"ballot", last.ballot}});
}

}  // namespace microsims::paxos_sim
