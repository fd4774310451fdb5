#include "replication/leaderless.hpp"

#include <algorithm>

#include "internal/arguments.hpp"
#include "internal/lists.hpp"
#include "order/stable_sort.hpp"
#include "random/distributions.hpp"
#include "text/error.hpp"

namespace distributed::replication {
namespace {

// In the token of a client's timer, beside the write's number.
constexpr std::uint64_t for_redirect = std::uint64_t{1} << 32;

LeaderlessOptions checked(LeaderlessOptions options) {
  if (options.write_targets == 0) options.write_targets = options.nodes;
  if (options.read_targets == 0) options.read_targets = options.nodes;
  validate_between("Leaderless: write_targets", options.write_targets, 1, options.nodes);
  validate_between("Leaderless: W", options.write_quorum, 1, options.write_targets);
  validate_between("Leaderless: read_targets", options.read_targets, 1, options.nodes);
  validate_between("Leaderless: R", options.read_quorum, 1, options.read_targets);
  validate_positive("Leaderless: the anti-entropy interval", options.anti_entropy_interval);
  validate_positive("Leaderless: the retry interval", options.retry_interval);
  validate_at_least("Leaderless: redirect_after", options.redirect_after, 0);
  validate_positive("Leaderless: the number of clients", options.clients);
  return options;
}

simulation::Network network_of(const LeaderlessOptions& options) {
  return network_with_clients(options.nodes, options.link, options.loss, options.client_link,
                              options.loss, options.clients);
}

}  // namespace

std::string describe(const LeaderlessMessage& message) {
  std::string text{name_of(message.kind)};
  if (message.operation > 0) append(text, {" #", message.operation});
  if (message.version > 0) append(text, {", version ", message.version});
  if (message.value != 0) append(text, {" = ", message.value});
  if (message.clock != VersionVector{}) append(text, {" ", describe(message.clock)});
  return text;
}

Leaderless::Leaderless(const LeaderlessOptions& options, Generator rng)
    : Cluster(network_of(checked(options)), rng),
      options_(checked(options)),
      nodes_(options.nodes),
      own_writes_(options.clients) {
  clients_ = options.clients;
  simulation_.watch_links();
}

bool Leaderless::Progress::awaits(NodeId node) const {
  return !contains(answered, node);
}

void Leaderless::check(const LeaderlessRequest& by) const {
  client(by.client);  // throws if there is none
  for (const NodeId node : by.spares) check_node(node);
  for (const NodeId node : by.targets) {
    check_node(node);
    if (std::count(by.targets.begin(), by.targets.end(), node) > 1) {
      throw_invalid_argument("Leaderless: replica ", node, " is a target twice");
    }
  }
  validate_between("Leaderless: the quorum", by.quorum, 0, size());
  if (options_.policy && by.context && !includes(latest_, *by.context)) {
    throw_invalid_argument("Leaderless: the context includes a write that has not been sent");
  }
}

Leaderless::Progress Leaderless::begin(const LeaderlessRequest& by, std::size_t quorum,
                                       std::size_t targets) {
  Progress progress{client(by.client), by.quorum ? by.quorum : quorum, by.targets};
  if (!progress.targets.empty()) return progress;
  progress.targets = sample(simulation_.chance(), static_cast<std::uint32_t>(size()),
                            static_cast<std::uint32_t>(std::max(targets, progress.quorum)));
  stable_sort(progress.targets);
  return progress;
}

std::uint32_t Leaderless::write(std::int64_t value, const LeaderlessRequest& by) {
  check(by);
  const bool is_amount = options_.policy == ConflictPolicy::crdt;
  if (is_amount) counter_range_.admit(value);

  const std::uint32_t write = begin_write(value).number;
  WriteProgress progress{begin(by, options_.write_quorum, options_.write_targets), by.spares,
                         value};
  for (NodeId node = 0; by.spares.empty() && node < size(); ++node) progress.spares.push_back(node);
  if (options_.skips_down_nodes) replace_down_targets(progress);
  if (options_.policy) {
    progress.clock = next_clock(by);
    latest_.merge(progress.clock);
    std::vector<OwnWrite>& own = own_writes_[by.client];
    const std::int64_t sum = own.empty() ? 0 : own.back().sum;
    own.push_back({write, is_amount ? sum + value : 0});
  }
  write_progress_.push_back(std::move(progress));
  if (options_.redirect_after != simulation::never) retries_.add(write);
  repeat(write);
  redirect_soon(write);
  return write;
}

// A write supersedes its context and its client's last write, and so all that those supersede.
VersionVector Leaderless::next_clock(const LeaderlessRequest& by) const {
  std::vector<OwnWrite> superseded = last_writes_in(by.context.value_or(latest_));
  if (!own_writes_[by.client].empty()) superseded.push_back(own_writes_[by.client].back());
  VersionVector next;
  for (const OwnWrite& each : superseded) next.merge(write_progress_[each.write - 1].clock);
  next.increment(static_cast<ReplicaId>(by.client));
  return next;
}

void Leaderless::repeat(std::uint32_t write) {
  for (const NodeId node : targets(write)) {
    if (write_progress_[write - 1].awaits(node)) send_write(write, node);
  }
}

void Leaderless::extend(std::uint32_t write, NodeId node) {
  check_node(node);
  if (!contains(targets(write), node)) write_progress_[write - 1].targets.push_back(node);
  stable_sort(write_progress_[write - 1].targets);
  send_write(write, node);
  redirect_soon(write);
}

void Leaderless::send_write(std::uint32_t write, NodeId node) {
  const WriteProgress& progress = write_progress_[write - 1];
  simulation_.send(progress.client, node,
                   {Kind::write, write, write, progress.value, progress.clock});
  retries_.set_timer(simulation_, progress.client, write, options_.retry_interval);
}

bool Leaderless::should_resend(const WriteProgress& progress, NodeId node) const {
  return contains(progress.targets, node) && progress.awaits(node) &&
         reachable(progress.client, node);
}

bool Leaderless::has_down_target(const WriteProgress& progress) const {
  return std::any_of(progress.targets.begin(), progress.targets.end(),
                     [&](NodeId node) { return !up(node) && progress.awaits(node); });
}

std::optional<NodeId> Leaderless::live_spare(const WriteProgress& progress) const {
  for (const NodeId spare : progress.spares) {
    if (up(spare) && !contains(progress.targets, spare)) return spare;
  }
  return std::nullopt;
}

// Returns the new targets.
std::vector<NodeId> Leaderless::replace_down_targets(WriteProgress& progress) const {
  std::vector<NodeId> replacements;
  for (NodeId& target : progress.targets) {
    if (up(target) || !progress.awaits(target)) continue;
    const std::optional<NodeId> spare = live_spare(progress);
    if (!spare) break;
    target = *spare;
    replacements.push_back(target);
  }
  stable_sort(progress.targets);
  return replacements;
}

void Leaderless::redirect_soon(std::uint32_t write) {
  const WriteProgress& progress = write_progress_[write - 1];
  if (!retries_.is_pending(write) || !has_down_target(progress)) return;
  simulation_.set_timer(progress.client, options_.redirect_after, for_redirect | write);
}

void Leaderless::redirect(std::uint32_t write) {
  if (!retries_.is_pending(write)) return;
  for (const NodeId node : replace_down_targets(write_progress_[write - 1]))
    send_write(write, node);
}

std::uint32_t Leaderless::read(const LeaderlessRequest& by) {
  check(by);
  read_progress_.push_back({begin(by, options_.read_quorum, options_.read_targets)});
  const auto read = static_cast<std::uint32_t>(read_progress_.size());
  for (const NodeId node : read_progress_.back().targets) {
    simulation_.send(client(by.client), node, {Kind::read, read, 0, 0});
  }
  ReadRecord& record = reads_.emplace_back();
  record.number = read;
  record.sent_at = now();
  record.expected = latest_acknowledged_;
  if (options_.policy != ConflictPolicy::last_write_wins)
    record.expected_context = all_acknowledged_;
  return read;
}

void Leaderless::crash(NodeId node) {
  check_node(node);
  if (!up(node)) return;
  nodes_[node].compares = false;
  simulation_.network().crash(node);
  simulation_.lose_unsent(node, size());
  for (const std::uint32_t write : retries_.pending()) redirect_soon(write);
}

void Leaderless::restart(NodeId node) {
  check_node(node);
  if (up(node)) return;
  simulation_.network().restart(node);
  reconnect_links_of(node);
  for (const std::uint32_t write : retries_.pending()) redirect(write);
}

void Leaderless::reconnect(NodeId from, NodeId to) {
  if (from < size()) return compare_soon(from);
  for (const std::uint32_t write : retries_.pending()) {
    const WriteProgress& progress = write_progress_[write - 1];
    if (progress.client == from && should_resend(progress, to)) send_write(write, to);
  }
}

void Leaderless::set_anti_entropy_interval(Time interval) {
  validate_positive("Leaderless: the anti-entropy interval", interval);
  options_.anti_entropy_interval = interval;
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
  return Database::acked(node) && contains(targets(), node);
}

Figures Leaderless::law() const {
  Figures law;
  const bool has_written = !write_progress_.empty();
  const NodeId from = has_written ? write_progress_.back().client : client();
  const std::size_t w = has_written ? write_progress_.back().quorum : options_.write_quorum;
  std::vector<Time> trips;
  Time farthest = 0;
  for (const NodeId node : targets()) {
    trips.push_back(way(from, node) + way(node, from));
    farthest = std::max(farthest, way(from, node));
  }
  stable_sort(trips);
  if (trips.size() >= w) law.latency_ms = simulation::to_milliseconds(trips[w - 1]);
  if (trips.size() == size()) law.everywhere_ms = simulation::to_milliseconds(farthest);
  law.stale_share = missed_probability(size(), w, options_.read_quorum);
  return law;
}

bool Leaderless::settled() const {
  if (!simulation_.quiet()) return false;
  for (const std::uint32_t write : retries_.pending()) {
    const WriteProgress& progress = write_progress_[write - 1];
    if (has_down_target(progress) && live_spare(progress)) return false;
    for (const NodeId node : progress.targets) {
      if (should_resend(progress, node)) return false;
    }
  }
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

void Leaderless::timer(NodeId node, std::uint64_t token) {
  if (node < size()) return compare_with_random_peer(node);
  const auto write = static_cast<std::uint32_t>(token);
  if ((token & for_redirect) != 0) return redirect(write);
  if (!retries_.take_due(write, now())) return;
  for (const NodeId target : targets(write)) {
    if (should_resend(write_progress_[write - 1], target)) send_write(write, target);
  }
}

void Leaderless::compare_with_random_peer(NodeId node) {
  nodes_[node].compares = false;
  if (options_.anti_entropy_interval == simulation::never || other_view(node) == node) return;
  const auto is_peer = [&](NodeId other) { return other != node && reachable(node, other); };
  const NodeId peer = random_item(simulation_.chance(), indexes_where(size(), is_peer));
  simulation_.send(node, peer, state_of(node, Kind::anti_entropy));
  compare_soon(node);
}

LeaderlessMessage Leaderless::state_of(NodeId node, Kind kind, std::uint32_t operation) const {
  return {kind, operation, version(node), value(node), clock(node)};
}

void Leaderless::take(NodeId node, const LeaderlessMessage& message) {
  if (options_.policy) return merge(node, message.clock);
  const std::uint32_t before = version(node);
  if (message.version <= before) return;
  nodes_[node].log.push_back({message.version, message.value, now()});
  // A later version replaces the earlier ones.
  for (std::uint32_t number = before + 1; number <= message.version; ++number) {
    writes_[number - 1].arrived(node, now());
  }
  compare_all_soon();
}

void Leaderless::acknowledge(NodeId from, std::uint32_t write) {
  WriteProgress& progress = write_progress_[write - 1];
  if (!progress.awaits(from)) return;
  progress.answered.push_back(from);
  if (progress.answered.size() != progress.quorum) return;
  retries_.finish(write);
  tell_client(write);
  writes_[write - 1].confirmed = true;
  latest_acknowledged_ = std::max(latest_acknowledged_, write);
  all_acknowledged_.merge(progress.clock);
}

void Leaderless::answer(NodeId from, const LeaderlessMessage& message) {
  ReadProgress& progress = read_progress_[message.operation - 1];
  if (!progress.awaits(from)) return;
  progress.answered.push_back(from);
  progress.states.push_back(message);
  if (progress.answered.size() <= progress.quorum) record_answer(from, message, progress.quorum);
  if (progress.answered.size() >= progress.quorum && options_.read_repair)
    repair(message.operation);
}

void Leaderless::record_answer(NodeId from, const LeaderlessMessage& message, std::size_t quorum) {
  ReadRecord& record = reads_[message.operation - 1];
  record.consulted.push_back(from);
  if (message.version > record.version) {
    record.version = message.version;
    record.value = message.value;
    record.holders = 0;
  }
  record.context.merge(message.clock);
  if (options_.policy) record.value = value_in(record.context);
  if (message.version == record.version) ++record.holders;
  if (record.consulted.size() < quorum) return;
  record.answered_at = now();
  record.misses_write =
      record.version < record.expected || !includes(record.context, record.expected_context);
}

void Leaderless::repair(std::uint32_t read) {
  ReadProgress& progress = read_progress_[read - 1];
  LeaderlessMessage newest{Kind::data, read};
  for (const LeaderlessMessage& state : progress.states) {
    newest.clock.merge(state.clock);
    if (state.version <= newest.version) continue;
    newest.version = state.version;
    newest.value = state.value;
  }
  for (std::size_t i = 0; i < progress.answered.size(); ++i) {
    LeaderlessMessage& state = progress.states[i];
    if (state.version == newest.version && state.clock == newest.clock) continue;
    state = newest;
    simulation_.send(progress.client, progress.answered[i], newest);
  }
}

bool Leaderless::have_same_writes(NodeId a, NodeId b) const {
  return version(a) == version(b) && clock(a) == clock(b);
}

NodeId Leaderless::other_view(NodeId node) const {
  for (NodeId peer = 0; peer < size(); ++peer) {
    if (!have_same_writes(node, peer) && reachable(node, peer)) return peer;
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

// Each client's last write in the context, by number. A client's write supersedes its earlier ones.
std::vector<Leaderless::OwnWrite> Leaderless::last_writes_in(const VersionVector& context) const {
  std::vector<OwnWrite> writes;
  for (ReplicaId writer = 0; writer < own_writes_.size(); ++writer) {
    const std::vector<OwnWrite>& own = own_writes_[writer];
    const std::uint64_t count = std::min<std::uint64_t>(context.at(writer), own.size());
    if (count > 0) writes.push_back(own[static_cast<std::size_t>(count - 1)]);
  }
  stable_sort(writes, [](const OwnWrite& a, const OwnWrite& b) { return a.write < b.write; });
  return writes;
}

std::vector<Sibling> Leaderless::versions_in(const VersionVector& context) const {
  std::vector<Sibling> versions;
  for (const OwnWrite& last : last_writes_in(context)) {
    const WriteProgress& progress = write_progress_[last.write - 1];
    std::erase_if(versions,
                  [&](const Sibling& each) { return includes(progress.clock, each.clock); });
    versions.push_back({last.write, progress.value, progress.client,
                        writes_[last.write - 1].sent_at, progress.clock});
  }
  return versions;
}

std::int64_t Leaderless::value_in(const VersionVector& context) const {
  const std::vector<OwnWrite> last_writes = last_writes_in(context);
  if (last_writes.empty()) return 0;
  if (options_.policy != ConflictPolicy::crdt)
    return write_progress_[last_writes.back().write - 1].value;
  std::int64_t sum = 0;
  for (const OwnWrite& last : last_writes) sum += last.sum;
  return sum;
}

std::vector<Sibling> Leaderless::siblings(NodeId node) const {
  std::vector<Sibling> versions = versions_in(clock(node));
  if (options_.policy == ConflictPolicy::application || versions.size() < 2) return versions;
  return {versions.back()};
}

void Leaderless::merge(NodeId node, const VersionVector& incoming) {
  Node& self = nodes_[node];
  if (includes(self.clock, incoming)) return;
  for (const auto& [writer, count] : incoming.counters()) {
    for (auto i = static_cast<std::size_t>(self.clock.at(writer)); i < count; ++i) {
      writes_[own_writes_[writer][i].write - 1].arrived(node, now());
    }
  }
  const VersionVector before = self.clock;
  self.clock.merge(incoming);
  if (options_.policy == ConflictPolicy::last_write_wins) record_losses(node, before);
  const std::vector<Sibling> versions = versions_in(self.clock);
  self.log.push_back({versions.back().write, value_in(self.clock), now()});
  for (std::size_t second = 1; second < versions.size(); ++second) {
    for (std::size_t first = 0; first < second; ++first) {
      Conflict conflict{versions[first].write, versions[second].write, node, now(), {}};
      if (options_.policy == ConflictPolicy::last_write_wins) conflict.winner = conflict.second;
      conflicts_.add(conflict);
    }
  }
  compare_all_soon();
}

// Writes that arrive together never meet as siblings, so this looks at each new write, and at each
// client's last one before those. Otherwise, the count of lost writes would depend on their delivery.
void Leaderless::record_losses(NodeId node, const VersionVector& before) {
  nodes_[node].judged.resize(clients_ * clients_);
  for (const auto& [writer, count] : clock(node).counters()) {
    for (std::uint64_t i = std::max<std::uint64_t>(before.at(writer), 1) - 1; i < count; ++i) {
      record_losses_to(node, writer, own_writes_[writer][static_cast<std::size_t>(i)].write);
    }
  }
}

// A write beats those that were sent before it, and that it was made without knowing of.
void Leaderless::record_losses_to(NodeId node, ReplicaId writer, std::uint32_t later) {
  for (const auto& [other, count] : clock(node).counters()) {
    const auto known = static_cast<std::size_t>(write_progress_[later - 1].clock.at(other));
    std::size_t& next = nodes_[node].judged[writer * clients_ + other];
    for (next = std::max(next, known); next < count; ++next) {
      const std::uint32_t write = own_writes_[other][next].write;
      if (write > later) break;
      writes_[write - 1].lost = true;
    }
  }
}

}  // namespace distributed::replication
