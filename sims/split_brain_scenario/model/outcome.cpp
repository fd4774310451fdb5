// Reads the cluster, so that nobody else has to.

#include "split_brain_scenario/model/outcome.hpp"

#include <algorithm>
#include <numeric>

#include "split_brain_scenario/model/model.hpp"

namespace microsims::split_brain {

namespace {

Fate fate_seen_by_client(const ClientWrite& write, const Record& record) {
  for (const Message& message : record.messages()) {
    if (message.is_in_flight() && message.to == write.client) return Fate::under_way;
  }
  return write.fate;
}

std::optional<NodeId> fencer_of(NodeId node, const LogCluster& cluster) {
  if (!cluster.up(node)) return cluster.fenced_by(node);
  const auto fencing = cluster.fencing();
  if (!fencing || fencing->by == node || cluster.connected(fencing->by, node)) return {};
  return fencing->by;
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
  outcome.has_failed_safely =
      outcome.retrier && !outcome.is_moving && !outcome.first_victim && outcome.surplus == 0;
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

std::vector<NodePair> Sides::cuts() const {
  std::vector<NodePair> links = links_among(nodes);
  std::erase_if(links, [this](NodePair link) { return beside[link.first] == beside[link.second]; });
  return links;
}

std::vector<NodeId> Outcome::nodes_in(Role role) const {
  std::vector<NodeId> members = all_nodes();
  std::erase_if(members, [&](NodeId node) { return nodes[node].role != role; });
  return members;
}

std::vector<NodeId> Outcome::leaderless_nodes() const {
  std::vector<NodeId> members = all_nodes();
  std::erase_if(members, [this](NodeId node) { return !nodes[node].is_leaderless(); });
  return members;
}

bool Outcome::are_linked(NodeId a, NodeId b) const {
  return std::count(nodes[a].reaches.begin(), nodes[a].reaches.end(), b) > 0;
}

Phase SplitBrainScenario::phase() const {
  if (in_conflict()) return Phase::conflict;
  if (!run_.journal.elected) return protocol_.split() ? Phase::partitioned : Phase::healthy;
  return run_.journal.is_recovering ? Phase::elected : Phase::resolved;
}

Election SplitBrainScenario::election() const {
  if (!run_.countdown) return Election::none;
  if (is_timer_held()) return Election::held;
  return run_.countdown->has_expired ? Election::voting : Election::counting;
}

double SplitBrainScenario::timer() const {
  if (run_.countdown)
    return simulation::to_seconds(protocol_.now() - run_.countdown->timeout.begun_at);
  return run_.journal.elected ? run_.journal.elected_after : 0;
}

bool SplitBrainScenario::lacks_majority(NodeId node) const {
  NodeId reached = 0;
  for (NodeId other = 0; other < protocol_.size(); ++other)
    reached += other == node || protocol_.connected(node, other);
  return settings_.promotion == Promotion::majority && 2 * reached <= settings_.nodes();
}

bool SplitBrainScenario::is_cut(NodePair link) const {
  return link.second < protocol_.size() && !protocol_.connected(link.first, link.second);
}

std::vector<NodePair> SplitBrainScenario::cuts() const {
  auto links = links_among(static_cast<NodeId>(protocol_.size()));
  std::erase_if(links, [this](NodePair link) { return !is_cut(link); });
  return links;
}

bool SplitBrainScenario::holds(NodeId node, std::size_t write) const {
  const LogCluster::Log& log = protocol_.log(node);
  return std::any_of(log.rbegin(), log.rend(),
                     [write](const LogClusterEntry& entry) { return entry.write == write + 1; });
}

Text SplitBrainScenario::name_of(std::size_t write) const {
  const Request& request = run_.requests[write];
  if (request.cause == Cause::retry) return texts::retries[request.client];
  return texts::writes[request.client].label;
}

std::vector<ClientWrite> SplitBrainScenario::writes() const {
  // The cluster can't know that a balance which the reader has worked out includes every write.
  const bool all_count =
      run_.journal.resolution == Resolution::manual && stored_balance() == correct_balance();
  std::vector<ClientWrite> all;
  for (std::size_t index = run_.journal.first_write; index < run_.requests.size(); ++index) {
    const LogCluster::Write& write = protocol_.writes()[index];
    all.push_back({.index = index,
                   .client = run_.requests[index].client,
                   .cause = run_.requests[index].cause,
                   .name = name_of(index),
                   .at = write.at,
                   .balance = write.value,
                   .fate = fate_of(index),
                   .lost = write.confirmed && write.lost && !all_count,
                   .is_current = index >= run_.first_current});
  }
  return all;
}

std::int64_t SplitBrainScenario::correct_balance() const {
  std::int64_t balance = run_.journal.opening_balance;
  for (std::size_t index = run_.journal.first_write; index < run_.requests.size(); ++index) {
    if (protocol_.writes()[index].confirmed) balance += change_by(run_.requests[index].client);
  }
  return balance;
}

PolicyResult SplitBrainScenario::result() const {
  PolicyResult result{run_.journal.most_leaders, run_.journal.elected_after};
  for (const ClientWrite& write : writes()) {
    if (write.cause != Cause::retry) (write.client == 0 ? result.a : result.b) = write.fate;
    result.lost += write.lost;
  }
  return result;
}

LogEntry SplitBrainScenario::entry_of(const LogClusterEntry& entry,
                                      const std::vector<ClientWrite>& writes) const {
  if (!entry.write) {
    const auto& manual = run_.manual_decisions;
    const bool is_manual = std::count(manual.begin(), manual.end(), entry.written_at) > 0;
    return {{}, {}, entry.value, is_manual ? Resolution::manual : Resolution::last_write_wins};
  }
  const std::size_t index = entry.write - 1;
  const std::size_t first = run_.journal.first_write;
  return {.client = run_.requests[index].client,
          .name = name_of(index),
          .balance = entry.value,
          .is_lost = index >= first && writes[index - first].lost,
          .is_committed = protocol_.writes()[index].committed};
}

NodeState SplitBrainScenario::node_state(NodeId node,
                                         const std::vector<ClientWrite>& writes) const {
  NodeState state{.role = protocol_.role(node),
                  .balance = protocol_.value(node),
                  .term = protocol_.epoch(node),
                  .leader = protocol_.leader_of(node),
                  .lacks_majority = lacks_majority(node),
                  .fencer = fencer_of(node, protocol_)};
  for (const LogClusterEntry& entry : protocol_.log(node))
    state.log.push_back(entry_of(entry, writes));
  for (const ClientWrite& write : writes) {
    if (run_.requests[write.index].holders[node] && !holds(node, write.index))
      state.has_rolled_back = true;
  }
  for (NodeId other = 0; other < protocol_.size(); ++other) {
    if (other == node || protocol_.connected(node, other)) state.reaches.push_back(other);
  }
  return state;
}

void SplitBrainScenario::add_election(Outcome& outcome) const {
  outcome.election = election();
  outcome.timed_node = run_.timed_node;
  outcome.timer = timer();
  if (run_.journal.elected)
    outcome.since_election = simulation::to_seconds(protocol_.now() - protocol_.elected_at());
  outcome.leaders = protocol_.leaders();
}

void SplitBrainScenario::add_clients(Outcome& outcome) const {
  for (const ClientWrite& write : outcome.writes) {
    ClientState& state = outcome.clients[write.client];
    state.write = write;
    state.is_lost = state.is_lost || write.lost;
    if (write.fate == Fate::confirmed) state.total += change_by(write.client);
    if (write.is_current) outcome.latest_writer = write.client;
  }
  outcome.awaits_writes = has_specified_write_to_come();
  for (const int client : {0, 1}) {
    ClientState& state = outcome.clients[client];
    state.target = home_of(client);
    if (!state.write) continue;
    state.fate = fate_seen_by_client(*state.write, record_);
    if (state.fate == Fate::under_way && outcome.has_specified_writes())
      outcome.awaits_writes = true;
  }
  for (const int client : {0, 1}) {
    ClientState& state = outcome.clients[client];
    const ClientState& other = outcome.clients[1 - client];
    state.has_missed = outcome.is_split && outcome.node_of(client).leads() &&
                       other.fate == Fate::confirmed && !holds(state.target, other.write->index);
  }
  outcome.has_diverged = outcome.clients[0].has_missed && outcome.clients[1].has_missed;
}

void SplitBrainScenario::add_recovery(Outcome& outcome) const {
  outcome.is_syncing = is_syncing();
  outcome.conflicting = protocol_.contradiction();
  Time latest = 0;
  for (const NodeId leader : outcome.conflicting) {
    if (protocol_.log(leader).empty()) continue;
    const LogClusterEntry& entry = protocol_.log(leader).back();
    if (!entry.write || entry.written_at < latest) continue;
    latest = entry.written_at;
    outcome.last_writer = run_.requests[entry.write - 1].client;
  }
  if (outcome.latest_writer && outcome.writes.back().cause == Cause::retry)
    outcome.retrier = outcome.latest_writer;
  outcome.is_over = is_over();
  outcome.correct_balance = correct_balance();
  if (!outcome.leaders.empty()) outcome.stored_balance = stored_balance();
  if (outcome.is_over) outcome.surplus = outcome.stored_balance - outcome.correct_balance;
}

Outcome SplitBrainScenario::outcome() const {
  Outcome outcome;
  outcome.settings = settings_;
  outcome.goal = goal();
  outcome.journal = run_.journal;
  outcome.phase = phase();
  outcome.is_fresh = run_.is_fresh;
  outcome.is_moving = moving();
  outcome.cuts = cuts();
  outcome.is_split = protocol_.split();
  outcome.writes = writes();
  outcome.result = result();
  for (NodeId node = 0; node < protocol_.size(); ++node)
    outcome.nodes.push_back(node_state(node, outcome.writes));
  add_election(outcome);
  add_clients(outcome);
  add_recovery(outcome);
  add_ending(outcome);
  return outcome;
}

bool Outcome::is_disputed(std::size_t entry) const {
  if (!in_conflict() || conflicting.empty()) return false;
  const std::vector<LogEntry>& first = nodes[conflicting.front()].log;
  for (const NodeId node : conflicting) {
    const std::vector<LogEntry>& log = nodes[node].log;
    if (entry >= log.size() || entry >= first.size()) return true;
    for (std::size_t i = 0; i <= entry; ++i) {
      if (log[i].client != first[i].client || log[i].balance != first[i].balance) return true;
    }
  }
  return false;
}

}  // namespace microsims::split_brain
