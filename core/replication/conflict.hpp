#pragma once
// Concurrent writes, in any database that has more than one place to write. Version vectors detect
// them, and a policy decides what happens:
//
//   last_write_wins   the later write survives and the other is lost
//   crdt              writes are amounts added to a counter, so concurrent writes all count
//   application       the values stay side by side, as siblings, until a later write replaces them

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "../crdt/version_vector.hpp"
#include "write_record.hpp"

namespace distributed::replication {

enum class ConflictPolicy : std::uint8_t { last_write_wins, crdt, application };

/// A stored value. Its version vector, `clock`, covers the write itself and every write that it
/// supersedes.
struct Sibling {
  std::uint32_t write = 0;  ///< number of the write
  std::int64_t value = 0;
  NodeId leader = 0;  ///< the leader that accepted the write; in Leaderless, its client
  Time written_at = 0;
  VersionVector clock;
};

/// Two concurrent writes.
struct Conflict {
  std::uint32_t first = 0;  ///< numbers of the writes, first < second
  std::uint32_t second = 0;
  NodeId found_by = 0;  ///< the first node that held both
  Time found_at = 0;
  std::optional<std::uint32_t> winner;  ///< the surviving write; only with last_write_wins

  std::uint32_t loser() const { return winner == first ? second : first; }
};

/// Whether `first` includes every write that `second` does.
inline bool includes(const VersionVector& first, const VersionVector& second) {
  const Order order = compare(first, second);
  return order == Order::after || order == Order::equal;
}

/// Each writer and its count: "[0:2 3:1]".
std::string describe(const VersionVector& clock);

/// Conflicts in the order in which they were found, each pair once.
class ConflictLog {
 public:
  /// No effect if the pair is known. Throws std::out_of_range if `second` is 0.
  void add(const Conflict& conflict);
  const std::vector<Conflict>& all() const { return conflicts_; }

 private:
  std::vector<Conflict> conflicts_;
  std::vector<std::vector<std::uint32_t>> rivals_;  // each `first`, by `second` - 1
};

/// The range of the values that a counter's replicas can have, whichever of its writes they get.
class CounterRange {
 public:
  /// Throws std::out_of_range, and changes nothing, if the positive amounts or the negative ones
  /// would add up to more than std::int64_t holds.
  void admit(std::int64_t amount);

 private:
  std::int64_t lowest_ = 0;
  std::int64_t highest_ = 0;
};

}  // namespace distributed::replication
