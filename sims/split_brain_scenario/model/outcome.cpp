// Reads the cluster, so that nobody else has to.

#include "split_brain_scenario/model/outcome.hpp"

#include <algorithm>
#include <numeric>

#include "split_brain_scenario/model/model.hpp"

namespace microsims::split_brain {

namespace {

Fate fate_seen_by_client(const ClientWrite& write, const Record& record) {
  for (const Message& message : record.messages()) {
    if (!message.is_in_flight()) continue;
    // A write to a node that is down is doomed from the start, but its client can't know that yet.
    const bool is_doomed = message.from == write.client && write.fate == Fate::unanswered;
    if (message.to == write.client || is_doomed) return Fate::under_way;
  }
  return write.fate;
}

std::optional<NodeId> fencer_of(NodeId node, const LogCluster& cluster) {
  const auto& fencing = cluster.fencing();
  if (!fencing || fencing->by == node || cluster.connected(fencing->by, node)) return {};
  return fencing->by;
}

bool has_write(const LogCluster::Log& log, std::uint32_t number) {
  return std::any_of(log.begin(), log.end(),
                     [number](const LogClusterEntry& entry) { return entry.write == number; });
}

// The verdict waits for the clients' replies, but not for the cluster to come to rest.
bool is_verdict_due(const Outcome& outcome) {
  const auto& [ann, ben] = outcome.clients;
  if (ann.fate == Fate::under_way || ben.fate == Fate::under_way) return false;
  if (outcome.dare.is_attempted()) return true;
  return outcome.dare.is_out_of_moves() && (outcome.journal.latest_writer || !outcome.is_moving);
}

DareStage stage_of_dare(const Outcome& outcome) {
  const bool is_set = outcome.settings.plays_freely() && outcome.has_policy(Promotion::majority);
  if (is_set && !outcome.rerun && is_verdict_due(outcome)) return DareStage::verdict;
  if (outcome.dare.has_ended) return DareStage::ended;
  const bool is_replaying = outcome.is_moving && outcome.is_split && !outcome.journal.is_live;
  if (!is_set || outcome.is_fresh || is_replaying || outcome.rerun) return DareStage::unset;
  return DareStage::open;
}

bool has_leaderless_replica(const Outcome& outcome) {
  const std::vector<NodeId> replicas = outcome.nodes_in(Role::replica);
  return std::any_of(replicas.begin(), replicas.end(),
                     [&](NodeId node) { return node > 0 && !outcome.leader_of(node); });
}

void add_ending(Outcome& outcome) {
  for (const int client : {0, 1}) {
    ClientState& state = outcome.clients[client];
    state.is_wronged = state.has_failed() || (state.is_lost && outcome.surplus < 0);
    if (state.is_lost && !outcome.first_loser) outcome.first_loser = client;
    if (state.is_wronged && !outcome.first_victim) outcome.first_victim = client;
  }
  if (!outcome.is_over) return;
  outcome.has_changed_history = outcome.result.lost > 0 || outcome.is_resolved();
  if (outcome.journal.is_live) return;
  const bool has_failed =
      outcome.clients[0].has_failed() || outcome.clients[1].has_failed() || outcome.retrier;
  outcome.has_failed_safely = has_failed && outcome.surplus == 0 && !outcome.is_retrying;
}

}  // namespace

std::vector<NodeId> nodes_up_to(NodeId count) {
  std::vector<NodeId> nodes(count);
  std::iota(nodes.begin(), nodes.end(), NodeId{0});
  return nodes;
}

std::vector<NodePair> links_among(NodeId count) {
  std::vector<NodePair> links;
  for (NodeId b = 1; b < count; ++b) {
    for (NodeId a = 0; a < b; ++a) links.emplace_back(a, b);
  }
  return links;
}

std::vector<NodeId> Sides::with_node_1() const {
  std::vector<NodeId> members = nodes_up_to(nodes);
  std::erase_if(members, [this](NodeId node) { return !beside[node]; });
  return members;
}

std::vector<NodeId> Sides::across() const {
  std::vector<NodeId> members = nodes_up_to(nodes);
  std::erase_if(members, [this](NodeId node) { return beside[node]; });
  return members;
}

std::optional<ClientWrite> latest_write_of(int client, const std::vector<ClientWrite>& writes) {
  std::optional<ClientWrite> latest;
  for (const ClientWrite& write : writes) {
    if (write.client == client) latest = write;
  }
  return latest;
}

std::vector<NodeId> Outcome::nodes_in(Role role) const {
  std::vector<NodeId> members = all_nodes();
  std::erase_if(members, [&](NodeId node) { return nodes[node].role != role; });
  return members;
}

bool Outcome::is_counting() const {
  const NodeId node = journal.timed_node;
  return is_split && !is_decided && journal.waiting[node] && nodes[node].role == Role::replica &&
         !leader_of(node);
}

bool Outcome::are_linked(NodeId a, NodeId b) const {
  return std::count(nodes[a].reaches.begin(), nodes[a].reaches.end(), b) > 0;
}

bool Outcome::has_heartbeat(NodeId from, NodeId to) const {
  if (journal.is_live && nodes[from].term < nodes[to].term) return false;
  return !is_syncing && are_linked(from, to) && nodes[from].leads() &&
         nodes[to].role == Role::replica;
}

std::optional<NodeId> Outcome::leader_of(NodeId node) const {
  for (const NodeId leader : leaders) {
    if (has_heartbeat(leader, node)) return leader;
  }
  return {};
}

Phase SplitBrainScenario::phase() const {
  if (in_conflict()) return Phase::conflict;
  if (protocol_.split()) return elected() ? Phase::elected : Phase::partitioned;
  if (journal_.is_live && is_syncing()) return Phase::elected;
  if (protocol_.settled()) return Phase::resolved;
  return protocol_.elected_apart() ? Phase::elected : Phase::healthy;
}

std::optional<NodeId> SplitBrainScenario::elected() const {
  return protocol_.elected() ? protocol_.elected() : episode_.earlier_winner;
}

bool SplitBrainScenario::lacks_majority(NodeId node) const {
  NodeId reached = 0;
  for (NodeId other = 0; other < protocol_.size(); ++other)
    reached += other == node || protocol_.connected(node, other);
  return settings_.promotion == Promotion::majority && 2 * reached <= settings_.nodes();
}

bool SplitBrainScenario::is_over() const {
  if (!is_decided() || protocol_.split() || protocol_.leaders().empty()) return false;
  return phase() == Phase::healthy || phase() == Phase::resolved;
}

std::vector<NodePair> SplitBrainScenario::cuts() const {
  auto links = links_among(static_cast<NodeId>(protocol_.size()));
  std::erase_if(links, [this](const NodePair& link) { return !is_cut(link.first, link.second); });
  return links;
}

NodeId SplitBrainScenario::target_of(int client) const {
  if (journal_.is_live) return home_of(client);
  if (client == 0) return 0;
  for (const LogCluster::Write& write : protocol_.writes()) {
    if (write.at != 0 && !retrier_of(write.number)) return write.at;
  }
  const auto elected = protocol_.elected();
  if (elected && !journal_.sides.beside[*elected]) return *elected;
  return journal_.sides.splits() ? journal_.sides.across().front() : 1;
}

bool SplitBrainScenario::holds(NodeId node, NodeId leader) const {
  const LogCluster::Log& log = protocol_.log(node);
  return std::any_of(log.begin(), log.end(),
                     [leader](const LogClusterEntry& entry) { return entry.node == leader; });
}

Fate SplitBrainScenario::fate_of(const LogCluster::Write& write) const {
  if (write.confirmed) return Fate::confirmed;
  if (write.refused) return Fate::refused;
  const bool is_reply_due = settings_.writes_by_hand() || protocol_.now() >= answered_at();
  return is_reply_due && !is_pending(write) ? Fate::unanswered : Fate::under_way;
}

Text SplitBrainScenario::name_of(std::size_t write, NodeId node) const {
  const int client = client_of(write, node);
  return retrier_of(write) ? texts::retries[client] : texts::writes[client].label;
}

std::vector<ClientWrite> SplitBrainScenario::writes() const {
  const bool all_count = journal_.is_live ? journal_.resolution == Resolution::manual &&
                                                protocol_.value(target_of(1)) == correct_balance()
                                          : protocol_.value(0) == balance_of_both;
  std::vector<ClientWrite> all;
  for (const LogCluster::Write& write : protocol_.writes()) {
    if (write.number <= episode_.settled_writes) continue;
    all.push_back({.number = write.number,
                   .client = client_of(write.number, write.at),
                   .is_retry = retrier_of(write.number).has_value(),
                   .name = name_of(write.number, write.at),
                   .at = write.at,
                   .balance = write.value,
                   .fate = fate_of(write),
                   .lost = write.confirmed && write.lost && !all_count});
  }
  return all;
}

std::int64_t SplitBrainScenario::correct_balance() const {
  std::int64_t balance = journal_.opening_balance;
  for (const LogCluster::Write& write : protocol_.writes()) {
    if (write.confirmed && write.number > episode_.settled_writes)
      balance += change_by(client_of(write.number, write.at));
  }
  return balance;
}

PolicyResult SplitBrainScenario::result() const {
  PolicyResult result{.leaders = journal_.most_leaders};
  if (protocol_.elected())
    result.elected_after = simulation::to_seconds(protocol_.elected_at() - episode_.began);
  for (const ClientWrite& write : writes()) {
    if (!write.is_retry) (write.client == 0 ? result.a : result.b) = write.fate;
    result.lost += write.lost;
  }
  return result;
}

NodeState SplitBrainScenario::node_state(NodeId node,
                                         const std::vector<ClientWrite>& writes) const {
  NodeState state{
      .role = protocol_.role(node),
      .balance = protocol_.value(node),
      .term = protocol_.epoch(node),
      .lacks_majority = lacks_majority(node),
      .is_timing_out = protocol_.silence(node) > 0,
      .has_rolled_back = journal_.had_a[node] && !holds(node, 0),
      .fencer = protocol_.up(node) ? fencer_of(node, protocol_) : episode_.fencers[node]};
  for (const LogClusterEntry& entry : protocol_.log(node)) {
    LogEntry& logged = state.log.emplace_back(LogEntry{{}, {}, entry.value});
    if (entry.write == 0) {
      const auto& manual = episode_.manual_decisions;
      const bool is_manual = std::count(manual.begin(), manual.end(), entry.written_at) > 0;
      logged.resolution = is_manual ? Resolution::manual : Resolution::last_write_wins;
      continue;
    }
    logged.client = client_of(entry.write, entry.node);
    logged.name = name_of(entry.write, entry.node);
    for (const ClientWrite& write : writes)
      logged.is_lost |= write.number == entry.write && write.lost;
  }
  for (NodeId other = 0; other < protocol_.size(); ++other) {
    if (other == node || protocol_.connected(node, other)) state.reaches.push_back(other);
  }
  return state;
}

void SplitBrainScenario::add_election(Outcome& outcome) const {
  outcome.timer = timer();
  if (const auto& fencing = protocol_.fencing()) outcome.fencer = fencing->by;
  outcome.leaders = protocol_.leaders();
  outcome.elected = elected();
  outcome.was_elected_apart = protocol_.elected_apart();
  if (protocol_.elected())
    outcome.since_election = simulation::to_seconds(protocol_.now() - protocol_.elected_at());
  outcome.is_decided = is_decided();
  if (!outcome.is_decided) return;
  const bool is_takeover_pending = journal_.is_custom && !journal_.is_live && outcome.is_split &&
                                   outcome.is_moving && protocol_.now() < last_takeover_at() &&
                                   has_leaderless_replica(outcome);
  outcome.is_election_over = !is_takeover_pending;
}

void SplitBrainScenario::add_clients(Outcome& outcome) const {
  for (const int client : {0, 1}) {
    ClientState& state = outcome.clients[client];
    state.target = target_of(client);
    state.write = latest_write_of(client, outcome.writes);
    if (!state.write) continue;
    state.fate = fate_seen_by_client(*state.write, record_);
    state.has_retried = state.write->is_retry;
  }
  for (const ClientWrite& write : outcome.writes) {
    ClientState& state = outcome.clients[write.client];
    state.is_lost = state.is_lost || write.lost;
    if (write.fate == Fate::confirmed) state.total += change_by(write.client);
  }
  for (const int client : {0, 1}) {
    ClientState& state = outcome.clients[client];
    const ClientState& other = outcome.clients[1 - client];
    state.has_missed = outcome.is_split && outcome.node_of(client).leads() &&
                       other.fate == Fate::confirmed &&
                       !has_write(protocol_.log(state.target), other.write->number);
  }
  const auto& [ann, ben] = outcome.clients;
  outcome.has_diverged = ann.has_missed && ben.has_missed;
  outcome.have_replies_arrived =
      answered() && ann.fate != Fate::under_way && ben.fate != Fate::under_way;
}

void SplitBrainScenario::add_recovery(Outcome& outcome) const {
  outcome.conflicting = protocol_.contradiction();
  Time latest = 0;
  for (const NodeId leader : outcome.conflicting) {
    if (protocol_.log(leader).empty()) continue;
    const LogClusterEntry& entry = protocol_.log(leader).back();
    if (entry.write == 0 || entry.written_at < latest) continue;
    latest = entry.written_at;
    outcome.last_writer = client_of(entry.write, entry.node);
  }
  if (!journal_.is_live) outcome.retrier = latest_retrier();
  outcome.is_retrying = outcome.is_moving && (outcome.retrier || next_to_retry());
  outcome.is_over = is_over();
  outcome.correct_balance = correct_balance();
  if (!outcome.leaders.empty()) outcome.stored_balance = stored_balance();
  if (outcome.is_over) outcome.surplus = outcome.stored_balance - outcome.correct_balance;
}

Outcome SplitBrainScenario::outcome() const {
  Outcome outcome;
  outcome.settings = settings_;
  outcome.journal = journal_;
  outcome.phase = phase();
  outcome.is_moving = moving();
  outcome.cuts = cuts();
  outcome.is_fresh = is_fresh();
  outcome.is_cutting = is_cutting();
  outcome.can_start_timeout = can_start_timeout();
  outcome.is_split = protocol_.split();
  outcome.is_healing = is_healing();
  outcome.is_syncing = is_syncing();
  outcome.writes = writes();
  outcome.result = result();
  outcome.past_results = past_results_;
  if (has_just_compared_) outcome.rerun = comparison_;
  for (NodeId node = 0; node < protocol_.size(); ++node)
    outcome.nodes.push_back(node_state(node, outcome.writes));
  add_election(outcome);
  add_clients(outcome);
  add_recovery(outcome);
  add_ending(outcome);
  outcome.dare = dare_;
  outcome.dare_stage = stage_of_dare(outcome);
  return outcome;
}

}  // namespace microsims::split_brain
