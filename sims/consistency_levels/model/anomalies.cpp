// Classifies stale reads, and traces the replication messages that cause them.

#include <algorithm>

#include "consistency_levels/model/model.hpp"

namespace microsims {
namespace {

using distributed::replication::DatabaseMessageKind;
using distributed::replication::Service;

bool is_copy_to(const Message& message, NodeId node) {
  return message.kind == static_cast<std::uint8_t>(DatabaseMessageKind::data) &&
         message.to == static_cast<int>(ConsistencyLevels::clients + node);
}

bool precedes(const StoreCall& earlier, const StoreCall& later) {
  return earlier.client == later.client && earlier.answered_at <= later.sent_at;
}

// A strong read sends its value to the other replicas, unless a majority already has it.
bool may_have_written_back(const Record& record, const StoreCall& read) {
  using distributed::simulation::to_milliseconds;
  if (read.service != Service::strong || read.write == 0) return false;
  for (const Message& message : record.messages()) {
    if (message.kind != static_cast<std::uint8_t>(DatabaseMessageKind::data) ||
        message.from != ConsistencyLevels::lane_of_node(read.node))
      continue;
    const double sent = record.displayed_time(in_milliseconds(message.sent));
    if (sent > to_milliseconds(read.sent_at) + 1) return sent < to_milliseconds(read.answered_at);
  }
  return false;
}

}  // namespace

const StoreCall* ConsistencyLevels::seen_newer_before(const StoreCall& call,
                                                      const StoreCall& read) const {
  for (const StoreCall& earlier : protocol_.calls()) {
    if (precedes(earlier, call) && earlier.key == read.key &&
        protocol_.is_newer(earlier.write, read.write))
      return &earlier;
  }
  return nullptr;
}

const StoreCall* ConsistencyLevels::missed_by(const StoreCall& read) const {
  if (read.kind != Operation::read || !read.answered()) return nullptr;
  const StoreCall* missed = nullptr;
  for (const StoreCall& call : protocol_.calls()) {
    const bool before =
        call.kind == Operation::write && call.key == read.key && call.answered_at <= read.sent_at;
    if (!before || !protocol_.is_newer(call.write, read.write)) continue;
    if (!missed || missed->client != read.client) missed = &call;
  }
  return missed;
}

ConsistencyLevels::Anomaly ConsistencyLevels::anomaly_of(const StoreCall& read) const {
  if (read.kind != Operation::read || !read.answered()) return Anomaly::none;
  const auto& calls = protocol_.calls();
  const StoreCall* missed = missed_by(read);
  if (missed && missed->client == read.client) return Anomaly::own_write;
  if (seen_newer_before(read, read)) return Anomaly::went_back;
  for (const StoreCall& seen : calls) {
    if (read.key != 0 || seen.key != 1 || !precedes(seen, read)) continue;
    for (const StoreCall& reply : calls) {
      if (reply.kind == Operation::write && reply.write == seen.write &&
          seen_newer_before(reply, read))
        return Anomaly::reply_first;
    }
  }
  return missed ? Anomaly::stale : Anomaly::none;
}

std::optional<std::uint32_t> ConsistencyLevels::key_sent_by(NodeId node) const {
  std::optional<std::uint32_t> carried;
  for (const StoreCall& call : protocol_.calls()) {
    if (call.node != node || carried == call.key) continue;
    if (call.kind == Operation::read && !may_have_written_back(record(), call)) continue;
    if (carried) return std::nullopt;
    carried = call.key;
  }
  return carried;
}

bool ConsistencyLevels::is_holding_reply(NodeId node) const {
  return level_ != Service::strong && protocol_.latest(node, 1) == 0 &&
         std::any_of(record().messages().begin(), record().messages().end(),
                     [&](const Message& message) {
                       return message.number > record().last_hidden_message() &&
                              message.fate == Delivery::arrived && is_copy_to(message, node) &&
                              key_sent_by(static_cast<NodeId>(message.from) - clients) == 1u;
                     });
}

bool ConsistencyLevels::has_updated(NodeId from, NodeId to) const {
  const auto& messages = record().messages();
  for (auto each = messages.rbegin(); each != messages.rend(); ++each) {
    if (each->number <= record().last_hidden_message()) break;
    if (each->from == lane_of_node(from) && is_copy_to(*each, to))
      return each->fate == Delivery::arrived;
  }
  return false;
}

bool ConsistencyLevels::is_served(const StoreCall& call) const {
  const auto messages = protocol_.in_flight();
  return std::any_of(messages.begin(), messages.end(),
                     [&](const auto& each) { return each.to == call.client; });
}

std::optional<std::pair<NodeId, NodeId>> ConsistencyLevels::majority_partner() const {
  if (protocol_.calls().empty() || level_ != Service::strong) return std::nullopt;
  const StoreCall& read = protocol_.calls().back();
  if (read.kind != Operation::read || !read.answered()) return std::nullopt;
  for (const StoreCall& call : protocol_.calls()) {
    if (call.answered() && call.answered_at > read.answered_at) return std::nullopt;
  }
  std::optional<std::pair<NodeId, NodeId>> first;
  for (const Message& message : record().messages()) {
    if (message.to != lane_of_node(read.node)) continue;
    if (message.from == static_cast<int>(client_of(read))) first.reset();
    if (!first && message.kind == static_cast<std::uint8_t>(DatabaseMessageKind::reply) &&
        message.fate == Delivery::arrived)
      first = {static_cast<NodeId>(message.from) - clients, read.node};
  }
  return first;
}

}  // namespace microsims
