// The messages in flight in a small cluster, and the faults that can be injected into them.

#include <algorithm>
#include <cmath>

#include "gossip_protocol_spread/model.hpp"

namespace microsims {

namespace texts = gossip_protocol_spread_texts;

using namespace distributed::gossip;

namespace {

constexpr Milliseconds delayed_by = 1500ms;  // one round
constexpr Milliseconds duplicate_lag = 150ms;

}  // namespace

Milliseconds GossipProtocolSpread::departure_of(std::size_t contact) {
  // Multiples of the golden ratio stagger any number of departures evenly.
  const double turns = static_cast<double>(contact) * 0.6180339887498949;
  return Milliseconds{std::lround(200 * (turns - std::floor(turns)))};
}

Milliseconds GossipProtocolSpread::delivered_at(std::size_t contact) const {
  const News direction = spread_.contacts()[contact].news;
  const bool answered = direction == News::to_caller ||
                        (direction == News::none && options_.exchange != Exchange::push);
  return departure_of(contact) + request_latency + (answered ? reply_latency : 0ms);
}

std::vector<MessageKind> GossipProtocolSpread::message_kinds() const {
  return {{"news", texts::news, MarkKind::write},
          {"question", texts::question, MarkKind::read},
          {"answer", texts::answer, MarkKind::act},
          {"probe", texts::probe, MarkKind::heal}};
}

GossipProtocolSpread::InFlight& GossipProtocolSpread::send(std::uint32_t from, std::uint32_t to,
                                                           Kind kind, Milliseconds leaves,
                                                           Milliseconds takes) {
  const Message message{.from = static_cast<int>(from),
                        .to = static_cast<int>(to),
                        .kind = kind,
                        .sent = leaves,
                        .due = leaves + takes};
  return in_flight_.emplace_back(InFlight{message, spread_.round()});
}

// Schedules a message for each contact of the round that has just started.
void GossipProtocolSpread::send_round(Milliseconds at) {
  const auto knew = [&](std::uint32_t node) { return spread_.status(node) == Status::spread; };
  const auto& contacts = spread_.contacts();
  for (std::size_t i = 0; i < contacts.size(); ++i) {
    const Contact& contact = contacts[i];
    const bool pushes = options_.exchange != Exchange::pull && knew(contact.from);
    InFlight& sent = send(contact.from, contact.to, pushes ? news : question, at + departure_of(i),
                          request_latency);
    sent.lost = contact.lost;
    sent.contact = i;
    if (options_.exchange != Exchange::push) sent.reply = knew(contact.to) ? news : answer;
  }
}

// Sends and delivers the messages that are due.
void GossipProtocolSpread::move_messages(Milliseconds at) {
  // Iterate by index, because replies are appended along the way.
  for (std::size_t i = 0; i < in_flight_.size(); ++i) {
    Message& leaving = in_flight_[i].message;
    if (!leaving.number && leaving.sent <= at) leaving.number = record_.send(leaving);
    const auto [message, round, contact, reply, lost] = in_flight_[i];
    if (!message.number || message.due > at) continue;
    record_.end(message.number, lost ? Delivery::lost : Delivery::arrived, message.due);
    if (lost) continue;
    const auto from = static_cast<std::uint32_t>(message.from);
    const auto to = static_cast<std::uint32_t>(message.to);
    if (message.kind == news && !contact && spread_.status(to) == Status::unknown) {
      spread_.inform(to);
      hear(to, from, clock_);
      list_arrivals();
    }
    if (!reply) continue;
    const bool knows = contact ? reply == news : spread_.status(to) == Status::spread;
    InFlight& back = send(to, from, knows ? news : answer, at, reply_latency);
    back.round = round;
    back.contact = contact;
  }
  std::erase_if(in_flight_,
                [at](const InFlight& one) { return one.message.number && one.message.due <= at; });
}

MessageNumber GossipProtocolSpread::message_of(std::size_t contact) const {
  for (const InFlight& one : in_flight_) {
    if (one.contact == contact && one.round == spread_.round()) return one.message.number;
  }
  return 0;
}

std::size_t GossipProtocolSpread::index_of(const Message& message) const {
  std::size_t i = 0;
  while (in_flight_[i].message.number != message.number) ++i;
  return i;
}

std::optional<std::string> GossipProtocolSpread::why_fault_not_allowed(const Message& message,
                                                                       Fault) const {
  const InFlight& one = in_flight_[index_of(message)];
  if (message.kind == probe) return texts::asks_the_dead;
  if (one.lost) return texts::lost_anyway;
  if (is_flood_) return texts::cut_instead;
  if (one.contact && one.round != spread_.round()) return texts::round_is_over;
  return std::nullopt;
}

void GossipProtocolSpread::inject_fault(const Message& message, Fault fault) {
  const std::size_t place = index_of(message);
  InFlight& one = in_flight_[place];
  if (fault == Fault::duplicate) {
    InFlight copy = one;
    copy.contact.reset();
    copy.message.sent = now();
    copy.message.due += duplicate_lag;
    copy.message.copy_of = message.number;
    copy.message.number = 0;
    copy.message.number = record_.send(copy.message);
    in_flight_.push_back(copy);
    return;
  }
  // Losing an answer, which carries no news, doesn't undo its contact.
  const bool undoes_contact = message.kind != answer && one.contact;
  const std::size_t contact = one.contact.value_or(0);
  if (fault == Fault::delay) {
    one.contact.reset();
    one.message.due += delayed_by;
    record_.postpone(message.number, one.message.due);
  } else {
    record_.end(message.number, Delivery::dropped, now());
    in_flight_.erase(in_flight_.begin() + static_cast<std::ptrdiff_t>(place));
    drops_used_ += is_waiting();
    if (drops_left() == 0) release_messages();
  }
  if (!undoes_contact || !spread_.lose_contact(contact)) return;
  // The receiver may still hear the news from another peer.
  const Contact& lost = spread_.contacts()[contact];
  if (lost.news == News::none) return;
  const std::uint32_t receiver = lost.news == News::to_caller ? lost.from : lost.to;
  if (!is_waiting() || !knows(receiver)) nodes_[receiver].heard_round = 0;
  list_arrivals();
}

}  // namespace microsims
