#include "replication/multi_leader.hpp"

#include <algorithm>
#include <limits>
#include <utility>

#include "internal/arguments.hpp"
#include "order/stable_sort.hpp"
#include "text/error.hpp"

namespace distributed::replication {
namespace {

const MultiLeaderOptions& checked(const MultiLeaderOptions& options) {
  if (options.leaders.empty()) throw_invalid_argument("MultiLeader: needs a leader");
  for (std::size_t i = 0; i < options.leaders.size(); ++i) {
    if (options.leaders[i] >= options.nodes ||
        (i > 0 && options.leaders[i] <= options.leaders[i - 1])) {
      throw_invalid_argument("MultiLeader: the leaders must be nodes in ascending order");
    }
  }
  validate_positive("MultiLeader: the retry interval", options.retry_interval);
  if (options.acks >= options.nodes || options.redirect_after < 0 || options.clients < 1) {
    throw_invalid_argument("MultiLeader: needs acks < nodes, redirect_after >= 0 and clients >= 1");
  }
  return options;
}

simulation::Network network_of(const MultiLeaderOptions& options) {
  simulation::Network network = network_with_clients(
      options.nodes, options.local_link, options.loss, options.client_link, 0, options.clients);
  for (const NodeId from : options.leaders) {
    for (const NodeId to : options.leaders) network.set_latency(from, to, options.remote_link);
  }
  return network;
}

// A total order on concurrent writes, which never share a leader.
bool is_earlier(const Sibling& a, const Sibling& b) {
  return std::pair{a.written_at, a.leader} < std::pair{b.written_at, b.leader};
}

bool is_set(const std::vector<bool>& flags, std::uint32_t write) {
  return write < flags.size() && flags[write];
}

void set_flag(std::vector<bool>& flags, std::uint32_t write) {
  if (flags.size() <= write) flags.resize(std::size_t{write} + 1);
  flags[write] = true;
}

std::int64_t difference(std::int64_t to, std::int64_t from) {
  using Limits = std::numeric_limits<std::int64_t>;
  const bool fits = from < 0 ? to <= Limits::max() + from : to >= Limits::min() + from;
  if (!fits) throw_out_of_range("MultiLeader: the counter cannot go from ", from, " to ", to);
  return to - from;
}

}  // namespace

std::string describe(const MultiLeaderMessage& message) {
  if (message.write > 0) return phrase({name_of(message.kind), " #", message.write});
  return phrase({name_of(message.kind), " ", describe(message.clock)});
}

MultiLeader::MultiLeader(const MultiLeaderOptions& options, Generator rng)
    : Cluster(network_of(checked(options)), rng), options_(options), nodes_(options.nodes) {
  clients_ = options.clients;
  for (const NodeId leader : leaders()) nodes_[leader].peers.resize(options.nodes);
  simulation_.watch_links();
}

std::uint32_t MultiLeader::write_from(std::size_t which, NodeId leader, std::int64_t value) {
  const NodeId from = client(which);
  if (!leads(leader)) throw_invalid_argument("MultiLeader: only a leader takes writes");
  const std::uint32_t write = begin_write_at(leader, value, from);
  if (redirects()) retries_.add(write);
  send_write(write);
  return write;
}

std::uint32_t MultiLeader::resolve(NodeId leader, std::int64_t value) {
  if (!leads(leader) || !up(leader)) {
    throw_invalid_argument("MultiLeader: only a leader that is up resolves conflicts");
  }
  if (options_.policy == ConflictPolicy::crdt) value = difference(value, nodes_[leader].sum);
  const std::uint32_t write = begin_write_at(leader, value, client());
  take_write(leader, write);
  writes_.back().confirmed = true;
  receive_answer(write);
  return write;
}

std::uint32_t MultiLeader::begin_write_at(NodeId leader, std::int64_t value, NodeId from) {
  if (options_.policy == ConflictPolicy::crdt) counter_range_.admit(value);
  requests_.push_back({from, value});
  takers_.push_back(leader);
  dots_.emplace_back();
  return begin_write(value).number;
}

// The first live leader, starting with the one that the write last went to; that one if none is up.
NodeId MultiLeader::next_taker(std::uint32_t write) const {
  const NodeId last = takers_[write - 1];
  const auto first = static_cast<std::size_t>(std::find(leaders().begin(), leaders().end(), last) -
                                              leaders().begin());
  for (std::size_t i = 0; i < leaders().size(); ++i) {
    const NodeId leader = leaders()[(first + i) % leaders().size()];
    if (up(leader)) return leader;
  }
  return last;
}

// Asking again changes nothing while that leader is working on the request.
bool MultiLeader::should_resend(std::uint32_t write) const {
  const NodeId leader = next_taker(write);
  return reachable(requests_[write - 1].client, leader) &&
         !is_set(nodes_[leader].owes_answer, write);
}

void MultiLeader::send_write(std::uint32_t write) {
  if (redirects()) takers_[write - 1] = next_taker(write);
  const NodeId from = requests_[write - 1].client;
  simulation_.send(from, takers_[write - 1], {Kind::write, write});
  retries_.set_timer(simulation_, from, write, options_.retry_interval);
}

void MultiLeader::receive_answer(std::uint32_t write) {
  retries_.finish(write);
  if (writes_[write - 1].acknowledged_at != simulation::never) return;
  tell_client(write);
  acknowledged_.push_back(write);
  for (const auto& [leader, count] : dots_[write - 1]) {
    all_acknowledged_.merge(nodes_[leader].accepted[static_cast<std::size_t>(count - 1)].clock);
  }
}

std::uint32_t MultiLeader::read(NodeId node) {
  check_node(node);
  has_read_arrived_.push_back(false);
  const auto number = static_cast<std::uint32_t>(has_read_arrived_.size());
  NodeRead& record = reads_.emplace_back();
  record.number = number;
  record.node = node;
  record.sent_at = now();
  expected_.push_back(all_acknowledged_);
  simulation_.send(client(), node, {Kind::read, number});
  return number;
}

void MultiLeader::serve(NodeId node, std::uint32_t read) {
  if (has_read_arrived_[read - 1]) return;
  has_read_arrived_[read - 1] = true;
  simulation_.send(node, client(), {Kind::reply, read});
  NodeRead& record = reads_[read - 1];
  record.arrived_at = now();
  record.served_at = now();
  record.version = version(node);
  record.value = value(node);
  record.satisfied = true;
  note_acknowledged_writes(node);
  record.misses_write = misses_write(node, read);
}

void MultiLeader::note_acknowledged_writes(NodeId node) {
  std::size_t& had = nodes_[node].acknowledged_had;
  while (had < acknowledged_.size() && is_set(nodes_[node].has, acknowledged_[had])) ++had;
}

bool MultiLeader::misses_write(NodeId node, std::uint32_t read) const {
  const std::size_t had = nodes_[node].acknowledged_had;
  if (had == acknowledged_.size() || !was_acknowledged_before(acknowledged_[had], read))
    return false;
  if (options_.policy != ConflictPolicy::last_write_wins) return true;
  // The writes that it lacks don't matter if its own value would beat them.
  VersionVector with_them = clock(node);
  with_them.merge(expected_[read - 1]);
  return versions_in(with_them).back().write != version(node);
}

void MultiLeader::accept(NodeId leader, std::uint32_t write) {
  Node& self = nodes_[leader];
  if (is_set(self.owes_answer, write)) return;
  if (!is_set(self.has, write)) take_write(leader, write);
  set_flag(self.owes_answer, write);
  self.unanswered.push_back({write, self.clock});
  if (options_.acks > 0) ship_news(leader);  // now to every node
  answer_what_is_safe(leader);
}

void MultiLeader::take_write(NodeId leader, std::uint32_t write) {
  VersionVector with_write = clock(leader);
  dots_[write - 1].push_back({leader, with_write.increment(leader)});
  nodes_[leader].accepted.push_back({write, requests_[write - 1].value, leader, now(), with_write});

  all_accepted_.merge(with_write);
  winner_ = versions_in(all_accepted_).back().write;
  writes_[winner_ - 1].lost = false;
  merge(leader, with_write);
}

void MultiLeader::answer_what_is_safe(NodeId leader) {
  Node& self = nodes_[leader];
  auto next = self.unanswered.begin();
  for (; next != self.unanswered.end(); ++next) {
    std::size_t holders = 0;
    for (const Peer& peer : self.peers) holders += includes(peer.has, next->clock);
    if (holders < options_.acks) break;
    const auto lacks_it = [&](NodeId other) {
      return other != leader && !includes(self.peers[other].has, next->clock);
    };
    if (options_.waits_for_leaders && std::any_of(leaders().begin(), leaders().end(), lacks_it))
      break;
    const std::uint32_t write = next->write;
    const NodeId to = requests_[write - 1].client;
    self.owes_answer[write] = false;
    simulation_.send(leader, to, {Kind::answer, write});
    retries_.set_timer(simulation_, to, write, options_.retry_interval);  // the answer may be lost
    writes_[write - 1].confirmed = true;
  }
  self.unanswered.erase(self.unanswered.begin(), next);
}

void MultiLeader::crash(NodeId node) {
  check_node(node);
  if (!up(node)) return;
  for (const std::uint32_t write : retries_.pending()) {
    if (next_taker(write) != node) continue;
    retries_.set_timer(simulation_, requests_[write - 1].client, write, options_.redirect_after);
  }
  nodes_[node].retry_armed = false;
  simulation_.network().crash(node);
  simulation_.lose_unsent(node, size());
}

void MultiLeader::restart(NodeId node) {
  check_node(node);
  if (up(node)) return;
  simulation_.network().restart(node);
  reconnect_links_of(node);
}

void MultiLeader::reconnect(NodeId from, NodeId to) {
  if (leads(from) && to < size() && should_ship(from, to)) {
    ship(from, to);
    arm_retry(from);
  }
  if (from < size()) return;
  for (const std::uint32_t write : retries_.pending()) {
    const bool uses_link = requests_[write - 1].client == from && next_taker(write) == to;
    if (uses_link && should_resend(write)) send_write(write);
  }
}

bool MultiLeader::leads(NodeId node) const {
  return std::binary_search(leaders().begin(), leaders().end(), node);
}

Role MultiLeader::role(NodeId node) const {
  check_node(node);
  return leads(node) ? Role::leader : Role::replica;
}

NodeId MultiLeader::leader_of(NodeId node) const {
  check_node(node);
  const auto after = std::upper_bound(leaders().begin(), leaders().end(), node);
  return after == leaders().begin() ? leaders().front() : *(after - 1);
}

std::int64_t MultiLeader::value(NodeId node) const {
  const Node& self = nodes_.at(node);
  if (options_.policy == ConflictPolicy::crdt) return self.sum;
  return self.siblings.empty() ? 0 : self.siblings.back().value;
}

std::uint32_t MultiLeader::version(NodeId node) const {
  return siblings(node).empty() ? 0 : siblings(node).back().write;
}

bool MultiLeader::settled() const {
  for (const NodeId leader : leaders()) {
    for (NodeId peer = 0; peer < size(); ++peer) {
      if (should_ship(leader, peer)) return false;
    }
  }
  return simulation_.quiet() &&
         std::none_of(retries_.pending().begin(), retries_.pending().end(),
                      [this](std::uint32_t write) { return should_resend(write); });
}

Figures MultiLeader::law(NodeId taker) const {
  if (!leads(taker)) throw_invalid_argument("MultiLeader: only a leader takes writes");
  const Time there = way(client(), taker);
  std::vector<Time> had_after;
  std::vector<Time> trips;
  for (NodeId node = 0; node < size(); ++node) {
    Time copied = way(taker, leader_of(node)) + way(leader_of(node), node);
    if (options_.acks > 0) copied = std::min(copied, way(taker, node));
    had_after.push_back(there + copied);
    trips.push_back(way(taker, node) + way(node, taker));
  }
  Time wait = 0;
  for (const NodeId leader : leaders()) {
    if (options_.waits_for_leaders) wait = std::max(wait, trips[leader]);
  }
  stable_sort(trips);
  wait = std::max(wait, trips[options_.acks]);
  return figures_by_law(had_after, there + wait + way(taker, client()));
}

void MultiLeader::receive(NodeId from, NodeId to, const MultiLeaderMessage& message) {
  switch (message.kind) {
    case Kind::write:
      accept(to, message.write);
      break;
    case Kind::data:
      if (leads(to)) nodes_[to].peers[from].has.merge(message.clock);
      merge(to, message.clock);
      simulation_.send(to, from, {Kind::ack, 0, clock(to)});
      answer_what_is_safe(to);
      break;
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
      receive_answer(message.write);
      break;
    default:
      break;
  }
}

void MultiLeader::timer(NodeId node, std::uint64_t token) {
  if (node >= size()) {
    const auto write = static_cast<std::uint32_t>(token);
    if (retries_.take_due(write, now()) && should_resend(write)) send_write(write);
    return;
  }
  Node& self = nodes_[node];
  if (token != self.retry_set) return;
  self.retry_armed = false;
  for (NodeId peer = 0; peer < size(); ++peer) {
    const bool overdue = now() - self.peers[peer].waiting_since >= options_.retry_interval;
    if (overdue && should_ship(node, peer)) ship(node, peer);
  }
  arm_retry(node);
}

bool MultiLeader::serves(NodeId leader, NodeId peer) const {
  const bool is_waiting = options_.acks > 0 && !nodes_[leader].unanswered.empty();
  return peer != leader && (leads(peer) || leader_of(peer) == leader || is_waiting);
}

void MultiLeader::merge(NodeId node, const VersionVector& incoming) {
  Node& self = nodes_[node];
  if (includes(self.clock, incoming)) return;
  for (const auto& [leader, count] : incoming.counters()) {
    for (auto i = static_cast<std::size_t>(self.clock.at(leader)); i < count; ++i) {
      const Sibling& accepted = nodes_[leader].accepted[i];
      if (is_set(self.has, accepted.write)) continue;
      set_flag(self.has, accepted.write);
      if (options_.policy == ConflictPolicy::crdt) self.sum += accepted.value;
      writes_[accepted.write - 1].arrived(node, now());
    }
  }
  self.clock.merge(incoming);
  self.siblings = versions_in(self.clock);
  record_conflicts(node, self.siblings);
  if (options_.policy == ConflictPolicy::last_write_wins) record_losses(self.clock);
  if (options_.policy != ConflictPolicy::application) {
    self.siblings.erase(self.siblings.begin(), self.siblings.end() - 1);
  }
  self.log.push_back({version(node), value(node), now()});
  if (leads(node)) ship_news(node);
}

bool MultiLeader::is_in(const VersionVector& context, std::uint32_t write) const {
  return std::any_of(dots_[write - 1].begin(), dots_[write - 1].end(),
                     [&](const Dot& dot) { return context.at(dot.leader) >= dot.count; });
}

// The writes that a version vector includes and that no other of them supersedes, earliest first.
// Only each leader's last one can be among them.
std::vector<Sibling> MultiLeader::versions_in(const VersionVector& context) const {
  std::vector<Sibling> versions;
  for (const auto& [leader, count] : context.counters()) {
    const Sibling& last = nodes_[leader].accepted[static_cast<std::size_t>(count - 1)];
    const auto has_seen_it = [&](const ReplicaCounts::Entry& other) {
      const Sibling& its =
          nodes_[other.replica].accepted[static_cast<std::size_t>(other.count - 1)];
      return other.replica != last.leader && includes(its.clock, last.clock);
    };
    if (std::any_of(context.counters().begin(), context.counters().end(), has_seen_it)) continue;
    versions.push_back(last);
  }
  stable_sort(versions, is_earlier);

  // Those are concurrent, but one may have seen another's write under a different leader's dot.
  for (std::size_t i = 0; i < versions.size();) {
    const auto superseded = versions.begin() + static_cast<std::ptrdiff_t>(i);
    const auto successor = std::find_if(versions.begin(), versions.end(), [&](const Sibling& each) {
      return each.leader != superseded->leader && is_in(each.clock, superseded->write);
    });
    if (successor == versions.end()) {
      ++i;
      continue;
    }
    successor->clock.merge(superseded->clock);
    versions.erase(superseded);
  }
  return versions;
}

void MultiLeader::record_conflicts(NodeId node, const std::vector<Sibling>& versions) {
  for (std::size_t later = 1; later < versions.size(); ++later) {
    for (std::size_t earlier = 0; earlier < later; ++earlier) {
      const std::uint32_t loser = versions[earlier].write;
      const std::uint32_t winner = versions[later].write;
      Conflict conflict{std::min(loser, winner), std::max(loser, winner), node, now(), {}};
      if (options_.policy == ConflictPolicy::last_write_wins) {
        conflict.winner = winner;
        // Another leader may have accepted the loser again since, which this node doesn't know yet.
        writes_[loser - 1].lost = loser != winner_;
      }
      conflicts_.add(conflict);
    }
  }
}

// Writes that arrive together never meet another leader's write as siblings, except for the last.
// They lose to it all the same, or the count of lost writes would depend on their delivery.
void MultiLeader::record_losses(const VersionVector& context) {
  for (const auto& [leader, count] : context.counters()) {
    const Sibling& last = nodes_[leader].accepted[static_cast<std::size_t>(count - 1)];
    for (const auto& [other, its_count] : context.counters()) {
      if (other != leader) record_losses_to(last, other, its_count);
    }
  }
}

// Among the first `count` writes that `leader` accepted.
void MultiLeader::record_losses_to(const Sibling& later, NodeId leader, std::uint64_t count) {
  for (auto i = static_cast<std::size_t>(later.clock.at(leader)); i < count; ++i) {
    const Sibling& earlier = nodes_[leader].accepted[i];
    if (!is_earlier(earlier, later)) return;
    // A write that another leader has accepted since is judged by that copy.
    if (earlier.write == winner_ || dots_[earlier.write - 1].back().leader != leader) continue;
    const bool are_concurrent =
        !is_in(later.clock, earlier.write) && !is_in(earlier.clock, later.write);
    if (are_concurrent) writes_[earlier.write - 1].lost = true;
  }
}

void MultiLeader::ship_news(NodeId leader) {
  const Node& self = nodes_[leader];
  for (NodeId peer = 0; peer < size(); ++peer) {
    if (!should_ship(leader, peer)) continue;
    // Writes that are in flight are not resent.
    VersionVector expected = self.peers[peer].has;
    expected.merge(self.peers[peer].sent);
    if (!includes(expected, self.clock)) ship(leader, peer);
  }
  arm_retry(leader);
}

bool MultiLeader::should_ship(NodeId leader, NodeId peer) const {
  return serves(leader, peer) && !includes(nodes_[leader].peers[peer].has, clock(leader)) &&
         reachable(leader, peer);
}

void MultiLeader::ship(NodeId leader, NodeId peer) {
  Node& self = nodes_[leader];
  self.peers[peer].waiting_since = now();
  self.peers[peer].sent = self.clock;
  simulation_.send(leader, peer, {Kind::data, 0, self.clock});
}

void MultiLeader::arm_retry(NodeId leader) {
  Node& self = nodes_[leader];
  if (self.retry_armed) return;
  for (NodeId peer = 0; peer < size(); ++peer) {
    if (!should_ship(leader, peer)) continue;
    self.retry_armed = true;
    simulation_.set_timer(leader, options_.retry_interval, ++self.retry_set);
    return;
  }
}

}  // namespace distributed::replication
