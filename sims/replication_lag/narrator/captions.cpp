#include "replication_lag/narrator/captions.hpp"

#include <algorithm>

#include "replication_lag/text_lists.hpp"

namespace microsims::replication_lag_sim {

using namespace distributed::replication;
using distributed::simulation::never;
namespace texts = replication_lag_texts;

Caption phone_caption(const ReplicationLag& site, bool checks_monotonic) {
  using OnPhone = ReplicationLag::OnPhone;
  const OnPhone status = site.page().status;
  const WriteRecord* own = site.set().last_own();
  const NodeRead* read = site.current_read();
  const std::size_t lost = site.set().lost().size();
  const bool is_saved = own && own->acknowledged_at != never;
  const auto outcome =
      read && read->answered_at != never ? site.set().outcome(*read) : ReplicaSet::Outcome{};
  const bool went_back = outcome.backwards && checks_monotonic;
  if (status == OnPhone::loading) return {texts::phone_loading};
  if (status == OnPhone::lost) {
    if (lost > 1) return {fill(texts::phone_lost_count, {{"count", lost}}), Tone::bad};
    if (!own || own->confirmed)
      return {texts::phone_lost, Tone::bad, is_saved ? texts::say_promised : Text{}};
    // No promise was broken, unless a page had shown the comment.
    if (went_back) return {texts::phone_unsaved, Tone::bad, texts::say_went_back};
    return {texts::phone_unsaved};
  }
  if (went_back) return {texts::phone_went_back, Tone::bad, texts::say_went_back};
  if (own && !is_saved) {
    if (site.never_reached_leader(*own)) return {texts::phone_unsaved};
    if (!own->confirmed && site.survived_failover(*own)) return {texts::no_answer};
    if (own->confirmed && !site.moving()) return {texts::no_answer};  // the ACK was dropped
    if (own->had(site.set().leader()) && !site.moving() &&
        (!site.is_holding() || site.blocker_of(*own)))
      return {texts::phone_blocked, Tone::bad, texts::say_blocked};
    return {texts::phone_saving};
  }
  if (outcome.early && !outcome.stale) return {texts::phone_early};
  if (status == OnPhone::gone) return {texts::phone_gone, Tone::bad, texts::say_stale};
  if (status == OnPhone::back) return {texts::phone_back, Tone::good};
  if (!own && site.set().failovers() > 0 && lost == 0) return {texts::phone_safe, Tone::good};
  if (!own) return {};
  if (site.is_holding()) return {texts::phone_saved, Tone::good};
  return {fill(texts::phone_saved_in, {{"time", ReplicationLag::duration_text(own->latency())}}),
          Tone::good};
}

Caption node_caption(const ReplicationLag& site, NodeId node) {
  const SingleLeader& cluster = site.set().cluster();
  if (!cluster.up(node)) return {texts::is_off, Tone::bad};
  if (site.set().cut_off() == node) return {texts::is_cut_off, Tone::bad};
  if (site.holds_read(node)) return {texts::holds_read};
  if (node == site.set().leader()) {
    if (cluster.degraded()) return {texts::gave_up_waiting};
    if (site.set().failovers() > 0) return {texts::new_leader};
    return {texts::mode_captions[static_cast<int>(site.mode())]};
  }
  const auto& log = cluster.log(node);
  if (!log.empty() && cluster.writes()[log.back().write - 1].lost)
    return {texts::has_diverged, Tone::bad};
  if (cluster.unseen(node) == 0) return {texts::in_step};
  // Under heavy traffic, this caption would flicker.
  if (cluster.lag(node) == 0 && !site.has_visitor_writes()) return {texts::is_applying};
  // The clock stops for a held log, so a lag in milliseconds would mean nothing.
  if (site.is_holding()) return {texts::is_behind};
  return {fill(texts::lag, {{"time", ReplicationLag::duration_text(cluster.lag_time(node))}})};
}

Caption ack_count(const ReplicationLag& site) {
  const WriteRecord* own = site.set().last_own();
  const NodeId leader = site.set().leader();
  if (!own || own->lost || !own->had(leader) || site.acks_needed() == 0 ||
      site.has_visitor_writes())
    return {};
  if (site.survived_failover(*own)) return {};  // the new leader owes the user no answer
  int count = 0;
  for (NodeId node = 0; node < ReplicationLag::nodes; ++node) count += site.has_acked(node, *own);
  count = std::min(count, site.acks_needed());
  if (own->confirmed && count < site.acks_needed()) return {};  // in another mode
  return {fill(texts::ack_count, {{"count", count}, {"needed", site.acks_needed()}}),
          own->confirmed ? Tone::good : Tone::plain};
}

std::string losses(const ReplicationLag& site) {
  const auto& lost = site.set().lost();
  auto dropped = site.set().diverged();
  // One node may have dropped what another still has.
  std::erase_if(dropped, [&site](std::uint32_t write) { return site.is_in_a_log(write); });
  if (lost.empty() && dropped.empty()) return {};
  const auto describe_with = [&site](Text words, const std::vector<std::uint32_t>& writes) {
    return fill(words, {{"comments", site.comment_names(writes)}});
  };
  if (lost == dropped) return describe_with(texts::lost_and_diverged, lost);
  if (dropped.empty()) return describe_with(texts::confirmed_but_lost, lost);
  if (lost.empty()) return describe_with(texts::diverged, dropped);
  return fill(texts::two_losses, {{"lost", describe_with(texts::confirmed_but_lost, lost)},
                                  {"dropped", describe_with(texts::diverged, dropped)}});
}

}  // namespace microsims::replication_lag_sim
