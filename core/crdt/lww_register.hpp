#pragma once
// A last-write-wins (LWW) register. All replicas agree on which write was last.
//
//   LwwRegister<int> balance;
//   balance.assign(500, now, replica);
//   balance.merge(received);
//   balance.value();     // the write with the latest timestamp; the higher replica id breaks ties
//
// Simple and convergent, but it loses data: of two concurrent writes one disappears, and which one
// depends on how far apart the clocks are.
//
// Source: M. Shapiro et al., "A Comprehensive Study of Convergent and Commutative Replicated Data
// Types", INRIA RR-7506, 2011, specification 8.

#include <cstdint>
#include <tuple>
#include <utility>

#include "version_vector.hpp"

namespace distributed {

template <typename T>
class LwwRegister {
 public:
  LwwRegister() = default;

  /// Holds `initial` until the first write, whether assigned or merged in. That write replaces
  /// `initial` whatever its timestamp.
  explicit LwwRegister(T initial) : value_(std::move(initial)) {}

  /// Writes the value unless the register holds a later one, and returns whether it was written. A
  /// replica must not reuse a timestamp, or its second write is ignored.
  bool assign(T value, std::uint64_t timestamp, ReplicaId replica) {
    if (assigned_ && std::tie(timestamp, replica) <= std::tie(timestamp_, replica_)) return false;
    value_ = std::move(value);
    timestamp_ = timestamp;
    replica_ = replica;
    assigned_ = true;
    return true;
  }

  /// Adopts the other register's value if it was written later.
  void merge(const LwwRegister& other) {
    if (other.assigned_) assign(other.value_, other.timestamp_, other.replica_);
  }

  const T& value() const { return value_; }

  /// The timestamp of the current value; 0 before the first assignment.
  std::uint64_t timestamp() const { return timestamp_; }

  /// The replica that wrote the value; 0 before the first assignment.
  ReplicaId replica() const { return replica_; }

  friend bool operator==(const LwwRegister&, const LwwRegister&) = default;

 private:
  T value_{};
  std::uint64_t timestamp_ = 0;
  ReplicaId replica_ = 0;
  bool assigned_ = false;
};

}  // namespace distributed
