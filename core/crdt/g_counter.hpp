#pragma once
// A grow-only counter (G-Counter). Replicas increment it without coordination.
//
//   GCounter likes;
//   likes.increment(replica);          // each replica passes its own id
//   likes.merge(received);             // in any order, any number of times
//   likes.value();
//
// Every replica has its own count. The value is the sum of the counts, and a merge keeps the larger
// count for each replica.
//
// Source: M. Shapiro et al., "A Comprehensive Study of Convergent and Commutative Replicated Data
// Types", INRIA RR-7506, 2011, specification 6.

#include <cstdint>

#include "replica_counts.hpp"

namespace distributed {

class GCounter {
 public:
  /// Adds `by` (may be 0) to the replica's count. Throws std::out_of_range on 64-bit overflow.
  void increment(ReplicaId replica, std::uint64_t by = 1);

  /// The sum of all counts. Throws std::out_of_range on 64-bit overflow.
  std::uint64_t value() const;

  /// Merges in the other counter, keeping the larger count for each replica.
  void merge(const GCounter& other) { accounts_.merge(other.accounts_); }

  friend bool operator==(const GCounter&, const GCounter&) = default;

 private:
  friend class PnCounter;
  ReplicaCounts accounts_;
};

}  // namespace distributed
