#pragma once
// What has become of a database's latest write, or pair of writes. The scene, the status line and
// the description all report this, so they can't disagree.

#include <string>

#include "replication_topology_comparison/model/ledger.hpp"
#include "stage/text/text.hpp"

namespace microsims {

enum class TopologyOutcome : std::uint8_t {
  none,        // no write has reached a node yet
  replicated,  // at least one live node has it
  stranded,    // it can't spread until a crashed node restarts
  lost,        // a failover discarded it
  unanswered,  // the client will never get an acknowledgment
  ordered,     // the single leader applied two concurrent writes one after the other
  conflict,    // two versions are waiting for the application
  overwritten,
  merged,
  counted_twice,  // the application added two balances that share a deposit
  resolved        // the application picked a version
};

/// The stamp on a story's scene.
struct DepositVerdict {
  TopologyOutcome kind = TopologyOutcome::none;
  std::string headline{};
};

/// A client's last deposit, as that client sees it.
struct Receipt {
  enum Standing : std::uint8_t { unsent, uncertain, safe, wronged } standing = unsent;
  std::size_t write = 0;  // its number, or 0 if the client has yet to make one
  std::int64_t amount = 0, before = 0, after = 0;
  Time latency = 0;        // once it is acknowledged
  std::size_t acks = 0;    // from leaderless nodes
  bool is_in_hand = true;  // the client has more nodes to take it to
  bool is_acknowledged = false, is_gone = false, has_won = false;
  bool has_survived_failover = false;  // its leader acknowledged it, and a new one has it
  Text fate{}, remark{};               // what has become of it, and what the client says about that
};
Receipt receipt_of(const Clusters& clusters, Topology topology, std::size_t client);
/// What a node had to do with losing or keeping Ann's deposit, if anything.
Text part_in_deposit(const Clusters& clusters, Topology topology, NodeId node);
/// Whether the two clients' money is lost, in conflict, merged, safe after a failover or without a leader.
/// Otherwise its kind is `none`.
DepositVerdict verdict_of(const Clusters& clusters, Topology topology);

TopologyOutcome outcome_of(const Clusters& clusters, Topology topology);

/// "$100".
std::string dollars_text(std::int64_t dollars);
/// Names a write for use in a sentence: "the $100 deposit".
std::string write_text(const Clusters& clusters, Topology topology, std::size_t write);
/// The range of the live nodes' balances, such as "$100 to $300", or the two that are in conflict.
std::string balances_text(const Clusters& clusters, Topology topology);
/// How many live nodes have the database's latest write.
int live_copies(const Clusters& clusters, Topology topology);

}  // namespace microsims
