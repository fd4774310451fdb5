// Which node leads next when a leader has fallen silent: the part of LogCluster that differs
// between the rules of promotion.

#include <algorithm>

#include "replication/log_cluster.hpp"

namespace distributed::replication {

using election::BullyProcess;
using election::majority_of;

std::optional<NodeId> LogCluster::leader_of(NodeId node) const {
  const Node& self = nodes_.at(node);
  if (self.leads) return node;
  std::optional<NodeId> heard;
  Reign newest = self.reign();
  for (NodeId other = 0; other < size(); ++other) {
    if (!nodes_[other].leads || !reaches(other, node) || nodes_[other].reign() < newest) continue;
    heard = other;
    newest = nodes_[other].reign();
  }
  return heard;
}

Time LogCluster::silence(NodeId node) const {
  const Time since = nodes_.at(node).silent_since;
  return since == never ? 0 : now() - since;
}

std::optional<LogCluster::Timeout> LogCluster::timeout(NodeId node) const {
  const Node& self = nodes_.at(node);
  if (self.due[silence_timer] == never) return {};
  return Timeout{self.timeout_begun_at, self.due[silence_timer]};
}

bool LogCluster::time_out(NodeId node) {
  check(node);
  notice_links();
  Node& self = nodes_[node];
  const bool is_taking_over = self.due[answer_timer] != never || self.due[fence_timer] != never;
  if (self.silent_since == never || is_taking_over) return false;
  self.due[silence_timer] = never;
  suspect(node);
  react();
  return true;
}

bool LogCluster::electing() const {
  bool has_candidate = false;
  for (const Node& node : nodes_) {
    if (node.due[answer_timer] != never || node.due[fence_timer] != never) return true;
    has_candidate = has_candidate || node.stands;
  }
  if (!has_candidate) return false;
  const auto flying = in_flight();
  return std::any_of(flying.begin(), flying.end(), [](const auto& pulse) {
    return !pulse.lost() && (pulse.kind == Kind::request_vote || pulse.kind == Kind::vote);
  });
}

std::optional<LogCluster::Fencing> LogCluster::fencing() const {
  std::optional<Fencing> first;
  for (NodeId node = 0; node < size(); ++node) {
    const Time done_at = nodes_[node].due[fence_timer];
    if (done_at == never || (first && first->done_at <= done_at)) continue;
    first = Fencing{node, done_at - options_.fencing_delay, done_at};
  }
  return first;
}

// Stands in for the heartbeats that the node would send and get.
void LogCluster::listen(NodeId node) {
  Node& self = nodes_[node];
  const bool is_isolated = links_.reach[node].count() < majority_of(size());
  keep_timer_while(self.leads && needs_majority() && is_isolated, node, isolation_timer,
                   options_.heartbeat_timeout);
  if (up(node) && !leader_of(node)) {
    if (self.silent_since == never) self.silent_since = now();
    return;
  }
  self.silent_since = never;
  self.has_tried = false;
  self.stands = false;
  self.bully.settle();
  for (const Timer timer : {silence_timer, answer_timer, fence_timer}) self.due[timer] = never;
}

// A node takes its turn after every waiting node that it could compete with for a follower. Raft uses
// random timeouts for this (section 5.2).
void LogCluster::queue_for_takeover(NodeId node) {
  Node& self = nodes_[node];
  if (self.silent_since == never) return;
  for (const Timer timer : {silence_timer, answer_timer, fence_timer}) {
    if (self.due[timer] != never) return;
  }
  if (self.has_tried && !could_win(node)) return;
  Time delay = options_.heartbeat_timeout;
  for (NodeId other = 0; other < size(); ++other) {
    const Time due = nodes_[other].due[silence_timer];
    if (due == never || (links_.reach[node] & links_.reach[other]).none()) continue;
    delay = std::max(delay, std::min(due - now(), never - options_.stagger) + options_.stagger);
  }
  self.timeout_begun_at = now();
  set_timer(node, silence_timer, delay);
}

bool LogCluster::could_win(NodeId node) const {
  const Node& self = nodes_[node];
  if (options_.promotion == Promotion::bully) {
    for (NodeId above = node + 1; above < size(); ++above) {
      if (reaches(node, above) && may_answer(above, self.reign())) return false;
    }
    return true;
  }
  std::size_t voters = 0;
  for (NodeId other = 0; other < size(); ++other) {
    const Node& voter = nodes_[other];
    voters += reaches(node, other) && voter.silent_since != never &&
              election::at_least_as_up_to_date(self.log_end(), voter.log_end());
  }
  return voters >= majority_of(size());
}

void LogCluster::suspect(NodeId node) {
  switch (options_.promotion) {
    case Promotion::timeout_only:
      promote(node, epoch(node) + 1);
      break;
    case Promotion::majority:
      stand(node);
      break;
    case Promotion::bully:
      start_bully_election(node);
      break;
    case Promotion::fencing:
      set_timer(node, fence_timer, options_.fencing_delay);
      break;
  }
}

void LogCluster::stand(NodeId node) {
  Node& self = nodes_[node];
  self.ballot.stand(node);
  self.stands = true;
  self.has_tried = true;
  self.votes.clear();
  self.votes.add(node);
  for (NodeId other = 0; other < size(); ++other) {
    if (other == node) continue;
    simulation_.send(
        node, other,
        {.kind = Kind::request_vote, .epoch = self.ballot.term, .log_end = self.log_end()});
  }
}

void LogCluster::take_request(NodeId from, NodeId to, const LogClusterMessage& message) {
  Node& self = nodes_[to];
  // Ignore candidates while the leader is heard (Raft, section 6; Ongaro's dissertation, 4.2.3).
  if (leader_of(to)) return;
  if (self.ballot.enter(message.epoch)) self.stands = false;
  if (!self.ballot.grants(message.epoch, from, message.log_end, self.log_end())) return;
  if (!self.ballot.voted_for) {
    self.ballot.voted_for = from;
    self.has_tried = true;
    self.due[silence_timer] = never;
  }
  simulation_.send(to, from, {.kind = Kind::vote, .epoch = message.epoch});
}

void LogCluster::take_vote(NodeId from, NodeId to, const LogClusterMessage& message) {
  Node& self = nodes_[to];
  if (!self.stands || message.epoch != self.ballot.term) return;
  self.votes.add(from);
  if (self.votes.count() >= majority_of(size())) promote(to, self.ballot.term);
}

void LogCluster::start_bully_election(NodeId node) {
  Node& self = nodes_[node];
  self.has_tried = true;
  self.due[silence_timer] = never;
  const BullyProcess::Next next = self.bully.start(node, size());
  if (next == BullyProcess::Next::lead) promote(node, self.ballot.term + 1);
  if (next != BullyProcess::Next::ask_above) return;
  for (NodeId above = node + 1; above < size(); ++above) {
    simulation_.send(node, above,
                     {.kind = Kind::election,
                      .epoch = self.epoch,
                      .number = self.bully.round(),
                      .leader = self.follows});
  }
  set_timer(node, answer_timer, options_.answer_timeout);
}

// An answer makes the asker wait for the node's leader, which it would never follow if that is older
// than the one it lost.
bool LogCluster::may_answer(NodeId node, Reign asker) const {
  const std::optional<NodeId> leader = leader_of(node);
  return !leader || !(nodes_[*leader].reign() < asker);
}

void LogCluster::take_election(NodeId from, NodeId to, const LogClusterMessage& message) {
  if (!may_answer(to, {message.epoch, message.leader})) return;
  simulation_.send(to, from, {.kind = Kind::answer, .epoch = epoch(to), .number = message.number});
  if (leader_of(to)) return;
  nodes_[to].ballot.enter(message.epoch);
  start_bully_election(to);
}

// The node leaves it to the higher one, until could_win() says that no higher one is left.
void LogCluster::take_answer(NodeId node, const LogClusterMessage& message) {
  Node& self = nodes_[node];
  if (!self.bully.answered(static_cast<std::uint32_t>(message.number))) return;
  self.bully.settle();
  self.due[answer_timer] = never;
}

// Whatever powers nodes off also issues the epochs, as it would fencing tokens. A node that has missed
// a takeover could otherwise lead in an epoch that the restarted nodes won't follow.
void LogCluster::finish_fencing(NodeId node) {
  std::uint32_t latest = 0;
  for (NodeId other = 0; other < size(); ++other) {
    latest = std::max(latest, epoch(other));
    if (!up(other) || reaches(node, other)) continue;
    network().crash(other);
    nodes_[other].fenced_by = node;
  }
  promote(node, latest + 1);
  notice_links();
}

void LogCluster::promote(NodeId node, std::uint32_t epoch) {
  enter_reign(node, {epoch, node});
  elected_ = node;
  elected_at_ = now();
}

void LogCluster::enter_reign(NodeId node, Reign reign) {
  Node& self = nodes_[node];
  self.epoch = reign.first;
  self.follows = reign.second;
  if (self.ballot.enter(self.epoch)) self.ballot.voted_for = self.follows;
  self.stands = false;
  self.leads = self.follows == node;
  self.progress.assign(self.leads ? size() : 0, {});
  self.committed = 0;
}

}  // namespace distributed::replication
