// Names and descriptions, for the scene, the Messages tab and screen readers.

#include "stage/model/words.hpp"

#include "paxos/duels.hpp"
#include "paxos/model.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::paxos_sim {

std::string Paxos::short_name(NodeId node) {
  if (node >= acceptor_ids[0]) return phrase({node - acceptor_ids[0] + 1});
  return node == proposer_a ? texts::letter_a : texts::letter_b;
}

std::string Paxos::name(NodeId node) {
  return fill(node < acceptor_ids[0] ? texts::proposer : texts::acceptor,
              {{"name", short_name(node)}});
}

const Message* Paxos::rejection_of(NodeId proposer) const {
  if (protocol_.proposer(proposer).phase != Phase::preparing) return nullptr;
  protocol::Ballot previous = 0;
  for (const Attempt& attempt : seat_.attempts) {
    if (attempt.proposer == proposer && attempt.ballot != protocol_.proposer(proposer).ballot)
      previous = attempt.ballot;
  }
  for (auto each = record_.messages().rbegin(); each != record_.messages().rend(); ++each) {
    if (each->to != static_cast<int>(proposer) || each->fate != Delivery::arrived) continue;
    const protocol::Message* reply = contents_of(*each);
    const bool is_rejection = reply && reply->kind == protocol::Message::Kind::reject;
    return is_rejection && reply->ballot == previous ? &*each : nullptr;
  }
  return nullptr;
}

std::string Paxos::status_of(NodeId proposer) const {
  if (!protocol_.up(proposer)) return texts::is_down;
  const protocol::Proposer& self = protocol_.proposer(proposer);
  const bool is_waiting = self.phase != Phase::idle && self.phase != Phase::succeeded;
  if (is_waiting && !moving() && waiting_requests(proposer) == 0) return texts::is_stalled;
  if (const Message* rejection = rejection_of(proposer))
    return fill(texts::history_rejected, {{"ballot", contents_of(*rejection)->ballot}});
  const Text statuses[] = {texts::is_idle, texts::is_preparing,
                           self.value == self.wanted ? texts::is_proposing : texts::is_adopting,
                           texts::has_succeeded, texts::is_backing_off};
  return fill(statuses[static_cast<int>(self.phase)],
              {{"value", value_name(self.has_proposed() ? self.value : self.wanted)}});
}

std::vector<Lane> Paxos::lanes() const {
  std::vector<Lane> all;
  for (NodeId node = 0; node < protocol::Cluster::size; ++node) all.push_back({name(node)});
  return all;
}

std::vector<MessageKind> Paxos::message_kinds() const {
  return {{"prepare", texts::prepare, MarkKind::read},
          {"promise", texts::promise, MarkKind::read},
          {"accept", texts::accept, MarkKind::act},
          {"accepted", texts::accepted, MarkKind::settled},
          {"reject", texts::reject, MarkKind::lost}};
}

std::string Paxos::label_of(const Message& message) const {
  const Text kind = message_kinds()[message.kind].label;
  const protocol::Message* contents = contents_of(message);
  if (!contents) return kind;
  const bool shows_value =
      contents->proposal.exists() && contents->kind != protocol::Message::Kind::accepted;
  return fill(!shows_value                                         ? texts::label
              : contents->kind == protocol::Message::Kind::promise ? texts::label_with_report
                                                                   : texts::label_with_value,
              {{"kind", kind},
               {"ballot", contents->ballot},
               {"value", value_name(contents->proposal.value)}});
}

std::string Paxos::arrow_label(const Message& message) const {
  const protocol::Message* contents = contents_of(message);
  if (!contents || contents->kind != protocol::Message::Kind::promise ||
      !contents->proposal.exists())
    return label_of(message);
  return fill(texts::arrow_report, {{"kind", texts::promise},
                                    {"ballot", contents->ballot},
                                    {"value", value_name(contents->proposal.value)},
                                    {"other", contents->proposal.ballot}});
}

std::string Paxos::payload_text(const Message& message) const {
  using Kind = protocol::Message::Kind;
  const protocol::Message* contents = contents_of(message);
  if (!contents) return {};
  const Text words = contents->kind == Kind::reject    ? texts::payload_reject
                     : !contents->proposal.exists()    ? texts::payload_ballot
                     : contents->kind == Kind::promise ? texts::payload_report
                                                       : texts::payload_value;
  return fill(words, {{"ballot", contents->ballot},
                      {"value", value_name(contents->proposal.value)},
                      {"other", std::max(contents->promised, contents->proposal.ballot)}});
}

std::string Paxos::describe() const {
  std::vector<std::string> names;
  for (const protocol::Value value : protocol_.chosen()) names.emplace_back(value_name(value));
  if (names.empty()) names.emplace_back(texts::nobody_yet);
  std::string text = fill(texts::describe_chosen, {{"values", list_of(names)}});
  for (const NodeId node : proposer_ids) {
    text = joined(
        text, fill(texts::describe_proposer, {{"node", name(node)}, {"status", status_of(node)}}));
  }
  for (const NodeId node : acceptor_ids) {
    const auto& [promised, accepted] = protocol_.acceptor(node);
    const Text words = accepted.exists() ? texts::describe_accepted
                       : promised != 0   ? texts::describe_promised
                                         : texts::describe_empty;
    text = joined(text, fill(words, {{"node", name(node)},
                                     {"promised", promised},
                                     {"value", value_name(accepted.value)},
                                     {"ballot", accepted.ballot}}));
    if (!protocol_.up(node))
      text = joined(text, fill(texts::describe_down, {{"node", name(node)}}));
  }
  return text;
}

std::string Paxos::describe_experiments() const {
  return duel_finding(*this);
}

}  // namespace microsims::paxos_sim
