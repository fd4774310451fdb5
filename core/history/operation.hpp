#pragma once
// A history records the operations that clients performed on registers, and when. It is the input
// to the checkers in this folder.
//
//   History history{{.client = 0, .kind = Operation::write, .value = 1, .call = 0, .answer = 10},
//                   {.client = 1, .kind = Operation::read, .value = 0, .call = 12, .answer = 20}};
//   is_linearizable(history);             // false: the read should have seen 1
//
//   client 0   |--w1--|
//   client 1            |--r0--|          times matter only in showing whether one operation
//                                         ended before another began
//
// Log timestamps are coarse, so an operation may be called and answered at the same instant. An
// operation precedes another client's operation only if it was answered strictly before the other
// was called. Each client's operations are sequential, in the order of the history.
//
// A register holds 0 at first. An operation without an answer may have taken effect at any time
// after its call, or never. Reads of several registers by one client are one operation if they have
// the same call time and the same answer time, and the answer is later than the call.

#include <cstddef>
#include <cstdint>
#include <limits>
#include <vector>

namespace distributed::history {

struct Operation {
  enum Kind : std::uint8_t { write, read };
  static constexpr std::int64_t none = (std::numeric_limits<std::int64_t>::max)();

  std::uint32_t client = 0;
  Kind kind = read;
  std::uint32_t key = 0;    ///< which register
  std::uint32_t value = 0;  ///< the value written, or the value that the read returned
  std::int64_t call = 0;
  std::int64_t answer = none;

  bool answered() const { return answer != none; }

  /// Whether this operation and `other` are parts of one read of several registers.
  bool together_with(const Operation& other) const {
    // Reads with call == answer are treated as separate, which is the weaker assumption.
    return kind == read && other.kind == read && client == other.client && call == other.call &&
           call < answer && answer == other.answer && key != other.key;
  }
};

using History = std::vector<Operation>;

/// Checks that the history is well formed. Throws std::invalid_argument if an operation is answered
/// before it is called, or if a client calls an operation before its previous operation is answered
/// (the parts of a multi-register read count as one operation). Each client's operations must be
/// listed in the order in which it called them.
void check_history(const History& history);

/// Whether the operation at index `one` ended before the one at index `other` began. Throws
/// std::out_of_range for an index that the history doesn't have, as part_of() does.
bool comes_before(const History& history, std::size_t one, std::size_t other);

/// Calls check_history(), and also throws std::invalid_argument if two writes to a register have
/// the same value or a write stores 0. Either would make it unclear which write a read saw.
void check_distinct_writes(const History& history);

/// The index of the write that a read saw, or history.size() if there is none. Written values must
/// be distinct.
std::size_t source_of(const History& history, const Operation& read);

/// source_of() for every operation in the history, in linear time.
std::vector<std::size_t> sources_of(const History& history);

/// The indexes of the operations, grouped by client (&Operation::client) or by register
/// (&Operation::key), in linear time. Groups and indexes keep the order of the history.
std::vector<std::vector<std::size_t>> group_by(const History& history,
                                               std::uint32_t Operation::*field);

/// The operations at these indexes.
History part_of(const History& history, const std::vector<std::size_t>& places);

}  // namespace distributed::history
