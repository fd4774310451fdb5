// The messages in flight in a small cluster, and the faults that can be injected into them.

#include <algorithm>

#include "gossip_protocol_spread/model/model.hpp"

namespace microsims::gossip_sim {

using namespace distributed::gossip;

namespace {

constexpr Milliseconds duplicate_lag = 150ms;

}  // namespace

std::vector<MessageKind> GossipProtocolSpread::message_kinds() const {
  return {{"news", texts::news, MarkKind::write},
          {"question", texts::question, MarkKind::read},
          {"answer", texts::answer, MarkKind::act},
          {"probe", texts::probe, MarkKind::heal}};
}

InFlight& GossipProtocolSpread::send(std::uint32_t from, std::uint32_t to, Kind kind,
                                     Milliseconds leaves, Milliseconds takes) {
  const Message message{.from = static_cast<int>(from),
                        .to = static_cast<int>(to),
                        .kind = kind,
                        .sent = leaves,
                        .due = leaves + takes};
  return outcome_.in_flight.emplace_back(InFlight{message, outcome_.spread.round()});
}

// Schedules a message for each contact of the round that has just started.
void GossipProtocolSpread::send_round(Milliseconds at) {
  const auto knew = [&](std::uint32_t node) {
    return outcome_.spread.status(node) == NodeStatus::spread;
  };
  const auto& contacts = outcome_.spread.contacts();
  for (std::size_t i = 0; i < contacts.size(); ++i) {
    const Contact& contact = contacts[i];
    const bool pushes = settings().exchange != Exchange::pull && knew(contact.from);
    InFlight& sent = send(contact.from, contact.to, pushes ? news_message : question_message,
                          at + departure_of(i), request_latency);
    sent.lost = contact.lost;
    sent.contact = i;
    if (settings().exchange != Exchange::push)
      sent.reply = knew(contact.to) ? news_message : answer_message;
  }
}

// Sends and delivers the messages that are due.
void GossipProtocolSpread::move_messages(Milliseconds at) {
  // Iterate by index, because replies are appended along the way.
  for (std::size_t i = 0; i < outcome_.in_flight.size(); ++i) {
    Message& leaving = outcome_.in_flight[i].message;
    if (!leaving.number && leaving.sent <= at) leaving.number = record_.send(leaving);
    const auto [message, round, contact, reply, is_doomed] = outcome_.in_flight[i];
    if (!message.number || message.due > at) continue;
    const auto from = static_cast<std::uint32_t>(message.from);
    const auto to = static_cast<std::uint32_t>(message.to);
    const bool lost = is_doomed || outcome_.crash_of(to);
    record_.end(message.number, lost ? Delivery::lost : Delivery::arrived, message.due);
    if (lost) continue;
    if (message.kind == news_message && !contact &&
        outcome_.spread.status(to) == NodeStatus::unknown) {
      outcome_.spread.inform(to);
      hear(to, from, outcome_.clock);
      list_arrivals();
    }
    if (!reply) continue;
    const bool knows =
        contact ? reply == news_message : outcome_.spread.status(to) == NodeStatus::spread;
    InFlight& back = send(to, from, knows ? news_message : answer_message, at, reply_latency);
    back.round = round;
    back.contact = contact;
  }
  std::erase_if(outcome_.in_flight,
                [at](const InFlight& one) { return one.message.number && one.message.due <= at; });
}

void GossipProtocolSpread::end_messages() {
  record_.end_all(Delivery::dropped, now());
  outcome_.in_flight.clear();
  outcome_.waiting_since.reset();
}

std::size_t GossipProtocolSpread::index_of(const Message& message) const {
  std::size_t i = 0;
  while (outcome_.in_flight[i].message.number != message.number) ++i;
  return i;
}

std::optional<std::string> GossipProtocolSpread::why_fault_not_allowed(const Message& message,
                                                                       Fault) const {
  const InFlight& one = outcome_.in_flight[index_of(message)];
  if (message.kind == ping_message) return texts::asks_the_dead;
  if (one.lost) return texts::lost_anyway;
  if (settings().is_flood) return texts::cut_instead;
  if (one.contact && one.round != outcome_.spread.round()) return texts::round_is_over;
  return std::nullopt;
}

void GossipProtocolSpread::inject_fault(const Message& message, Fault fault) {
  const std::size_t place = index_of(message);
  InFlight& one = outcome_.in_flight[place];
  if (fault == Fault::duplicate) {
    InFlight copy = one;
    copy.contact.reset();
    copy.message.sent = now();
    copy.message.due += duplicate_lag;
    copy.message.copy_of = message.number;
    copy.message.number = 0;
    copy.message.number = record_.send(copy.message);
    outcome_.in_flight.push_back(copy);
    return;
  }
  // Losing an answer, which carries no news, doesn't undo its contact.
  const bool undoes_contact = message.kind != answer_message && one.contact;
  const std::size_t contact = one.contact.value_or(0);
  if (fault == Fault::delay) {
    one.contact.reset();
    one.message.due += settings().round_time();
    record_.postpone(message.number, one.message.due);
  } else {
    record_.end(message.number, Delivery::dropped, now());
    outcome_.in_flight.erase(outcome_.in_flight.begin() + static_cast<std::ptrdiff_t>(place));
    outcome_.drops_used += outcome_.is_waiting();
    if (outcome_.drops_left() == 0) release_messages();
  }
  if (undoes_contact) undo_contact(contact);
}

void GossipProtocolSpread::undo_contact(std::size_t contact) {
  if (!outcome_.spread.lose_contact(contact)) return;
  // The receiver may still hear the news from another peer.
  const Contact& lost = outcome_.spread.contacts()[contact];
  if (lost.news == News::none) return;
  const std::uint32_t receiver = lost.news == News::to_caller ? lost.from : lost.to;
  if (!outcome_.is_waiting() || !outcome_.knows(receiver)) outcome_.nodes[receiver].heard_round = 0;
  list_arrivals();
}

}  // namespace microsims::gossip_sim
