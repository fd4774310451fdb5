#include "replication/two_sites.hpp"

#include <algorithm>
#include <utility>

#include "history/linearizability.hpp"
#include "random/distributions.hpp"
#include "text/error.hpp"

namespace distributed::replication {

using simulation::Latency, simulation::milliseconds, simulation::never;

namespace {

// How many acknowledged writes from before the measured period a history keeps.
constexpr std::size_t writes_before = 50;
constexpr NodeId first_of[] = {0, TwoSites::larger, TwoSites::nodes};

// Clients are numbered after the nodes.
std::uint32_t site_of(NodeId node) {
  return node < TwoSites::nodes ? node >= TwoSites::larger : node - TwoSites::nodes;
}

void check_site(std::uint32_t site) {
  if (site > 1) throw_out_of_range("TwoSites: there is no site or client ", site, ", only 0 and 1");
}

LeaderlessOptions options_of_two_sites() {
  LeaderlessOptions options;
  options.clients = 2;
  options.link = options.client_link = Latency::constant(TwoSites::beside);
  return options;
}

}  // namespace

TwoSites::TwoSites(std::uint64_t seed)
    : rng_(seed), cluster_(options_of_two_sites(), rng_.split()) {
  set_link(milliseconds(40.5));
}

void TwoSites::set_link(Time one_way) {
  if (one_way <= 0 || one_way > simulation::seconds(3600)) {
    throw_invalid_argument("TwoSites: the link's latency must be above 0 and at most an hour");
  }
  link_ = one_way;
  cluster_.set_anti_entropy_interval(link_ + 2 * beside);
  for (NodeId a = 0; a < nodes + 2; ++a) {
    for (NodeId b = 0; b < nodes + 2; ++b) {
      if (site_of(a) != site_of(b)) cluster_.network().set_latency(a, b, Latency::constant(link_));
    }
  }
}

void TwoSites::change(const SiteRules& rules) {
  rules_ = rules;
  begin_measure();
}

void TwoSites::cut(Cut cut) {
  cut_ = cut;
  cluster_.heal();
  for (NodeId a = 0; a < nodes + 2 && cut != Cut::none; ++a) {
    for (NodeId b = 0; b < nodes + 2; ++b) {
      const bool lost = site_of(a) > site_of(b) || (site_of(a) < site_of(b) && cut != Cut::one_way);
      const bool heard = cut == Cut::partial && (a == larger - 1 || b == larger - 1);
      if (lost && !heard) cluster_.network().cut_one_way(a, b);
    }
  }
  begin_measure();
  apart_ = !agrees();
  cluster_.compare_now();
  for (Round& round : rounds_) {
    if (round.needs == Needs::majority && reaches_majority(requests_[round.request].client)) {
      again(round);
    }
  }
}

void TwoSites::steady(Time duration) {
  // All of the requests are drawn now, so there must be room for them.
  if (duration > simulation::seconds(86400))
    throw_out_of_range("TwoSites: traffic lasts a day at most");
  for (std::uint32_t client = 0; client < 2; ++client) {
    const auto next = [this] { return milliseconds(10 + exponential(rng_, 1 / 50.0)); };
    for (Time since = next(); since < duration; since += next()) {
      coming_.push_back({now() + since, client, uniform_below(rng_, 2) == 0});
    }
  }
}

std::uint32_t TwoSites::version(std::uint32_t site) const {
  std::uint32_t newest = 0;
  for (NodeId node = first_of[site]; node < first_of[site + 1]; ++node) {
    newest = std::max(newest, cluster_.version(node));
  }
  return newest;
}

std::uint32_t TwoSites::value(std::uint32_t site) const {
  check_site(site);
  return value_of(version(site));
}

std::uint32_t TwoSites::value_of(std::uint32_t version) const {
  return version == 0 ? 0 : static_cast<std::uint32_t>(cluster_.writes()[version - 1].value);
}

bool TwoSites::has_failed(std::uint32_t version) const {
  return version > 0 && write_of(version).outcome == SiteRequest::error;
}

TwoSites::Both TwoSites::both(std::uint32_t value) const {
  const auto found = both_.find(value);
  return found == both_.end() ? Both{} : found->second;
}

std::int64_t TwoSites::withdrawn(std::initializer_list<std::uint32_t> values) const {
  std::vector<bool> is_included(written_ + std::size_t{1});
  for (const std::uint32_t value : values) is_included.at(value) = true;
  std::int64_t total = 0;
  // A write follows only earlier versions, so one pass from the newest finds them all.
  for (auto origin = origins_.rbegin(); origin != origins_.rend(); ++origin) {
    const SiteRequest& write = requests_[origin->request];
    if (!is_included[write.value]) continue;
    total += write.withdrawal.amount;
    is_included[write.follows] = is_included[both(write.value).older] = true;
  }
  return total;
}

std::array<std::uint32_t, 2> TwoSites::included_in(std::uint32_t version) const {
  return version == 0 ? std::array<std::uint32_t, 2>{} : origins_[version - 1].includes;
}

// Whether `version` includes every client's write that `other` does.
bool TwoSites::covers(std::uint32_t version, std::uint32_t other) const {
  const auto has = included_in(version);
  const auto needs = included_in(other);
  return has[0] >= needs[0] && has[1] >= needs[1];
}

// Majority writes take effect in the order of their versions, like the commands in a replicated log.
std::uint32_t TwoSites::last_majority_write(std::uint32_t at_least) const {
  auto version = static_cast<std::uint32_t>(origins_.size());
  for (; version > at_least; --version) {
    if (!write_of(version).alone && !has_failed(version)) break;
  }
  return version;
}

bool TwoSites::agrees() const {
  for (NodeId node = 1; node < nodes; ++node) {
    if (cluster_.version(node) != cluster_.version(0)) return false;
  }
  return true;
}

NodeId TwoSites::reached(std::uint32_t client) const {
  check_site(client);
  const simulation::Network& network = cluster_.network();
  const NodeId self = cluster_.client(client);
  NodeId reached = 0;
  for (NodeId node = 0; node < nodes; ++node) {
    reached += network.connected(self, node) && network.connected(node, self);
  }
  return reached;
}

void TwoSites::begin_measure() {
  first_ = requests_.size();
  measured_ = {};
}

TwoSites::Round TwoSites::begun(std::uint32_t client, bool writes, Needs needs) {
  SiteRequest& made = requests_.emplace_back();
  made.client = client;
  made.writes = writes;
  made.called = now();
  if (writes) made.value = ++written_;
  return {requests_.size() - 1, needs, rules_.otherwise};
}

std::size_t TwoSites::withdraw(std::uint32_t client, const SiteWithdrawal& withdrawal) {
  if (withdrawal.from > written_) throw_out_of_range("TwoSites: that value hasn't been written");
  return request(client, true, withdrawal);
}

std::size_t TwoSites::request(std::uint32_t client, bool writes, const SiteWithdrawal& withdrawal) {
  check_site(client);
  Round round = begun(client, writes, writes ? rules_.writes : rules_.reads);
  requests_.back().withdrawal = withdrawal;
  if (round.needs == Needs::majority || !try_store(round, seen_[client])) {
    ask(round);
    round.expected = cluster_.reads().back().expected;
  }
  rounds_.push_back(round);
  return round.request;
}

void TwoSites::ask(Round& round) {
  LeaderlessRequest by{requests_[round.request].client, majority};
  if (round.needs == Needs::site) {
    by.quorum = 1;
    for (NodeId node = first_of[by.client]; node < first_of[by.client + 1]; ++node) {
      by.targets.push_back(node);
    }
  }
  round.number = cluster_.read(by);
  round.until = now() + patience();
}

void TwoSites::store(Round& round, std::uint32_t before, std::uint32_t also) {
  SiteRequest& request = requests_[round.request];
  const std::size_t quorum = round.needs == Needs::majority ? majority : 1;
  request.version = round.number = cluster_.write(request.value, {request.client, quorum});
  request.follows = request.withdrawal.from.value_or(value_of(before));
  std::array<std::uint32_t, 2> includes = included_in(before);
  for (const std::uint32_t client : {0u, 1u}) {
    includes[client] = std::max(includes[client], included_in(also)[client]);
  }
  if (also == 0) includes[request.client] = request.version;
  origins_.push_back({round.request, includes});
  request.alone = round.needs == Needs::site;
  if (request.alone) seen_[request.client] = request.version;
  round.stores = true;
  round.until = now() + patience();
}

// Returns false for a read, and for a withdrawal that would exceed its limit.
bool TwoSites::try_store(Round& round, std::uint32_t before) {
  const SiteRequest& request = requests_[round.request];
  const auto& [amount, limit, from] = request.withdrawal;
  if (!request.writes) return false;
  if (amount > 0 && !from && withdrawn({value_of(before)}) + amount > limit) return false;
  store(round, before);
  return true;
}

void TwoSites::again(Round& round) {
  if (!round.stores) return ask(round);
  cluster_.repeat(round.number);
  round.until = now() + patience();
}

// Ends the query phase. Returns whether it has given the request its result.
bool TwoSites::take_answers(Round& round) {
  SiteRequest& request = requests_[round.request];
  const ReadRecord& read = cluster_.reads()[round.number - 1];
  const bool is_local = round.needs == Needs::site;
  const std::uint32_t newest = is_local ? seen_[request.client] : last_majority_write(read.version);
  if (try_store(round, newest)) return false;
  if (!is_local && newest != read.version && (request.writes || has_failed(read.version))) {
    // A write in flight decides the result. It may fail and leave the money, or replace a failed write.
    const SiteRequest& write = write_of(newest);
    if (write.overdue && !reaches_majority(write.client)) {
      round.until = never;  // until the network changes
    } else {
      ask(round);
    }
    return false;
  }
  if (!is_local && read.holders < majority) {
    ask(round);  // read repair has updated the stale nodes meanwhile
    return false;
  }
  request.version = request.writes ? newest : read.version;
  request.value = value_of(request.version);
  request.writes = false;
  if (request.version < round.expected) request.missed = value_of(round.expected);
  return true;
}

// Takes the next step if enough nodes have answered. Returns whether the request has ended.
bool TwoSites::go_on(Round& round) {
  if (round.stores) {
    const std::size_t needed = round.needs == Needs::majority ? majority : 1;
    if (cluster_.acknowledged_by(round.number).size() < needed) return false;
  } else if (!cluster_.reads()[round.number - 1].done() || !take_answers(round)) {
    return false;
  }
  end(round, SiteRequest::ok);
  return true;
}

// Handles a request that has timed out. Returns whether the request has ended.
bool TwoSites::time_out(Round& round) {
  SiteRequest& request = requests_[round.request];
  if (round.needs == Needs::majority && round.otherwise == Otherwise::error) {
    end(round, SiteRequest::error);
    return true;
  }
  if (round.needs == Needs::majority && round.otherwise == Otherwise::site) {
    round.needs = Needs::site;
    request.alone = true;
    if (round.stores && go_on(round)) return true;  // some node has it
    if (round.stores || !try_store(round, seen_[request.client])) again(round);
    return false;
  }
  if (round.needs == Needs::majority && !request.overdue) {
    request.overdue = true;
    if (round.request >= first_) ++measured_.requests;
    events_.push_back({SiteEvent::overdue, now(), round.request});
  }
  if (round.needs == Needs::site || reaches_majority(request.client)) {
    again(round);
  } else {
    round.until = never;  // until the network changes
  }
  return false;
}

void TwoSites::end(const Round& round, SiteRequest::Outcome outcome) {
  SiteRequest& request = requests_[round.request];
  request.outcome = outcome;
  request.ended = now();
  const bool answered = outcome == SiteRequest::ok;
  const bool merged = request.writes && both(request.value).newer != 0;
  events_.push_back({!answered ? SiteEvent::refused
                     : merged  ? SiteEvent::merged
                               : SiteEvent::answered,
                     now(), round.request});
  if (round.request < first_ || merged) return;  // no client asked for the write of a merged value
  measured_.requests += !request.overdue;
  measured_.answered += answered;
  // Only a read can make the history nonlinearizable, so skip the check after a write.
  if (answered && !request.writes && measured_.linearizable) {
    measured_.linearizable = history::is_linearizable(history());
  }
}

std::vector<std::size_t> TwoSites::judged() const {
  std::vector<std::size_t> places;
  const std::size_t size = requests_.size();
  const std::size_t begin = std::max(first_, size - std::min(size, most_judged));
  std::size_t before = 0;
  for (std::size_t i = size; i-- > 0 && before < writes_before;) {
    const SiteRequest& request = requests_[i];
    const bool says_something =
        request.writes ? request.version > 0 : request.outcome == SiteRequest::ok;
    if (!says_something || (i < begin && !request.writes)) continue;
    before += i < begin && request.outcome == SiteRequest::ok;
    places.push_back(i);
  }
  std::reverse(places.begin(), places.end());
  return places;
}

history::History TwoSites::history() const {
  history::History history;
  for (const std::size_t place : judged()) {
    const SiteRequest& request = requests_[place];
    history::Operation& operation = history.emplace_back();
    // A client may send a request while another one waits. The checker does not allow that, so each
    // request is from a client of its own.
    operation.client = static_cast<std::uint32_t>(place);
    operation.kind = request.writes ? history::Operation::write : history::Operation::read;
    operation.value = request.value;
    // At the same instant answers come first: a client that sends a request at that instant may
    // know of them.
    operation.call = 2 * request.called + 1;
    if (request.outcome == SiteRequest::ok) operation.answer = 2 * request.ended;
  }
  return history;
}

bool TwoSites::settled() const {
  return coming_.empty() && cluster_.settled() &&
         std::none_of(rounds_.begin(), rounds_.end(),
                      [](const Round& round) { return round.until != never; });
}

Time TwoSites::next_event() const {
  Time next = cluster_.next_event();
  for (const Round& round : rounds_) next = std::min(next, round.until);
  for (const Coming& coming : coming_) next = std::min(next, coming.at);
  return next;
}

void TwoSites::advance_to(Time time) {
  time = std::min(time, simulation::end_of_time);  // the clock never gets to a later event
  for (Time next = next_event(); next <= time; next = next_event()) {
    cluster_.advance_to(next);
    note();
    std::erase_if(coming_, [=, this](const Coming& each) {
      if (each.at > next) return false;
      request(each.client, each.writes);
      return true;
    });
  }
  cluster_.advance_to(time);
}

void TwoSites::note() {
  // First, so that a request that falls back to its site builds on what that site holds now.
  note_site(0);
  note_site(1);
  for (std::size_t i = 0; i < rounds_.size();) {
    Round& round = rounds_[i];
    if (go_on(round) || (now() >= round.until && time_out(round))) {
      rounds_.erase(rounds_.begin() + static_cast<std::ptrdiff_t>(i));
    } else {
      ++i;
    }
  }
  if (!apart_ || cut_ != Cut::none || !agrees()) return;
  apart_ = false;
  events_.push_back({SiteEvent::agreed, now()});
}

// Detects that a concurrent write has overwritten the site's value, and then either reports the
// lost write or merges the two values.
void TwoSites::note_site(std::uint32_t site) {
  const std::uint32_t before = seen_[site], after = version(site);
  if (after <= before) return;
  seen_[site] = after;
  if (covers(after, before)) return;
  const SiteRequest &older = write_of(before), &newer = write_of(after);
  // Nothing is lost if the old write has failed, or if a majority ordered both writes.
  if (older.outcome == SiteRequest::error || !(older.alone || newer.alone)) return;
  const Both parts{older.value, newer.value};
  if (!keeps_both_) {
    events_.push_back(
        {.kind = SiteEvent::lost, .at = now(), .value = parts.older, .other = parts.newer});
    return;
  }
  Round round = begun(site, true, Needs::site);
  store(round, after, before);
  rounds_.push_back(round);
  both_[written_] = parts;
}

std::vector<SiteEvent> TwoSites::take_events() {
  return std::exchange(events_, {});
}

}  // namespace distributed::replication
