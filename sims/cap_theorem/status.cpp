// The status line, and what the scene says about the meters, the replicas and the ATMs.

#include <algorithm>

#include "cap_theorem/model.hpp"
#include "cap_theorem/texts.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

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
    if (read.writes || read.outcome != SiteRequest::ok) continue;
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
  // A write to a connected majority simply replaces the other balance.
  Replica self{.value = static_cast<std::uint32_t>(cluster.value(node)),
               .conflicts = diverged() && (is_cut() || choice_ == Choice::ap)};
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
  if (shown->writes && replies_[client].tone == Tone::bad) return t::stamp_lost;
  return balance(shown->value) < 0 ? t::stamp_overdrawn : Text{};
}

// The request in progress, or else the one that ended last, which may not be the one made last.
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
    if (i < protocol_.first_measured() && (!has_ended_since_change || !outcome_.empty())) continue;
    if (!is_merged(request) && (!last || active_at(request) >= active_at(*last))) last = &request;
  }
  return last;
}

bool CapTheorem::has_missed_ap_write(const SiteRequest& read) const {
  return read.missed && !read.alone && protocol_.rules().reads == Needs::majority;
}

std::string CapTheorem::with_missing_cash(std::string result) const {
  const int deducted = opening_balance() - newest_balance();
  if (moving() || diverged() || cash_paid() <= deducted) return result;
  return joined(result, fill(t::books_differ,
                             {{"cash", dollars(cash_paid())}, {"amount", dollars(deducted)}}));
}

std::string CapTheorem::result_of_withdrawal(const SiteRequest& request) const {
  const std::string paid =
      fill(t::written, {{"client", site_letters[request.client]},
                        {"amount", dollars(Account::withdrawal[request.client])},
                        {"value", money(request.value)}});
  if (has_split_account()) return joined(paid, t::two_values);
  if (balance(request.value) < 0) return joined(paid, t::told_overdrawn);
  if (is_paused()) return joined(paid, t::time_is_paused);
  return with_missing_cash(paid);
}

// Speaks only of this request, because the meters sum up the earlier ones.
std::string CapTheorem::result_of(const SiteRequest& request) const {
  const char* client = site_letters[request.client];
  if (request.outcome == SiteRequest::error) {
    const bool is_cp = is_cut() && choice_ == Choice::cp && consistent();
    return fill(is_cp ? t::error_is_cp : t::only_error, {{"client", client}});
  }
  if (request.outcome == SiteRequest::waiting) {
    const bool is_local = request.alone || protocol_.rules().reads == Needs::site;
    return fill(request.overdue && !moving() ? t::no_answer
                : request.writes             ? t::waits_to_pay
                : is_local                   ? t::asks_site
                                             : t::asks_majority,
                {{"client", client}});
  }
  if (has_missed_ap_write(request))
    return fill(t::missed_ap_write, {{"client", client}, {"old", money(request.value)}});
  if (request.missed) {
    return fill(is_cut() ? t::old_answer : t::faster, {{"client", client},
                                                       {"old", money(request.value)},
                                                       {"new", dollars(correct_balance(request))}});
  }
  if (request.writes) return result_of_withdrawal(request);
  if (has_split_account()) {
    const std::string read =
        fill(t::did_read, {{"client", client}, {"value", money(request.value)}});
    return joined(as_sentence(read), t::two_values);
  }
  const auto& requests = protocol_.requests();
  const bool has_raced =
      std::any_of(requests.begin(), requests.end(), [&](const SiteRequest& write) {
        return write.writes && write.outcome == SiteRequest::ok &&
               write.version > request.version && write.ended > request.called;
      });
  return with_missing_cash(
      fill(has_raced ? t::concurrent_answer : t::fresh_answer,
           {{"client", client}, {"value", money(request.value)}, {"time", latency_of(request)}}));
}

std::string CapTheorem::status() const {
  std::string_view last_move;
  std::string_view last_network_move;
  for (const Mark& mark : record_.marks()) {
    if (!mark.command) continue;
    last_move = mark.id;
    if (last_move == "heal" || last_move.starts_with("node-")) last_network_move = last_move;
  }
  if (const SiteRequest* last = last_active()) {
    const bool has_healed = last_network_move == "heal" && !is_cut();
    if (!has_healed || last->outcome != SiteRequest::ok) return result_of(*last);
    const SiteRequest* first = protocol_.requests().data();
    const bool began_before_heal = last < first + protocol_.first_measured();
    if (began_before_heal) return joined(t::healed_in_time, result_of(*last));
    // Healing clears the other ATM's error from its screen, and a replay never shows it.
    const SiteRequest* other = last_request_at(1 - last->client);
    if (other && other >= first + meters_.first_request && other->writes &&
        other->outcome == SiteRequest::error) {
      return joined(result_of(*last),
                    fill(t::refused_earlier, {{"client", site_letters[other->client]}}));
    }
    return result_of(*last);
  }
  if (!outcome_.empty()) return outcome_;
  if (!protocol_.requests().empty() && news_.words == news_of_rules().words) return t::mode_changed;
  if (last_move == "heal") return joined(as_sentence(t::healed_head), state_of_network());
  for (NodeId node = 0; node < TwoSites::nodes; ++node) {
    if (last_move != node_control(node) || !is_up(node)) continue;
    return joined(as_sentence(fill(t::node_restarted, {{"node", replica_name(node)}})),
                  state_of_network());
  }
  return state_of_network();
}

std::string CapTheorem::state_of_network() const {
  std::vector<std::string> down;
  for (NodeId node = 0; node < TwoSites::nodes; ++node) {
    if (!is_up(node)) down.push_back(replica_name(node));
  }
  // Indexed by Cut.
  constexpr Text partitions[] = {
      {}, t::network_is_cut, t::network_is_one_way, t::network_is_partial};
  const Text partition = partitions[static_cast<int>(protocol_.cut())];
  if (!down.empty())
    return joined(partition, fill(down.size() == 1 ? t::node_is_down : t::nodes_are_down,
                                  {{"node", list_of(down)}}));
  if (is_cut()) return partition;
  if (moving()) return protocol_.value(0) == protocol_.value(1) ? t::told_whole : t::comparing;
  if (protocol_.requests().empty())
    return reads_then_writes() ? t::reads_come_first : t::one_account;
  return fill(t::sites_hold, {{"a", money(protocol_.value(0))}, {"b", money(protocol_.value(1))}});
}

StatusLine CapTheorem::status_line() const {
  if (full()) return {.words = full_run, .control = "reset", .id = "full"};
  const SiteRequest* last = last_request();
  return {.news = status(),
          .control = last && last->writes ? "read-b"
                     : can_withdraw(0)    ? "write-a"
                                          : "read-a"};
}

}  // namespace microsims
