#include "replication/tunable_store.hpp"

#include <algorithm>
#include <bit>

#include "text/error.hpp"

namespace distributed::replication {

using history::Operation;

namespace {

// How long a sender waits for an answer before it resends a message.
constexpr Time resend_timeout = simulation::milliseconds(400);

constexpr unsigned bit(NodeId node) {
  return 1u << node;
}

const simulation::Network& checked(const simulation::Network& network, NodeId nodes) {
  if (nodes < 1 || nodes > 32 || nodes > network.size()) {
    throw_invalid_argument("TunableStore: there are ", nodes, " nodes in a network of ",
                           network.size(),
                           "; the store takes 1 to 32, and no more than the network has");
  }
  return network;
}

}  // namespace

TunableStore::TunableStore(const simulation::Network& network, NodeId nodes, Time wait,
                           Generator rng)
    : Cluster(checked(network, nodes), rng),
      lag(wait),
      nodes_(nodes),
      writes_(1),
      seen_(network.size() - nodes) {}

std::size_t TunableStore::call(StoreCall call) {
  call.sent_at = now();
  call.write = 0;
  if (call.kind == Operation::write) {
    call.write = static_cast<std::uint32_t>(writes_.size());
    writes_.push_back({call.key});
  }
  calls_.push_back(call);
  progress_.emplace_back();
  enter(calls_.size() - 1, Progress::sent);
  return calls_.size() - 1;
}

bool TunableStore::answers_alone(const StoreCall& call) const {
  TunableStore alone = *this;
  alone.cut_off(call.node, true);
  const std::size_t place = alone.call(call);
  alone.advance_to(now() + simulation::seconds(10));
  return alone.calls_[place].answered();
}

history::History TunableStore::history() const {
  history::History history;
  for (const StoreCall& call : calls_) {
    history.push_back({call.client - nodes(), call.kind, call.key, call.write, call.sent_at,
                       call.answered() ? call.answered_at : Operation::none});
  }
  return history;
}

std::uint32_t TunableStore::latest(NodeId node, std::uint32_t key) const {
  std::uint32_t latest = 0;
  for (const std::uint32_t write : nodes_[node].has) {
    if (writes_[write].key == key && is_newer(write, latest)) latest = write;
  }
  return latest;
}

bool TunableStore::agrees() const {
  std::vector<std::uint32_t> all;
  for (std::uint32_t write = 1; write < writes_.size(); ++write) all.push_back(write);
  for (NodeId node = 0; node < nodes(); ++node) {
    if (!has_all(node, all)) return false;
  }
  return true;
}

bool TunableStore::settled() const {
  return agrees() && std::all_of(calls_.begin(), calls_.end(),
                                 [](const StoreCall& call) { return call.answered(); });
}

void TunableStore::cut_off(NodeId node, bool cut) {
  for (NodeId other = 0; other < nodes(); ++other) {
    if (other == node) continue;
    cut ? network().cut(node, other) : network().restore(node, other);
  }
  if (cut) return;
  for (std::uint32_t write = 1; write < writes_.size(); ++write) spread(write);
  for (std::size_t place = 0; place < calls_.size(); ++place) send_for(place);
}

void TunableStore::receive(NodeId from, NodeId to, const LeaderlessMessage& message) {
  // The index in calls_ of the call that the message belongs to, if any.
  const std::size_t place = message.operation - 1;
  if (to >= nodes()) {
    StoreCall& call = calls_[place];
    if (call.answered()) return;
    call.answered_at = now();
    if (call.write != 0) seen_[to - nodes()].push_back(call.write);
  } else if (from >= nodes()) {
    Progress& progress = progress_[place];
    if (progress.stage != Progress::sent) return;
    progress.newest = latest(to, calls_[place].key);
    progress.asked = progress.holders = bit(to);
    enter(place, Progress::arrived);
    calls_[place].service == Service::strong ? go_on(place) : serve(place);
  } else if (message.kind == Kind::read) {
    simulation_.send(to, from, {Kind::reply, message.operation, latest(to, calls_[place].key)});
  } else if (message.kind == Kind::data) {
    take(to, message.version);
    simulation_.send(to, from, {Kind::ack, message.operation, message.version});
  } else {
    Write& write = writes_[message.version];
    if (message.kind == Kind::ack && write.origin == to) write.stored |= bit(from);
    if (message.operation == 0) return;
    Progress& progress = progress_[place];
    if (message.kind == Kind::reply && progress.stage == Progress::arrived) {
      progress.asked |= bit(from);
      if (is_newer(message.version, progress.newest)) {
        progress.newest = message.version;
        progress.holders = 0;
      }
    }
    if (message.version == progress.newest) progress.holders |= bit(from);
    go_on(place);
  }
}

// A timer either replicates a write or resends the messages of one stage of a call. It does nothing
// if the call has since left that stage.
void TunableStore::timer(NodeId, std::uint64_t token) {
  const std::uint64_t stage = token >> 32;
  const auto number = static_cast<std::uint32_t>(token);
  if (stage == 0) return spread(number);
  if (progress_[number].stage + 1 == static_cast<int>(stage)) send_for(number);
}

void TunableStore::enter(std::size_t place, Progress::Stage stage) {
  progress_[place].stage = stage;
  send_for(place);
}

// Sends the messages for the call's current stage, and sets a timer to resend them.
void TunableStore::send_for(std::size_t place) {
  const StoreCall& call = calls_[place];
  const Progress& progress = progress_[place];
  const auto number = static_cast<std::uint32_t>(place + 1);
  const std::uint64_t again = place | (progress.stage + std::uint64_t{1}) << 32;
  const bool writes = call.kind == Operation::write;
  if (progress.stage == Progress::sent ||
      (progress.stage == Progress::served && !call.answered())) {
    const bool served = progress.stage == Progress::served;
    const Kind kind = served   ? writes ? Kind::answer : Kind::reply
                      : writes ? Kind::write
                               : Kind::read;
    const NodeId from = served ? call.node : call.client, to = served ? call.client : call.node;
    simulation_.send(from, to, {kind, number, call.write});
    simulation_.set_timer(from, resend_timeout, again);
  } else if (progress.stage == Progress::decided) {
    send_to_others(call.node, progress.holders, {Kind::data, number, progress.newest}, again);
  } else if (progress.stage == Progress::arrived && call.service == Service::strong) {
    send_to_others(call.node, progress.asked, {Kind::read, number}, again);
  }
}

// Sends a write on to the nodes that lack it.
void TunableStore::spread(std::uint32_t number) {
  Write& write = writes_[number];
  write.sent_on_at = 0;
  if (write.stored != 0)
    send_to_others(write.origin, write.stored, {Kind::data, 0, number}, number);
}

void TunableStore::send_to_others(NodeId node, unsigned but, const LeaderlessMessage& message,
                                  std::uint64_t timer) {
  bool reachable = false;
  for (NodeId other = 0; other < nodes(); ++other) {
    if (((but | bit(node)) & bit(other)) != 0) continue;
    simulation_.send(node, other, message);
    reachable = reachable || network().connected(node, other);
  }
  if (reachable) simulation_.set_timer(node, resend_timeout, timer);
}

bool TunableStore::is_majority(unsigned some) const {
  return 2 * static_cast<unsigned>(std::popcount(some)) > nodes_.size();
}

bool TunableStore::is_newer(std::uint32_t a, std::uint32_t b) const {
  const Write &x = writes_[a], &y = writes_[b];
  return x.clock != y.clock ? x.clock > y.clock : x.origin > y.origin;
}

bool TunableStore::has_all(NodeId node, const std::vector<std::uint32_t>& writes) const {
  const std::vector<std::uint32_t>& has = nodes_[node].has;
  return std::all_of(writes.begin(), writes.end(), [&](std::uint32_t write) {
    return std::find(has.begin(), has.end(), write) != has.end();
  });
}

bool TunableStore::is_ready(const StoreCall& call) const {
  if (call.service == Service::eventual) return true;
  if (call.service != Service::bounded) return has_all(call.node, seen_[call.client - nodes()]);
  std::vector<std::uint32_t> old;
  for (std::uint32_t write = 1; write < writes_.size(); ++write) {
    if (writes_[write].made_at <= now() - call.staleness) old.push_back(write);
  }
  return has_all(call.node, old);
}

// Serves a call that is not strong, if its node is ready. Runs when the request arrives, and again
// whenever the node receives a write that the call may be waiting for.
void TunableStore::serve(std::size_t place) {
  StoreCall& call = calls_[place];
  if (progress_[place].stage != Progress::arrived || !is_ready(call)) return;
  // Set the stage first, because make() resumes waiting calls and would serve this one again.
  progress_[place].stage = Progress::served;
  if (call.kind == Operation::write) {
    make(call, 0);
    writes_[call.write].sent_on_at = now() + lag;
    simulation_.set_timer(call.node, lag, call.write);
  } else {
    call.write = latest(call.node, call.key);
  }
  send_for(place);
}

// Advances a strong call through its two phases: query a majority for the newest write, then store
// that write (or the new one) on a majority.
void TunableStore::go_on(std::size_t place) {
  StoreCall& call = calls_[place];
  Progress& progress = progress_[place];
  if (progress.stage == Progress::arrived && is_majority(progress.asked)) {
    if (call.kind == Operation::write) {
      make(call, progress.newest);
      simulation_.set_timer(call.node, resend_timeout, call.write);
      progress.newest = call.write;
      progress.holders = 0;
    } else {
      call.write = progress.newest;
      take(call.node, call.write);
    }
    progress.holders |= bit(call.node);
    progress.stage = Progress::decided;
    if (!is_majority(progress.holders)) send_for(place);
  }
  if (progress.stage == Progress::decided && is_majority(progress.holders))
    enter(place, Progress::served);
}

// Timestamps a new write later than `after` and later than everything that its node has seen.
void TunableStore::make(const StoreCall& call, std::uint32_t after) {
  Node& node = nodes_[call.node];
  Write& write = writes_[call.write];
  write.clock = std::max({now(), node.clock + 1, writes_[after].clock + 1});
  write.origin = call.node;
  write.made_at = now();
  write.stored = bit(call.node);
  if (call.service == Service::causal) write.needs = seen_[call.client - nodes()];
  for (const StoreCall& other : calls_) {
    const bool own = other.client == call.client && other.kind == Operation::write;
    if (call.service == Service::session && own && other.answered()) write.needs = {other.write};
  }
  take(call.node, call.write);
}

void TunableStore::take(NodeId to, std::uint32_t write) {
  Node& node = nodes_[to];
  if (write == 0 || has_all(to, {write})) return;
  node.arrived.push_back(write);
  for (;;) {
    const auto next =
        std::find_if(node.arrived.begin(), node.arrived.end(),
                     [&](std::uint32_t one) { return has_all(to, writes_[one].needs); });
    if (next == node.arrived.end()) break;
    node.has.push_back(*next);
    node.clock = std::max(node.clock, writes_[*next].clock);
    node.arrived.erase(next);
  }
  for (std::size_t place = 0; place < calls_.size(); ++place) {
    if (calls_[place].node == to && calls_[place].service != Service::strong) serve(place);
  }
}

}  // namespace distributed::replication
