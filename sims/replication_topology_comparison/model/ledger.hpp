#pragma once
// One database's books: which deposits each node's balance includes, and what has become of each
// deposit. Every amount that the sim draws or says comes from here, so the sums always add up:
//
//   total() = total(kept) + total(in_flight) + total(failed) + total(stranded) + total(lost)
//
// A write adds its deposit to an earlier version of the balance, its parent. A version includes the
// deposits of all its ancestors, so discarding one version can lose several deposits.
//
//   $0 ──► +$100 ──► +$100      discarded: $200 lost
//     └──► +$200                kept: the balance is $200

#include <array>
#include <vector>

#include "replication_topology_comparison/model/clusters.hpp"

namespace microsims {

enum class DepositFate : std::uint8_t {
  in_flight,  // from the client to its first node
  failed,     // it never reached a node
  kept,       // a live node's balance includes it
  stranded,   // it can't spread until a crashed node restarts
  lost        // a failover or a conflict discarded it
};

/// A snapshot, valid until the clusters change. Writes are numbered from 1.
class Ledger {
 public:
  Ledger(const Clusters& clusters, Topology topology);

  /// The sum of the deposits that the node holds, or that the newer of its two versions does.
  std::int64_t balance(NodeId node) const;
  /// The balance that this write's deposit is added to.
  std::int64_t balance_before(std::size_t write) const;
  std::int64_t balance_after(std::size_t write) const;
  /// The sum of the deposits that either of two versions includes.
  std::int64_t balance_of(std::size_t first, std::size_t second) const;

  DepositFate fate(std::size_t write) const { return entries_[write].fate; }
  std::int64_t total() const;
  std::int64_t total(DepositFate fate) const;
  /// How many deposits were lost after the database had acknowledged them.
  int acknowledged_losses() const;

  /// Whether the node is up and holds the last deposit.
  bool has_latest(NodeId node) const;
  /// Whether the node is up but lacks a deposit that the database has kept.
  bool is_behind(NodeId node) const;
  bool has_node_behind() const;
  /// Whether the live nodes' balances differ, although the database has nothing left to do.
  bool has_diverged() const;
  /// Whether the last write is unacknowledged, although the database has nothing left to do.
  bool is_unanswered() const;
  bool has_unanswered(NodeId node) const { return has_latest(node) && is_unanswered(); }
  /// Whether the last write's own messages brought it to this node, and it isn't unanswered.
  bool has_tick(NodeId node) const;

 private:
  struct Entry {
    std::int64_t amount = 0;
    std::size_t parent = 0;
    std::size_t second_parent = 0;
    bool is_merge = false;  // whatever it counts twice is in a balance, but nobody deposited it
    std::array<bool, World::nodes> is_held_by{};
    DepositFate fate = DepositFate::in_flight;
  };

  void find_parents();
  void find_holdings(NodeId node);
  void add_history(std::size_t write, std::vector<std::uint8_t>& is_included) const;
  NodeId authority_on(const distributed::replication::WriteRecord& write) const;
  DepositFate find_fate(const distributed::replication::WriteRecord& write) const;

  const Clusters& clusters_;
  const Clusters::Database& database_;
  Topology topology_;
  std::vector<Entry> entries_;  // indexed by write number, where 0 is the empty account
};

}  // namespace microsims
