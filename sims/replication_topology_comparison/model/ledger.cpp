#include "replication_topology_comparison/model/ledger.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

#include "internal/lists.hpp"

namespace microsims {

using distributed::replication::ConflictPolicy;
using distributed::replication::Role;
using distributed::replication::WriteRecord;

Ledger::Ledger(const Clusters& clusters, Topology topology)
    : clusters_(clusters),
      database_(clusters.of(topology)),
      topology_(topology),
      entries_(database_.writes().size() + 1) {
  if (database_.writes().empty()) return;
  find_parents();
  for (std::size_t write = 1; write < entries_.size(); ++write) {
    const Deposit& deposit = clusters_.deposits(topology_)[write - 1];
    entries_[write].amount = deposit.amount;
    entries_[write].second_parent = deposit.second_parent;
    entries_[write].is_merge = deposit.merge.has_value();
    if (deposit.parent > 0) entries_[write].parent = deposit.parent;
  }
  for (const NodeId node : World::all) find_holdings(node);
  for (const WriteRecord& write : database_.writes())
    entries_[write.number].fate = find_fate(write);
}

// A leader adds a deposit to the version that it has when the deposit arrives. A leaderless client
// adds it to the version that it has read.
void Ledger::find_parents() {
  if (topology_ == Topology::leaderless) return;
  if (topology_ == Topology::single_leader) {
    // A write that was sent again may be in another place in an old leader's log.
    for (NodeId i = 1; i <= World::nodes; ++i) {
      std::size_t previous = 0;
      for (const auto& entry :
           clusters_.single().log((clusters_.single().leader() + i) % World::nodes))
        entries_[entry.write].parent = std::exchange(previous, entry.write);
    }
    return;
  }
  for (const NodeId node : World::all) {
    // A version can appear again after it wins a conflict. Going backward, its first entry counts.
    const auto& log = clusters_.multi().log(node);
    for (std::size_t i = log.size(); i-- > 0;) {
      if (clusters_.multi().takers()[log[i].number - 1] == node)
        entries_[log[i].number].parent = i > 0 ? log[i - 1].number : 0;
    }
  }
}

void Ledger::add_history(std::size_t write, std::vector<std::uint8_t>& is_included) const {
  for (; write > 0 && !is_included[write]; write = entries_[write].parent) {
    is_included[write] = true;
    add_history(entries_[write].second_parent, is_included);
  }
}

void Ledger::find_holdings(NodeId node) {
  std::vector<std::uint8_t> is_held(entries_.size());
  if (topology_ == Topology::single_leader) {
    for (const auto& entry : clusters_.single().log(node)) is_held[entry.write] = true;
  } else if (clusters_.rules().policy == ConflictPolicy::crdt) {
    for (const WriteRecord& write : database_.writes()) is_held[write.number] = write.had(node);
  } else {
    add_history(database_.version(node), is_held);
    for (const std::uint32_t sibling : clusters_.siblings(topology_, node))
      add_history(sibling, is_held);
  }
  for (std::size_t write = 1; write < entries_.size(); ++write)
    entries_[write].is_held_by[node] = is_held[write];
}

// While nodes disagree about a write, this is the one that the others will follow.
NodeId Ledger::authority_on(const WriteRecord& write) const {
  if (topology_ == Topology::single_leader) return clusters_.single().leader();
  const auto rank = [&](NodeId node) {
    return std::tuple{write.had(node), clusters_.up(node), database_.role(node) == Role::leader,
                      database_.version(node)};
  };
  return *std::max_element(World::all.begin(), World::all.end(),
                           [&](NodeId a, NodeId b) { return rank(a) < rank(b); });
}

DepositFate Ledger::find_fate(const WriteRecord& write) const {
  if (write.copies(clusters_.now()) == 0)
    return clusters_.moving(topology_) ? DepositFate::in_flight : DepositFate::failed;
  const Entry& entry = entries_[write.number];
  const NodeId authority = authority_on(write);
  if (!entry.is_held_by[authority]) {
    const bool is_resent = topology_ == Topology::single_leader && !write.lost;
    return is_resent ? DepositFate::in_flight : DepositFate::lost;
  }
  // A crashed leader's replicas can't pass a deposit on, so the other leader carries on without it.
  const bool is_a_leader_up =
      clusters_.up(Clusters::leaders[0]) || clusters_.up(Clusters::leaders[1]);
  if (database_.role(authority) == Role::replica && is_a_leader_up) return DepositFate::stranded;
  for (const NodeId node : World::all) {
    if (clusters_.up(node) && entry.is_held_by[node]) return DepositFate::kept;
  }
  return DepositFate::stranded;
}

std::int64_t Ledger::balance(NodeId node) const {
  if (!clusters_.siblings(topology_, node).empty()) return balance_after(database_.version(node));
  std::int64_t sum = 0;
  for (const Entry& entry : entries_) {
    if (entry.is_held_by[node]) sum += entry.amount;
  }
  return sum;
}

std::int64_t Ledger::balance_before(std::size_t write) const {
  if (topology_ == Topology::leaderless && entries_[write].amount > 0)
    return clusters_.deposits(topology_)[write - 1].base;
  if (topology_ != Topology::leaderless && fate(write) == DepositFate::in_flight)
    return balance(clusters_.receivers(topology_, write).front());
  return balance_of(entries_[write].parent, entries_[write].second_parent);
}

std::int64_t Ledger::balance_of(std::size_t first, std::size_t second) const {
  std::vector<std::uint8_t> is_included(entries_.size());
  add_history(first, is_included);
  add_history(second, is_included);
  std::int64_t sum = 0;
  for (std::size_t write = 1; write < entries_.size(); ++write)
    sum += is_included[write] * entries_[write].amount;
  return sum;
}

std::int64_t Ledger::balance_after(std::size_t write) const {
  return balance_before(write) + entries_[write].amount;
}

std::int64_t Ledger::total() const {
  std::int64_t sum = 0;
  for (const Entry& entry : entries_) sum += entry.is_merge ? 0 : entry.amount;
  return sum;
}

std::int64_t Ledger::total(DepositFate fate) const {
  std::int64_t sum = 0;
  for (const Entry& entry : entries_) {
    if (entry.fate == fate && !entry.is_merge) sum += entry.amount;
  }
  return sum;
}

int Ledger::acknowledged_losses() const {
  int losses = 0;
  for (const WriteRecord& write : database_.writes())
    losses += write.confirmed && fate(write.number) == DepositFate::lost &&
              !entries_[write.number].is_merge;
  return losses;
}

bool Ledger::has_latest(NodeId node) const {
  const Entry& last = entries_.back();
  return clusters_.up(node) && last.is_held_by[node] && last.fate == DepositFate::kept;
}

bool Ledger::is_behind(NodeId node) const {
  const auto is_lacking = [node](const Entry& entry) {
    return entry.fate == DepositFate::kept && !entry.is_held_by[node];
  };
  return clusters_.up(node) && std::any_of(entries_.begin(), entries_.end(), is_lacking);
}

bool Ledger::has_node_behind() const {
  return std::any_of(World::all.begin(), World::all.end(),
                     [this](NodeId node) { return is_behind(node); });
}

bool Ledger::has_diverged() const {
  const auto agree = [this](NodeId a, NodeId b) { return balance(a) == balance(b); };
  return !clusters_.moving(topology_) &&
         !distributed::live_nodes_agree(clusters_, World::nodes, agree);
}

bool Ledger::is_unanswered() const {
  const auto& writes = database_.writes();
  return !writes.empty() && writes.back().acknowledged_at > clusters_.now() &&
         !clusters_.moving(topology_) && !clusters_.has_held_copies(topology_);
}

bool Ledger::has_tick(NodeId node) const {
  if (!has_latest(node) || is_unanswered()) return false;
  return topology_ != Topology::leaderless || database_.acked(node);
}

}  // namespace microsims
