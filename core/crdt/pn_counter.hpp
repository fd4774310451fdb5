#pragma once
// A counter that replicas increment and decrement without coordination (PN-Counter).
//
//   PnCounter stock;
//   stock.add(replica, +5);
//   stock.add(replica, -2);
//   stock.merge(received);
//   stock.value();                     // 3, plus the changes merged in from other replicas
//
// It consists of two grow-only counters, one for increments and one for decrements. A merge keeps
// the larger count, so with a single counter it would undo decrements. The value can go negative,
// because enforcing a lower bound would require coordination.
//
// Source: M. Shapiro et al., "A Comprehensive Study of Convergent and Commutative Replicated Data
// Types", INRIA RR-7506, 2011, specification 7.

#include <cstdint>

#include "g_counter.hpp"

namespace distributed {

class PnCounter {
 public:
  /// Adds an amount, which may be negative, on behalf of the replica. Throws std::out_of_range if
  /// the replica's total of increments, or of decrements, overflows 64 bits.
  void add(ReplicaId replica, std::int64_t amount);

  /// The sum of all additions minus all subtractions. Throws std::out_of_range if the result does
  /// not fit in std::int64_t.
  std::int64_t value() const;

  /// Merges in the other counter's increments and decrements.
  void merge(const PnCounter& other);

  friend bool operator==(const PnCounter&, const PnCounter&) = default;

 private:
  GCounter added_, subtracted_;
};

}  // namespace distributed
