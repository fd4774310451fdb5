#pragma once
// The search behind the checkers in this folder. It looks for an order of operations that respects
// real time and that a state machine accepts. To check a history, use checker.hpp instead.
//
// The search is depth first, and never visits a state twice. Four rules keep it small:
//
//   1. A read-only operation is placed as soon as it fits.
//   2. An optional operation is placed only if it makes a difference to the next one.
//   3. A state is skipped if it was reached before with a subset of its unanswered operations.
//   4. Unanswered operations that do the same thing are placed in the order of their calls.
//
// None of them loses the order that has the fewest optional operations. The problem is NP-complete
// (Gibbons and Korach 1997), so the time may still be exponential in the number of concurrent
// operations. Without backtracking, it is n log n. States are compared by a hash of 128 bits.
//
// Sources: J. M. Wing and C. Gong, "Testing and Verifying Concurrent Objects", JPDC 17, 1993, for
// the search; G. Lowe, "Testing for Linearizability", CCPE 29(4), 2017, for the visited states.

#include <cstddef>
#include <cstdint>
#include <limits>
#include <vector>

#include "../hash/mix.hpp"
#include "verdict.hpp"

namespace distributed::history {

/// The answer time of an operation that timed out.
constexpr std::int64_t unanswered = (std::numeric_limits<std::int64_t>::max)();

/// Throws std::invalid_argument if the operation with this index is answered before its call.
void check_times(std::size_t operation, std::int64_t call, std::int64_t answer);

/// The operations to order. Each comes after all that were answered strictly before its call.
struct SearchProblem {
  static constexpr std::size_t none = SIZE_MAX;

  struct Entry {
    std::int64_t call = 0;
    std::int64_t answer = unanswered;
    bool is_optional = false;   ///< it may be left out
    bool is_read_only = false;  ///< it can go as soon as it is legal
    /// Unanswered, optional operations with the same number here are interchangeable.
    std::size_t twins = none;
    std::size_t group = none;  ///< see Dependency; below `groups`
  };
  /// The operation `later` waits for the operation `earlier`. From entries.size() on, `earlier`
  /// counts the groups instead, and `later` waits for any one member.
  struct Dependency {
    std::size_t earlier;
    std::size_t later;
  };

  std::vector<Entry> entries;
  std::vector<Dependency> dependencies;
  std::size_t groups = 0;
};

/// Stands for a state: a number in both words, or the hash of a set of facts.
struct Fingerprint {
  std::uint64_t low = 0;
  std::uint64_t high = 0;

  /// Adds a fact to the set, or removes it.
  void toggle(std::uint64_t fact) {
    low ^= mix_64(fact + 0x9e3779b97f4a7c15);
    high ^= mix_64(~fact * 0xd1342543de82ef95 + 1);
  }
  bool operator==(const Fingerprint&) const = default;
};

/// A model in its current state, as the search drives it. Operations are indexes of entries.
class StateMachine {
 public:
  /// An operation is `open` when real time allows it to go next, and `done` once it is placed or
  /// left out.
  enum class Status : std::uint8_t { future, open, done };

  virtual ~StateMachine() = default;

  /// Whether a read-only operation is legal now.
  virtual bool fits(std::size_t operation) = 0;
  /// Performs any other operation. If it is illegal, changes nothing and returns false.
  virtual bool apply(std::size_t operation) = 0;
  /// Reverts the last apply().
  virtual void undo(std::size_t operation) = 0;
  virtual Fingerprint state() const = 0;

  // With these, a machine that knows the whole history can prune the search.

  virtual void on_status(std::size_t /*operation*/, Status /*from*/, Status /*to*/) {}
  /// False if no open operation could gain from this optional one going next.
  virtual bool is_awaited(std::size_t /*operation*/) { return true; }
  /// True if no order can be completed now that this operation is applied and done.
  virtual bool is_dead_end(std::size_t /*operation*/) { return false; }

  /// The work so far, in units of a few nanoseconds. Both the search and the machine add to it.
  std::uint64_t effort = 0;
};

/// Answers `undecided` after `limit` states, or after as much effort as that many ordinary states
/// take. If the answer is yes and `order` isn't null, it receives the operations that were placed.
/// Throws std::out_of_range if the problem names an operation or a group that it doesn't have.
Verdict search_order(const SearchProblem& problem, StateMachine& machine, std::size_t limit,
                     std::vector<std::size_t>* order = nullptr);

}  // namespace distributed::history
