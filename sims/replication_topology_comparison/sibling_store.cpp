#include "replication_topology_comparison/sibling_store.hpp"

#include <algorithm>

#include "order/stable_sort.hpp"
#include "random/distributions.hpp"

namespace microsims {

using namespace distributed::replication;

namespace {

bool covers(const ClientCounts& a, const ClientCounts& b) {
  return a[0] >= b[0] && a[1] >= b[1];
}

ClientCounts joined_clocks(const ClientCounts& a, const ClientCounts& b) {
  return {std::max(a[0], b[0]), std::max(a[1], b[1])};
}

// The caller sets the latencies.
distributed::simulation::Network network_for_two_clients() {
  const auto latency = distributed::simulation::Latency::constant(1);
  return network_with_clients(SiblingStore::node_count, latency, 0, latency, 0, 2);
}

}  // namespace

SiblingStore::SiblingStore(const Options& options, distributed::Generator rng)
    : Cluster(network_for_two_clients(), rng), options_(options) {
  clients_ = 2;
}

void SiblingStore::write(std::int64_t value, std::vector<NodeId> targets) {
  if (targets.empty()) {
    targets = distributed::sample(simulation_.chance(), node_count,
                                  static_cast<std::uint32_t>(options_.write_targets));
  }
  Request request{latest_, latest_value()};
  for (const NodeId node : targets) request.targets.set(node);
  send_write(0, value, request);
}

void SiblingStore::add_concurrently(std::int64_t amount_a, std::int64_t amount_b) {
  Request a{latest_, latest_value()}, b = a;
  const auto count = static_cast<NodeId>(options_.write_targets);
  for (NodeId i = 0; i < count; ++i) {
    a.targets.set(i);
    b.targets.set(node_count - count + i);
  }
  send_write(0, a.base + amount_a, a);
  send_write(1, b.base + amount_b, b);
}

void SiblingStore::add(std::size_t from, std::int64_t amount, const std::vector<NodeId>& targets) {
  Request request{latest_, latest_value()};
  const bool misses = can_miss_last_write(from, targets.front());
  if (misses) {
    request = {requests_.back().clock, requests_.back().base};
    --request.clock[1 - from];
  }
  std::size_t asked = 0;
  for (NodeId i = 0; i < node_count && asked < options_.r; ++i) {
    const NodeId node = (targets.front() + i) % node_count;
    if (!up(node) || (misses && writes_.back().had(node))) continue;
    request.read_results[node] = value(node);
    ++asked;
  }
  for (const NodeId node : targets) request.targets.set(node);
  send_write(from, request.base + amount, request);
}

// siblings_at() handles only pairs, so a write that is concurrent already is never missed.
bool SiblingStore::can_miss_last_write(std::size_t from, NodeId first_asked) const {
  if (requests_.empty() || requests_.back().client == from || requests_.back().clock != latest_)
    return false;
  std::size_t without = 0;
  for (NodeId node = 0; node < node_count; ++node) without += up(node) && !writes_.back().had(node);
  return !writes_.back().had(first_asked) && without >= options_.r;
}

void SiblingStore::extend(std::uint32_t write, std::size_t from, NodeId node) {
  Request& request = requests_[write - 1];
  request.targets.set(node);
  simulation_.send(client(from), node, {Kind::write, write, request.clock});
}

SiblingStore::NodeSet SiblingStore::with_live_stand_ins(NodeSet targets) const {
  for (NodeId node = 0; node < node_count; ++node) {
    if (!targets[node] || up(node)) continue;
    NodeId spare = 0;
    while (spare < node_count && (targets[spare] || !up(spare))) ++spare;
    if (spare == node_count) break;
    targets[node] = false;
    targets[spare] = true;
  }
  return targets;
}

void SiblingStore::send_write(std::size_t from, std::int64_t value, Request request) {
  if (options_.skips_down_nodes) request.targets = with_live_stand_ins(request.targets);
  if (const auto read = siblings_at(request.clock); !read.empty())
    request.parent = read.back().write;
  const std::uint32_t number = begin_write(value).number;
  ++request.clock[from];
  request.client = from;
  updated_by_ = {};
  latest_ = joined_clocks(latest_, request.clock);
  requests_.push_back(request);
  for (const NodeId node : targets(number)) {
    simulation_.send(client(from), node, {Kind::write, number, request.clock});
  }
}

void SiblingStore::crash(NodeId node) {
  has_timer_[node] = false;
  network().crash(node);
}

void SiblingStore::restart(NodeId node) {
  network().restart(node);
  for (NodeId each = 0; each < node_count; ++each) schedule_anti_entropy(each);
}

// Writes are totally ordered except for concurrent pairs, which have consecutive numbers. So only
// the newest write that a clock covers and the one before it can be siblings.
std::vector<BalanceVersion> SiblingStore::siblings_at(const Clock& clock) const {
  const auto sibling = [this](std::size_t i) {
    return BalanceVersion{writes_[i].number, requests_[i].clock};
  };
  for (std::size_t i = requests_.size(); i-- > 0;) {
    if (!covers(clock, requests_[i].clock)) continue;
    if (requests_[i].clock == clock) return {sibling(i)};
    return {sibling(i - 1), sibling(i)};
  }
  return {};
}

std::int64_t SiblingStore::value_at(const Clock& clock) const {
  const std::vector<BalanceVersion> versions = siblings_at(clock);
  if (versions.empty()) return 0;
  const std::int64_t newest = writes_[versions.back().write - 1].value;
  if (versions.size() == 1 || options_.policy != ConflictPolicy::crdt) return newest;
  return newest + writes_[versions[0].write - 1].value - base(versions[0].write);
}

std::uint32_t SiblingStore::version(NodeId node) const {
  const std::vector<BalanceVersion> versions = siblings(node);
  return versions.empty() ? 0 : versions.back().write;
}

std::vector<NodeId> SiblingStore::targets(std::size_t write) const {
  std::vector<NodeId> nodes;
  for (NodeId node = 0; node < node_count; ++node) {
    if (requests_[write - 1].targets[node]) nodes.push_back(node);
  }
  return nodes;
}

std::vector<NodeId> SiblingStore::targets() const {
  return requests_.empty() ? std::vector<NodeId>{} : targets(requests_.size());
}

bool SiblingStore::acked(NodeId node) const {
  return Database::acked(node) && requests_.back().targets[node];
}

bool SiblingStore::settled() const {
  for (NodeId node = 0; node < node_count; ++node) {
    if (differs_from_a_peer(node)) return false;
  }
  return simulation_.quiet();
}

Figures SiblingStore::expected() const {
  using distributed::simulation::to_milliseconds;
  std::vector<Time> round_trips;
  for (const NodeId node : targets()) round_trips.push_back(2 * way(client(), node));
  distributed::stable_sort(round_trips);
  Figures figures;
  // A write that was carried to fewer than W nodes is never acknowledged.
  if (round_trips.size() >= options_.w) {
    figures.latency_ms = to_milliseconds(round_trips[options_.w - 1]);
  }
  if (round_trips.size() == node_count) {
    figures.everywhere_ms = to_milliseconds(round_trips.back() / 2);
  }
  figures.stale_share = missed_probability(node_count, options_.w, options_.r);
  return figures;
}

void SiblingStore::receive(NodeId from, NodeId to, const SiblingStoreMessage& message) {
  if (message.kind == Kind::ack) return acknowledge(from, message.write);
  if (message.kind == Kind::anti_entropy && !covers(clocks_[to], message.clock))
    updated_by_[to] = from;
  merge(to, message.clock);
  if (message.kind == Kind::write) {
    simulation_.send(to, from, {Kind::ack, message.write});
  } else if (clocks_[to] != message.clock) {
    simulation_.send(to, from, {Kind::anti_entropy, 0, clocks_[to]});
  }
}

void SiblingStore::acknowledge(NodeId node, std::uint32_t write) {
  if (requests_[write - 1].acknowledged_by.set(node).count() < options_.w) return;
  writes_[write - 1].confirmed = true;
  tell_client(write);
}

void SiblingStore::merge(NodeId node, const Clock& clock) {
  if (covers(clocks_[node], clock)) return;
  clocks_[node] = joined_clocks(clocks_[node], clock);
  for (std::size_t i = 0; i < requests_.size(); ++i) {
    if (covers(clocks_[node], requests_[i].clock)) writes_[i].arrived(node, now());
  }
  for (NodeId each = 0; each < node_count; ++each) schedule_anti_entropy(each);

  const std::vector<BalanceVersion> versions = siblings(node);
  const auto is_known = [&](const Conflict& known) { return known.first == versions[0].write; };
  if (versions.size() < 2 || std::any_of(conflicts_.begin(), conflicts_.end(), is_known)) return;
  conflicts_.push_back({versions[0].write, versions[1].write, node, now(), std::nullopt});
  if (options_.policy != ConflictPolicy::last_write_wins) return;
  conflicts_.back().winner = versions[1].write;
  writes_[versions[0].write - 1].lost = true;
}

void SiblingStore::timer(NodeId node, std::uint64_t) {
  has_timer_[node] = false;
  if (!differs_from_a_peer(node)) return;
  std::vector<NodeId> peers;
  for (NodeId peer = 0; peer < node_count; ++peer) {
    if (peer != node && reachable(node, peer)) peers.push_back(peer);
  }
  const auto count = static_cast<std::uint32_t>(peers.size());
  const NodeId peer = peers[distributed::uniform_below(simulation_.chance(), count)];
  simulation_.send(node, peer, {Kind::anti_entropy, 0, clocks_[node]});
  schedule_anti_entropy(node);
}

bool SiblingStore::differs_from_a_peer(NodeId node) const {
  for (NodeId peer = 0; peer < node_count; ++peer) {
    if (reachable(node, peer) && differ(node, peer)) return true;
  }
  return false;
}

void SiblingStore::schedule_anti_entropy(NodeId node) {
  if (has_timer_[node] || !differs_from_a_peer(node)) return;
  has_timer_[node] = true;
  simulation_.set_timer(node, options_.anti_entropy_interval, 0);
}

}  // namespace microsims
