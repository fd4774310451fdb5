#include "replication/leaderless.hpp"

#include <algorithm>

#include "order/stable_sort.hpp"
#include "random/distributions.hpp"
#include "text/error.hpp"

namespace distributed::replication {
namespace {

LeaderlessOptions checked(LeaderlessOptions options) {
  if (options.write_targets == 0) options.write_targets = options.nodes;
  if (options.read_targets == 0) options.read_targets = options.nodes;
  if (options.write_quorum < 1 || options.write_quorum > options.write_targets ||
      options.write_targets > options.nodes) {
    throw_invalid_argument("Leaderless: must satisfy 1 <= W <= write targets <= N");
  }
  if (options.read_quorum < 1 || options.read_quorum > options.read_targets ||
      options.read_targets > options.nodes) {
    throw_invalid_argument("Leaderless: must satisfy 1 <= R <= read targets <= N");
  }
  if (options.anti_entropy_interval <= 0) {
    throw_invalid_argument("Leaderless: the interval of anti-entropy must be above 0");
  }
  if (options.redirect_after < 0) {
    throw_invalid_argument("Leaderless: redirect_after must be 0 or more");
  }
  return options;
}

bool is_among(const std::vector<NodeId>& nodes, NodeId node) {
  return std::find(nodes.begin(), nodes.end(), node) != nodes.end();
}

simulation::Network network_of(const LeaderlessOptions& options) {
  return network_with_clients(options.nodes, options.link, options.loss, options.client_link,
                              options.loss, options.clients);
}

}  // namespace

Leaderless::Leaderless(const LeaderlessOptions& options, Generator rng)
    : Cluster(network_of(options), rng), options_(checked(options)), nodes_(options.nodes) {
  clients_ = options.clients;
}

Leaderless::Progress Leaderless::begin(const LeaderlessRequest& by, std::size_t quorum,
                                       std::size_t targets) {
  Progress progress{client(by.client), by.quorum ? by.quorum : quorum, by.targets};
  if (progress.targets.empty()) progress.targets = draw_targets(targets);
  return progress;
}

std::uint32_t Leaderless::write(std::int64_t value, const LeaderlessRequest& by) {
  const std::uint32_t number = begin_write(value).number;
  Progress progress = begin(by, options_.write_quorum, options_.write_targets);
  progress.spares = by.spares;
  for (NodeId node = 0; by.spares.empty() && node < size(); ++node) progress.spares.push_back(node);
  if (options_.skips_down_nodes) replace_down_targets(progress);
  if (options_.policy) {
    progress.clock = by.context.value_or(latest_);
    const auto is_own = [&](const Progress& each) { return each.client == progress.client; };
    const auto own = std::find_if(write_progress_.rbegin(), write_progress_.rend(), is_own);
    if (own != write_progress_.rend()) progress.clock.merge(own->clock);
    progress.clock.increment(static_cast<ReplicaId>(by.client));
    latest_.merge(progress.clock);
  }
  write_progress_.push_back(std::move(progress));
  repeat(number);
  return number;
}

void Leaderless::repeat(std::uint32_t write) {
  const Progress& progress = write_progress_.at(write - 1);
  for (const NodeId node : progress.targets) {
    if (progress.first_answer_of(node)) send_write(write, node);
  }
}

void Leaderless::extend(std::uint32_t write, NodeId node) {
  (void)nodes_.at(node);
  std::vector<NodeId>& targets = write_progress_.at(write - 1).targets;
  if (!is_among(targets, node)) targets.push_back(node);
  stable_sort(targets);
  send_write(write, node);
}

void Leaderless::send_write(std::uint32_t write, NodeId node) {
  const Progress& progress = write_progress_[write - 1];
  simulation_.send(progress.client, node,
                   {Kind::write, write, write, writes_[write - 1].value, progress.clock});
}

void Leaderless::replace_down_targets(Progress& progress) const {
  for (NodeId& target : progress.targets) {
    if (!progress.first_answer_of(target)) continue;
    for (const NodeId spare : progress.spares) {
      if (!up(target) && up(spare) && !is_among(progress.targets, spare)) target = spare;
    }
  }
  stable_sort(progress.targets);
}

void Leaderless::redirect_writes() {
  for (const WriteRecord& write : writes_) {
    if (write.confirmed) continue;
    Progress& progress = write_progress_[write.number - 1];
    replace_down_targets(progress);
    for (const NodeId node : progress.targets) {
      if (up(node) && !write.had(node)) send_write(write.number, node);
    }
  }
}

std::uint32_t Leaderless::read(const LeaderlessRequest& by) {
  ReadRecord record;
  record.number = static_cast<std::uint32_t>(reads_.size() + 1);
  record.sent_at = now();
  record.expected = latest_acknowledged_;
  reads_.push_back(record);
  Progress progress = begin(by, options_.read_quorum, options_.read_targets);
  for (const NodeId node : progress.targets) {
    simulation_.send(progress.client, node, {Kind::read, record.number, 0, 0});
  }
  read_progress_.push_back(std::move(progress));
  return record.number;
}

void Leaderless::crash(NodeId node) {
  nodes_.at(node).compares = false;
  simulation_.network().crash(node);
  if (options_.redirect_after == simulation::never) return;
  ++redirects_due_;
  simulation_.set_timer(client(), options_.redirect_after, 0);
}

void Leaderless::restart(NodeId node) {
  (void)nodes_.at(node);
  const bool was_down = !up(node);
  simulation_.network().restart(node);
  compare_all_soon();
  if (was_down && options_.redirect_after != simulation::never) redirect_writes();
}

void Leaderless::partition(const std::vector<std::vector<NodeId>>& groups) {
  simulation_.network().partition(groups, size());
  compare_all_soon();
}

void Leaderless::heal() {
  simulation_.network().heal();
  compare_all_soon();
}

std::uint32_t Leaderless::version(NodeId node) const {
  return log(node).empty() ? 0 : log(node).back().number;
}

std::int64_t Leaderless::value(NodeId node) const {
  return log(node).empty() ? 0 : log(node).back().value;
}

const std::vector<NodeId>& Leaderless::targets(std::uint32_t write) const {
  if (write < 1) throw_out_of_range("Leaderless: writes are numbered from 1");
  return write_progress_.at(write - 1).targets;
}

std::vector<NodeId> Leaderless::targets() const {
  return write_progress_.empty() ? std::vector<NodeId>{} : write_progress_.back().targets;
}

bool Leaderless::acked(NodeId node) const {
  return Database::acked(node) && is_among(targets(), node);
}

Figures Leaderless::law() const {
  Figures law;
  std::vector<Time> trips;
  Time farthest = 0;
  for (const NodeId node : targets()) {
    trips.push_back(way(client(), node) + way(node, client()));
    farthest = std::max(farthest, way(client(), node));
  }
  stable_sort(trips);
  const std::size_t w = options_.write_quorum;
  if (trips.size() >= w) law.latency_ms = simulation::to_milliseconds(trips[w - 1]);
  if (trips.size() == size()) law.everywhere_ms = simulation::to_milliseconds(farthest);
  law.stale_share = missed_probability(size(), w, options_.read_quorum);
  return law;
}

bool Leaderless::settled() const {
  if (redirects_due_ > 0 || !simulation_.quiet()) return false;
  if (options_.anti_entropy_interval == simulation::never) return true;
  for (NodeId node = 0; node < size(); ++node) {
    if (other_view(node) != node) return false;
  }
  return true;
}

void Leaderless::receive(NodeId from, NodeId to, const LeaderlessMessage& message) {
  switch (message.kind) {
    case Kind::write:
      take(to, message);
      simulation_.send(to, from, {Kind::ack, message.operation, 0, 0});
      break;
    case Kind::ack:
      acknowledge(from, message.operation);
      break;
    case Kind::read:
      simulation_.send(to, from, state_of(to, Kind::answer, message.operation));
      break;
    case Kind::answer:
      answer(from, message);
      break;
    case Kind::data:
      take(to, message);
      break;
    case Kind::anti_entropy:
      // Each of the two gets what it lacks.
      take(to, message);
      if (version(to) > message.version || clock(to) != message.clock) {
        simulation_.send(to, from, state_of(to, Kind::anti_entropy));
      }
      break;
    default:
      break;
  }
}

void Leaderless::timer(NodeId node, std::uint64_t) {
  if (node == client()) {
    --redirects_due_;
    return redirect_writes();
  }
  nodes_[node].compares = false;
  if (other_view(node) == node) return;
  std::vector<NodeId> peers;
  for (NodeId peer = 0; peer < size(); ++peer) {
    if (peer != node && reachable(node, peer)) peers.push_back(peer);
  }
  const NodeId peer =
      peers[uniform_below(simulation_.chance(), static_cast<std::uint32_t>(peers.size()))];
  simulation_.send(node, peer, state_of(node, Kind::anti_entropy));
  compare_soon(node);
}

std::vector<NodeId> Leaderless::draw_targets(std::size_t count) {
  std::vector<NodeId> targets = sample(simulation_.chance(), static_cast<std::uint32_t>(size()),
                                       static_cast<std::uint32_t>(count));
  stable_sort(targets);
  return targets;
}

LeaderlessMessage Leaderless::state_of(NodeId node, Kind kind, std::uint32_t operation) const {
  return {kind, operation, version(node), value(node), clock(node)};
}

void Leaderless::take(NodeId node, const LeaderlessMessage& message) {
  if (options_.policy) return merge(node, message.clock);
  const std::uint32_t version_taken = message.version;
  const std::uint32_t before = version(node);
  if (version_taken <= before) return;
  nodes_[node].log.push_back({version_taken, message.value, now()});
  // A later version replaces the earlier ones.
  for (std::uint32_t number = before + 1; number <= version_taken; ++number) {
    writes_[number - 1].arrived(node, now());
  }
  compare_all_soon();
}

void Leaderless::acknowledge(NodeId from, std::uint32_t write) {
  Progress& progress = write_progress_[write - 1];
  if (!progress.first_answer_of(from)) return;
  progress.answered.push_back(from);
  if (progress.answered.size() != progress.quorum) return;
  WriteRecord& record = writes_[write - 1];
  record.acknowledged_at = now();
  record.confirmed = true;
  latest_acknowledged_ = std::max(latest_acknowledged_, write);
}

bool Leaderless::Progress::first_answer_of(NodeId node) const {
  return !is_among(answered, node);
}

void Leaderless::answer(NodeId from, const LeaderlessMessage& message) {
  ReadRecord& record = reads_[message.operation - 1];
  Progress& progress = read_progress_[message.operation - 1];
  if (!progress.first_answer_of(from)) return;
  progress.answered.push_back(from);
  progress.versions.push_back(message.version);
  progress.clocks.push_back(message.clock);
  if (!record.done()) {
    record.consulted.push_back(from);
    if (message.version > record.version) {
      record.version = message.version;
      record.value = message.value;
      record.holders = 0;
    }
    record.context.merge(message.clock);
    if (options_.policy) record.value = value_in(record.context);
    if (message.version == record.version) ++record.holders;
    if (record.consulted.size() == progress.quorum) record.answered_at = now();
  }
  if (record.done() && options_.read_repair) repair(record, progress);
}

void Leaderless::repair(ReadRecord& record, Progress& progress) {
  if (options_.policy) return repair_versions(record, progress);
  const std::uint32_t newest =
      *std::max_element(progress.versions.begin(), progress.versions.end());
  if (newest == 0) return;
  for (std::size_t i = 0; i < progress.answered.size(); ++i) {
    if (progress.versions[i] >= newest) continue;
    progress.versions[i] = newest;
    simulation_.send(progress.client, progress.answered[i],
                     {Kind::data, record.number, newest, writes_[newest - 1].value});
  }
}

NodeId Leaderless::other_view(NodeId node) const {
  for (NodeId peer = 0; peer < size(); ++peer) {
    const bool differs = version(peer) != version(node) || clock(peer) != clock(node);
    if (differs && reachable(node, peer)) return peer;
  }
  return node;
}

void Leaderless::compare_soon(NodeId node) {
  if (nodes_[node].compares || options_.anti_entropy_interval == simulation::never) return;
  if (other_view(node) == node) return;
  nodes_[node].compares = true;
  simulation_.set_timer(node, options_.anti_entropy_interval, 0);
}

void Leaderless::compare_now() {
  for (NodeId node = 0; node < size(); ++node) {
    const NodeId peer = other_view(node);
    if (peer != node) {
      simulation_.send(node, peer, state_of(node, Kind::anti_entropy));
    }
  }
}

void Leaderless::compare_all_soon() {
  for (NodeId node = 0; node < size(); ++node) compare_soon(node);
}

// A write's version vector includes all that its client had read, so a vector alone says which
// versions a replica or a message holds.
bool Leaderless::is_in(const VersionVector& context, std::size_t index) const {
  const Progress& write = write_progress_[index];
  const auto writer = static_cast<ReplicaId>(write.client - size());
  return options_.policy && context.at(writer) >= write.clock.at(writer);
}

std::vector<Sibling> Leaderless::versions_in(const VersionVector& context) const {
  std::vector<Sibling> versions;
  VersionVector superseded;
  for (std::size_t i = writes_.size(); i-- > 0 && superseded != context;) {
    if (!is_in(context, i) || is_in(superseded, i)) continue;
    const Progress& progress = write_progress_[i];
    versions.push_back(
        {writes_[i].number, writes_[i].value, progress.client, writes_[i].sent_at, progress.clock});
    superseded.merge(progress.clock);
  }
  std::reverse(versions.begin(), versions.end());
  return versions;
}

std::int64_t Leaderless::value_in(const VersionVector& context) const {
  std::int64_t total = 0;
  for (std::size_t i = writes_.size(); i-- > 0;) {
    if (!is_in(context, i)) continue;
    if (options_.policy != ConflictPolicy::crdt) return writes_[i].value;
    total += writes_[i].value;
  }
  return total;
}

std::vector<Sibling> Leaderless::siblings(NodeId node) const {
  std::vector<Sibling> versions = versions_in(clock(node));
  if (options_.policy == ConflictPolicy::application || versions.size() < 2) return versions;
  return {versions.back()};
}

void Leaderless::merge(NodeId node, const VersionVector& incoming) {
  Node& self = nodes_[node];
  if (includes(self.clock, incoming)) return;
  self.clock.merge(incoming);
  for (std::size_t i = 0; i < writes_.size(); ++i) {
    if (is_in(self.clock, i)) writes_[i].arrived(node, now());
  }
  const std::vector<Sibling> versions = versions_in(self.clock);
  self.log.push_back({versions.back().write, value_in(self.clock), now()});
  for (std::size_t second = 1; second < versions.size(); ++second) {
    for (std::size_t first = 0; first < second; ++first) {
      found_conflict(node, versions[first].write, versions[second].write);
    }
  }
  compare_all_soon();
}

void Leaderless::found_conflict(NodeId node, std::uint32_t first, std::uint32_t second) {
  for (const Conflict& known : conflicts_) {
    if (known.first == first && known.second == second) return;
  }
  conflicts_.push_back({first, second, node, now(), std::nullopt});
  if (options_.policy != ConflictPolicy::last_write_wins) return;
  conflicts_.back().winner = second;
  writes_[first - 1].lost = true;
}

void Leaderless::repair_versions(const ReadRecord& record, Progress& progress) {
  VersionVector all;
  for (const VersionVector& each : progress.clocks) all.merge(each);
  for (std::size_t i = 0; i < progress.answered.size(); ++i) {
    if (progress.clocks[i] == all) continue;
    progress.clocks[i] = all;
    simulation_.send(progress.client, progress.answered[i], {Kind::data, record.number, 0, 0, all});
  }
}

}  // namespace distributed::replication
