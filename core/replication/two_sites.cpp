#include "replication/two_sites.hpp"

#include <algorithm>

#include "history/linearizability.hpp"
#include "random/distributions.hpp"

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
  apart_ = !all_agree();
  cluster_.compare_now();
  for (Round& round : rounds_) {
    if (round.needs == Needs::majority && reaches_majority(requests_[round.request].client)) {
      again(round);
    }
  }
}

void TwoSites::steady(Time duration) {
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
  return value_of(version(site));
}

std::uint32_t TwoSites::value_of(std::uint32_t version) const {
  return version == 0 ? 0 : static_cast<std::uint32_t>(cluster_.writes()[version - 1].value);
}

TwoSites::Both TwoSites::both(std::uint32_t value) const {
  for (const auto& [kept, parts] : both_) {
    if (kept == value) return parts;
  }
  return {};
}

// Whether `version` is `other` or descends from it, so that its writer knew of `other`.
bool TwoSites::knows(std::uint32_t version, std::uint32_t other) const {
  while (version > other) {
    const Origin& origin = origins_[version - 1];
    if (origin.also >= other && knows(origin.also, other)) return true;
    version = origin.before;
  }
  return version == other;
}

bool TwoSites::all_agree() const {
  for (NodeId node = 1; node < nodes; ++node) {
    if (cluster_.version(node) != cluster_.version(0)) return false;
  }
  return true;
}

NodeId TwoSites::reached(std::uint32_t client) const {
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

void TwoSites::request(std::uint32_t client, bool writes) {
  Round round = begun(client, writes, writes ? rules_.writes : rules_.reads);
  if (writes && round.needs == Needs::site) {
    store(round, version(client));
  } else {
    ask(round);
    round.expected = cluster_.reads().back().expected;
  }
  rounds_.push_back(round);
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
  origins_.push_back({round.request, before, also});
  request.alone = round.needs == Needs::site;
  round.stores = true;
  round.until = now() + patience();
}

void TwoSites::again(Round& round) {
  if (!round.stores) return ask(round);
  cluster_.repeat(round.number);
  round.until = now() + patience();
}

// Takes the next step if enough nodes have answered. Returns whether the request has ended.
bool TwoSites::go_on(Round& round) {
  SiteRequest& request = requests_[round.request];
  if (round.stores) {
    if (cluster_.writes()[round.number - 1].acknowledged_at == never) return false;
  } else {
    const ReadRecord& read = cluster_.reads()[round.number - 1];
    if (!read.done()) return false;
    if (request.writes) {
      store(round, read.version);
      return false;
    }
    if (round.needs == Needs::majority && read.holders < majority) {
      ask(round);  // read repair has updated the stale nodes meanwhile
      return false;
    }
    request.value = static_cast<std::uint32_t>(read.value);
    request.version = read.version;
    if (read.version < round.expected) request.missed = value_of(round.expected);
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
    if (round.stores) {  // it is stored at its own site, at least
      end(round, SiteRequest::ok);
      return true;
    }
    request.writes ? store(round, version(request.client)) : ask(round);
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

bool TwoSites::moves() const {
  return !coming_.empty() || !cluster_.settled() ||
         std::any_of(rounds_.begin(), rounds_.end(),
                     [](const Round& round) { return round.until != never; });
}

Time TwoSites::next_happening() const {
  Time next = cluster_.next_event();
  for (const Round& round : rounds_) next = std::min(next, round.until);
  for (const Coming& coming : coming_) next = std::min(next, coming.at);
  return next;
}

void TwoSites::advance_to(Time time) {
  for (Time next = next_happening(); next <= time && next != never; next = next_happening()) {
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
  for (std::size_t i = 0; i < rounds_.size();) {
    Round& round = rounds_[i];
    if (go_on(round) || (now() >= round.until && time_out(round))) {
      rounds_.erase(rounds_.begin() + static_cast<std::ptrdiff_t>(i));
    } else {
      ++i;
    }
  }
  note_site(0);
  note_site(1);
  if (!apart_ || cut_ != Cut::none || !all_agree()) return;
  apart_ = false;
  events_.push_back({SiteEvent::agreed, now()});
}

// Detects that a concurrent write has overwritten the site's value, and then either reports the
// lost write or merges the two values.
void TwoSites::note_site(std::uint32_t site) {
  const std::uint32_t before = seen_[site], after = version(site);
  seen_[site] = after;
  if (after == before || knows(after, before)) return;
  const SiteRequest &older = requests_[origins_[before - 1].request],
                    &newer = requests_[origins_[after - 1].request];
  // Nothing is lost if the old write was never acknowledged, or if a majority ordered both writes.
  if (older.outcome != SiteRequest::ok || !(older.alone || newer.alone)) return;
  const Both parts{older.value, newer.value};
  if (!keeps_both_) {
    events_.push_back(
        {.kind = SiteEvent::lost, .at = now(), .value = parts.older, .other = parts.newer});
    return;
  }
  Round round = begun(site, true, Needs::site);
  store(round, after, before);
  rounds_.push_back(round);
  both_.push_back({written_, parts});
}

std::vector<SiteEvent> TwoSites::take_events() {
  std::vector<SiteEvent> events;
  events.swap(events_);
  return events;
}

}  // namespace distributed::replication
