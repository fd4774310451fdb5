// The part of LogCluster about logs: how they reach the other nodes, when a write is safe, and what
// survives if logs contradict each other.

#include <algorithm>

#include "crdt/lww_register.hpp"
#include "replication/log_cluster.hpp"
#include "replication/log_divergence.hpp"

namespace distributed::replication {

// Under the majority rule, leaders do not compare logs, because the later leader's log wins.
bool LogCluster::is_syncing() const {
  if (split() || needs_majority()) return false;
  return std::count_if(nodes_.begin(), nodes_.end(), [](const Node& node) { return node.leads; }) >
         1;
}

bool LogCluster::talks_to(NodeId leader, NodeId node) const {
  if (node == leader || !reaches(leader, node) || !contradiction_.empty()) return false;
  if (needs_majority()) return true;  // a node that rejects the entries deposes their sender
  if (is_syncing()) return nodes_[node].leads;
  return leader_of(node) == leader;
}

bool LogCluster::awaits(NodeId leader, NodeId node) const {
  if (!talks_to(leader, node)) return false;
  const Progress& progress = nodes_[leader].progress[node];
  return is_syncing() || !progress.has_answered || progress.held < log(leader).size();
}

void LogCluster::replicate(NodeId leader) {
  Node& self = nodes_[leader];
  bool is_waiting = false;
  for (NodeId node = 0; self.leads && node < size(); ++node) {
    if (!awaits(leader, node)) continue;
    is_waiting = true;
    Progress& progress = self.progress[node];
    const bool was_due = std::exchange(progress.is_due, false);
    if (is_syncing()) {
      if (was_due) simulation_.send(leader, node, {.kind = Kind::sync, .epoch = self.epoch});
    } else if (was_due || progress.sent < self.log.size()) {
      const std::size_t first = was_due ? progress.held : progress.sent;
      progress.sent = self.log.size();
      simulation_.send(
          leader, node,
          {.kind = Kind::append,
           .epoch = self.epoch,
           .number = first,
           .log = Log(self.log.begin() + static_cast<std::ptrdiff_t>(first), self.log.end())});
    }
  }
  keep_timer_while(is_waiting, leader, repeat_timer, options_.repeat_after);
}

void LogCluster::repeat(NodeId leader) {
  for (NodeId node = 0; node < size(); ++node) {
    if (awaits(leader, node)) nodes_[leader].progress[node].is_due = true;
  }
}

void LogCluster::take_write(NodeId node, const LogClusterMessage& message) {
  Node& self = nodes_[node];
  const auto number = static_cast<std::uint32_t>(message.number);
  const std::size_t index = number - 1;
  if (self.has_seen.size() <= index) self.has_seen.resize(index + 1);
  if (self.has_seen[index]) return;
  self.has_seen[index] = true;
  writes_[index].arrived = true;
  if (!self.leads || !contradiction_.empty()) {
    writes_[index].refused = true;
    simulation_.send(node, client(),
                     {.kind = Kind::refused, .epoch = self.epoch, .number = number});
    return;
  }
  trails_[index].epoch = self.epoch;
  append(node, {number, message.value, node, now(), self.epoch});
  replicate(node);
  commit(node);
}

void LogCluster::take_append(NodeId from, NodeId to, const LogClusterMessage& message) {
  const Node& self = nodes_[to];
  if (needs_majority() && message.epoch < self.ballot.term) {
    // This node has seen a later term, whose leader may not have the sender's entries.
    simulation_.send(to, from, {.kind = Kind::append_ack, .epoch = self.ballot.term});
    return;
  }
  const Reign reign{message.epoch, from};
  if (reign < self.reign() || (self.leads && !needs_majority())) return;

  // Entries that would leave a gap have overtaken others, and the leader will resend them all.
  const bool is_new_reign = reign != self.reign();
  if (message.number > (is_new_reign ? 0 : self.log.size())) return;
  if (is_new_reign) {
    enter_reign(to, reign);
    replace_log(to, message.log);
  }
  for (std::size_t next = self.log.size() - message.number; next < message.log.size(); ++next) {
    append(to, message.log[next]);
  }
  simulation_.send(to, from,
                   {.kind = Kind::append_ack, .epoch = self.epoch, .number = self.log.size()});
}

void LogCluster::take_append_ack(NodeId from, NodeId to, const LogClusterMessage& message) {
  Node& self = nodes_[to];
  if (!self.leads || message.epoch < self.epoch) return;
  if (message.epoch > self.epoch) {
    self.leads = false;
    self.ballot.enter(message.epoch);
    return;
  }
  Progress& progress = self.progress[from];
  progress.has_answered = true;
  progress.held = std::max(progress.held, message.number);
  commit(to);
}

void LogCluster::commit(NodeId leader) {
  Node& self = nodes_[leader];
  for (; self.committed < self.log.size(); ++self.committed) {
    std::size_t copies = 1;
    for (const Progress& progress : self.progress) copies += progress.held > self.committed;
    if (needs_majority() && copies < election::majority_of(size())) return;
    const LogClusterEntry& entry = self.log[self.committed];
    if (entry.write == 0) continue;
    Write& write = writes_[entry.write - 1];
    write.committed = true;
    // The client of an inherited entry was talking to an earlier leader.
    if (Reign{entry.epoch, entry.node} != self.reign()) continue;
    write.confirmed = true;
    simulation_.send(leader, client(),
                     {.kind = Kind::done, .epoch = self.epoch, .number = write.number});
  }
}

void LogCluster::append(NodeId node, const LogClusterEntry& entry) {
  nodes_[node].log.push_back(entry);
  if (entry.write == 0) return;
  ++trails_[entry.write - 1].copies;
  update_lost(entry.write - 1);
}

void LogCluster::replace_log(NodeId node, const Log& log) {
  Log& own = nodes_[node].log;
  const std::size_t common = common_length(own, log);
  for (; own.size() > common; own.pop_back()) {
    const std::uint32_t write = own.back().write;
    if (write == 0) continue;
    --trails_[write - 1].copies;
    update_lost(write - 1);
  }
  for (std::size_t next = common; next < log.size(); ++next) append(node, log[next]);
}

void LogCluster::update_lost(std::size_t index) {
  writes_[index].lost = trails_[index].copies == 0 || trails_[index].is_overruled;
}

void LogCluster::compare_leaders() {
  if (!is_syncing() || !contradiction_.empty()) return;
  const std::vector<NodeId> leading = leaders();
  NodeId longest = leading.front();
  for (const NodeId leader : leading) {
    if (log(leader).size() > log(longest).size()) longest = leader;
  }
  for (const NodeId leader : leading) {
    if (contradict(log(leader), log(longest))) contradiction_ = leading;
  }
  if (contradiction_.empty()) unite_leaders(log(longest));
}

// The newest of the leaders carries on, in a new epoch because its log may change.
LogCluster::Reign LogCluster::next_reign() const {
  Reign newest{};
  for (const NodeId leader : leaders()) newest = std::max(newest, nodes_[leader].reign());
  return {newest.first + 1, newest.second};
}

void LogCluster::unite_leaders(const Log& log) {
  const Reign reign = next_reign();
  for (const NodeId leader : leaders()) {
    replace_log(leader, log);
    enter_reign(leader, reign);
  }
}

bool LogCluster::keep_last_write() {
  notice_links();
  if (contradiction_.empty()) return false;
  LwwRegister<NodeId> last;
  for (const NodeId leader : contradiction_) {
    if (log(leader).empty()) continue;
    last.assign(leader, static_cast<std::uint64_t>(log(leader).back().written_at), leader);
  }
  decide(last.value(), value(last.value()));
  return true;
}

bool LogCluster::keep(std::int64_t survivor) {
  notice_links();
  if (contradiction_.empty()) return false;
  std::optional<NodeId> winner;
  for (const NodeId leader : contradiction_) {
    if (value(leader) == survivor) winner = leader;
  }
  decide(winner, survivor);
  return true;
}

void LogCluster::decide(std::optional<NodeId> winner, std::int64_t survivor) {
  std::vector<const Log*> logs;
  for (const NodeId leader : contradiction_) logs.push_back(&log(leader));
  Log all = merged(logs, [](const LogClusterEntry& a, const LogClusterEntry& b) {
    if (a.written_at != b.written_at) return a.written_at < b.written_at;
    return a.node < b.node;
  });
  std::vector<bool> survives(writes_.size());
  for (std::size_t index = 0; winner && index < log(*winner).size(); ++index) {
    if (const std::uint32_t write = log(*winner)[index].write) survives[write - 1] = true;
  }
  for (std::size_t index = common_length(logs); index < all.size(); ++index) {
    const std::uint32_t write = all[index].write;
    if (write == 0 || survives[write - 1]) continue;
    trails_[write - 1].is_overruled = true;
    update_lost(write - 1);
  }
  const Reign reign = next_reign();
  all.push_back({0, survivor, reign.second, now(), reign.first});
  unite_leaders(all);
  react();
}

}  // namespace distributed::replication
