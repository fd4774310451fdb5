#pragma once
// Nine consistency levels, strongest first: which of them a history satisfies, and example
// histories that satisfy one level but not another.
//
//   judge(history) >> 2 & 1;                          // does levels[2], causal consistency, hold?
//   contradiction(history, levels[2].holds);          // if not, the operations that break it
//   example(7, 0);                                    // writes follow reads, but not linearizable
//
//   linearizable => sequential => causal => PRAM
//   PRAM => read your writes, monotonic reads, monotonic writes
//   linearizable => eventual      causal => writes follow reads
//
// In general, there are no other implications. With a single register, monotonic reads imply
// monotonic writes. Until writes have stopped, eventual consistency only demands that every value
// read was written, and all levels imply that.

#include <array>
#include <optional>

#include "contradiction.hpp"

namespace distributed::history {

struct NamedLevel {
  const char* id;    ///< "monotonic-reads"
  const char* name;  ///< "Monotonic reads"
  Level holds;
};

extern const std::array<NamedLevel, 9> levels;

/// A bitmask in which bit i is set if levels[i] holds. `quiet` is the time from which all replicas
/// have every write (see eventual.hpp). Written values must be distinct.
unsigned judge(const History& history, std::int64_t quiet = Operation::none);

/// The operations that break the level `levels[level]`; empty if it holds. Like example(), throws
/// std::out_of_range if there is no such level.
std::vector<std::size_t> what_breaks(const History& history, std::size_t level,
                                     std::int64_t quiet = Operation::none);

/// An example history, with the `quiet` to pass to judge(). Together, the short histories from
/// level_examples() tell all the levels apart.
struct LevelExample {
  History history;
  std::int64_t quiet = Operation::none;
};
std::vector<LevelExample> level_examples();

/// A short history that satisfies `levels[is]` but not `levels[is_not]`, or none if the first
/// implies the second. If `quiet` is not null, it receives the time from which all replicas have
/// every write. If it is null, examples that depend on such a time are not returned.
std::optional<History> example(std::size_t is, std::size_t is_not, std::int64_t* quiet = nullptr);

}  // namespace distributed::history
