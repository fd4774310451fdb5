#include "replication/tunable_store.hpp"

#include <algorithm>
#include <bit>

#include "internal/arguments.hpp"
#include "text/error.hpp"

namespace distributed::replication {

using history::Operation;

namespace {

// How long a sender waits for an answer before it resends a message.
constexpr Time resend_timeout = simulation::milliseconds(400);

// In the token of a timer that replicates a write. Other timers resend a call's messages.
constexpr std::uint64_t for_spreading = std::uint64_t{1} << 32;

constexpr unsigned bit(NodeId node) {
  return 1u << node;
}

const simulation::Network& checked(const simulation::Network& network, NodeId nodes) {
  const auto most = static_cast<NodeId>(std::min<std::size_t>(network.size(), 32));
  validate_between("TunableStore: the number of nodes", nodes, 1, most);
  return network;
}

}  // namespace

TunableStore::TunableStore(const simulation::Network& network, NodeId nodes, Time wait,
                           Generator rng)
    : Cluster(checked(network, nodes), rng),
      lag(wait),
      nodes_(nodes),
      writes_(1),
      lists_(1 + 2 * (network.size() - nodes), {.applied = std::vector<std::size_t>(nodes)}) {
  validate_at_least("TunableStore: the lag", wait, 0);
  simulation_.watch_links();
}

void TunableStore::check_node(NodeId node) const {
  if (node >= size()) throw_out_of_range("TunableStore: there is no node ", node);
}

std::size_t TunableStore::call(StoreCall call) {
  check_node(call.node);
  if (call.client < size() || call.client >= network().size()) {
    throw_out_of_range("TunableStore: ", call.client, " is not a client");
  }
  if (call.staleness < 0) throw_invalid_argument("TunableStore: the staleness must be at least 0");
  call.sent_at = now();
  call.answered_at = simulation::never;
  call.write = 0;
  if (call.kind == Operation::write) {
    call.write = static_cast<std::uint32_t>(writes_.size());
    writes_.push_back({call.key});
  }
  const auto place = static_cast<std::uint32_t>(calls_.size());
  calls_.push_back(call);
  progress_.push_back({.write = call.write});
  open_calls_.add(place);
  send_for(place);
  return place;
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
    history.push_back({call.client - size(), call.kind, call.key, call.write, call.sent_at,
                       call.answered() ? call.answered_at : Operation::none});
  }
  return history;
}

TunableStore::Register TunableStore::register_of(NodeId node, std::uint32_t key) const {
  const auto& registers = nodes_.at(node).registers;
  const auto found = registers.find(key);
  return found == registers.end() ? Register{} : found->second;
}

std::uint32_t TunableStore::latest(NodeId node, std::uint32_t key) const {
  return register_of(node, key).applied;
}

bool TunableStore::is_newer(std::uint32_t a, std::uint32_t b) const {
  const Write& x = writes_.at(a);
  const Write& y = writes_.at(b);
  return x.clock != y.clock ? x.clock > y.clock : x.origin > y.origin;
}

bool TunableStore::settled() const {
  if (!simulation_.quiet()) return false;
  for (const std::uint32_t number : spreading_.pending()) {
    if (should_spread(writes_[number])) return false;
  }
  return std::none_of(open_calls_.pending().begin(), open_calls_.pending().end(),
                      [this](std::uint32_t place) { return should_resend(place); });
}

bool TunableStore::agrees() const {
  for (std::uint32_t write = 1; write < writes_.size(); ++write) {
    bool is_applied = false;
    bool is_lacking = false;
    for (NodeId node = 0; node < size(); ++node) {
      if (up(node)) (has_applied(node, write) ? is_applied : is_lacking) = true;
    }
    if (is_applied && is_lacking) return false;
  }
  return true;
}

bool TunableStore::converged() const {
  return std::all_of(nodes_.begin(), nodes_.end(),
                     [this](const Node& node) { return node.applied + 1 == writes_.size(); });
}

void TunableStore::crash(NodeId node) {
  check_node(node);
  network().crash(node);
}

void TunableStore::restart(NodeId node) {
  check_node(node);
  if (up(node)) return;
  network().restart(node);
  resume();
}

void TunableStore::cut_off(NodeId node, bool cut) {
  check_node(node);
  for (NodeId other = 0; other < size(); ++other) {
    if (other == node) continue;
    cut ? network().cut(node, other) : network().restore(node, other);
  }
  if (!cut) advance_to(now());  // handles the restored links
}

void TunableStore::resume() {
  for (const std::uint32_t write : spreading_.pending()) spread(write);
  for (const std::uint32_t place : open_calls_.pending()) {
    if (should_resend(place)) send_for(place);
  }
}

// A message's `operation` is its call's index in calls_ plus 1, or 0 if it only replicates a write.
void TunableStore::receive(NodeId from, NodeId to, const LeaderlessMessage& message) {
  const std::uint32_t place = message.operation - 1;
  if (to >= size()) {
    receive_answer(place, message.version);
  } else if (from >= size()) {
    receive_call(place);
  } else if (message.kind == Kind::read) {
    const std::uint32_t newest = register_of(to, calls_[place].key).stored;
    simulation_.send(to, from, {Kind::reply, message.operation, newest});
  } else if (message.kind == Kind::data) {
    take(to, message.version);
    serve_waiting(to);
    simulation_.send(to, from, {Kind::ack, message.operation, message.version});
  } else {
    const bool is_own = message.version != 0 && writes_[message.version].origin == to;
    if (message.kind == Kind::ack && is_own) note_copy(message.version, from);
    if (message.operation != 0) receive_vote(from, message);
  }
}

void TunableStore::receive_call(std::uint32_t place) {
  const StoreCall& call = calls_[place];
  Progress& progress = progress_[place];
  if (progress.stage != Progress::sent) return;
  progress.newest = register_of(call.node, call.key).stored;
  progress.asked = bit(call.node);
  progress.holders = bit(call.node);
  enter(place, Progress::arrived);
  if (call.service == Service::strong) return go_on(place);
  if (serve_if_ready(place)) return;
  std::vector<std::uint32_t>& waiting = nodes_[call.node].waiting;
  waiting.insert(std::lower_bound(waiting.begin(), waiting.end(), place), place);
}

void TunableStore::receive_answer(std::uint32_t place, std::uint32_t write) {
  if (progress_[place].stage == Progress::answered) return;
  progress_[place].stage = Progress::answered;
  open_calls_.finish(place);
  StoreCall& call = calls_[place];
  if (write != 0) lists_[seen_by(call.client)].writes.push_back(write);
  if (call.kind == Operation::write) lists_[made_by(call.client)].writes.push_back(write);
  call.answered_at = now();
}

// Another node's reply to a strong call's query, or its acknowledgment of the write.
void TunableStore::receive_vote(NodeId from, const LeaderlessMessage& message) {
  const std::uint32_t place = message.operation - 1;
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

void TunableStore::timer(NodeId, std::uint64_t token) {
  const auto number = static_cast<std::uint32_t>(token);
  if ((token & for_spreading) != 0) {
    if (spreading_.take_due(number, now())) spread(number);
  } else if (open_calls_.take_due(number, now()) && should_resend(number)) {
    send_for(number);
  }
}

void TunableStore::enter(std::uint32_t place, Progress::Stage stage) {
  progress_[place].stage = stage;
  send_for(place);
}

bool TunableStore::should_resend(std::uint32_t place) const {
  const StoreCall& call = calls_[place];
  const Progress& progress = progress_[place];
  if (progress.stage == Progress::decided) return reaches_any_but(call.node, progress.holders);
  if (progress.stage != Progress::arrived) return reachable(call.client, call.node);
  return call.service == Service::strong && reaches_any_but(call.node, progress.asked);
}

// Sends the messages for the call's current stage, and sets a timer to resend them.
void TunableStore::send_for(std::uint32_t place) {
  const StoreCall& call = calls_[place];
  const Progress& progress = progress_[place];
  const std::uint32_t number = place + 1;
  const bool writes = call.kind == Operation::write;
  switch (progress.stage) {
    case Progress::sent:
      simulation_.send(call.client, call.node,
                       {writes ? Kind::write : Kind::read, number, progress.write});
      break;
    case Progress::arrived:
      if (call.service == Service::strong)
        send_to_others(call.node, progress.asked, {Kind::read, number});
      break;
    case Progress::decided:
      send_to_others(call.node, progress.holders, {Kind::data, number, progress.newest});
      break;
    default:
      simulation_.send(call.node, call.client,
                       {writes ? Kind::answer : Kind::reply, number, progress.write});
      break;
  }
  const NodeId sender = progress.stage == Progress::sent ? call.client : call.node;
  if (should_resend(place)) open_calls_.set_timer(simulation_, sender, place, resend_timeout);
}

bool TunableStore::should_spread(const Write& write) const {
  return write.is_unsent ? up(write.origin) : reaches_any_but(write.origin, write.stored);
}

// Sends a write on to the nodes that lack it, once it is no longer held back.
void TunableStore::spread(std::uint32_t number) {
  Write& write = writes_[number];
  if (!should_spread(write)) return;
  if (is_held_back(number)) {
    return spreading_.set_timer(simulation_, write.origin, number, write.sent_on_at - now(),
                                for_spreading);
  }
  write.is_unsent = false;
  send_to_others(write.origin, write.stored, {Kind::data, 0, number});
  if (!should_spread(write)) return;
  spreading_.set_timer(simulation_, write.origin, number, resend_timeout, for_spreading);
}

void TunableStore::send_to_others(NodeId node, unsigned but, const LeaderlessMessage& message) {
  for (NodeId other = 0; other < size(); ++other) {
    if (other != node && (but & bit(other)) == 0) simulation_.send(node, other, message);
  }
}

void TunableStore::note_copy(std::uint32_t write, NodeId holder) {
  unsigned& stored = writes_[write].stored;
  stored |= bit(holder);
  if (static_cast<NodeId>(std::popcount(stored)) == size()) spreading_.finish(write);
}

bool TunableStore::reachable(NodeId a, NodeId b) const {
  return up(a) && up(b) && network().connected(a, b) && network().connected(b, a);
}

bool TunableStore::reaches_any_but(NodeId node, unsigned but) const {
  for (NodeId other = 0; other < size(); ++other) {
    if (other != node && (but & bit(other)) == 0 && reachable(node, other)) return true;
  }
  return false;
}

bool TunableStore::is_majority(unsigned some) const {
  return 2 * static_cast<unsigned>(std::popcount(some)) > nodes_.size();
}

bool TunableStore::has_applied(NodeId node, std::uint32_t write) const {
  const std::vector<Copy>& copies = nodes_[node].copies;
  return write < copies.size() && copies[write] == Copy::applied;
}

// Extends the prefix of the list that the node is known to have applied, and returns its length.
std::size_t TunableStore::catch_up(std::size_t list, NodeId node) {
  const std::vector<std::uint32_t>& writes = lists_[list].writes;
  std::size_t& length = lists_[list].applied[node];
  while (length < writes.size() && has_applied(node, writes[length])) ++length;
  return length;
}

// Serves a call that is not strong, unless its node lacks a write that the call needs.
bool TunableStore::serve_if_ready(std::uint32_t place) {
  StoreCall& call = calls_[place];
  if (call.service != Service::eventual) {
    const bool is_bounded = call.service == Service::bounded;
    const std::size_t list = is_bounded ? all_made : seen_by(call.client);
    const std::size_t applied = catch_up(list, call.node);
    if (applied < lists_[list].writes.size()) {
      const Time age = now() - writes_[lists_[list].writes[applied]].made_at;
      if (!is_bounded || age >= call.staleness) return false;
    }
  }
  Progress& progress = progress_[place];
  if (call.kind == Operation::write) {
    make(place, 0);
    const Time wait = std::max<Time>(lag, 0);
    writes_[progress.write].sent_on_at = deadline(now(), wait);
    writes_[progress.write].is_unsent = true;
    spreading_.set_timer(simulation_, call.node, progress.write, wait, for_spreading);
  } else {
    progress.write = latest(call.node, call.key);
    call.write = progress.write;
  }
  enter(place, Progress::served);
  return true;
}

// A call that this serves may make a write, but no call can be waiting for that one yet.
void TunableStore::serve_waiting(NodeId node) {
  std::erase_if(nodes_[node].waiting,
                [this](std::uint32_t place) { return serve_if_ready(place); });
}

// Advances a strong call through its two phases: query a majority for the newest write, then store
// that write (or the new one) on a majority.
void TunableStore::go_on(std::uint32_t place) {
  StoreCall& call = calls_[place];
  Progress& progress = progress_[place];
  if (progress.stage == Progress::arrived && is_majority(progress.asked)) {
    if (call.kind == Operation::write) {
      make(place, progress.newest);
      spreading_.set_timer(simulation_, call.node, progress.write, resend_timeout, for_spreading);
      progress.newest = progress.write;
      progress.holders = 0;
    } else {
      progress.write = progress.newest;
      call.write = progress.write;
      take(call.node, progress.write);
      serve_waiting(call.node);
    }
    progress.holders |= bit(call.node);
    progress.stage = Progress::decided;
    if (!is_majority(progress.holders)) send_for(place);
  }
  if (progress.stage == Progress::decided && is_majority(progress.holders)) {
    enter(place, Progress::served);
  }
}

// Timestamps a new write later than `after` and later than everything that its node has applied.
void TunableStore::make(std::uint32_t place, std::uint32_t after) {
  const StoreCall& call = calls_[place];
  const std::uint32_t number = progress_[place].write;
  Write& write = writes_[number];
  write.clock = std::max({now(), nodes_[call.node].clock + 1, writes_[after].clock + 1});
  write.origin = call.node;
  write.made_at = now();
  if (call.service == Service::causal || call.service == Service::session) {
    write.list = call.service == Service::causal ? seen_by(call.client) : made_by(call.client);
    write.needs = lists_[write.list].writes.size();
  }
  lists_[all_made].writes.push_back(number);
  spreading_.add(number);
  note_copy(number, call.node);
  take(call.node, number);
}

void TunableStore::take(NodeId to, std::uint32_t number) {
  Node& node = nodes_[to];
  node.copies.resize(writes_.size(), Copy::missing);
  if (number == 0 || node.copies[number] != Copy::missing) return;
  node.copies[number] = Copy::stored;
  std::uint32_t& stored = node.registers[writes_[number].key].stored;
  if (is_newer(number, stored)) stored = number;
  node.blocked.push_back(number);

  const auto apply_if_ready = [&](std::uint32_t each) {
    const Write& write = writes_[each];
    if (catch_up(write.list, to) < write.needs) return false;
    node.copies[each] = Copy::applied;
    ++node.applied;
    node.clock = std::max(node.clock, write.clock);
    std::uint32_t& applied = node.registers[write.key].applied;
    if (is_newer(each, applied)) applied = each;
    return true;
  };
  // Applying one write may unblock others.
  while (std::erase_if(node.blocked, apply_if_ready) > 0) continue;
}

}  // namespace distributed::replication
