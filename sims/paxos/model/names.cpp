// The names of the nodes and their messages.

#include <algorithm>

#include "paxos/model/model.hpp"

namespace microsims::paxos_sim {

std::string Paxos::short_name(NodeId node) {
  if (node >= acceptor_ids[0]) return phrase({node - acceptor_ids[0] + 1});
  return node == proposer_a ? texts::letter_a : texts::letter_b;
}

std::string Paxos::name(NodeId node) {
  return fill(node < acceptor_ids[0] ? texts::proposer : texts::acceptor,
              {{"name", short_name(node)}});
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

}  // namespace microsims::paxos_sim
