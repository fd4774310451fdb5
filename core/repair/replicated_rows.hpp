#pragma once
// Replicated rows, and three ways in which a replica catches up on missed writes: hinted handoff,
// read repair, and anti-entropy with Merkle trees.
//
//   ReplicatedRows rows({}, Generator{1});      // 16 rows on nodes 0 to 2; 3 to 5 are fallbacks
//   rows.crash(1);
//   rows.write(0);
//   rows.advance_to(seconds(1));
//   rows.hints().size();                        // 1: node 3 keeps the write for node 1
//   rows.restart(1);
//   rows.advance_to(seconds(2));
//   rows.differing();                           // 0: node 3 has handed the write to node 1
//
//   hint         a fallback node keeps a write for a replica that is down. Once the replica has
//                been down for longer than `hint_window`, no more hints are stored for it.
//                When it is back, the fallback node sends it the hint until that arrives.
//   read         asks all live replicas, and writes the newest version to those that are behind
//   comparison   two nodes compare their hash trees (hash_tree.hpp) from the root down, message by
//                message, and exchange the rows of the leaves that differ
//
// A delete leaves a tombstone, which overrides older versions. Live nodes purge tombstones older
// than `grace` whenever skip() is called or a node restarts. If a replica missed the delete, its
// old version then becomes the newest, and the row is resurrected.
//
// skip() fast-forwards through idle days. A hint's holder learns of its delivery instantly.
//
// Sources: G. DeCandia et al., "Dynamo", SOSP 2007, sections 4.6 and 4.7; Apache Cassandra's
// documentation, "Hints", "Repair" and "Tombstones": by default hints are written during the first
// 3 hours that a node is down, and tombstones are kept for at least 10 days. Only these two
// durations come from Cassandra. In Cassandra, the coordinator of a write keeps the hint, and since
// version 4.0 a read repairs only the replicas that its consistency level requires (none at ONE).

#include <cstdint>
#include <string>
#include <vector>

#include "../simulation/cluster.hpp"
#include "hash_tree.hpp"

namespace distributed {

struct ReplicatedRowsOptions {
  std::uint32_t nodes = 6;   ///< replicas plus fallback nodes, from `copies` to 64
  std::uint32_t copies = 3;  ///< the replication factor; 1 or more
  int tree_levels = 4;       ///< Merkle tree levels below the root, 0 to 8
  std::uint32_t rows = 16;   ///< 1 ... 1024, spread about evenly over the leaves
  bool hints = true, read_repair = true;
  simulation::Time hint_window = simulation::seconds(3 * 3600);
  simulation::Time grace = simulation::seconds(10 * 86400);
  simulation::Latency latency = simulation::Latency::constant(simulation::milliseconds(30));
};

/// A node's version of a row.
struct RowCopy {
  std::uint64_t version = 0;  ///< 0 if the node doesn't have the row
  bool deleted = false;       ///< whether this version is a tombstone
  simulation::Time at = 0;    ///< when it was written

  friend bool operator==(const RowCopy&, const RowCopy&) = default;
};

struct RowMessage {
  enum class Kind : std::uint8_t { write, hint, hand_back, read, answer, repair, hashes, rows };
  struct Row {
    std::uint32_t row;
    RowCopy copy;
  };
  struct Hash {
    std::uint32_t node;  ///< a node of the Merkle tree, numbered as in HashTree::hash()
    std::uint64_t hash;
  };
  Kind kind = Kind::write;
  std::vector<Row> rows{};
  std::vector<Hash> hashes{};
  /// For `hint`, the replica that the write is meant for. For `read` and `answer`, the read's id.
  /// For `rows`, 1 asks the receiver to send back any newer versions that it has.
  std::uint32_t about = 0;
};

/// A message as a transcript shows it (simulation/transcript.hpp).
std::string describe(const RowMessage& message);

class ReplicatedRows : public simulation::Cluster<RowMessage> {
 public:
  using NodeId = simulation::NodeId;
  using Time = simulation::Time;
  using RowId = std::uint32_t;

  struct Hint {
    NodeId keeper, owner;
    RowId row;
    RowCopy copy;
  };

  /// Statistics of the tree comparison. compare() resets them unless an earlier comparison is still
  /// in progress.
  struct Comparison {
    std::uint64_t hashes = 0;  ///< hashes sent
    std::uint32_t rows = 0;    ///< rows updated because the other replica's version was newer
    struct Look {
      NodeId a, b;
      std::uint32_t node;  ///< the tree node that was compared
      bool equal;
    };
    std::vector<Look> looks{};
  };

  /// Throws std::out_of_range if `nodes`, `copies`, `tree_levels` or `rows` is out of range.
  ReplicatedRows(const ReplicatedRowsOptions& options, Generator rng);

  /// The number of replicas and fallback nodes.
  std::size_t size() const { return options_.nodes; }
  /// The client's id, which follows the last node's.
  NodeId client() const { return options_.nodes; }

  // The functions below throw std::out_of_range if there is no such node or row.

  void write(RowId row) { put(row, false); }
  void erase(RowId row) { put(row, true); }
  /// Reads the row from all replicas that are up.
  void read(RowId row);
  /// Starts a Merkle tree comparison between replicas `a` and `b`. Does nothing if either is down.
  void compare(NodeId a, NodeId b);

  void crash(NodeId node);
  void restart(NodeId node);
  /// Skips ahead without simulating any events. No message should be in flight. A negative
  /// time counts as 0.
  void skip(Time time);

  /// How long a replica has been down; 0 if it is up. `node` must not be a fallback node.
  Time down_for(NodeId node) const { return up(node) ? 0 : age() - nodes_.at(node).down_since; }

  void keep_hints(bool keep) { options_.hints = keep; }
  void repair_reads(bool repair) { options_.read_repair = repair; }

  const RowCopy& copy(NodeId node, RowId row) const { return nodes_.at(node).copies.at(row); }
  const std::vector<Hint>& hints() const { return hints_; }
  /// The number of rows on which the replicas disagree, including replicas that are down.
  std::uint32_t differing() const;
  /// Whether a deleted row was resurrected: a live node has it, and no node has its tombstone.
  bool is_back(RowId row) const;
  /// The version of the row's newest purged tombstone, or 0 if none was purged. Any older version
  /// predates the delete.
  std::uint64_t forgotten(RowId row) const { return forgotten_.at(row); }
  /// The row's leaf in the trees. Leaves are in row order.
  std::uint32_t leaf_of(RowId row) const;
  const Comparison& comparison() const { return comparison_; }
  const ReplicatedRowsOptions& options() const { return options_; }

  void advance_to(Time time) { simulation_.advance_to(time, *this); }
  /// Whether no message or read is pending, and no hint can be handed off.
  bool settled() const;
  /// Whether the replicas that are up have the same version of every row.
  bool agrees() const;

  // Called by the engine.
  void receive(NodeId from, NodeId to, const RowMessage& message);
  void timer(NodeId node, std::uint64_t token);
  void links_restored() { hand_back(); }

 private:
  struct Node {
    Time down_since = 0;
    std::vector<RowCopy> copies{};
  };
  struct Reading {
    RowId row;
    std::uint32_t number, awaited;
    std::vector<std::pair<NodeId, RowCopy>> answers{};  // at most one per replica
  };

  Time age() const { return now() + skipped_; }
  void put(RowId row, bool deleted);
  bool take(NodeId node, const RowMessage::Row& row);
  void keep(const Hint& hint);
  bool can_hand_back(const Hint& hint) const;
  void hand_back();
  void hand_back(NodeId keeper);
  void forget_tombstones();
  void finish_read(std::uint32_t number);
  HashTree tree(NodeId node) const;
  void answer_hashes(NodeId from, NodeId to, const RowMessage& message);
  void answer_rows(NodeId from, NodeId to, const RowMessage& message);

  ReplicatedRowsOptions options_;
  std::vector<std::uint64_t> keys_;  // indexed by row
  std::vector<Node> nodes_;          // the replicas only
  std::vector<Hint> hints_;
  std::vector<std::uint64_t> forgotten_;  // per row, the last tombstone that a node has purged
  std::vector<Reading> readings_;
  Comparison comparison_;
  std::uint64_t versions_ = 0;
  std::uint32_t reads_ = 0;
  Time skipped_ = 0;
};

}  // namespace distributed
