// Names each situation, and then words it for the status line.

#include "replication_lag/narrator/narrator.hpp"

#include <algorithm>

#include "replication_lag/narrator/summary.hpp"
#include "replication_lag/texts.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::replication_lag_sim {

using namespace distributed::replication;
using distributed::simulation::never;
namespace texts = replication_lag_texts;

namespace {

using Move = ReplicationLag::Move;
using Receiver = ReplicationLag::Receiver;

enum class Situation {
  all_down,
  leader_isolated,
  failover_lost_writes,
  read_held,
  read_in_flight,
  read_unanswered,

  // The user's latest write was lost in a failover.
  write_returned,
  lost_unacknowledged,
  lost_with_copy,
  lost_though_saved,

  // It hasn't been acknowledged.
  survived_unacknowledged,
  write_vanished,
  blocked_by_old_leader,
  blocked_by_replica,
  blocked_by_partition,
  write_in_flight,
  waiting_for_acks,
  stopped_without_acks,

  // A read has returned.
  read_too_soon,
  stale_read,
  stale_page_outdated,
  went_back,
  comment_back,
  comment_there,
  page_loaded,

  // The write is acknowledged, and the user hasn't read since.
  survived,
  saved_after_timeout,
  only_on_leader,
  on_some_replicas,
  on_all_replicas,

  // The user hasn't written anything, though other visitors may have.
  visitors_lost_writes,
  nothing_lost,
  no_replica_up,
  visitors_posted,
  some_replicas_down,
  opening,
};

// The current read, unless it has ended and a later move is more interesting.
const NodeRead* read_to_report(const ReplicationLag& site) {
  const NodeRead* read = site.current_read();
  const Move move = site.last_move().kind;
  const NodeId node = site.last_move().node;
  if (!read || move == Move::request || site.is_pending(*read)) return read;
  const Move related = read->answered_at == never ? Move::crash : Move::delivery;
  return node == read->node && move == related ? read : nullptr;
}

// A replica may have been down for the failover.
std::optional<NodeId> replica_with_lost_copy(const ReplicationLag& site) {
  const SingleLeader& cluster = site.set().cluster();
  for (NodeId node = 1; node < ReplicationLag::nodes; ++node) {
    if (cluster.up(node) && site.set().cut_off() != node &&
        cluster.log(node).back().write == site.set().last_own()->number)
      return node;
  }
  return std::nullopt;
}

Situation situation_without_write(const ReplicationLag& site) {
  if (read_to_report(site))
    return site.set().outcome(*site.loaded_read()).backwards ? Situation::went_back
                                                             : Situation::page_loaded;
  if (!site.set().lost().empty()) return Situation::visitors_lost_writes;
  if (site.set().failovers() > 0) return Situation::nothing_lost;
  if (site.live_nodes() == 1) return Situation::no_replica_up;
  if (site.has_visitor_writes()) return Situation::visitors_posted;
  return site.set().cluster().live() < ReplicationLag::nodes ? Situation::some_replicas_down
                                                             : Situation::opening;
}

Situation situation_after_loss(const ReplicationLag& site, const WriteRecord& own) {
  if (site.set().has_returned(own)) return Situation::write_returned;
  if (!own.confirmed) return Situation::lost_unacknowledged;
  return replica_with_lost_copy(site) ? Situation::lost_with_copy : Situation::lost_though_saved;
}

Situation situation_before_ack(const ReplicationLag& site, const WriteRecord& own) {
  if (!own.confirmed && site.survived_failover(own)) return Situation::survived_unacknowledged;
  if (site.never_reached_leader(own)) return Situation::write_vanished;
  if (const auto node = site.blocker_of(own))
    return *node == 0 ? Situation::blocked_by_old_leader : Situation::blocked_by_replica;
  if (site.mode() == ReplicationMode::synchronous && site.set().cut_off())
    return Situation::blocked_by_partition;
  if (!site.moving()) {
    // If the leader has answered, its answer was dropped.
    if (own.confirmed || !site.waits_for_delivery()) return Situation::write_vanished;
    if (!site.receiver_of_held_log(Receiver::up)) return Situation::stopped_without_acks;
  }
  return site.acks_needed() == 0 ? Situation::write_in_flight : Situation::waiting_for_acks;
}

Situation situation_after_read(const ReplicationLag& site, const WriteRecord& own,
                               const NodeRead& read) {
  // An earlier read may have been answered after this one.
  if (&read != site.loaded_read()) return Situation::page_loaded;
  const ReplicaSet::Outcome outcome = site.set().outcome(read);
  if (!outcome.bad()) return site.is_back(own) ? Situation::comment_back : Situation::comment_there;
  if (!outcome.stale) return Situation::went_back;
  const bool has_it = site.set().cluster().visible_at(read.node, own.number) <= site.set().now();
  return has_it ? Situation::stale_page_outdated : Situation::stale_read;
}

Situation situation_after_ack(const ReplicationLag& site, const WriteRecord& own) {
  if (const NodeRead* read = read_to_report(site)) {
    const ReplicaSet::Outcome outcome = site.set().outcome(*read);
    if (read == site.loaded_read() && outcome.early) return Situation::read_too_soon;
    if (outcome.own == own.number) return situation_after_read(site, own, *read);
  }
  if (site.survived_failover(own)) return Situation::survived;
  if (site.set().cluster().degraded()) return Situation::saved_after_timeout;
  if (site.only_leader_has(own)) return Situation::only_on_leader;
  return site.live_copies(own) < site.live_nodes() ? Situation::on_some_replicas
                                                   : Situation::on_all_replicas;
}

bool is_in_last_loss(const ReplicaSet& set, const WriteRecord& write) {
  const auto& lost = set.lost();
  return std::find(lost.end() - static_cast<std::ptrdiff_t>(set.lost_last()), lost.end(),
                   write.number) != lost.end();
}

Situation situation_in(const ReplicationLag& site) {
  const ReplicaSet& set = site.set();
  if (!set.cluster().up(set.leader())) return Situation::all_down;
  if (set.promotion_comes()) return Situation::leader_isolated;
  const WriteRecord* own = set.last_own();
  if (site.last_move().has_failed_over && set.lost_last() > 0)
    return own && is_in_last_loss(set, *own) ? situation_after_loss(site, *own)
                                             : Situation::failover_lost_writes;
  const NodeRead* read = read_to_report(site);
  if (read && site.is_pending(*read))
    return site.holds_read(read->node) ? Situation::read_held : Situation::read_in_flight;
  if (read && read->answered_at == never) return Situation::read_unanswered;
  if (!own) return situation_without_write(site);
  if (own->lost || set.has_returned(*own)) return situation_after_loss(site, *own);
  if (read && site.last_move().kind == Move::request && read == site.loaded_read() &&
      set.outcome(*read).backwards)
    return Situation::went_back;
  return own->acknowledged_at == never ? situation_before_ack(site, *own)
                                       : situation_after_ack(site, *own);
}

std::string about_node(Text words, const ReplicationLag& site, NodeId node) {
  return fill(words, {{"node", site.name(node)}});
}

// Empty for a request, whose outcome says enough.
std::string about_move(const ReplicationLag& site) {
  const ReplicaSet& set = site.set();
  const Move move = site.last_move().kind;
  const NodeId node = site.last_move().node;
  std::string subject = site.name(node);
  if (node == 0 && set.failovers() > 0) subject = texts::the_first_leader.view();
  switch (move) {
    case Move::request:
      break;
    case Move::crash:
      return fill(texts::crashed, {{"node", subject}});
    case Move::restart:
      return fill(texts::restarted, {{"node", subject}});
    case Move::cut:
      return set.promotion_comes() ? "" : fill(texts::told_cut_off, {{"node", subject}});
    case Move::heal:
      return texts::healed;
    case Move::delivery: {
      const bool arrives =
          set.cluster().up(node) && set.cluster().network().connected(set.leader(), node);
      return about_node(arrives ? texts::delivered : texts::undeliverable, site, node);
    }
  }
  return {};
}

// Names a failover or a truncated log since the last move, unless the situation is about it.
std::string about_aftermath(Situation situation, const ReplicationLag& site) {
  using enum Situation;
  for (const Situation own_account : {failover_lost_writes, write_returned, lost_unacknowledged,
                                      lost_with_copy, lost_though_saved, visitors_lost_writes}) {
    if (situation == own_account) return {};
  }
  const ReplicationLag::LastMove& move = site.last_move();
  std::string words;
  if (move.has_failed_over && situation != survived && situation != nothing_lost)
    words = about_node(texts::took_over, site, site.set().leader());
  return move.diverged ? joined(words, about_node(texts::dropped_writes, site, *move.diverged))
                       : words;
}

// Adds how to cause an anomaly that the settings allow, if the learner hasn't seen it yet.
StatusLine with_advice(StatusLine status, Situation situation, const ReplicationLag& site) {
  const ReplicaSet& set = site.set();
  if (site.mode() != ReplicationMode::asynchronous || site.is_holding() || site.live_nodes() < 2 ||
      !status.words.empty())
    return status;
  if (situation == Situation::comment_there && site.remedy() == Remedy::none &&
      set.reads_that_are(&ReplicaSet::Outcome::stale) == 0)
    status.words = texts::read_sooner.view();
  if (situation == Situation::survived && site.last_move().kind == Move::crash &&
      site.last_move().has_failed_over && set.lost().empty()) {
    status.words = texts::crash_sooner.view();
    status.control = "write";
  }
  return status;
}

// Adds what gets time going again, if it has stopped for the held log.
StatusLine with_delivery_cue(std::string news, const ReplicationLag& site) {
  if (site.moving()) return {.news = std::move(news)};
  if (const auto node = site.receiver_of_held_log(Receiver::up))
    return {std::move(news), texts::deliver_cue, phrase({"deliver-", *node})};
  if (const auto node = site.receiver_of_held_log(Receiver::down))
    return {std::move(news), texts::restart_cue, ReplicationLag::id(*node), true};
  return {.news = std::move(news)};
}

// What a read found, while the write is lost or unacknowledged. Empty unless the read is the last move.
std::string about_page(const ReplicationLag& site) {
  const NodeRead* read = read_to_report(site);
  if (!read || read->answered_at == never || site.last_move().kind != Move::request) return {};
  return about_node(site.set().outcome(*read).sees_last ? texts::page_has : texts::page_lacks, site,
                    read->node);
}

// An earlier comment may have survived without an acknowledgment, so the phone still shows it dashed.
std::string about_unacknowledged_loss(const ReplicationLag& site) {
  const std::string lost = site.comment_name(site.set().last_own()->number);
  std::string kept;
  for (const auto& [number, how] : site.page().comments) {
    const WriteRecord& write = site.set().cluster().writes()[number - 1];
    if (how == ReplicationLag::OnPhone::sending && !write.confirmed &&
        site.survived_failover(write))
      kept = site.comment_name(number);
  }
  return fill(kept.empty() ? texts::lost_untold : texts::lost_and_kept,
              {{"comment", lost}, {"kept", kept}});
}

StatusLine after_loss(std::string_view news, const ReplicationLag& site) {
  return {.news = joined(about_page(site), news), .control = "write"};
}

StatusLine before_ack(std::string_view news, const ReplicationLag& site) {
  const WriteRecord& own = *site.set().last_own();
  std::string all = joined(about_page(site), news);
  // No delivery would bring an acknowledgment.
  if (own.confirmed || site.blocker_of(own) || site.survived_failover(own))
    return {.news = std::move(all)};
  return with_delivery_cue(std::move(all), site);
}

// Begins with what the read strategy did, if anything.
StatusLine after_read(Text words, const ReplicationLag& site) {
  const NodeRead& read = site.set().cluster().reads().back();
  Text strategy = read.waited() > 0 ? texts::read_waited : Text{};
  if (site.was_read_rerouted()) strategy = texts::read_rerouted;
  return {.news = joined(strategy, about_node(words, site, site.loaded_read()->node)),
          .control = "write"};
}

StatusLine after_ack(Text news, const ReplicationLag& site) {
  const std::string_view moment = site.moment();
  if (moment.empty()) return {.news = news, .control = "read"};
  return {.news = news,
          .words = texts::step_in,
          .control = moment.starts_with("written-not-copied") ? "read" : "crash-leader"};
}

std::string about_acks(const ReplicationLag& site) {
  const bool can_time_out = site.mode() == ReplicationMode::semi_synchronous;
  return fill(can_time_out ? texts::write_waits_for_a_while : texts::write_waits,
              {{"count", site.acks_needed()}});
}

StatusLine status_for(Situation situation, const ReplicationLag& site) {
  const ReplicaSet& set = site.set();
  const auto about_read = [&site](Text words) {
    return about_node(words, site, site.current_read()->node);
  };
  switch (situation) {
    case Situation::all_down:
      return {.news = texts::all_down};
    case Situation::leader_isolated:
      return {.news = texts::goes_alone};
    case Situation::failover_lost_writes:
      return {.news = fill(texts::visitors_lost, {{"count", set.lost_last()}}), .control = "write"};
    case Situation::read_held:
      return with_delivery_cue(about_read(texts::read_is_held), site);
    case Situation::read_in_flight:
      return with_delivery_cue(about_read(texts::read_goes), site);
    case Situation::read_unanswered:
      return {.news = about_read(texts::got_no_page), .control = "write"};

    case Situation::write_returned:
      return after_loss(
          joined(as_sentence(texts::write_returned), as_sentence(texts::returned_because)), site);
    case Situation::lost_unacknowledged:
      return after_loss(about_unacknowledged_loss(site), site);
    case Situation::lost_with_copy:
      return after_loss(
          fill(texts::lost_with_copy, {{"comment", site.comment_name(set.last_own()->number)},
                                       {"node", site.name(*replica_with_lost_copy(site))}}),
          site);
    case Situation::lost_though_saved:
      return after_loss(texts::lost_though_saved, site);

    case Situation::survived_unacknowledged:
      return before_ack(texts::outlived_untold, site);
    case Situation::write_vanished:
      return before_ack(texts::write_vanished, site);
    case Situation::blocked_by_old_leader:
      return before_ack(texts::no_write_without_old_leader, site);
    case Situation::blocked_by_replica:
      return before_ack(
          about_node(texts::no_write_without, site, *site.blocker_of(*set.last_own())), site);
    case Situation::blocked_by_partition:
      return before_ack(texts::no_write_while_cut, site);
    case Situation::write_in_flight:
      return before_ack(texts::write_goes, site);
    case Situation::waiting_for_acks:
      return before_ack(about_acks(site), site);
    case Situation::stopped_without_acks:
      return before_ack(texts::time_is_stopped, site);

    case Situation::read_too_soon:
      return {.news = about_read(texts::read_too_soon), .control = "read"};
    case Situation::stale_read:
      return after_read(texts::is_gone, site);
    case Situation::stale_page_outdated:
      return after_read(texts::has_it_now, site);
    case Situation::went_back:
      return after_read(texts::went_back, site);
    case Situation::comment_back:
      return after_read(texts::is_back, site);
    case Situation::comment_there:
      return after_read(texts::is_there, site);
    case Situation::page_loaded:
      return after_read(texts::page_came, site);

    case Situation::survived:
      return after_ack(texts::outlived, site);
    case Situation::saved_after_timeout:
      return after_ack(texts::saved_after_timeout, site);
    case Situation::only_on_leader:
      return after_ack(texts::only_leader_has, site);
    case Situation::on_some_replicas:
      return after_ack(texts::another_has, site);
    case Situation::on_all_replicas:
      return after_ack(texts::is_saved, site);

    case Situation::visitors_lost_writes:
      return {.news = fill(texts::visitors_lost, {{"count", set.lost().size()}}),
              .control = "write"};
    case Situation::nothing_lost:
      return {.news = about_node(texts::none_lost, site, set.leader()), .control = "write"};
    case Situation::no_replica_up:
      return {.news = texts::no_replica_up, .control = "write"};
    case Situation::some_replicas_down:
      return {.news = fill(texts::replicas_left, {{"count", site.live_nodes() - 1}}),
              .control = "write"};
    case Situation::visitors_posted:
      return {.news = texts::visitors_comment, .control = "write"};
    case Situation::opening:
      break;
  }
  return {.news = texts::begin, .control = "write"};
}

// NOLINTNEXTLINE(cppcoreguidelines-virtual-class-destructor): the check overlooks `final`
class SiteNarrator final : public NarratorOf<ReplicationLag, Situation> {
  Situation situation_of(const ReplicationLag& site) const override { return situation_in(site); }
  Narration narrate(Situation situation, const ReplicationLag& site) const override {
    if (site.full()) return {{.news = full_run, .control = "reset"}};
    StatusLine status = with_advice(status_for(situation, site), situation, site);
    status.news = joined(joined(about_move(site), about_aftermath(situation, site)), status.news);
    return {status};
  }
  SceneSummary summary_of(const ReplicationLag&) const override { return {}; }
  std::string description_of(const ReplicationLag& site) const override {
    return describe_scene(site);
  }
  std::string experiment_results_of(const ReplicationLag& site) const override {
    return experiment_findings(site);
  }
};

}  // namespace

const Narrator& narrator() {
  static constexpr SiteNarrator instance{};
  return instance;
}

}  // namespace microsims::replication_lag_sim
