#include "election/raft.hpp"

#include <algorithm>

#include "internal/arguments.hpp"
#include "internal/lists.hpp"
#include "text/error.hpp"

namespace distributed::election {
namespace {

simulation::Network network_of(const RaftOptions& options) {
  validate_between("Raft: the number of nodes", options.nodes, 1, 64);
  validate_between("Raft: timeout_low", options.timeout_low, 1, options.timeout_high);
  validate_positive("Raft: the heartbeat interval", options.heartbeat_interval);
  return {options.nodes, options.latency, options.loss};
}

}  // namespace

Raft::Raft(const RaftOptions& options, Generator rng)
    : Cluster(network_of(options), rng),
      options_(options),
      nodes_(options.nodes),
      promises_(options.nodes) {
  for (NodeId node = 0; node < size(); ++node) restart_timeout(node);
}

void Raft::crash(NodeId node) {
  network().crash(node);
  nodes_[node].deadline = nodes_[node].timer_due = simulation::never;
}

void Raft::restart(NodeId node) {
  if (up(node)) return;
  network().restart(node);
  Node& self = nodes_[node];
  self.role = RaftRole::follower;
  self.committed = 0;  // the commit index isn't on disk; the node relearns it from the leader
  if (options_.left_out == RaftRule::durable_votes) self.ballot.voted_for.reset();
  restart_timeout(node);
  judge(node);
}

std::uint32_t Raft::write(NodeId node) {
  if (!up(node) || role(node) != RaftRole::leader) return 0;
  Node& self = nodes_[node];
  const auto number = static_cast<std::uint32_t>(writes_.size() + 1);
  self.log.push_back({self.ballot.term, number});
  writes_.push_back(end_of(self.log));
  commit(node);
  broadcast_entries(node);
  judge(node);
  return number;
}

Raft::Fate Raft::fate(std::uint32_t write) const {
  if (write == 0 || write > writes_.size()) throw_out_of_range("Raft: there is no write ", write);
  const LogPosition place = writes_[write - 1];
  const Log& applied = promises_.applied();
  if (place.index <= applied.size()) {
    return applied[place.index - 1].write == write ? Fate::committed : Fate::lost;
  }
  // Terms never fall along a log, so no entry can follow one from a later term.
  return end_of(applied).term > place.term ? Fate::lost : Fate::pending;
}

bool Raft::agrees() const {
  return live_nodes_agree(*this, size(), [this](NodeId a, NodeId b) { return log(a) == log(b); });
}

bool Raft::settled() const {
  const std::optional<NodeId> head = leader();
  if (!head) return false;
  const LogPosition end = end_of(log(*head));
  std::size_t live = 0;
  for (NodeId node = 0; node < size(); ++node) {
    if (!up(node)) continue;
    ++live;
    const bool follows = node == *head || role(node) == RaftRole::follower;
    const bool has_all = end_of(log(node)) == end && committed(node) == end.index;
    if (!follows || !has_all || term(node) != term(*head)) return false;
  }
  return live >= majority_of(size());
}

void Raft::set_past(NodeId node, const Log& log, std::uint32_t term) {
  nodes_.at(node).log = log;
  nodes_[node].checked = 0;
  step_down(node, term);
  judge(node);
}

void Raft::set_timeout(NodeId node, Time delay) {
  if (up(node) && role(node) != RaftRole::leader) wait(node, delay);
}

std::vector<NodeId> Raft::leaders() const {
  const auto leads = [this](NodeId node) { return up(node) && role(node) == RaftRole::leader; };
  return indexes_where(size(), leads);
}

std::optional<NodeId> Raft::leader() const {
  std::optional<NodeId> latest;
  for (const NodeId node : leaders()) {
    if (!latest || term(node) > term(*latest)) latest = node;
  }
  return latest;
}

void Raft::receive(NodeId from, NodeId to, const ElectionMessage& message) {
  const Node& self = nodes_[to];
  if (message.term > self.ballot.term) step_down(to, message.term);
  const bool current = message.term == self.ballot.term;
  switch (message.kind) {
    case Kind::pre_vote_request:
    case Kind::vote_request:
      take_request(from, to, message);
      break;
    case Kind::pre_vote:
    case Kind::vote: {
      const RaftRole asks =
          message.kind == Kind::vote ? RaftRole::candidate : RaftRole::pre_candidate;
      if (!current || self.role != asks) break;
      nodes_[to].backers.add(from);
      if (backed_by_majority(to)) asks == RaftRole::candidate ? win(to) : campaign(to);
      break;
    }
    case Kind::heartbeat:
    case Kind::append:
      take_entries(from, to, message);
      break;
    case Kind::ack:
      if (current && self.role == RaftRole::leader) take_ack(from, to, message);
      break;
    default:
      break;
  }
  judge(to);
}

void Raft::take_request(NodeId from, NodeId to, const ElectionMessage& message) {
  Node& self = nodes_[to];
  const LogPosition own =
      options_.left_out == RaftRule::log_in_votes ? LogPosition{} : end_of(self.log);
  if (message.kind == Kind::pre_vote_request) {
    // A leader denies a pre-vote, and so does a node that has recently heard from one.
    const bool led =
        self.role == RaftRole::leader || now() - self.heard_leader < options_.timeout_low;
    const bool grant =
        !led && message.term == self.ballot.term && at_least_as_up_to_date(message.log, own);
    return reply(to, from, grant ? Kind::pre_vote : Kind::refusal);
  }
  const bool grant = self.ballot.grants(message.term, from, message.log, own);
  // A repeated request gets the vote again, but doesn't restart the voter's election timeout.
  if (grant && !self.ballot.voted_for) {
    self.ballot.voted_for = from;
    restart_timeout(to);
  }
  reply(to, from, grant ? Kind::vote : Kind::refusal);
}

void Raft::take_entries(NodeId from, NodeId to, const ElectionMessage& message) {
  Node& self = nodes_[to];
  if (message.term < self.ballot.term) return reply(to, from, Kind::refusal);
  self.role = RaftRole::follower;
  self.heard_leader = now();
  restart_timeout(to);
  const auto [term, before] = message.log;
  Log& log = self.log;
  const auto length = static_cast<std::uint32_t>(log.size());
  ElectionMessage answer{Kind::ack, true, self.ballot.term, {}};
  const bool agrees = before <= length && (before == 0 || log[before - 1].term == term);
  if (!agrees && (before > length || options_.left_out != RaftRule::log_in_appends)) {
    answer.taken = false;
    answer.log.index = std::min(before - 1, length);
  } else {
    std::uint32_t index = before;
    for (std::uint32_t i = 0; i < message.count; ++i) {
      const LogEntry& entry = message.entries[i];
      // Truncate the log at the first entry that conflicts with the leader's.
      if (index < log.size() && log[index].term != entry.term) {
        log.resize(index);
        self.checked = std::min(self.checked, log.size());
      }
      if (index == log.size()) log.push_back(entry);
      ++index;
    }
    self.committed = std::max(self.committed, std::min(message.committed, index));
    answer.log.index = index;
  }
  simulation_.send(to, from, answer);
}

void Raft::take_ack(NodeId from, NodeId to, const ElectionMessage& message) {
  Node& self = nodes_[to];
  self.backers.add(from);
  Progress& other = self.others[from];
  const std::uint32_t index = message.log.index;
  if (!message.taken) {
    if (index >= other.next || index < other.held) return;  // a late or duplicate rejection
    other.next = index;
    send_entries(to, from);
  } else if (index > other.held) {
    const bool was_full = index - other.next >= ElectionMessage::most_entries;
    other.held = other.next = index;
    commit(to);
    if (was_full && index < self.log.size()) send_entries(to, from);
  }
}

// An entry of the leader's own term is committed once a majority holds it, together with all
// entries before it.
void Raft::commit(NodeId node) {
  Node& self = nodes_[node];
  for (auto index = static_cast<std::uint32_t>(self.log.size());
       index > self.committed && self.log[index - 1].term == self.ballot.term; --index) {
    std::size_t copies = 1;
    for (const Progress& other : self.others) copies += other.held >= index;
    if (copies < majority_of(size())) continue;
    self.committed = index;
    return;
  }
}

void Raft::timer(NodeId node, std::uint64_t token) {
  Node& self = nodes_[node];
  if (token != self.timer_set) return;
  self.timer_due = simulation::never;
  if (now() < self.deadline && self.role != RaftRole::leader) {
    set_timer(node, self.deadline - now());
  } else if (self.role != RaftRole::leader) {
    options_.pre_vote ? ask_for(node, Kind::pre_vote_request, RaftRole::pre_candidate)
                      : campaign(node);
  } else if (now() >= self.deadline && !backed_by_majority(node)) {
    step_down(node, self.ballot.term);
  } else {
    if (now() >= self.deadline) {
      self.backers.clear();
      self.backers.add(node);
      self.waits_since = now();
      self.deadline = later_by(now(), options_.timeout_high);
    }
    broadcast_entries(node);
    set_timer(node, options_.heartbeat_interval);
  }
  judge(node);
}

void Raft::restart_timeout(NodeId node) {
  const auto timeout = simulation::Latency::uniform(options_.timeout_low, options_.timeout_high);
  wait(node, timeout.draw(simulation_.chance()));
}

void Raft::wait(NodeId node, Time delay) {
  Node& self = nodes_[node];
  delay = std::clamp<Time>(delay, 0, simulation::end_of_time);
  self.waits_since = now();
  self.deadline = now() + delay;
  // Most deadlines are postponed before they expire, so leave the timer alone and rearm it if it
  // fires early.
  if (self.timer_due > self.deadline) set_timer(node, delay);
}

void Raft::set_timer(NodeId node, Time delay) {
  Node& self = nodes_[node];
  self.timer_due = later_by(now(), delay);
  simulation_.set_timer(node, delay, ++self.timer_set);
}

void Raft::step_down(NodeId node, std::uint32_t term) {
  Node& self = nodes_[node];
  const bool led = self.role == RaftRole::leader;
  self.ballot.enter(term);
  self.role = RaftRole::follower;
  // A former leader needs a new election timeout. Other nodes keep theirs running.
  if (led && up(node)) restart_timeout(node);
}

void Raft::ask_for(NodeId node, Kind request, RaftRole role) {
  Node& self = nodes_[node];
  self.role = role;
  self.backers.clear();
  self.backers.add(node);
  restart_timeout(node);
  for (NodeId to = 0; to < size(); ++to) {
    if (to != node)
      simulation_.send(node, to, {request, false, self.ballot.term, end_of(self.log)});
  }
  if (backed_by_majority(node)) role == RaftRole::candidate ? win(node) : campaign(node);
}

void Raft::campaign(NodeId node) {
  nodes_[node].ballot.stand(node);
  ++campaigns_;
  ask_for(node, Kind::vote_request, RaftRole::candidate);
}

bool Raft::backed_by_majority(NodeId node) const {
  return nodes_[node].backers.count() >= majority_of(size());
}

void Raft::win(NodeId node) {
  Node& self = nodes_[node];
  victories_.push_back({self.ballot.term, node, now()});
  self.role = RaftRole::leader;
  self.waits_since = now();
  self.deadline = later_by(now(), options_.timeout_high);
  self.others.assign(size(), {0, static_cast<std::uint32_t>(self.log.size())});
  self.log.push_back({self.ballot.term, 0});
  commit(node);
  broadcast_entries(node);
  set_timer(node, options_.heartbeat_interval);
}

void Raft::send_entries(NodeId node, NodeId to) {
  const Node& self = nodes_[node];
  const std::uint32_t next = self.others[to].next;
  ElectionMessage message{Kind::heartbeat, false, self.ballot.term, {0, next}, self.committed};
  if (next > 0) message.log.term = self.log[next - 1].term;
  while (message.count < ElectionMessage::most_entries && next + message.count < self.log.size()) {
    message.kind = Kind::append;
    message.entries[message.count] = self.log[next + message.count];
    ++message.count;
  }
  simulation_.send(node, to, message);
}

void Raft::broadcast_entries(NodeId node) {
  for (NodeId to = 0; to < size(); ++to) {
    if (to != node) send_entries(node, to);
  }
}

void Raft::reply(NodeId from, NodeId to, Kind kind) {
  simulation_.send(from, to, {kind, false, nodes_[from].ballot.term, {}});
}

void Raft::judge(NodeId node) {
  Node& self = nodes_[node];
  promises_.look(node, {self.role == RaftRole::leader, self.ballot.term, self.committed, &self.log,
                        self.checked});
  self.checked = self.log.size();
}

}  // namespace distributed::election
