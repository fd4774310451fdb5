// The status line, and when playback pauses or speeds up.

#include <algorithm>

#include "replication_lag/model.hpp"
#include "replication_lag/text_lists.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

namespace microsims {

using namespace distributed::replication;
using distributed::simulation::milliseconds, distributed::simulation::never;

namespace texts = replication_lag_texts;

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
  if (read.arrived_at != never && read.served_at == never) return protocol_.moves();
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

std::optional<NodeId> ReplicationLag::blocker_of(const WriteRecord& write) const {
  if (settings_.mode != ReplicationMode::synchronous) return std::nullopt;
  for (NodeId node = 0; node < nodes; ++node) {
    // A node that got the write has sent its ACK.
    if (!protocol_.cluster().up(node) && !write.had(node)) return node;
  }
  return std::nullopt;
}

std::string ReplicationLag::strategy_note() const {
  const NodeRead& read = protocol_.cluster().reads().back();
  if (chosen_node_ && chosen_node_ != read.node) return texts::read_rerouted;
  if (read.answered_at != never && read.waited() > 0) return texts::read_waited;
  return {};
}

std::string ReplicationLag::move_news() const {
  const NodeId node = last_move_.node;
  std::string subject = name(node);
  if (node == 0 && protocol_.failovers() > 0) subject = texts::the_first_leader.view();
  switch (last_move_.kind) {
    case Move::request:
      break;
    case Move::crash:
      return fill(texts::crashed, {{"node", subject}});
    case Move::restart:
      return fill(texts::restarted, {{"node", subject}});
    case Move::cut:
      return protocol_.promotion_comes() ? "" : fill(texts::told_cut_off, {{"node", subject}});
    case Move::heal:
      return texts::healed;
    case Move::delivery: {
      const SingleLeader& cluster = protocol_.cluster();
      const bool arrives =
          cluster.up(node) && cluster.network().connected(protocol_.leader(), node);
      return fill(arrives ? texts::delivered : texts::undeliverable, {{"node", name(node)}});
    }
  }
  return {};
}

const NodeRead* ReplicationLag::read_to_report() const {
  const NodeRead* read = current_read();
  if (!read || last_move_.kind == Move::request || is_pending(*read)) return read;
  if (last_move_.node != read->node) return nullptr;
  const Move related = read->answered_at == never ? Move::crash : Move::delivery;
  return last_move_.kind == related ? read : nullptr;
}

StatusLine ReplicationLag::with_delivery_cue(std::string news) const {
  StatusLine status{.news = std::move(news)};
  if (moving()) return status;
  for (NodeId node = 0; node < nodes; ++node) {
    if (!protocol_.cluster().up(node) ||
        !can_deliver(lane_of(protocol_.leader(), node), lane_of(node, node)))
      continue;
    status.words = texts::deliver_cue.view();
    status.control = phrase({"deliver-", node});
  }
  return status;
}

// The user hasn't written anything, though other visitors may have.
std::string ReplicationLag::status_without_write() const {
  if (read_to_report()) {
    const NodeRead& read = protocol_.cluster().reads()[loaded_ - 1];
    const Text page = protocol_.outcome(read).backwards ? texts::went_back : texts::page_came;
    return joined(strategy_note(), fill(page, {{"node", name(read.node)}}));
  }
  if (const std::size_t lost = protocol_.lost().size(); lost > 0)
    return fill(texts::visitors_lost, {{"count", lost}});
  if (protocol_.failovers() > 0)
    return fill(texts::none_lost, {{"node", name(protocol_.leader())}});
  return has_visitor_writes() ? texts::visitors_comment : texts::begin;
}

std::string ReplicationLag::status_before_ack(const WriteRecord& own) const {
  if (!own.confirmed && survived_failover(own)) return texts::outlived_untold;
  if (never_reached_leader(own)) return texts::write_vanished;
  if (const auto node = blocker_of(own)) {
    if (*node == 0) return texts::no_write_without_old_leader;
    return fill(texts::no_write_without, {{"node", name(*node)}});
  }
  if (settings_.mode == ReplicationMode::synchronous && protocol_.cut_off())
    return texts::no_write_while_cut;
  if (!moving() && !waits_for_delivery()) return texts::write_vanished;
  if (acks_needed() == 0) return texts::write_goes;
  const bool can_time_out = settings_.mode == ReplicationMode::semi_synchronous;
  return fill(can_time_out ? texts::write_waits_for_a_while : texts::write_waits,
              {{"count", acks_needed()}});
}

// A replay in a slower mode keeps the time of a read, which may now come before the acknowledgment.
bool ReplicationLag::page_predates_earlier_ack(const WriteRecord& own) const {
  if (loaded_ == 0) return false;
  const ReplicaSet::Outcome outcome = protocol_.outcome(protocol_.cluster().reads()[loaded_ - 1]);
  if (!outcome.early || outcome.stale || outcome.sent == own.number) return false;
  const WriteRecord& earlier = protocol_.cluster().writes()[outcome.sent - 1];
  return !earlier.lost && earlier.acknowledged_at != never;
}

std::string ReplicationLag::status_after_loss(const WriteRecord& own) const {
  if (!is_lost(own))
    return joined(as_sentence(texts::write_returned), as_sentence(texts::returned_because));
  if (!own.confirmed) {
    if (page_predates_earlier_ack(own))
      return joined(texts::lost_untold, texts::earlier_read_too_soon);
    return texts::lost_untold;
  }
  // A replica may have been down for the failover, or may have got the old leader's log after it.
  const SingleLeader& cluster = protocol_.cluster();
  for (NodeId node = 1; node < nodes; ++node) {
    if (cluster.up(node) && protocol_.cut_off() != node &&
        cluster.log(node).back().write == own.number)
      return fill(texts::lost_with_copy, {{"node", name(node)}});
  }
  return texts::lost_though_saved;
}

// The write is acknowledged, and the user hasn't read since.
std::string ReplicationLag::status_after_write(const WriteRecord& own) const {
  if (survived_failover(own)) return texts::outlived;
  if (protocol_.cluster().degraded()) return texts::saved_after_timeout;
  if (only_leader_has(own)) return texts::only_leader_has;
  return live_copies(own) < live_nodes() ? texts::another_has : texts::is_saved;
}

std::string ReplicationLag::status_after_read(const WriteRecord& own) const {
  const NodeRead& read = protocol_.cluster().reads().back();
  const auto about_node = [&](Text words) { return fill(words, {{"node", name(read.node)}}); };
  // An earlier read may have been answered after this one.
  if (read.number != loaded_)
    return fill(texts::page_came, {{"node", name(protocol_.cluster().reads()[loaded_ - 1].node)}});
  const ReplicaSet::Outcome outcome = protocol_.outcome(read);
  if (!outcome.bad()) return is_back(own) ? texts::is_back : texts::is_there;
  if (!outcome.stale) return about_node(texts::went_back);
  const bool has_it = protocol_.cluster().visible_at(read.node, own.number) <= protocol_.now();
  return about_node(has_it ? texts::has_it_now : texts::is_gone);
}

StatusLine ReplicationLag::request_status() const {
  if (!protocol_.cluster().up(protocol_.leader())) return {.news = texts::all_down};
  if (protocol_.promotion_comes()) return {.news = texts::goes_alone};
  const NodeRead* read = read_to_report();
  const auto about_read = [&](Text words) { return fill(words, {{"node", name(read->node)}}); };
  if (read && is_pending(*read))
    return with_delivery_cue(
        about_read(holds_read(read->node) ? texts::read_is_held : texts::read_goes));
  if (read && read->answered_at == never)
    return {.news = about_read(texts::got_no_page), .control = "write"};
  const WriteRecord* own = protocol_.last_own();
  if (!own) return {.news = status_without_write(), .control = "write"};
  if (own->lost || own->acknowledged_at == never) {
    std::string page;
    if (read && last_move_.kind == Move::request)
      page = about_read(protocol_.outcome(*read).sees_last ? texts::page_has : texts::page_lacks);
    if (own->lost) return {.news = joined(page, status_after_loss(*own)), .control = "write"};
    std::string news = joined(page, status_before_ack(*own));
    if (blocker_of(*own) || survived_failover(*own)) return {.news = std::move(news)};
    return with_delivery_cue(std::move(news));
  }
  if (read && read->number == loaded_ && protocol_.outcome(*read).early)
    return {.news = about_read(texts::read_too_soon), .control = "read"};
  if (read && protocol_.outcome(*read).own == own->number)
    return {.news = joined(strategy_note(), status_after_read(*own)), .control = "write"};
  const std::string_view chance = moment();
  if (chance.empty()) return {.news = status_after_write(*own), .control = "read"};
  return {.news = status_after_write(*own),
          .words = texts::step_in,
          .control = chance.starts_with("written-not-copied") ? "read" : "crash-leader"};
}

StatusLine ReplicationLag::status_line() const {
  if (full()) return {.news = full_run, .control = "reset"};
  StatusLine status = request_status();
  status.news = joined(move_news(), status.news);
  return status;
}

}  // namespace microsims
