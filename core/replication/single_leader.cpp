#include "replication/single_leader.hpp"

#include <algorithm>

#include "internal/arguments.hpp"
#include "order/counter.hpp"
#include "order/stable_sort.hpp"
#include "replication/log_divergence.hpp"
#include "text/error.hpp"

namespace distributed::replication {
namespace {

void check_acks(std::size_t nodes, std::size_t acks, Time timeout) {
  validate_between("SingleLeader: acks", acks, 1, nodes - 1);
  validate_positive("SingleLeader: ack_timeout", timeout);
}

simulation::Network network_of(const SingleLeaderOptions& options) {
  if (options.nodes < 2) throw_invalid_argument("SingleLeader: needs at least two nodes");
  validate_positive("SingleLeader: the retry interval", options.retry_interval);
  validate_between("SingleLeader: the leader", std::size_t{options.leader}, 0, options.nodes - 1);
  check_acks(options.nodes, options.acks, options.ack_timeout);
  validate_at_least("SingleLeader: failover_after", options.failover_after, 0);
  validate_between("SingleLeader: failover_quorum", options.failover_quorum, 1, options.nodes - 1);
  validate_positive("SingleLeader: the number of clients", options.clients);
  return network_with_clients(options.nodes, options.link, options.loss, options.client_link, 0,
                              options.clients);
}

// The purpose of a node's timer is in the upper half of its token, and a number in the lower half.
constexpr std::uint64_t for_acks = std::uint64_t{1} << 32;
constexpr std::uint64_t for_read = std::uint64_t{2} << 32;

}  // namespace

std::string describe(const SingleLeaderMessage& message) {
  std::string text{name_of(message.kind)};
  if (message.kind != DatabaseMessageKind::write)
    distributed::append(text, {" ", message.position});
  if (message.epoch > 0) distributed::append(text, {", epoch ", message.epoch});
  for (const LogEntry& entry : message.entries) {
    distributed::append(text, {", #", entry.write, " = ", entry.value});
  }
  return text;
}

SingleLeader::SingleLeader(const SingleLeaderOptions& options, Generator rng)
    : Cluster(network_of(options), rng),
      options_(options),
      nodes_(options.nodes),
      // A separate random stream, so that apply times do not affect the network's draws.
      apply_rng_(rng.split()) {
  clients_ = options.clients;
  leader_ = options.leader;
  simulation_.watch_links();
}

std::uint32_t SingleLeader::write_from(std::size_t which, std::int64_t value, Time apply) {
  const NodeId from = client(which);
  if (apply < 0) throw_invalid_argument("SingleLeader: a write cannot take ", apply, " to apply");
  const std::uint32_t write = begin_write(value).number;
  write_requests_.push_back({from, {.write = write, .value = value, .apply = apply}});
  log_order_.push_back(0);
  if (options_.clients_retry) retries_.add(write);
  send_write(write);
  return write;
}

void SingleLeader::send_write(std::uint32_t write) {
  const auto& [from, entry] = write_requests_[write - 1];
  simulation_.send(from, leader_, {Kind::write, epoch_, 0, {entry}});
  retries_.set_timer(simulation_, from, write, options_.retry_interval);
}

// Asking again changes nothing while the leader is working on the request.
bool SingleLeader::should_resend(std::uint32_t write) const {
  if (!reachable(write_requests_[write - 1].client, leader_)) return false;
  const std::optional<std::size_t> position = position_of(leader_, write);
  return !position || !waiting_write(*position);
}

void SingleLeader::receive_answer(std::uint32_t write) {
  retries_.finish(write);
  tell_client(write);
  record_fate(write);
}

std::uint32_t SingleLeader::read(NodeId node, std::uint32_t needs, Time patience) {
  check_node(node);
  if (needs > write_requests_.size() || patience < 0) {
    throw_invalid_argument("SingleLeader: a read cannot wait ", patience, " for write ", needs);
  }
  read_requests_.push_back({needs, patience, node == leader_});
  has_read_arrived_.push_back(false);
  NodeRead& record = reads_.emplace_back();
  record.number = static_cast<std::uint32_t>(reads_.size());
  record.node = node;
  record.needs = needs;
  record.patience = patience;
  record.sent_at = now();
  simulation_.send(client(), node, {Kind::read, 0, record.number, {}});
  return record.number;
}

void SingleLeader::change(ReplicationMode mode, std::size_t acks, Time ack_timeout) {
  check_acks(size(), acks, ack_timeout);
  options_.mode = mode;
  options_.acks = acks;
  options_.ack_timeout = ack_timeout;
  degraded_ = false;
  if (!up(leader_)) return;
  answer_what_is_safe();
  for (WaitingWrite& write : waiting_writes_) time_acks(write);
}

void SingleLeader::crash(NodeId node) {
  check_node(node);
  if (!up(node)) return;
  Node& self = nodes_[node];
  for (const WaitingRead& each : self.waiting) reads_[each.read - 1].discarded_at = now();
  self.waiting.clear();
  self.early.clear();
  self.applied.stop(now());
  simulation_.network().crash(node);
  simulation_.lose_unsent(node, size());
  if (node == leader_) retry_armed_ = false;
  watch_leader();
}

void SingleLeader::restart(NodeId node) {
  check_node(node);
  if (up(node)) return;
  simulation_.network().restart(node);
  nodes_[node].applied.resume(now());
  reconnect_links_of(node);
  watch_leader();
  if (node != leader_) return;
  // The mode may have changed meanwhile, and the crash canceled the timeouts.
  answer_what_is_safe();
  for (WaitingWrite& write : waiting_writes_) time_acks(write);
}

void SingleLeader::reconnect(NodeId from, NodeId to) {
  if (from == leader_ && to < size() && behind(to)) {
    ship(to);
    arm_retry();
  }
  if (to != leader_ || from < size()) return;
  for (const std::uint32_t write : retries_.pending()) {
    if (write_requests_[write - 1].client == from && should_resend(write)) send_write(write);
  }
}

void SingleLeader::watch_leader() {
  if (options_.failover_after == simulation::never) return;
  if (up(leader_) || live() < options_.failover_quorum) {
    failover_due_ = simulation::never;
  } else if (failover_due_ == simulation::never) {
    failover_due_ = deadline(now(), options_.failover_after);
  }
}

void SingleLeader::advance_to(Time time) {
  if (failover_due_ <= std::min(time, simulation::end_of_time)) {
    simulation_.advance_to(failover_due_, *this);
    fail_over();
  }
  simulation_.advance_to(time, *this);
}

Time SingleLeader::next_event() const {
  Time next = std::min(failover_due_, simulation_.next_event());
  for (NodeId node = 0; node < size(); ++node) {
    if (all_applied_at(node) > now()) next = std::min(next, all_applied_at(node));
  }
  return next;
}

std::optional<Failover> SingleLeader::fail_over() {
  return up(leader_) ? std::nullopt : promote_best();
}

std::optional<Failover> SingleLeader::depose() {
  for (NodeId node = 0; node < size(); ++node) {
    if (node != leader_ && reachable(node, leader_)) return std::nullopt;
  }
  return promote_best();
}

std::optional<NodeId> SingleLeader::best_replica() const {
  std::optional<NodeId> best;
  for (NodeId node = 0; node < size(); ++node) {
    if (!up(node) || node == leader_) continue;
    const auto rank = [this](NodeId candidate) {
      return std::pair{nodes_[candidate].epoch, log(candidate).size()};
    };
    if (!best || rank(node) > rank(*best)) best = node;
  }
  return best;
}

std::optional<Failover> SingleLeader::promote_best() {
  const std::optional<NodeId> best = best_replica();
  if (!best) return std::nullopt;

  Failover failover{leader_, *best, {}, {}, now()};
  nodes_[*best].epoch = count_up(epoch_, "SingleLeader: the epoch");
  leader_ = *best;
  nodes_[leader_].early.clear();
  for (Node& node : nodes_) {
    node.confirmed = 0;
    node.greeted = false;
  }
  waiting_writes_.clear();
  retry_armed_ = false;
  degraded_ = false;
  failover_due_ = simulation::never;
  reconnect_links_of(leader_);

  const std::vector<LogEntry>& before = log(failover.old_leader);
  const std::vector<LogEntry>& after = log(leader_);
  const std::size_t common = common_length(before, after);
  for (std::size_t i = common; i < after.size(); ++i) record_fate(after[i].write);
  for (std::size_t i = common; i < before.size(); ++i) {
    const std::uint32_t write = before[i].write;
    record_fate(write);
    if (position_of(leader_, write)) continue;
    (writes_[write - 1].confirmed ? failover.lost_confirmed : failover.lost_unconfirmed)
        .push_back(write);
  }
  last_failover_ = failover;
  return failover;
}

// Updates the record of a write that some leader has logged.
void SingleLeader::record_fate(std::uint32_t write) {
  WriteRecord& record = writes_[write - 1];
  record.lost = !position_of(leader_, write) && !retries_.is_pending(write);
  if (record.lost) return;
  for (NodeId node = 0; node < size(); ++node) {
    if (!position_of(node, write)) record.had_at[node] = simulation::never;
  }
}

std::vector<std::uint32_t> SingleLeader::diverged(NodeId node) const {
  std::vector<std::uint32_t> writes;
  if (!contradict(log(node), log(leader_))) return writes;
  for (std::size_t i = common_length(log(node), log(leader_)); i < log(node).size(); ++i) {
    writes.push_back(log(node)[i].write);
  }
  return writes;
}

std::uint32_t SingleLeader::visible_version(NodeId node) const {
  const std::size_t visible = applied(node);
  return visible == 0 ? 0 : log(node)[visible - 1].write;
}

std::int64_t SingleLeader::visible_value(NodeId node) const {
  const std::size_t visible = applied(node);
  return visible == 0 ? 0 : log(node)[visible - 1].value;
}

Time SingleLeader::visible_at(NodeId node, std::uint32_t write) const {
  const std::optional<std::size_t> position = position_of(node, write);
  return position ? nodes_[node].applied.visible_at(*position) : simulation::never;
}

std::optional<std::size_t> SingleLeader::position_of(NodeId node, std::uint32_t write) const {
  const std::vector<std::size_t>& places = nodes_.at(node).places;
  if (write >= places.size() || places[write] == 0) return std::nullopt;
  return places[write] - 1;
}

Time SingleLeader::all_applied_at(NodeId node) const {
  const ApplySchedule& applied = nodes_[node].applied;
  return applied.size() == 0 ? 0 : applied.visible_at(applied.size() - 1);
}

// How many entries at the start of the leader's log the node's readers see. A leader writes each
// position once, so logs that agree in one entry agree in all before it.
std::size_t SingleLeader::seen_of_leaders_log(NodeId node) const {
  const LogEntry* const own = log(node).data();
  const LogEntry* const leaders = log(leader_).data();
  const std::size_t most = std::min(applied(node), log(leader_).size());
  const auto agrees_there = [&](const LogEntry& entry) { return entry == leaders[&entry - own]; };
  return static_cast<std::size_t>(std::partition_point(own, own + most, agrees_there) - own);
}

std::size_t SingleLeader::unseen(NodeId node) const {
  return log(leader_).size() - seen_of_leaders_log(node);
}

// The acknowledged writes that aren't lost are all in the leader's log.
bool SingleLeader::misses_write(NodeId node, std::uint32_t read) const {
  for (std::size_t i = seen_of_leaders_log(node); i < log(leader_).size(); ++i) {
    const std::uint32_t write = log(leader_)[i].write;
    if (was_acknowledged_before(write, read) && visible_at(node, write) > now()) return true;
  }
  return false;
}

Time SingleLeader::lag_time(NodeId node) const {
  const std::size_t missing = unseen(node), all = log(leader_).size();
  return missing > 0 ? now() - log(leader_)[all - missing].written_at : 0;
}

Role SingleLeader::role(NodeId node) const {
  check_node(node);
  return node == leader_ ? Role::leader : Role::replica;
}

std::uint32_t SingleLeader::version(NodeId node) const {
  return log(node).empty() ? 0 : log(node).back().write;
}

std::int64_t SingleLeader::value(NodeId node) const {
  return log(node).empty() ? 0 : log(node).back().value;
}

std::size_t SingleLeader::lag(NodeId node) const {
  const std::size_t ahead = log(leader_).size(), here = log(node).size();
  return ahead > here ? ahead - here : 0;
}

bool SingleLeader::settled() const {
  if (failover_due_ != simulation::never || !simulation_.quiet()) return false;
  for (NodeId node = 0; node < size(); ++node) {
    if (should_ship(node)) return false;
    if (all_applied_at(node) > now() && all_applied_at(node) != simulation::never) return false;
    for (const WaitingRead& read : nodes_[node].waiting) {
      if (ready_at(node, read) != simulation::never) return false;
    }
  }
  if (up(leader_) && !waiting_writes_.empty() &&
      waiting_writes_.front().times_out_at != simulation::never) {
    return false;
  }
  return std::none_of(retries_.pending().begin(), retries_.pending().end(),
                      [this](std::uint32_t write) { return should_resend(write); });
}

// A leader writes each position once, so logs that end with the same entry are equal.
bool SingleLeader::have_same_writes(NodeId a, NodeId b) const {
  return log(a).size() == log(b).size() && (log(a).empty() || log(a).back() == log(b).back());
}

Figures SingleLeader::law() const {
  const Time there = way(client(), leader_);
  std::vector<Time> had_after{there}, trips{0};
  for (NodeId replica = 0; replica < size(); ++replica) {
    if (replica == leader_) continue;
    had_after.push_back(there + way(leader_, replica));
    trips.push_back(way(leader_, replica) + way(replica, leader_));
  }
  stable_sort(trips);
  Time wait = trips[copies_needed()];
  if (options_.mode == ReplicationMode::semi_synchronous) {
    wait = std::min(wait, options_.ack_timeout);
  }
  return figures_by_law(had_after, there + wait + way(leader_, client()));
}

void SingleLeader::receive(NodeId from, NodeId to, const SingleLeaderMessage& message) {
  switch (message.kind) {
    case Kind::write:
      // A failover may have discarded the write since, so a late copy must not bring it back.
      if (message.epoch == epoch_) accept(message);
      break;
    case Kind::data:
      if (message.epoch >= nodes_[to].epoch) take(to, message);
      if (message.epoch == nodes_[to].epoch) {
        simulation_.send(to, from, {Kind::ack, message.epoch, log(to).size(), {}});
      }
      break;
    case Kind::ack:
      if (message.epoch != epoch_ || to != leader_) break;
      nodes_[from].greeted = true;
      if (message.position > nodes_[from].confirmed) {
        nodes_[from].confirmed = message.position;
        nodes_[from].waiting_since = now();
      }
      leave_degraded();
      answer_what_is_safe();
      break;
    case Kind::answer:
      receive_answer(static_cast<std::uint32_t>(message.position));
      break;
    case Kind::read:
      receive_read(to, static_cast<std::uint32_t>(message.position));
      break;
    case Kind::reply: {
      NodeRead& record = reads_[message.position - 1];
      if (record.answered_at == simulation::never) record.answered_at = now();
      break;
    }
    default:
      break;
  }
}

void SingleLeader::timer(NodeId node, std::uint64_t token) {
  const auto number = static_cast<std::uint32_t>(token);
  if (node >= size()) {
    if (retries_.take_due(number, now()) && should_resend(number)) send_write(number);
  } else if ((token & for_read) != 0) {
    serve_or_wait(node, number);
  } else if ((token & for_acks) != 0) {
    if (node == leader_) acks_overdue(number);
  } else if (node == leader_ && number == retry_set_) {
    ship_overdue();
  }
}

// Logs the write unless the leader has it already, and owes its client an answer either way.
void SingleLeader::accept(const SingleLeaderMessage& message) {
  const LogEntry& entry = message.entries.front();
  if (!position_of(leader_, entry.write)) replicate(entry);
  const std::size_t position = *position_of(leader_, entry.write);
  if (waiting_write(position)) return;
  auto place = waiting_writes_.end();
  while (place != waiting_writes_.begin() && (place - 1)->position > position) --place;
  time_acks(*waiting_writes_.insert(place, {position, simulation::never}));
  answer_what_is_safe();
  arm_retry();
}

void SingleLeader::replicate(LogEntry entry) {
  const std::size_t position = log(leader_).size();
  entry.epoch = epoch_;
  entry.written_at = now();
  log_order_[entry.write] = ++logged_;
  append(leader_, entry);
  record_fate(entry.write);
  for (NodeId replica = 0; replica < size(); ++replica) {
    if (replica == leader_) continue;
    if (nodes_[replica].confirmed == position) nodes_[replica].waiting_since = now();
    simulation_.send(leader_, replica, {Kind::data, epoch_, position, {entry}});
  }
}

void SingleLeader::append(NodeId node, const LogEntry& entry) {
  Node& self = nodes_[node];
  self.log.push_back(entry);
  if (self.places.size() <= entry.write) self.places.resize(std::size_t{entry.write} + 1);
  self.places[entry.write] = self.log.size();
  const Time usual = entry.apply == simulation::never ? options_.apply.draw(apply_rng_) : 0;
  const Time work = entry.apply == simulation::never ? usual : entry.apply;
  self.applied.append(now(), node == leader_ ? 0 : work);
  writes_[entry.write - 1].arrived(node, now());
  for (const WaitingRead& each : self.waiting) {
    if (read_requests_[each.read - 1].needs != entry.write) continue;
    simulation_.set_timer(node, all_applied_at(node) - now(), for_read | each.read);
  }
}

void SingleLeader::drop_from(NodeId node, std::size_t length) {
  Node& self = nodes_[node];
  if (length == self.log.size()) return;
  Dropped dropped{node, now(), {}};
  for (std::size_t i = length; i < self.log.size(); ++i) {
    const std::uint32_t write = self.log[i].write;
    dropped.writes.push_back(write);
    self.places[write] = 0;
    record_fate(write);
  }
  dropped_.push_back(std::move(dropped));
  self.log.resize(length);
  self.applied.truncate(length);
}

void SingleLeader::receive_read(NodeId node, std::uint32_t read) {
  if (has_read_arrived_[read - 1]) return;
  has_read_arrived_[read - 1] = true;
  reads_[read - 1].arrived_at = now();
  nodes_[node].waiting.push_back({read, deadline(now(), read_requests_[read - 1].patience)});
  serve_or_wait(node, read);
}

// When the node can answer, as far as it knows now.
Time SingleLeader::ready_at(NodeId node, const WaitingRead& read) const {
  const auto& [needs, patience, is_for_leader] = read_requests_[read.read - 1];
  const Time ready = needs == 0 ? 0 : std::min(visible_at(node, needs), read.gives_up_at);
  return is_for_leader || node == leader_ ? std::max(ready, all_applied_at(node)) : ready;
}

void SingleLeader::serve_or_wait(NodeId node, std::uint32_t read) {
  std::vector<WaitingRead>& waiting = nodes_[node].waiting;
  // A read that has just arrived is the last.
  const auto found = std::find_if(waiting.rbegin(), waiting.rend(),
                                  [read](const WaitingRead& each) { return each.read == read; });
  if (found == waiting.rend()) return;
  const Time ready = ready_at(node, *found);
  if (ready > now()) {
    if (ready != simulation::never) simulation_.set_timer(node, ready - now(), for_read | read);
    return;
  }
  waiting.erase(found.base() - 1);
  simulation_.send(node, client(), {Kind::reply, 0, read, {}});
  NodeRead& record = reads_[read - 1];
  record.served_at = now();
  record.version = visible_version(node);
  record.value = visible_value(node);
  record.misses_write = misses_write(node, read);
  record.satisfied = record.needs == 0 || visible_at(node, record.needs) <= now();
}

const SingleLeader::WaitingWrite* SingleLeader::waiting_write(std::size_t position) const {
  const auto found = std::partition_point(
      waiting_writes_.begin(), waiting_writes_.end(),
      [position](const WaitingWrite& each) { return each.position < position; });
  return found != waiting_writes_.end() && found->position == position ? &*found : nullptr;
}

void SingleLeader::time_acks(WaitingWrite& write) {
  const bool can_time_out = options_.mode == ReplicationMode::semi_synchronous;
  write.times_out_at = can_time_out ? deadline(now(), options_.ack_timeout) : simulation::never;
  if (write.times_out_at == simulation::never) return;
  simulation_.set_timer(leader_, options_.ack_timeout, for_acks | write.position);
}

void SingleLeader::acks_overdue(std::size_t position) {
  const WaitingWrite* write = waiting_write(position);
  if (!write || write->times_out_at > now()) return;
  degraded_ = true;
  answer_what_is_safe();
}

void SingleLeader::leave_degraded() {
  if (!degraded_) return;
  std::size_t complete = 0;
  for (NodeId replica = 0; replica < size(); ++replica) {
    complete += replica != leader_ && !behind(replica);
  }
  if (complete >= options_.acks) degraded_ = false;
}

void SingleLeader::take(NodeId node, const SingleLeaderMessage& message) {
  Node& self = nodes_[node];
  if (message.epoch > self.epoch) {
    // A new leader first sends its whole log. The replica drops any entries that are not in it.
    if (message.position != 0) return;
    self.epoch = message.epoch;
    self.early.clear();
    drop_from(node, common_length(self.log, message.entries));
  }
  const std::size_t length = self.log.size();
  for (std::size_t i = 0; i < message.entries.size(); ++i) {
    const std::size_t position = message.position + i;
    if (position > self.log.size()) self.early.push_back({position, message.entries[i]});
    if (position == self.log.size()) append(node, message.entries[i]);
  }
  if (self.log.size() == length || self.early.empty()) return;
  stable_sort(self.early, [](const Early& a, const Early& b) { return a.position < b.position; });
  for (const Early& each : self.early) {
    if (each.position == self.log.size()) append(node, each.entry);
  }
  std::erase_if(self.early, [&](const Early& each) { return each.position < self.log.size(); });
}

void SingleLeader::ship(NodeId replica) {
  const std::vector<LogEntry>& entries = log(leader_);
  nodes_[replica].waiting_since = now();
  const std::size_t first = nodes_[replica].greeted ? nodes_[replica].confirmed : 0;
  simulation_.send(leader_, replica,
                   {Kind::data,
                    epoch_,
                    first,
                    {entries.begin() + static_cast<std::ptrdiff_t>(first), entries.end()}});
}

void SingleLeader::ship_overdue() {
  retry_armed_ = false;
  for (NodeId replica = 0; replica < size(); ++replica) {
    const bool is_overdue = now() - nodes_[replica].waiting_since >= options_.retry_interval;
    if (is_overdue && should_ship(replica)) ship(replica);
  }
  arm_retry();
}

bool SingleLeader::should_ship(NodeId replica) const {
  return behind(replica) && reachable(leader_, replica);
}

bool SingleLeader::behind(NodeId replica) const {
  if (replica == leader_) return false;
  return !nodes_[replica].greeted || nodes_[replica].confirmed < log(leader_).size();
}

void SingleLeader::answer_what_is_safe() {
  auto next = waiting_writes_.begin();
  for (; next != waiting_writes_.end(); ++next) {
    std::size_t holders = 0;
    for (NodeId replica = 0; replica < size(); ++replica) {
      if (replica != leader_) holders += nodes_[replica].confirmed > next->position;
    }
    if (holders < copies_needed()) break;
    const std::uint32_t write = log(leader_)[next->position].write;
    const NodeId to = write_requests_[write - 1].client;
    simulation_.send(leader_, to, {Kind::answer, epoch_, write, {}});
    retries_.set_timer(simulation_, to, write, options_.retry_interval);  // the answer may be lost
    writes_[write - 1].confirmed = true;
  }
  waiting_writes_.erase(waiting_writes_.begin(), next);
}

std::size_t SingleLeader::copies_needed() const {
  switch (options_.mode) {
    case ReplicationMode::asynchronous:
      return 0;
    case ReplicationMode::semi_synchronous:
      return degraded_ ? 0 : options_.acks;
    case ReplicationMode::synchronous:
      break;
  }
  return size() - 1;
}

void SingleLeader::arm_retry() {
  if (retry_armed_) return;
  for (NodeId replica = 0; replica < size(); ++replica) {
    if (!should_ship(replica)) continue;
    retry_armed_ = true;
    simulation_.set_timer(leader_, options_.retry_interval, ++retry_set_);
    return;
  }
}

}  // namespace distributed::replication
