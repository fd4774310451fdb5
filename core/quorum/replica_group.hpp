#pragma once
// The replicas of one key in a Dynamo-style store: which node holds which version after each
// operation.
//
//   ReplicaGroup group{{3, 2, 2}, 5, QuorumKind::sloppy};
//   group.crash(1);
//   group.write();            // version 1 on nodes 0 and 2, and on node 3 with a hint for node 1
//   group.restart(1);
//   group.hand_off();         // node 3 gives version 1 to node 1 and forgets it
//   group.read(rng);          // needs two answers, and repairs out-of-date replicas
//
// Nodes are numbered by their position in the key's preference list. Nodes 0 ... n-1 are its home
// replicas, and the rest are fallbacks, in order. With a sloppy quorum, an operation goes to the
// first n nodes that are up. A strict quorum uses only the home replicas.
//
//        home (n = 3)      fallbacks
//      [ 0 ] [ x ] [ 2 ] | [ 3 ] [ 4 ]
//        v1          v1  |   v1, meant for 1
//
// If too few nodes acknowledge a write, the writer sees a failure, but the write stays on the nodes
// that it reached. A sloppy quorum makes a write durable without guaranteeing that reads see it: if
// the home replicas recover before the hints are handed off, a read may miss the write even though
// w + r > n. Nodes that are down keep their data.
//
// Source: G. DeCandia et al., "Dynamo: Amazon's Highly Available Key-value Store", SOSP 2007,
// sections 4.5 (operations and read repair) and 4.6 (sloppy quorum and hinted handoff).

#include <cstddef>
#include <cstdint>
#include <vector>

#include "../random/generator.hpp"
#include "rules.hpp"

namespace distributed {

enum class QuorumKind { strict, sloppy };

class ReplicaGroup {
 public:
  /// A version that `holder` keeps for `owner`, which was down.
  struct Hint {
    int holder = 0, owner = 0;
    std::uint64_t version = 0;
    friend constexpr bool operator==(const Hint&, const Hint&) = default;
  };

  struct WriteOutcome {
    bool succeeded = false;  // at least w nodes stored the write, counting hints
    std::uint64_t version = 0;
    std::vector<int> written;  // the home replicas that stored the write
    std::vector<Hint> hinted;  // the hints that fallback nodes stored
  };

  struct ReadOutcome {
    bool succeeded = false;     // r nodes or more answered
    std::uint64_t version = 0;  // the newest of the first r answers; 0 if there is none
    bool stale = false;         // a write newer than `version` had already succeeded
    std::vector<int> answered;  // the first r nodes to answer, in ascending order
    std::vector<int> repaired;  // home replicas updated to the newest version of any answer
  };

  /// Throws std::out_of_range for an invalid quorum or if there are fewer nodes than n.
  ReplicaGroup(const Quorum& quorum, int nodes, QuorumKind kind);

  /// Writes the next version, 1 for the first.
  WriteOutcome write();

  /// Reads the key. The first r answers, from nodes chosen at random, determine the result. The
  /// later answers are still used for read repair. A read that fails repairs nothing.
  ReadOutcome read(Generator& rng);

  /// Delivers each hint to its owner, provided that both its holder and its owner are up. Returns
  /// the delivered hints.
  std::vector<Hint> hand_off();

  /// Throws std::out_of_range for an unknown node.
  void crash(int node);

  /// Throws std::out_of_range for an unknown node.
  void restart(int node);

  /// Throws std::out_of_range for an unknown node.
  bool is_up(int node) const;

  /// The version that the node answers with: the newest among its own copy and the hints that it
  /// holds, or 0 if it has none. Throws std::out_of_range for an unknown node.
  std::uint64_t version(int node) const;

  /// The hints that wait for hand_off, sorted by holder, then by owner.
  const std::vector<Hint>& hints() const { return hints_; }

  /// The latest version whose write succeeded, 0 if none has.
  std::uint64_t confirmed_version() const { return confirmed_; }

 private:
  std::size_t index(int node) const;
  std::vector<int> reachable() const;
  void keep_hint(const Hint& hint);

  Quorum quorum_;
  QuorumKind kind_;
  std::vector<bool> up_;
  std::vector<std::uint64_t> own_;  // each node's own copy, without hints
  std::vector<Hint> hints_;
  std::uint64_t written_ = 0, confirmed_ = 0;
};

}  // namespace distributed
