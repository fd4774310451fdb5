// Reads the cluster, so that nobody else has to.

#include "split_brain_scenario/model/outcome.hpp"

#include <algorithm>
#include <numeric>

#include "replication/log_divergence.hpp"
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
    state.is_wronged = state.has_failed() || (state.lost > 0 && outcome.surplus < 0);
    if (state.lost > 0 && !outcome.first_loser) outcome.first_loser = client;
    if (state.is_wronged && !outcome.first_victim) outcome.first_victim = client;
  }
  for (const NodeId leader : outcome.leaders)
    outcome.has_fenced_majority |=
        2 * outcome.nodes_fenced_by(leader).size() > outcome.nodes.size();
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

std::vector<NodeId> Sides::members(bool is_beside_node_1) const {
  return indexes_where(nodes, [&](NodeId node) { return beside[node] == is_beside_node_1; });
}

std::vector<NodePair> Sides::cuts() const {
  std::vector<NodePair> links = links_among(nodes);
  std::erase_if(links, [this](NodePair link) { return beside[link.first] == beside[link.second]; });
  return links;
}

std::vector<NodeId> Outcome::nodes_in(Role role) const {
  return indexes_where(settings.nodes(), [&](NodeId id) { return nodes[id].role == role; });
}

std::vector<NodeId> Outcome::leaderless_nodes() const {
  return indexes_where(settings.nodes(), [this](NodeId id) { return nodes[id].is_leaderless(); });
}

std::vector<NodeId> Outcome::nodes_fenced_by(NodeId leader) const {
  return indexes_where(settings.nodes(),
                       [&](NodeId id) { return !nodes[id].is_up() && nodes[id].fencer == leader; });
}

std::vector<NodeId> Outcome::shared_nodes() const {
  return indexes_where(settings.nodes(),
                       [this](NodeId id) { return are_linked(0, id) && are_linked(1, id); });
}

Phase SplitBrainScenario::phase() const {
  if (in_conflict()) return Phase::conflict;
  if (!run_.journal.elected) return protocol_.split() ? Phase::partitioned : Phase::healthy;
  return run_.journal.is_recovering ? Phase::elected : Phase::resolved;
}

double SplitBrainScenario::timer() const {
  if (run_.countdown)
    return simulation::to_seconds(protocol_.now() - run_.countdown->timeout.begun_at);
  return run_.journal.elected ? run_.journal.elected_after : 0;
}

std::vector<NodeId> SplitBrainScenario::reach_of(NodeId node) const {
  return indexes_where(settings_.nodes(), [&](NodeId other) { return !is_cut({node, other}); });
}

bool SplitBrainScenario::lacks_majority(NodeId node) const {
  return settings_.promotion == Promotion::majority &&
         2 * reach_of(node).size() <= settings_.nodes();
}

bool SplitBrainScenario::is_cut(NodePair link) const {
  const auto [a, b] = link;
  return a != b && b < protocol_.size() && !protocol_.connected(a, b);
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
                   .name = run_.requests[index].name,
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
    if (protocol_.writes()[index].confirmed)
      balance += settings_.account.change_by(run_.requests[index].client);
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
  if (!entry.write) return {{}, texts::decision, entry.value};
  const std::size_t index = entry.write - 1;
  const std::size_t first = run_.journal.first_write;
  return {.client = run_.requests[index].client,
          .name = run_.requests[index].name,
          .balance = entry.value,
          .is_lost = index >= first && writes[index - first].lost,
          .is_committed = protocol_.writes()[index].committed};
}

NodeState SplitBrainScenario::node_state(NodeId node,
                                         const std::vector<ClientWrite>& writes) const {
  NodeState state{.role = protocol_.role(node),
                  .balance = protocol_.value(node),
                  .term = protocol_.epoch(node),
                  .reaches = reach_of(node),
                  .leader = protocol_.leader_of(node),
                  .lacks_majority = lacks_majority(node),
                  .fencer = fencer_of(node, protocol_)};
  for (const LogClusterEntry& entry : protocol_.log(node))
    state.log.push_back(entry_of(entry, writes));
  if (!state.log.empty())
    state.written_at = simulation::to_seconds(protocol_.log(node).back().written_at);
  for (const ClientWrite& write : writes) {
    if (run_.requests[write.index].holders[node] && !holds(node, write.index))
      state.has_rolled_back = true;
  }
  return state;
}

void SplitBrainScenario::add_clients(Outcome& outcome) const {
  for (const ClientWrite& write : outcome.writes) {
    ClientState& state = outcome.clients[write.client];
    state.write = write;
    const std::int64_t amount = std::abs(settings_.account.change_by(write.client));
    if (write.fate == Fate::confirmed) state.total += amount;
    if (write.lost) state.lost += amount;
    state.lost_writes += write.lost;
    if (write.is_current) outcome.latest_writer = write.client;
  }
  outcome.awaits_writes = has_specified_write_to_come();
  for (const int client : {0, 1}) {
    ClientState& state = outcome.clients[client];
    state.target = home_of(client);
    if (!state.write) continue;
    state.holders = indexes_where(settings_.nodes(),
                                  [&](NodeId node) { return holds(node, state.write->index); });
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
  std::vector<const LogCluster::Log*> logs;
  for (const NodeId leader : outcome.conflicting) {
    logs.push_back(&protocol_.log(leader));
    if (protocol_.log(leader).empty()) continue;
    const LogClusterEntry& entry = protocol_.log(leader).back();
    if (!entry.write || entry.written_at < latest) continue;
    latest = entry.written_at;
    outcome.last_writer = run_.requests[entry.write - 1].client;
  }
  if (!logs.empty()) outcome.agreed_entries = distributed::replication::common_length(logs);
  if (outcome.latest_writer && outcome.writes.back().cause == Cause::retry)
    outcome.retrier = outcome.latest_writer;
  outcome.is_over = is_over();
  outcome.correct_balance = correct_balance();
  outcome.stored_balance = outcome.leaders.empty() ? outcome.correct_balance : stored_balance();
  if (outcome.is_over) outcome.surplus = outcome.stored_balance - outcome.correct_balance;
}

Outcome SplitBrainScenario::read_cluster() const {
  Outcome outcome;
  outcome.settings = settings_;
  outcome.journal = run_.journal;
  outcome.phase = phase();
  outcome.is_fresh = run_.is_fresh;
  outcome.is_moving = moving();
  if (run_.countdown) outcome.election = is_timer_held() ? Election::held : Election::running;
  outcome.timed_node = run_.timed_node;
  outcome.leaders = protocol_.leaders();
  outcome.cuts = cuts();
  outcome.is_split = protocol_.split();
  outcome.writes = writes();
  outcome.result = result();
  for (NodeId node = 0; node < protocol_.size(); ++node)
    outcome.nodes.push_back(node_state(node, outcome.writes));
  add_vote(outcome);
  add_clients(outcome);
  add_recovery(outcome);
  add_ending(outcome);
  return outcome;
}

// A frame asks many times, and only these change between the cluster's steps.
const Outcome& SplitBrainScenario::outcome() const {
  if (!outcome_) outcome_ = read_cluster();
  outcome_->settings.manual_balance = settings_.manual_balance;
  outcome_->timer = timer();
  if (run_.journal.elected)
    outcome_->since_election = simulation::to_seconds(protocol_.now() - protocol_.elected_at());
  return *outcome_;
}

}  // namespace microsims::split_brain
