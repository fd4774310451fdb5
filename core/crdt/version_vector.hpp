#pragma once
// A version vector: it tells which of two versions came first, or that they are concurrent.
//
//   VersionVector a, b;
//   a.increment(0);                    // replica 0 writes
//   b.merge(a);                        // replica 1 receives it
//   b.increment(1);                    // and writes on top
//   compare(a, b);                     // Order::before
//   a.increment(0);
//   compare(a, b);                     // Order::concurrent: a conflict
//
// One counter for each replica that wrote; a replica without a counter counts as 0.
//
// Source: D. S. Parker et al., "Detection of Mutual Inconsistency in Distributed Systems", IEEE
// Transactions on Software Engineering SE-9(3), 1983.

#include <cstdint>
#include <vector>

#include "replica_counts.hpp"

namespace distributed {

/// How the first of two versions relates to the second.
enum class Order { equal, before, after, concurrent };

class VersionVector {
 public:
  /// Records a write by the replica and returns the write's sequence number, starting at 1.
  std::uint64_t increment(ReplicaId replica) { return ++counters_[replica]; }

  /// How many writes of the replica are known.
  std::uint64_t at(ReplicaId replica) const { return counters_.at(replica); }

  /// Merges in the other vector, keeping the larger counter for each replica.
  void merge(const VersionVector& other) { counters_.merge(other.counters_); }

  /// Each replica that has written and its number of writes, sorted by replica id.
  const std::vector<ReplicaCounts::Entry>& counters() const { return counters_.entries(); }

  friend bool operator==(const VersionVector&, const VersionVector&) = default;

 private:
  ReplicaCounts counters_;
};

/// Order::before if `b` has seen all of `a`'s writes and more, and Order::after for the reverse.
/// Order::concurrent if each has seen a write that the other hasn't.
Order compare(const VersionVector& a, const VersionVector& b);

}  // namespace distributed
