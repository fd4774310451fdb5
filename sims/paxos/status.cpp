// The status line of the Simulation view.

#include <algorithm>

#include "paxos/model.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::paxos_sim {

StatusLine Paxos::status_line() const {
  if (seat_.attempts.empty() && seat_.last_move.kind == Move::Kind::none)
    return {.news = texts::news_start,
            .words = texts::advise_delivery,
            .control = deliver_control(proposer_a, acceptor_ids[0])};
  const NodeId next = is_chosen(ann) || !protocol_.up(proposer_a) ? proposer_b : proposer_a;
  return {.news = moving() ? progress() : joined(answer(), finding()),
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
  if (active.empty() && protocol_.chosen().size() > 1) return describe_choice();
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

// What the learner's last move did.
std::string Paxos::answer() const {
  const Move& move = seat_.last_move;
  Text words{};
  std::string reply;
  switch (move.kind) {
    case Move::Kind::none:
      return {};
    case Move::Kind::crash_or_restart:
      words = protocol_.up(move.node) ? texts::answer_restarted : texts::describe_down;
      break;
    case Move::Kind::erase:
      words = texts::answer_erased;
      break;
    case Move::Kind::deliver: {
      const int acceptor = static_cast<int>(move.node);
      const int proposer = static_cast<int>(move.sender);
      const Message* last = nullptr;
      for (const Message& each : record_.messages()) {
        if (std::min(each.from, each.to) == proposer && std::max(each.from, each.to) == acceptor)
          last = &each;
      }
      if (last && last->from == acceptor) reply = arrow_label(*last);
      words = reply.empty() ? texts::answer_lost : texts::answer_replied;
    }
  }
  return fill(words, {{"node", name(move.node)}, {"reply", reply}});
}

// How things stand while nothing is in flight.
std::string Paxos::finding() const {
  if (seat_.attempts.empty()) return texts::news_start;
  if (!protocol_.chosen().empty()) {
    // There is room for either the answer to a move or the obstacle.
    return joined(describe_choice(), seat_.last_move.kind == Move::Kind::none ? obstacle() : "");
  }
  if (std::string blocked = obstacle(); !blocked.empty()) return blocked;
  return holders_of(ann) + holders_of(ben) > 0 ? texts::news_not_chosen : texts::news_no_majority;
}

std::string Paxos::describe_choice() const {
  const auto& chosen = protocol_.chosen();
  if (chosen.size() > 1) {
    if (!seat_.violation) return texts::news_forgotten;
    return seat_.erased == 0 ? texts::news_conflict : texts::news_two_faults;
  }
  const Attempt& last = current_attempt();
  Text words = texts::news_chosen;
  const bool is_final =
      protocol_.options.adoption == protocol::Adoption::on && !seat_.violation && seat_.erased == 0;
  if (seat_.erased != 0 && holders_of(chosen.front()) < 2) {
    words = texts::news_erased;
  } else if (seat_.has_backed_off) {
    words = texts::news_backed_off;
  } else if (last.has_adopted && last.fate == Attempt::Fate::chosen) {
    words = texts::news_adopted;
  }
  return joined(fill(words, {{"node", name(last.proposer)}, {"value", value_name(chosen.front())}}),
                is_final ? texts::news_final : Text{});
}

// The latest ballot of the proposer whose request was just delivered, or else the latest of all.
const Attempt& Paxos::current_attempt() const {
  const Move& move = seat_.last_move;
  const Attempt* current = &seat_.attempts.back();
  for (const Attempt& each : seat_.attempts) {
    if (move.kind == Move::Kind::deliver && each.proposer == move.sender) current = &each;
  }
  return *current;
}

// What that ballot is waiting for. Empty if it has ended.
std::string Paxos::obstacle() const {
  const Attempt& last = current_attempt();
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
