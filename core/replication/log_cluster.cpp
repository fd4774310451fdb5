#include "replication/log_cluster.hpp"

#include <algorithm>
#include <array>

#include "internal/arguments.hpp"
#include "internal/lists.hpp"
#include "replication/cluster.hpp"
#include "text/error.hpp"

namespace distributed::replication {
namespace {

using Kind = LogClusterMessage::Kind;

simulation::Network network_of(const LogClusterOptions& options) {
  validate_between("LogCluster: the number of nodes", options.nodes, 2, 64);
  if (options.heartbeat_timeout <= 0 || options.stagger <= 0 || options.answer_timeout <= 0 ||
      options.fencing_delay <= 0 || options.repeat_after <= 0) {
    throw_invalid_argument("LogCluster: all durations must be above 0");
  }
  return network_with_clients(options.nodes, options.link, 0, options.client_link, 0);
}

}  // namespace

std::string describe(const LogClusterMessage& message) {
  constexpr std::array names{"write #",      "done #", "refused #", "append at ", "ack of ",
                             "vote request", "vote",   "election ", "answer ",    "sync"};
  std::string text = names.at(static_cast<std::size_t>(message.kind));
  if (text.back() == '#' || text.back() == ' ') text += std::to_string(message.number);
  if (message.kind == Kind::write) return text + ", value " + std::to_string(message.value);
  if (message.kind == Kind::append) text += ", length " + std::to_string(message.log.size());
  return text + ", epoch " + std::to_string(message.epoch);
}

LogCluster::LogCluster(const LogClusterOptions& options, Generator rng)
    : Cluster(network_of(options), rng), options_(options), nodes_(options.nodes) {
  links_ = current_links();
  nodes_[0].leads = true;
  nodes_[0].progress.assign(size(), {.has_answered = true, .is_due = false});
}

void LogCluster::advance_to(Time time) {
  notice_links();
  simulation_.advance_to(time, *this);
}

Time LogCluster::next_event() const {
  return links_ == current_links() ? simulation_.next_event() : now();
}

simulation::Disturbance LogCluster::duplicate(simulation::MessageId message, Time behind) {
  const simulation::Disturbance result = simulation_.duplicate(message, behind);
  if (result != simulation::Disturbance::done) return result;
  for (const auto& pulse : in_flight()) {
    if (pulse.id != message || pulse.kind != Kind::write) continue;
    // A request that is still in flight is almost always one of the latest.
    const auto trail = std::find_if(trails_.rbegin(), trails_.rend(), [&](const Trail& each) {
      return contains(each.messages, message);
    });
    if (trail != trails_.rend()) trail->messages.push_back(messages_sent());
  }
  return result;
}

bool LogCluster::settled() const {
  const auto is_idle = [](const Node& node) { return node.due == no_timers; };
  return std::all_of(nodes_.begin(), nodes_.end(), is_idle) && simulation_.quiet() &&
         links_ == current_links();
}

bool LogCluster::agrees() const {
  return live_nodes_agree(*this, size(), [this](NodeId a, NodeId b) { return log(a) == log(b); });
}

bool LogCluster::cut(NodeId a, NodeId b) {
  check(a);
  check(b);
  if (a == b) return false;
  network().cut(a, b);
  return notice_links();
}

bool LogCluster::restore(NodeId a, NodeId b) {
  check(a);
  check(b);
  network().restore(a, b);
  return notice_links();
}

bool LogCluster::partition(const std::vector<std::vector<NodeId>>& groups) {
  network().partition(groups, size());
  return notice_links();
}

bool LogCluster::heal() {
  network().heal();
  for (NodeId node = 0; node < size(); ++node) {
    if (nodes_[node].fenced_by) network().restart(node);
  }
  return notice_links();
}

void LogCluster::crash(NodeId node) {
  check(node);
  network().crash(node);
  notice_links();
}

void LogCluster::restart(NodeId node) {
  check(node);
  network().restart(node);
  notice_links();
}

std::uint32_t LogCluster::write(NodeId node, std::int64_t value) {
  check(node);
  notice_links();
  const auto number = static_cast<std::uint32_t>(writes_.size() + 1);
  writes_.push_back({.number = number, .at = node, .value = value});
  trails_.emplace_back();
  if (!up(client())) return number;
  simulation_.send(client(), node, {.kind = Kind::write, .number = number, .value = value});
  trails_.back().messages.push_back(messages_sent());
  return number;
}

bool LogCluster::pending(const Write& write) const {
  const Trail& trail = trails_.at(write.number - 1);
  if (write.confirmed || write.refused) return false;
  if (write.arrived) return role(write.at) == Role::leader && epoch(write.at) == trail.epoch;
  const auto flying = in_flight();
  return std::any_of(flying.begin(), flying.end(), [&](const auto& pulse) {
    return !pulse.lost() && contains(trail.messages, pulse.id);
  });
}

LogCluster::Role LogCluster::role(NodeId node) const {
  const Node& self = nodes_.at(node);
  if (!up(node)) return Role::down;
  return self.leads ? Role::leader : Role::replica;
}

std::vector<NodeId> LogCluster::leaders() const {
  return indexes_where(size(), [this](NodeId node) { return role(node) == Role::leader; });
}

std::int64_t LogCluster::value(NodeId node) const {
  const Log& entries = log(node);
  const auto last = std::find_if(entries.rbegin(), entries.rend(), [this](const auto& entry) {
    return entry.write == 0 || writes_[entry.write - 1].committed;
  });
  return last == entries.rend() ? options_.initial_value : last->value;
}

void LogCluster::receive(NodeId from, NodeId to, const LogClusterMessage& message) {
  switch (message.kind) {
    case Kind::write:
      take_write(to, message);
      break;
    case Kind::done:
    case Kind::refused:
      break;  // the client's replies are sent only for display
    case Kind::append:
      take_append(from, to, message);
      break;
    case Kind::append_ack:
      take_append_ack(from, to, message);
      break;
    case Kind::request_vote:
      take_request(from, to, message);
      break;
    case Kind::vote:
      take_vote(from, to, message);
      break;
    case Kind::election:
      take_election(from, to, message);
      break;
    case Kind::answer:
      take_answer(to, message);
      break;
    case Kind::sync:
      compare_leaders();
      break;
  }
  react();
}

void LogCluster::timer(NodeId node, std::uint64_t token) {
  Node& self = nodes_[node];
  Time& due = self.due[static_cast<std::size_t>(token)];
  if (due > now()) return;  // it was replaced or canceled; after a pause, it may also be overdue
  due = never;
  switch (static_cast<Timer>(token)) {
    case silence_timer:
      suspect(node);
      break;
    case isolation_timer:
      self.leads = false;
      self.has_tried = true;
      break;
    case answer_timer:
      promote(node, self.ballot.term + 1);
      break;
    case fence_timer:
      finish_fencing(node);
      break;
    case repeat_timer:
      repeat(node);
      break;
  }
  react();
}

void LogCluster::check(NodeId node) const {
  if (node >= size()) throw_out_of_range("LogCluster: there is no such node");
}

LogCluster::Links LogCluster::current_links() const {
  Links links;
  for (NodeId a = 0; a < size(); ++a) {
    links.reach[a][a] = up(a);
    for (NodeId b = 0; b < a; ++b) {
      const bool works = connected(a, b) && connected(b, a);
      links.is_split = links.is_split || !works;
      links.reach[a][b] = links.reach[b][a] = works && up(a) && up(b);
    }
  }
  return links;
}

// Returns whether anything has changed.
bool LogCluster::notice_links() {
  const Links before = std::exchange(links_, current_links());
  if (links_ == before) return false;
  const bool has_healed = before.is_split && !split();
  for (NodeId node = 0; node < size(); ++node) {
    Node& self = nodes_[node];
    if (up(node)) {
      self.fenced_by.reset();
    } else {
      self.leads = false;
    }
    // Links that are cut in the same instant count as one change, whatever their order.
    if (self.timeout_begun_at == now()) self.due[silence_timer] = never;
    for (NodeId other = 0; self.leads && other < size(); ++other) {
      if (before.reach[node][other] && !has_healed) continue;
      self.progress[other].has_answered = false;
      self.progress[other].is_due = true;
    }
  }
  react();
  return true;
}

// Runs after every change. It sets and clears the timers, and sends the entries, that the new state
// calls for, so that no event can leave the cluster stuck.
void LogCluster::react() {
  if (!contradiction_.empty() && (split() || contradiction_ != leaders())) contradiction_.clear();
  for (NodeId node = 0; node < size(); ++node) listen(node);
  for (NodeId node = 0; node < size(); ++node) {
    queue_for_takeover(node);
    replicate(node);
  }
}

void LogCluster::set_timer(NodeId node, Timer timer, Time delay) {
  nodes_[node].due[timer] = now() + std::min(delay, never - 1 - now());
  simulation_.set_timer(node, delay, timer);
}

void LogCluster::keep_timer_while(bool is_needed, NodeId node, Timer timer, Time delay) {
  Time& due = nodes_[node].due[timer];
  if (!is_needed) {
    due = never;
  } else if (due == never) {
    set_timer(node, timer, delay);
  }
}

}  // namespace distributed::replication
