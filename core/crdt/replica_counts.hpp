#pragma once
// One count for each replica of an object. Version vectors and counters are built on it.
//
//   ReplicaCounts counts;
//   ++counts[7];                        // a new count starts at 0
//   counts.at(3);                       // 0: replica 3 has no entry
//   counts.merge(received);             // keeps the larger count for each replica
//
// Stored as a sorted vector, because an object has few replicas and is copied with every message.

#include <cstdint>
#include <vector>

namespace distributed {

/// Identifies a replica among those of one object.
using ReplicaId = std::uint32_t;

class ReplicaCounts {
 public:
  struct Entry {
    ReplicaId replica = 0;
    std::uint64_t count = 0;

    friend bool operator==(const Entry&, const Entry&) = default;
  };

  /// The replica's count. A new replica gets an entry of 0, which the caller must raise right away,
  /// because entries() and operator== assume that no count is 0.
  std::uint64_t& operator[](ReplicaId replica);

  std::uint64_t at(ReplicaId replica) const;

  /// Merges in `other`, keeping the larger count for each replica.
  void merge(const ReplicaCounts& other);

  /// The entries, sorted by replica id. No count is 0.
  const std::vector<Entry>& entries() const { return entries_; }

  friend bool operator==(const ReplicaCounts&, const ReplicaCounts&) = default;

 private:
  std::vector<Entry> entries_;
};

}  // namespace distributed
