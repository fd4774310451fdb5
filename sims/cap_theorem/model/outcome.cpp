// What became of the requests, as the meters, the replicas and the ATMs show it.

#include "cap_theorem/model/model.hpp"
#include "cap_theorem/texts.hpp"

namespace microsims {

using namespace distributed::replication;

namespace t = cap_theorem_texts;

std::vector<News> CapTheorem::guarantees() const {
  std::vector<News> all{{Tone::plain, t::consistency, t::not_measured},
                        {Tone::plain, t::availability, t::not_measured}};
  if (meters_.has_served_all) {
    all[0] = {Tone::good, t::is_consistent, t::why_fresh};
    all[1] = *meters_.has_served_all ? News{Tone::good, t::is_available, t::why_served}
                                     : News{Tone::bad, t::not_available, t::why_unserved};
  }
  if (!meters_.violation.empty()) all[0] = {Tone::bad, t::not_consistent, meters_.violation};
  if (!meters_.latency.empty()) all.push_back({Tone::plain, meters_.latency, t::why_latency});
  return all;
}

std::vector<News> CapTheorem::books() const {
  // Leaves out writes in flight, so that the deduction changes together with the cash.
  SiteRequest newest{};
  for (const SiteRequest& write : protocol_.requests()) {
    if (write.writes && write.outcome == SiteRequest::ok && write.version > newest.version)
      newest = write;
  }
  // Until a conflict is resolved, each withdrawal is still on record at its own site.
  const int paid = cash_paid(), debited = has_conflict() && diverged()
                                              ? paid
                                              : opening_balance() - balance(newest.value);
  News deduction{Tone::plain, dollars(debited), t::debited};
  if (paid > debited && !is_cut() && (reads_then_writes() || !moving())) {
    deduction = {Tone::bad, fill(t::unaccounted, {{"amount", dollars(paid - debited)}}),
                 fill(t::only_debited, {{"amount", dollars(debited)}})};
  }
  return {{Tone::plain, dollars(paid), t::cash}, deduction};
}

std::vector<News> CapTheorem::last_reads() const {
  News stale;
  News fresh;
  for (const SiteRequest& read : protocol_.requests()) {
    if (read.writes || read.is_declined() || read.outcome != SiteRequest::ok) continue;
    // Only an AP read can finish without a round trip to the other site.
    const Time trips = round_trips_of(read);
    const std::string head =
        fill(trips < 1 ? t::ap_read : t::cp_read, {{"time", latency_of(read)}});
    if (read.missed) {
      stale = {Tone::bad, head, t::read_stale};
    } else {
      fresh = {Tone::good, head, trips > 1 ? t::read_repaired : t::read_fresh};
    }
  }
  std::vector<News> all;
  if (!stale.head.empty()) all.push_back(stale);
  if (!fresh.head.empty()) all.push_back(fresh);
  return all;
}

CapTheorem::Replica CapTheorem::replica(NodeId node) const {
  const auto& cluster = protocol_.cluster();
  // In CP mode, a write that has a majority simply replaces one that failed.
  Replica self{.value = static_cast<std::uint32_t>(cluster.value(node)),
               .conflicts = has_split_account() || (choice_ == Choice::ap && diverged())};
  for (NodeId other = 0; other < TwoSites::nodes; ++other) {
    if (cluster.value(other) == self.value) continue;
    self.is_behind |= !self.conflicts && cluster.version(other) > cluster.version(node);
    self.remark = self.conflicts ? t::in_conflict : self.is_behind ? t::is_old : t::is_new;
  }
  const SiteRequest* last = last_request();
  if (last && last->version != 0) {
    const auto& write = cluster.writes()[last->version - 1];
    self.was_written = write.had_at[node] < write.acknowledged_at;
  }
  // After a stale read, a write may have replaced the balance that it got.
  if (!last || last->writes || cluster.reads().empty() ||
      (last->missed && self.value != last->value))
    return self;
  for (const NodeId consulted : cluster.reads().back().consulted)
    self.was_read |= consulted == node;
  const bool is_local = (node >= TwoSites::larger) == (last->client == 1);
  self.was_old = is_local && last->version != 0 &&
                 cluster.writes()[last->version - 1].had_at[node] > last->called + TwoSites::beside;
  return self;
}

NodeId CapTheorem::replicas_needed(std::uint32_t client) const {
  const SiteRequest* shown = shown_at(client);
  const SiteRules& rules = protocol_.rules();
  if (shown && shown->alone && rules.otherwise == Otherwise::site) return 1;
  return (shown && !shown->writes ? rules.reads : rules.writes) == Needs::site ? 1
                                                                               : TwoSites::majority;
}

const SiteRequest* CapTheorem::shown_at(std::uint32_t client) const {
  return replies_[client].head.empty() ? nullptr : last_request_at(client);
}

News CapTheorem::screen_of(std::uint32_t client) const {
  if (shown_at(client)) return replies_[client];
  const SiteRequest* last = last_request_at(client);
  if (last && last->outcome == SiteRequest::waiting) return {Tone::plain, "…", t::please_wait};
  return {Tone::plain, t::welcome};
}

Text CapTheorem::problem_at(std::uint32_t client) const {
  const SiteRequest* shown = shown_at(client);
  if (!shown) return {};
  if (shown->outcome != SiteRequest::ok)
    return protocol_.reached(client) < TwoSites::majority ? t::stamp_no_majority : Text{};
  if (shown->missed) return t::old_value;
  if (shown->is_declined()) return t::stamp_declined;
  if (shown->writes && replies_[client].tone == Tone::bad) return t::stamp_lost;
  return balance(shown->value) < 0 ? t::stamp_overdrawn : Text{};
}

const SiteRequest* CapTheorem::last_active() const {
  const auto active_at = [](const SiteRequest& request) {
    return request.outcome == SiteRequest::waiting && request.overdue ? request.called
                                                                      : request.ended;
  };
  const SiteRequest* last = nullptr;
  for (std::size_t i = meters_.first_request; i < protocol_.requests().size(); ++i) {
    const SiteRequest& request = protocol_.requests()[i];
    const bool has_ended_since_change =
        request.outcome != SiteRequest::waiting && request.ended > changed_at_;
    if (i < protocol_.first_measured() && (!has_ended_since_change || resolution_)) continue;
    if (!is_merged(request) && (!last || active_at(request) >= active_at(*last))) last = &request;
  }
  return last;
}

const SiteRequest* CapTheorem::failed_write_in_effect() const {
  const SiteRequest* latest = nullptr;
  for (const SiteRequest& write : protocol_.requests()) {
    if (!has_failed_after_sending(write)) continue;
    if (missing(write.value, protocol_.value(0)) == 0 &&
        missing(write.value, protocol_.value(1)) == 0)
      latest = &write;
  }
  return latest;
}

bool CapTheorem::has_missed_ap_write(const SiteRequest& read) const {
  return read.missed && !read.alone && protocol_.rules().reads == Needs::majority;
}

bool CapTheorem::has_raced_a_write(const SiteRequest& read) const {
  for (const SiteRequest& write : protocol_.requests()) {
    if (write.writes && write.outcome == SiteRequest::ok && write.version > read.version &&
        write.ended > read.called)
      return true;
  }
  return false;
}

}  // namespace microsims
