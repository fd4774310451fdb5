#include "replication/multi_leader.hpp"

#include <algorithm>
#include <utility>

#include "order/stable_sort.hpp"
#include "text/error.hpp"

namespace distributed::replication {
namespace {

using Kind = MultiLeaderMessage::Kind;

const MultiLeaderOptions& checked(const MultiLeaderOptions& options) {
  if (options.leaders.empty()) throw_invalid_argument("MultiLeader: needs a leader");
  for (std::size_t i = 0; i < options.leaders.size(); ++i) {
    if (options.leaders[i] >= options.nodes ||
        (i > 0 && options.leaders[i] <= options.leaders[i - 1])) {
      throw_invalid_argument("MultiLeader: the leaders must be nodes in ascending order");
    }
  }
  if (options.retry_interval <= 0) {
    throw_invalid_argument("MultiLeader: the retry interval must be above 0");
  }
  if (options.acks >= options.nodes || options.redirect_after < 0 || options.clients < 1) {
    throw_invalid_argument("MultiLeader: needs acks < nodes, redirect_after >= 0 and clients >= 1");
  }
  return options;
}

MultiLeaderMessage client_message(Kind kind, std::uint32_t number) {
  MultiLeaderMessage message;
  message.kind = kind;
  message.write = number;
  return message;
}

bool is_leader(const MultiLeaderOptions& options, NodeId node) {
  return std::binary_search(options.leaders.begin(), options.leaders.end(), node);
}

simulation::Network network_of(const MultiLeaderOptions& options) {
  simulation::Network network = network_with_clients(
      options.nodes, options.local_link, options.loss, options.client_link, 0, options.clients);
  for (const NodeId from : options.leaders) {
    for (const NodeId to : options.leaders) network.set_latency(from, to, options.remote_link);
  }
  return network;
}

bool later(const Sibling& a, const Sibling& b) {
  return a.written_at != b.written_at ? a.written_at > b.written_at : a.leader > b.leader;
}

}  // namespace

MultiLeader::MultiLeader(const MultiLeaderOptions& options, Generator rng)
    : Cluster(network_of(checked(options)), rng), options_(options), nodes_(options.nodes) {
  clients_ = options.clients;
  for (const NodeId leader : leaders()) nodes_[leader].peers.resize(size());
}

std::uint32_t MultiLeader::write(NodeId leader, std::int64_t value) {
  return write_from(0, leader, value);
}

std::uint32_t MultiLeader::write_from(std::size_t which, NodeId leader, std::int64_t value) {
  if (which >= clients_) throw_out_of_range("MultiLeader: there is no such client");
  if (!is_leader(options_, leader)) {
    throw_invalid_argument("MultiLeader: only a leader takes writes");
  }
  const std::uint32_t number = begin_write_at(leader, value, client(which));
  send_write(number);
  return number;
}

void MultiLeader::send_write(std::uint32_t write) {
  NodeId& taker = takers_[write - 1];
  if (redirects()) {
    const auto first = static_cast<std::size_t>(
        std::find(leaders().begin(), leaders().end(), taker) - leaders().begin());
    // If all are down, this ends where it began.
    for (std::size_t i = 1; i <= leaders().size() && !up(taker); ++i) {
      taker = leaders()[(first + i) % leaders().size()];
    }
  }
  simulation_.send(requests_[write - 1].client, taker, client_message(Kind::write, write));
}

void MultiLeader::redirect_writes() {
  for (const WriteRecord& write : writes_) {
    const NodeId taker = takers_[write.number - 1];
    bool is_in_hand = false;
    for (const Unanswered& each : nodes_[taker].unanswered)
      is_in_hand |= each.write == write.number;
    if (!write.confirmed && !(up(taker) && is_in_hand)) send_write(write.number);
  }
}

std::uint32_t MultiLeader::read(NodeId node) {
  (void)nodes_.at(node);
  const auto number = static_cast<std::uint32_t>(reads_.size() + 1);
  reads_.push_back({.number = number, .node = node, .sent_at = now()});
  simulation_.send(client(), node, client_message(Kind::read, number));
  return number;
}

void MultiLeader::serve(NodeId node, std::uint32_t read) {
  NodeRead& record = reads_[read - 1];
  if (record.served_at != simulation::never) return;  // a duplicate
  record.arrived_at = now();
  record.served_at = now();
  record.version = version(node);
  record.value = value(node);
  record.satisfied = true;
  simulation_.send(node, client(), client_message(Kind::reply, read));
}

void MultiLeader::accept(NodeId leader, NodeId from, std::uint32_t write) {
  if (!writes_[write - 1].had(leader)) take_write(leader, write);  // otherwise a duplicate
  nodes_[leader].unanswered.push_back({write, from, clock(leader)});
  if (options_.acks > 0) ship_news(leader);  // now to every node
  answer_what_is_safe(leader);
}

void MultiLeader::answer_what_is_safe(NodeId leader) {
  Node& self = nodes_[leader];
  while (!self.unanswered.empty()) {
    const Unanswered& oldest = self.unanswered.front();
    std::size_t holders = 0;
    for (const Peer& peer : self.peers) holders += includes(peer.has, oldest.clock);
    if (holders < options_.acks) return;
    writes_[oldest.write - 1].confirmed = true;
    simulation_.send(leader, oldest.client, client_message(Kind::answer, oldest.write));
    self.unanswered.erase(self.unanswered.begin());
  }
}

std::uint32_t MultiLeader::resolve(NodeId leader, std::int64_t value) {
  if (!is_leader(options_, leader) || !up(leader)) {
    throw_invalid_argument("MultiLeader: only a leader that is up resolves conflicts");
  }
  const std::uint32_t number = begin_write_at(leader, value, client());
  writes_.back().acknowledged_at = now();
  writes_.back().confirmed = true;
  take_write(leader, number);
  return number;
}

void MultiLeader::crash(NodeId node) {
  nodes_.at(node).retry_armed = false;
  simulation_.network().crash(node);
  if (!redirects() || !leads(node)) return;
  ++redirects_due_;
  simulation_.set_timer(client(), options_.redirect_after, 0);
}

void MultiLeader::restart(NodeId node) {
  (void)nodes_.at(node);
  const bool is_leader_back = leads(node) && !up(node);
  simulation_.network().restart(node);
  ship_to_all_behind();
  if (redirects() && is_leader_back) redirect_writes();
}

void MultiLeader::partition(const std::vector<std::vector<NodeId>>& groups) {
  simulation_.network().partition(groups, size());
  for (const NodeId leader : leaders()) {
    if (up(leader)) arm_retry(leader);
  }
}

void MultiLeader::heal() {
  simulation_.network().heal();
  ship_to_all_behind();
}

Role MultiLeader::role(NodeId node) const {
  return is_leader(options_, node) ? Role::leader : Role::replica;
}

NodeId MultiLeader::leader_of(NodeId node) const {
  const auto after = std::upper_bound(leaders().begin(), leaders().end(), node);
  return after == leaders().begin() ? leaders().front() : *(after - 1);
}

std::int64_t MultiLeader::value(NodeId node) const {
  const Node& self = nodes_.at(node);
  if (options_.policy == ConflictPolicy::crdt) return self.counter.value();
  if (self.siblings.empty()) return 0;
  return std::max_element(self.siblings.begin(), self.siblings.end(),
                          [](const Sibling& a, const Sibling& b) { return later(b, a); })
      ->value;
}

std::uint32_t MultiLeader::version(NodeId node) const {
  std::uint32_t latest = 0;
  for (const Sibling& sibling : siblings(node)) latest = std::max(latest, sibling.write);
  return latest;
}

bool MultiLeader::settled() const {
  for (const NodeId leader : leaders()) {
    for (NodeId peer = 0; peer < size(); ++peer) {
      if (behind(leader, peer) && reachable(leader, peer)) return false;
    }
  }
  return redirects_due_ == 0 && simulation_.quiet();
}

Figures MultiLeader::law(NodeId taker) const {
  const Time there = way(client(), taker);
  std::vector<Time> had_after;
  std::vector<Time> trips;
  for (NodeId node = 0; node < size(); ++node) {
    Time copied = way(taker, leader_of(node)) + way(leader_of(node), node);
    if (options_.acks > 0) copied = std::min(copied, way(taker, node));
    had_after.push_back(there + copied);
    trips.push_back(way(taker, node) + way(node, taker));
  }
  stable_sort(trips);
  return figures_by_law(had_after, there + trips[options_.acks] + way(taker, client()));
}

void MultiLeader::receive(NodeId from, NodeId to, const MultiLeaderMessage& message) {
  switch (message.kind) {
    case Kind::write:
      accept(to, from, message.write);
      break;
    case Kind::data: {
      if (leads(to)) nodes_[to].peers[from].has.merge(message.clock);
      merge(to, message);
      MultiLeaderMessage ack;
      ack.kind = Kind::ack;
      ack.clock = clock(to);
      simulation_.send(to, from, std::move(ack));
      answer_what_is_safe(to);
      break;
    }
    case Kind::ack: {
      Peer& peer = nodes_[to].peers[from];
      if (includes(peer.has, message.clock)) break;  // a late or duplicate ack
      peer.has.merge(message.clock);
      peer.waiting_since = now();
      answer_what_is_safe(to);
      break;
    }
    case Kind::read:
      serve(to, message.write);
      break;
    case Kind::reply: {
      Time& answered_at = reads_[message.write - 1].answered_at;
      answered_at = std::min(answered_at, now());
      break;
    }
    case Kind::answer:
      tell_client(message.write);
      break;
    default:
      break;
  }
}

void MultiLeader::timer(NodeId node, std::uint64_t token) {
  if (node == client()) {
    --redirects_due_;
    return redirect_writes();
  }
  Node& self = nodes_[node];
  if (token != self.retry_set) return;
  self.retry_armed = false;
  for (NodeId peer = 0; peer < size(); ++peer) {
    const bool overdue = now() - self.peers[peer].waiting_since >= options_.retry_interval;
    if (overdue && behind(node, peer) && reachable(node, peer)) ship(node, peer);
  }
  arm_retry(node);
}

std::uint32_t MultiLeader::begin_write_at(NodeId leader, std::int64_t value, NodeId from) {
  const WriteRecord& write = begin_write(value);
  takers_.push_back(leader);
  requests_.push_back({from, leader});
  return write.number;
}

bool MultiLeader::serves(NodeId leader, NodeId peer) const {
  const bool is_waiting = !nodes_[leader].unanswered.empty();
  return peer != leader && (leads(peer) || leader_of(peer) == leader || is_waiting);
}

void MultiLeader::take_write(NodeId leader, std::uint32_t write) {
  Node& self = nodes_[leader];
  requests_[write - 1].origin = leader;
  requests_[write - 1].count = self.clock.increment(leader);
  const std::int64_t value = writes_[write - 1].value;
  if (options_.policy == ConflictPolicy::crdt && redirects()) {
    // Two leaders may take the same write, so it gets an entry of its own and counts once.
    PnCounter amount;
    amount.add(write, value);
    self.counter.merge(amount);
  } else if (options_.policy == ConflictPolicy::crdt) {
    self.counter.add(leader, value);
  }
  self.siblings.assign(1, {write, value, leader, now(), self.clock});
  changed(leader);
}

void MultiLeader::merge(NodeId node, const MultiLeaderMessage& message) {
  Node& self = nodes_[node];
  const VersionVector before = self.clock;
  for (const Sibling& sibling : message.siblings) add_sibling(node, sibling);
  self.counter.merge(message.counter);
  self.clock.merge(message.clock);
  if (self.clock != before) changed(node);
}

void MultiLeader::add_sibling(NodeId node, const Sibling& incoming) {
  std::vector<Sibling>& siblings = nodes_[node].siblings;
  Sibling merged = incoming;
  std::vector<Sibling> kept;
  for (const Sibling& held : siblings) {
    const Order order = compare(held.clock, merged.clock);
    if (order == Order::before) continue;
    if (order != Order::concurrent) return;
    // A write can have concurrent clocks if it won different conflicts at different leaders. That
    // is not a conflict with itself.
    if (held.write != merged.write) found_conflict(node, held, merged);
    if (options_.policy == ConflictPolicy::application && held.write != merged.write) {
      kept.push_back(held);
    } else {
      VersionVector both = held.clock;
      both.merge(merged.clock);
      if (later(held, merged)) merged = held;
      merged.clock = both;
    }
  }
  kept.push_back(merged);
  siblings = std::move(kept);
}

void MultiLeader::found_conflict(NodeId node, const Sibling& a, const Sibling& b) {
  const bool a_wins = later(a, b);
  if (options_.policy == ConflictPolicy::last_write_wins) {
    writes_[(a_wins ? b : a).write - 1].lost = true;
  }
  const std::uint32_t first = std::min(a.write, b.write), second = std::max(a.write, b.write);
  for (const Conflict& known : conflicts_) {
    if (known.first == first && known.second == second) return;
  }
  Conflict conflict{first, second, node, now(), std::nullopt};
  if (options_.policy == ConflictPolicy::last_write_wins) {
    conflict.winner = (a_wins ? a : b).write;
  }
  conflicts_.push_back(conflict);
}

void MultiLeader::changed(NodeId node) {
  Node& self = nodes_[node];
  for (std::size_t i = 0; i < writes_.size(); ++i) {
    const Request& request = requests_[i];
    if (request.count > 0 && self.clock.at(request.origin) >= request.count) {
      writes_[i].arrived(node, now());
    }
  }
  self.log.push_back({version(node), value(node), now()});
  if (leads(node)) ship_news(node);
}

void MultiLeader::ship_news(NodeId leader) {
  const Node& self = nodes_[leader];
  for (NodeId peer = 0; peer < size(); ++peer) {
    if (!behind(leader, peer) || !reachable(leader, peer)) continue;
    // Writes that are in flight are not resent.
    VersionVector expected = self.peers[peer].has;
    expected.merge(self.peers[peer].sent);
    if (!includes(expected, self.clock)) ship(leader, peer);
  }
  arm_retry(leader);
}

bool MultiLeader::behind(NodeId leader, NodeId peer) const {
  return serves(leader, peer) && !includes(nodes_[leader].peers[peer].has, clock(leader));
}

void MultiLeader::ship(NodeId leader, NodeId peer) {
  Node& self = nodes_[leader];
  self.peers[peer].waiting_since = now();
  self.peers[peer].sent = self.clock;
  simulation_.send(leader, peer, {Kind::data, 0, self.siblings, self.counter, self.clock});
}

void MultiLeader::ship_to_all_behind() {
  for (const NodeId leader : leaders()) {
    if (!up(leader)) continue;
    for (NodeId peer = 0; peer < size(); ++peer) {
      if (behind(leader, peer) && reachable(leader, peer)) ship(leader, peer);
    }
    arm_retry(leader);
  }
}

void MultiLeader::arm_retry(NodeId leader) {
  Node& self = nodes_[leader];
  if (self.retry_armed) return;
  for (NodeId peer = 0; peer < size(); ++peer) {
    if (!behind(leader, peer) || !reachable(leader, peer)) continue;
    self.retry_armed = true;
    simulation_.set_timer(leader, options_.retry_interval, ++self.retry_set);
    return;
  }
}

}  // namespace distributed::replication
