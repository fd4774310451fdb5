// What has become of each request, and when playback pauses or speeds up.

#include <algorithm>

#include "replication_lag/model/model.hpp"

namespace microsims {

using namespace distributed::replication;
using distributed::simulation::milliseconds, distributed::simulation::never;

bool ReplicationLag::would_miss() const {
  const WriteRecord* own = protocol_.last_own();
  if (!own || own->lost || own->acknowledged_at == never || full()) return false;
  const std::optional<NodeId> from = read_from();
  if (from && protocol_.cluster().unseen(*from) == 0) return false;
  ReplicaSet next = protocol_;
  next.read(from);
  next.advance_to(next.now() + milliseconds(10));
  const NodeRead& read = next.cluster().reads().back();
  return read.answered_at != never && next.outcome(read).stale;
}

bool ReplicationLag::is_pending(const NodeRead& read) const {
  const SingleLeader& cluster = protocol_.cluster();
  if (read.answered_at != never || !cluster.up(read.node)) return false;
  if (read.arrived_at != never && read.served_at == never) return read.discarded_at == never;
  for (const auto& packet : cluster.in_flight()) {
    if (packet.kind == DatabaseMessageKind::read && packet.to == read.node) return true;
    if (packet.kind == DatabaseMessageKind::reply && packet.from == read.node) return true;
  }
  return false;
}

bool ReplicationLag::only_leader_has(const WriteRecord& write) const {
  return write.copies(protocol_.now()) == 1 && write.had(protocol_.leader());
}

std::string_view ReplicationLag::moment() const {
  const WriteRecord* own = protocol_.last_own();
  if (!own || own->lost || own->acknowledged_at == never || current_read()) return {};
  if (is_holding() || !protocol_.cluster().up(protocol_.leader())) return {};
  const bool has_missed = protocol_.reads_that_are(&ReplicaSet::Outcome::stale) > 0;
  if (!has_missed && would_miss())
    return protocol_.failovers() == 0 ? "written-not-copied" : "written-not-copied-again";
  if (has_missed && protocol_.failovers() == 0 && only_leader_has(*own))
    return "only-leader-has-it";
  const bool waited = settings_.mode == ReplicationMode::semi_synchronous;
  const int copies = live_copies(*own);
  return waited && copies > 1 && copies < live_nodes() ? "some-have-it" : "";
}

double ReplicationLag::time_scale() const {
  // Asynchronous ACKs change nothing and aren't drawn, so hurry once the replicas have caught up.
  const auto& in_flight = protocol_.cluster().in_flight();
  const bool only_acks = std::all_of(in_flight.begin(), in_flight.end(), [](const auto& packet) {
    return packet.kind == DatabaseMessageKind::ack || packet.arrives_at == never;
  });
  if (acks_needed() == 0 && only_acks && !in_flight.empty() && protocol_.furthest_behind() == 0 &&
      !protocol_.others_are_writing()) {
    return 2;
  }
  if (is_holding()) return acks_needed() > 0 && only_acks ? 3 : 1;
  // Waiting for the farthest replica would otherwise take more than six seconds.
  const WriteRecord* own = protocol_.last_own();
  return own && !own->confirmed && !own->lost && acks_needed() > 0 ? 1.5 : 1;
}

int ReplicationLag::acks_needed() const {
  if (settings_.mode == ReplicationMode::synchronous) return nodes - 1;
  const bool waits = settings_.mode == ReplicationMode::semi_synchronous;
  return waits && !protocol_.cluster().degraded() ? settings_.acks : 0;
}

bool ReplicationLag::survived_failover(const WriteRecord& write) const {
  for (const LogEntry& entry : protocol_.cluster().log(protocol_.leader())) {
    if (entry.write == write.number) return entry.epoch <= protocol_.failovers();
  }
  return false;
}

bool ReplicationLag::never_reached_leader(const WriteRecord& write) const {
  for (const auto& packet : protocol_.cluster().in_flight()) {
    if (packet.kind == DatabaseMessageKind::write && packet.to == protocol_.leader() &&
        packet.sent_at == write.sent_at)
      return false;
  }
  return !write.lost && !is_in_a_log(write.number);
}

// Having the write isn't enough, because a crash loses the ACKs that are still in flight.
std::optional<NodeId> ReplicationLag::blocker_of(const WriteRecord& write) const {
  if (settings_.mode != ReplicationMode::synchronous || write.confirmed) return std::nullopt;
  for (NodeId node = 0; node < nodes; ++node) {
    if (node != protocol_.leader() && !protocol_.cluster().up(node) && !has_acked(node, write))
      return node;
  }
  return std::nullopt;
}

// An ACK covers the node's whole log, so any that it sent since it got the write will do.
bool ReplicationLag::has_acked(NodeId node, const WriteRecord& write) const {
  if (!write.had(node)) return false;
  const double had_ms = ms(write.had_at[node]) - 0.001;
  const auto& messages = record_.messages();
  return std::any_of(messages.rbegin(), messages.rend(), [&](const Message& message) {
    return message.kind == static_cast<int>(DatabaseMessageKind::ack) &&
           message.from == lane_of(node, node) && message.fate == Delivery::arrived &&
           record_.displayed_time(in_milliseconds(message.sent)) >= had_ms;
  });
}

std::optional<NodeId> ReplicationLag::receiver_of_held_log(Receiver receiver) const {
  for (NodeId node = nodes; node-- > 0;) {
    if (has_held_log(node) && protocol_.cluster().up(node) == (receiver == Receiver::up))
      return node;
  }
  return std::nullopt;
}

bool ReplicationLag::is_in_a_log(std::uint32_t write) const {
  for (NodeId node = 0; node < nodes; ++node) {
    for (const LogEntry& entry : protocol_.cluster().log(node)) {
      if (entry.write == write) return true;
    }
  }
  return false;
}

int ReplicationLag::live_copies(const WriteRecord& write) const {
  int holders = 0;
  for (NodeId node = 0; node < nodes; ++node) {
    holders += protocol_.cluster().up(node) && write.had(node);
  }
  return holders;
}

}  // namespace microsims
