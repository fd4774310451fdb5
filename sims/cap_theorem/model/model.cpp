#include "cap_theorem/model/model.hpp"

#include <algorithm>

#include "cap_theorem/texts.hpp"
#include "stage/model/words.hpp"

namespace microsims {

using namespace distributed::replication;
using distributed::simulation::milliseconds, distributed::simulation::never;

namespace {

namespace t = cap_theorem_texts;

constexpr Named choices[] = {{"cp", t::cp}, {"ap", t::ap}};
constexpr Named fallbacks[] = {{"error", t::error}, {"waits", t::wait}, {"site", t::site_answers}};
constexpr Named cut_kinds[] = {
    {"both-ways", t::both_ways}, {"one-way", t::one_way}, {"partial", t::partial}};
constexpr Named healings[] = {{"last-write-wins", t::last_write_wins}, {"keep-both", t::keep_both}};
constexpr Named withdrawals[] = {{"atomic", t::atomic}, {"read-then-write", t::read_then_write}};
// Round trips between AWS regions, as published in 2017.
constexpr Named regions_apart[] = {{"virginia-ireland", "81"},
                                   {"virginia-oregon", "87"},
                                   {"virginia-tokyo", "145"},
                                   {"virginia-sydney", "230"},
                                   {"ireland-sydney", "310"}};
constexpr double round_trips[] = {81, 87, 145, 230, 310};
constexpr int slow_motion = 20;

}  // namespace

CapTheorem::CapTheorem(std::uint64_t seed) : ProtocolModelOf({slow_motion}, TwoSites{seed}) {
  change_rules();
  news_ = {Tone::plain, t::begin, t::begin_words};
  declare();
}

void CapTheorem::send(std::uint32_t client, bool writes) {
  act([=, this] {
    SiteWithdrawal withdrawal{static_cast<std::uint32_t>(withdrawal_at[client]), opening_};
    if (writes && reads_then_writes()) withdrawal.from = last_request_at(client)->value;
    writes ? protocol_.withdraw(client, withdrawal) : protocol_.read(client);
    const char* name = site_letters[client];
    news_ = {Tone::plain, t::asks,
             writes ? fill(t::writes_value,
                           {{"client", name}, {"amount", dollars(withdrawal_at[client])}})
                    : fill(t::reads, {{"client", name}})};
    replies_[client] = {};
  });
}

void CapTheorem::request(const char* id, Text label, std::uint32_t client, bool writes) {
  const auto ask = [this, client, writes] { send(client, writes); };
  Control& button = controls_.button(id, label, writes ? MarkKind::write : MarkKind::read, ask);
  button.shown(Shown::in_scene)
      .when([this, client,
             writes] { return !full() && (writes ? can_withdraw(client) : !is_about_to_pause()); },
            [this, writes]() -> Text {
              if (full()) return full_run;
              return writes ? t::check_first : t::wait_for_cash;
            });
}

bool CapTheorem::can_withdraw(std::uint32_t client) const {
  if (!reads_then_writes()) return true;
  const SiteRequest* read = last_request_at(client);
  return read && !read->writes && read->outcome == SiteRequest::ok &&
         balance(read->value) >= withdrawal_at[client];
}

void CapTheorem::declare() {
  request("write-a", t::write_a, 0, true);
  request("read-a", t::read_a, 0, false);
  request("write-b", t::write_b, 1, true);
  request("read-b", t::read_b, 1, false);
  controls_.group(t::choice);
  controls_.choice("choice", t::choice, choice_, choices)
      .shown(Shown::main)
      .effect(Effect::replays_moves)
      .on_change([this] { act([this] { change_rules(); }); });
  controls_.group(t::network);
  controls_.button("cut", t::cut, MarkKind::cut, [this] { act([this] { cut(); }); })
      .shown(Shown::in_scene)
      .when([this] { return !is_cut(); }, t::is_cut);
  controls_.button("heal", t::heal, MarkKind::heal, [this] { act([this] { heal(); }); })
      .shown(Shown::in_scene)
      .when([this] { return is_cut(); }, t::is_whole);
  for (NodeId node = 0; node < TwoSites::nodes; ++node) {
    node_toggle(
        node_control(node), fill(t::node_up, {{"node", replica_name(node)}}),
        [this, node] { return is_up(node); }, [this, node](bool up) { set_up(node, up); })
        .when([this, node] { return !is_last_up_at_site(node); }, t::last_replica);
  }
  controls_.group(t::account);
  controls_.choice("withdrawal", t::withdrawal, withdrawal_, withdrawals)
      .effect(Effect::starts_over);
  controls_.slider("opening", t::opening, opening_, {100, 500, 100})
      .effect(Effect::starts_over)
      .when([this] { return protocol_.requests().empty(); }, t::account_is_open);
  const auto write_and_pause = [this] {
    pausing_request_ = protocol_.requests().size();
    send(0, true);
  };
  controls_.button("write-a-and-pause", t::write_a_and_pause, MarkKind::write, write_and_pause)
      .when([this] { return !full() && can_withdraw(0); },
            [this] { return full() ? Text{full_run} : t::check_first; })
      .shown(Shown::in_scene);
  declare_experiments();
}

bool CapTheorem::is_about_to_pause() const {
  return pausing_request_ &&
         protocol_.requests()[*pausing_request_].outcome == SiteRequest::waiting && moving();
}

bool CapTheorem::is_paused() const {
  const SiteRequest* last = last_request();
  if (!last || pausing_request_ != protocol_.requests().size() - 1 || is_cut()) return false;
  const SiteRequest* at_b = last_request_at(1);
  if (at_b && at_b->outcome == SiteRequest::waiting) return false;
  return last->writes && last->outcome == SiteRequest::ok && protocol_.value(0) == last->value &&
         protocol_.value(1) != last->value;
}

Time CapTheorem::next_event_time() const {
  return is_paused() ? never : ProtocolModelOf::next_event_time();
}

void CapTheorem::declare_experiments() {
  const auto changed = [this] { act([this] { change_rules(); }); };
  controls_.group(t::round_trip);
  controls_.choice("regions", t::regions, regions_, regions_apart)
      .in_experiment(t::ask_else)
      .effect(Effect::replays_moves)
      .on_change(changed);
  controls_.group(t::cut_kind);
  controls_.choice("cut-kind", t::cut_kind, cut_kind_, cut_kinds)
      .in_experiment(t::ask_cuts)
      .effect(Effect::replays_moves)
      .on_change([this] {
        if (is_cut()) act([this] { cut(); });
      });
  controls_.group(t::otherwise);
  controls_.choice("otherwise", t::otherwise, otherwise_, fallbacks)
      .in_experiment(t::ask_cuts)
      .effect(Effect::replays_moves)
      .on_change(changed)
      .why_irrelevant = [this] { return choice_ == Choice::ap ? t::cp_only : Text{}; };
  controls_.group(t::at_heal);
  controls_.choice("at-heal", t::at_heal, healing_, healings)
      .effect(Effect::replays_moves)
      .on_change(changed);
  controls_.group(t::clocks);
  controls_.slider("uncertainty", t::uncertainty, uncertainty_ms_, {1, 10, 1})
      .in_experiment(t::ask_commit_wait);
}

void CapTheorem::change_rules() {
  protocol_.set_link(milliseconds(round_trip() / 2));
  protocol_.keep_both(healing_ == Healing::keep_both);
  const SiteRules rules = choice_ == Choice::ap
                              ? SiteRules{Needs::site, Needs::site}
                              : SiteRules{Needs::majority, Needs::majority, otherwise_};
  if (rules == protocol_.rules()) return;
  protocol_.change(rules);
  meters_ = {.first_request = protocol_.requests().size()};
  begin_to_measure(news_of_rules());
}

void CapTheorem::cut() {
  set_network(static_cast<Cut>(static_cast<int>(cut_kind_) + 1), t::cut_head);
}

void CapTheorem::heal() {
  set_network(Cut::none, t::healed_head);
  const bool alike = protocol_.value(0) == protocol_.value(1);
  news_.words = alike ? fill(t::all_hold, {{"value", money(protocol_.value(0))}}) : t::healed_apart;
}

// TwoSites judges reachability by links alone, so a crashed replica also has its links cut.
void CapTheorem::set_network(Cut cut, std::string headline) {
  protocol_.cut(cut);
  for (NodeId node = 0; node < TwoSites::nodes; ++node) {
    if (is_up(node)) continue;
    for (NodeId other = 0; other < TwoSites::nodes + 2; ++other) {
      if (other == node) continue;
      protocol_.cluster().network().cut_one_way(node, other);
      protocol_.cluster().network().cut_one_way(other, node);
    }
  }
  begin_to_measure(
      {Tone::plain, std::move(headline),
       fill(t::cut_words, {{"a", protocol_.reached(0)}, {"b", protocol_.reached(1)}})});
}

void CapTheorem::set_up(NodeId node, bool up) {
  if (up == is_up(node)) return;
  is_down_[node] = !up;
  up ? protocol_.cluster().restart(node) : protocol_.cluster().crash(node);
  set_network(protocol_.cut(),
              fill(up ? t::node_restarted : t::node_crashed, {{"node", replica_name(node)}}));
}

bool CapTheorem::is_last_up_at_site(NodeId node) const {
  for (NodeId other = 0; other < TwoSites::nodes; ++other) {
    const bool is_same_site = (other < TwoSites::larger) == (node < TwoSites::larger);
    if (other != node && is_same_site && is_up(other)) return false;
  }
  return true;
}

std::string CapTheorem::node_control(NodeId node) {
  return phrase({"node-", node + 1});
}

int CapTheorem::cash_paid() const {
  int total = 0;
  for (const SiteRequest& request : protocol_.requests()) {
    if (request.writes && request.outcome == SiteRequest::ok && !is_merged(request)) {
      total += withdrawal_at[request.client];
    }
  }
  return total;
}

int CapTheorem::newest_balance() const {
  NodeId newest = 0;
  for (NodeId node = 1; node < TwoSites::nodes; ++node) {
    if (protocol_.cluster().version(node) > protocol_.cluster().version(newest)) newest = node;
  }
  return balance(static_cast<std::uint32_t>(protocol_.cluster().value(newest)));
}

// A hop within a site takes 0.1 s of run time, which is too fast to follow.
double CapTheorem::time_scale() const {
  const SiteRequest* request = last_request();
  if (!request || request->outcome != SiteRequest::waiting || !moving()) return 1;
  return protocol_.now() - request->called < 4 * TwoSites::beside ? 0.25 : 1;
}

// Clears the messages that described the previous network or mode.
void CapTheorem::begin_to_measure(News news) {
  news_ = std::move(news);
  changed_at_ = protocol_.now();
  resolution_.reset();
  has_lost_write_ = false;
  for (std::uint32_t client = 0; client < 2; ++client) {
    const SiteRequest* shown = shown_at(client);
    const bool has_paid = shown && shown->writes && shown->outcome == SiteRequest::ok;
    if (!has_paid || replies_[client].tone == Tone::bad) replies_[client] = {};
  }
}

double CapTheorem::round_trip() const {
  return round_trips[static_cast<int>(regions_)];
}

double CapTheorem::longest_wait() const {
  double longest = 0;
  for (std::size_t i = protocol_.first_measured(); i < protocol_.requests().size(); ++i) {
    const SiteRequest& request = protocol_.requests()[i];
    if (request.ended == never || is_merged(request)) continue;
    longest =
        std::max(longest, distributed::simulation::to_milliseconds(request.ended - request.called));
  }
  return longest;
}

bool CapTheorem::has_read() const {
  const auto& requests = protocol_.requests();
  return std::any_of(requests.begin() + static_cast<std::ptrdiff_t>(protocol_.first_measured()),
                     requests.end(), [](const SiteRequest& request) {
                       return !request.writes && request.outcome == SiteRequest::ok;
                     });
}

const SiteRequest* CapTheorem::last_request() const {
  const std::vector<SiteRequest>& requests = protocol_.requests();
  for (std::size_t i = requests.size(); i-- > protocol_.first_measured();) {
    if (!is_merged(requests[i])) return &requests[i];
  }
  return nullptr;
}

const SiteRequest* CapTheorem::last_request_at(std::uint32_t client) const {
  const std::vector<SiteRequest>& requests = protocol_.requests();
  for (std::size_t i = requests.size(); i-- > 0;) {
    if (requests[i].client == client && !is_merged(requests[i])) return &requests[i];
  }
  return nullptr;
}

bool CapTheorem::diverged() const {
  const std::uint32_t a = protocol_.value(0), b = protocol_.value(1);
  return missing(a, b) > 0 && missing(b, a) > 0;
}

// A write that returned an error may still have reached its own site.
bool CapTheorem::has_split_account() const {
  if (!is_cut() || !diverged()) return false;
  int paid = 0;
  for (const SiteRequest& write : protocol_.requests()) {
    if (!write.writes || write.outcome != SiteRequest::ok) continue;
    paid += write.value == protocol_.value(0) || write.value == protocol_.value(1);
  }
  return paid == 2;
}

bool CapTheorem::has_conflict() const {
  if (otherwise_ == Otherwise::site && has_split_account()) return true;
  return has_lost_write_ || (choice_ == Choice::ap && diverged());
}

int CapTheorem::lane_of(NodeId node, NodeId) const {
  return node == TwoSites::nodes ? 0 : std::min<int>(static_cast<int>(node), 5) + 1;
}

// TwoSites' own measurements leave out any request that was in flight when the network changed.
void CapTheorem::update_meters() {
  if (has_conflict() && meters_.violation.empty()) meters_.violation = t::why_conflict;
  if (!consistent()) meters_.violation = t::why_missed;
  for (const SiteRequest& request :
       std::span{protocol_.requests()}.subspan(meters_.first_request)) {
    if (is_merged(request)) continue;
    if (request.outcome == SiteRequest::error || request.overdue) meters_.has_served_all = false;
    if (request.outcome == SiteRequest::ok && !meters_.has_served_all.has_value())
      meters_.has_served_all = true;
    if (request.missed)
      meters_.violation = has_missed_ap_write(request) ? t::why_missed_ap_write : t::why_missed;
  }
  if (const SiteRequest* last = last_active())
    meters_.latency = last->outcome == SiteRequest::ok ? latency_of(*last) : "";
}

void CapTheorem::record_new_events(Milliseconds) {
  for (const SiteEvent& event : protocol_.take_events()) record_event(event);
  update_meters();
  if (consistent()) {
    witness_.clear();
  } else if (witness_.empty()) {
    find_witness();
  }
}

SiteStudy CapTheorem::study_of(const SiteRules& rules) const {
  struct Kept {
    SiteRules rules;
    Time link;
    SiteStudy study;
  };
  static std::vector<Kept> all;
  for (const Kept& kept : all) {
    if (kept.rules == rules && kept.link == protocol_.link()) return kept.study;
  }
  constexpr std::size_t most = 100;
  if (all.size() == most) all.clear();
  return all.emplace_back(Kept{rules, protocol_.link(), SiteStudy::of(rules, protocol_.link())})
      .study;
}

}  // namespace microsims
