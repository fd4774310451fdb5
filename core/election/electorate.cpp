#include "election/electorate.hpp"

#include <algorithm>
#include <utility>

#include "election/failover_times.hpp"
#include "internal/arguments.hpp"
#include "text/error.hpp"

namespace distributed::election {

using simulation::milliseconds;

namespace {

constexpr Time shortest_scene = milliseconds(300);  // two heartbeats
constexpr Time longest_scene = simulation::seconds(3);
constexpr Time links_lost_for = milliseconds(800), links_back_for = milliseconds(1000);

RaftOptions raft_options(const Electorate::Settings& settings) {
  validate_between("Electorate: the number of nodes", settings.nodes, 3, 64);
  RaftOptions options = continental_raft();
  options.nodes = settings.nodes;
  options.pre_vote = settings.pre_vote;
  return options;
}

BullyOptions bully_options(const Electorate::Settings& settings) {
  const RaftOptions like = continental_raft();
  BullyOptions options;
  options.nodes = settings.nodes;
  options.latency = like.latency;
  options.answer_timeout = milliseconds(100);  // a round trip and a little more
  options.heartbeat_interval = like.heartbeat_interval;
  options.timeout_low = like.timeout_low;
  options.timeout_high = like.timeout_high;
  return options;
}

}  // namespace

Electorate::Electorate(const Settings& settings, Generator rng, Situation situation)
    : settings_(settings),
      raft_(raft_options(settings), rng),
      bully_(bully_options(settings), rng),
      seen_(settings.nodes) {
  settle();
  for (int i = 0; i < 2; ++i) write();
  settle();
  upset();
  settled_ = true;
  begin(situation, *leader());
  elections_.clear();
  events_.clear();
}

void Electorate::settle() {
  while (!settled_) advance_to(next_event());
}

void Electorate::begin(Situation situation, NodeId leader) {
  const NodeId other = (leader + 1) % size();
  switch (situation) {
    case Situation::leader_leads:
      break;
    case Situation::split_vote:
      crash(leader);
      for (NodeId node = 0; node < size(); ++node) set_timeout(node, milliseconds(200));
      break;
    case Situation::stale_candidate:
      isolate(other, true);
      write();
      advance_to(now() + milliseconds(100));
      isolate(other, false);
      crash(leader);
      set_timeout(other, milliseconds(100));
      break;
    case Situation::flapping_node:
      flaps_ = {other, 4, now() + milliseconds(100)};
      wake();
      break;
    case Situation::two_sides:
      split(2, leader);
      break;
    case Situation::three_sides:
      split(3, leader);
      break;
  }
}

void Electorate::set_pre_vote(bool on) {
  settings_.pre_vote = on;
  raft_.set_pre_vote(on);
}

const simulation::Cluster<ElectionMessage>& Electorate::cluster() const {
  if (is_raft()) return raft_;
  return bully_;
}
simulation::Cluster<ElectionMessage>& Electorate::cluster() {
  if (is_raft()) return raft_;
  return bully_;
}

Time Electorate::next_event() const {
  const Time next = std::min(cluster().next_event(), flaps_.next);
  // With every node down, no timer is left to notice that the cluster has become idle.
  const Time may_settle_at = woken_at_ + shortest_scene;
  return next == simulation::never && may_settle_at > now() ? may_settle_at : next;
}

void Electorate::advance_to(Time time) {
  time = std::min(time, simulation::end_of_time);  // the clock never gets to a later event
  for (Time next = next_event(); next <= time; next = next_event()) {
    is_raft() ? raft_.advance_to(next) : bully_.advance_to(next);
    if (flaps_.next <= next) flap();
    look();
  }
  is_raft() ? raft_.advance_to(time) : bully_.advance_to(time);
}

void Electorate::flap() {
  const bool cut = flaps_.left % 2 == 0;
  isolate(flaps_.node, cut);
  emit(cut ? ElectionEvent::cut_off : ElectionEvent::back, flaps_.node);
  flaps_.next =
      --flaps_.left > 0 ? now() + (cut ? links_lost_for : links_back_for) : simulation::never;
}

void Electorate::wake() {
  woken_at_ = now();
  candidacies_ = 0;
  settled_ = false;
}

void Electorate::upset() {
  upset_at_ = now();
  messages_before_ = bully_.messages();
  stood_.clear();
  wake();
}

void Electorate::crash(NodeId node) {
  if (!up(node)) return;
  upset();
  is_raft() ? raft_.crash(node) : bully_.crash(node);
  look_at(node);
}

void Electorate::restart(NodeId node) {
  if (up(node)) return;
  upset();
  is_raft() ? raft_.restart(node) : bully_.restart(node);
  look_at(node);
}

void Electorate::crash_leader() {
  if (const auto leader = this->leader()) crash(*leader);
}

std::optional<NodeId> Electorate::first_down() const {
  for (NodeId node = 0; node < size(); ++node) {
    if (!up(node)) return node;
  }
  return std::nullopt;
}

void Electorate::restart_any() {
  if (const auto node = first_down()) restart(*node);
}

void Electorate::cut(NodeId a, NodeId b, bool cut) {
  cut ? cluster().network().cut(a, b) : cluster().network().restore(a, b);
  upset();
}

void Electorate::heal() {
  upset();
  cluster().network().heal();
}

bool Electorate::is_whole() const {
  for (NodeId a = 0; a < size(); ++a) {
    for (NodeId b = 0; b < a; ++b) {
      if (!linked(a, b)) return false;
    }
  }
  return true;
}

void Electorate::isolate(NodeId node, bool cut) {
  for (NodeId other = 0; other < size(); ++other) {
    if (other != node) this->cut(node, other, cut);
  }
}

// Partitions the nodes into `sides` groups of consecutive nodes, starting at node `first`. Only the
// last group can be a majority.
void Electorate::split(NodeId sides, NodeId first) {
  const NodeId most = sides == 2 ? (size() - 1) / 2 : (size() + 2) / 3;
  const auto side_of = [&](NodeId node) {
    const NodeId place = (node + size() - first) % size();
    return place == size() - 1 ? sides - 1 : std::min(place / most, sides - 1);
  };
  for (NodeId a = 0; a < size(); ++a) {
    for (NodeId b = 0; b < a; ++b) {
      if (side_of(a) != side_of(b)) cut(a, b, true);
    }
  }
}

void Electorate::set_timeout(NodeId node, Time delay) {
  is_raft() ? raft_.set_timeout(node, delay) : bully_.set_timeout(node, delay);
}

void Electorate::write() {
  if (!is_raft()) return;
  wake();
  for (const NodeId node : raft_.leaders()) raft_.write(node);
}

void Electorate::write_to(NodeId node) {
  if (node >= size()) throw_out_of_range("Electorate: there is no node ", node);
  if (!is_raft()) return;
  raft_.write(node);
  wake();
}

Electorate::Role Electorate::role(NodeId node) const {
  if (!up(node)) return Role::down;
  if (!is_raft()) {
    return bully_.holds_election(node)        ? Role::candidate
           : bully_.coordinator(node) == node ? Role::leader
                                              : Role::follower;
  }
  const RaftRole role = raft_.role(node);
  return role == RaftRole::leader     ? Role::leader
         : role == RaftRole::follower ? Role::follower
                                      : Role::candidate;
}

std::vector<NodeId> Electorate::leaders() const {
  return is_raft() ? raft_.leaders() : bully_.coordinators();
}

std::optional<NodeId> Electorate::leader() const {
  if (is_raft()) return raft_.leader();
  const auto found = bully_.coordinators();
  return found.empty() ? std::nullopt : std::optional{found.back()};
}

std::uint32_t Electorate::allegiance(NodeId node) const {
  if (is_raft()) return raft_.term(node);
  const auto coordinator = bully_.coordinator(node);
  return coordinator ? *coordinator + 1 : 0;
}

double Electorate::waited(NodeId node) const {
  const Time end = is_raft() ? raft_.deadline(node) : bully_.deadline(node);
  const Time from = is_raft() ? raft_.waits_since(node) : bully_.waits_since(node);
  if (end == simulation::never || role(node) == Role::leader) return 0;
  if (now() >= end) return 1;  // a paused node's timeout can be overdue
  return static_cast<double>(now() - from) / static_cast<double>(end - from);
}

BullyMessages Electorate::bully_messages() const {
  BullyMessages messages = bully_.messages();
  messages.election -= messages_before_.election;
  messages.answer -= messages_before_.answer;
  messages.coordinator -= messages_before_.coordinator;
  return messages;
}

std::optional<BullyMessages> Electorate::bully_messages_by_law() const {
  if (!is_whole()) return std::nullopt;
  BullyMessages messages;
  std::uint64_t live_above = 0;
  for (NodeId node = size(); node-- > 0;) {
    if (stood_.has(node)) {
      messages.election += size() - 1 - node;
      messages.answer += live_above;
    }
    if (up(node) && live_above++ == 0 && stood_.count() > 0) messages.coordinator = node;
  }
  return messages;
}

std::vector<ElectionEvent> Electorate::take_events() {
  return std::exchange(events_, {});
}

void Electorate::emit(ElectionEvent::Kind kind, NodeId node, std::uint32_t write) {
  events_.push_back({kind, now(), node, allegiance(node), write});
}

// Records what has changed since the last event, and decides whether the cluster is idle.
void Electorate::look() {
  for (NodeId node = 0; node < size(); ++node) look_at(node);
  agreed_ = agrees();
  const Time awake = now() - woken_at_;
  const bool is_decided = agreed_ ? !has_timeout_coming() : is_hopeless();
  const bool reported = awake >= longest_scene || (awake >= shortest_scene && is_decided);
  const bool quiet = reported && cluster().in_flight().empty();
  settled_ = flaps_.left == 0 && quiet;
}

void Electorate::look_at(NodeId node) {
  Seen& seen = seen_[node];
  const Role role = this->role(node);
  const std::uint32_t allegiance = this->allegiance(node);
  const bool anew = role != seen.role || (is_raft() && allegiance != seen.allegiance);
  if (anew && role == Role::candidate) {
    const bool asks = is_raft() && raft_.role(node) == RaftRole::pre_candidate;
    emit(asks              ? ElectionEvent::asked
         : is_behind(node) ? ElectionEvent::behind
                           : ElectionEvent::stood,
         node);
    stood_.add(node);
    ++candidacies_;
  } else if (anew && role == Role::leader) {
    emit(ElectionEvent::elected, node);
    stood_.add(node);  // in Bully, the highest process wins without ever being a candidate
    elections_.push_back({is_raft() ? allegiance : 0, node, now() - upset_at_});
  } else if (anew && seen.role == Role::leader && role == Role::follower) {
    emit(ElectionEvent::deposed, node);
  }
  seen.role = role;
  seen.allegiance = allegiance;
  if (!is_raft()) return;
  const Log& log = raft_.log(node);
  const std::size_t stable = std::min<std::size_t>(seen.committed, seen.log.size());
  for (std::size_t i = stable; i < seen.log.size(); ++i) {
    const std::uint32_t write = seen.log[i].write;
    if (write > 0 && (i >= log.size() || log[i] != seen.log[i])) {
      emit(ElectionEvent::given_up, node, write);
    }
  }
  const std::uint32_t committed = raft_.committed(node);
  for (std::uint32_t i = seen.committed; i < committed && role == Role::leader; ++i) {
    if (log[i].write > 0) emit(ElectionEvent::committed, node, log[i].write);
  }
  seen.committed = committed;
  seen.log.resize(stable);
  seen.log.insert(seen.log.end(), log.begin() + static_cast<std::ptrdiff_t>(stable), log.end());
}

bool Electorate::is_behind(NodeId node) const {
  if (node >= size()) throw_out_of_range("Electorate: there is no node ", node);
  if (!is_raft()) return false;
  NodeId ahead = 0;
  for (NodeId other = 0; other < size(); ++other) {
    ahead += !at_least_as_up_to_date(end_of(raft_.log(node)), end_of(raft_.log(other)));
  }
  return size() - ahead < majority_of(size());
}

bool Electorate::agrees() const {
  const auto leader = this->leader();
  if (!leader || (is_raft() && (raft_.leaders().size() > 1 || !reaches_majority(*leader)))) {
    return false;
  }
  for (NodeId node = 0; node < size(); ++node) {
    if (!up(node)) continue;
    if (!is_raft()) {
      NodeId highest = node;
      for (NodeId other = node; other < size(); ++other) {
        if (up(other) && linked(node, other)) highest = other;
      }
      if (bully_.coordinator(node) != highest) return false;
    } else if (linked(node, *leader)) {
      const Log& log = raft_.log(node);
      if (raft_.term(node) != raft_.term(*leader) || end_of(log) != end_of(raft_.log(*leader)) ||
          raft_.committed(node) != log.size()) {
        return false;
      }
    } else if (!settings_.pre_vote) {
      // This node can't reach the leader, so it will keep starting elections, and every node that
      // it reaches will adopt its higher terms.
      for (NodeId other = 0; other < size(); ++other) {
        if (up(other) && linked(node, other) && linked(other, *leader)) return false;
      }
    }
  }
  return true;
}

// Whether a follower has been cut off from its Raft leader, and has yet to notice.
bool Electorate::has_timeout_coming() const {
  if (!is_raft()) return false;
  const NodeId leader = *this->leader();
  for (NodeId node = 0; node < size(); ++node) {
    const bool follows = role(node) == Role::follower && raft_.term(node) == raft_.term(leader);
    if (follows && !linked(node, leader) && !stood_.has(node)) return true;
  }
  return false;
}

bool Electorate::reaches_majority(NodeId node) const {
  NodeId reached = 0;
  for (NodeId other = 0; other < size(); ++other) reached += up(other) && linked(node, other);
  return up(node) && reached >= majority_of(size());
}

// Whether there is no leader and none can be elected, after some live nodes (if any) have tried.
bool Electorate::is_hopeless() const {
  if (!leaders().empty()) return false;
  std::uint32_t living = 0;
  for (NodeId node = 0; node < size(); ++node) {
    if (is_raft() ? reaches_majority(node) : up(node)) return false;
    living += up(node);
  }
  return candidacies_ >= std::min(living, 2u);
}

}  // namespace distributed::election
