#pragma once
// Linearizability of one register with read, write and compare-and-set, where operations may have
// an unknown outcome.
//
//   const CasHistory history{
//       {.kind = CasOperation::write, .value = 1, .call = 0, .answer = 1},
//       {.kind = CasOperation::cas, .from = 1, .value = 2, .call = 2, .answer = 3},
//       {.kind = CasOperation::cas, .from = 1, .value = 3, .call = 4, .answer = 5}};
//   if (decide_linearizable(history).answer == Verdict::no) show(contradicting(history));
//
// The register holds 0 at first. One operation comes before another only if it was answered
// strictly before the other was called. The search is that of search.hpp.

#include <cstddef>
#include <cstdint>
#include <limits>
#include <vector>

#include "verdict.hpp"

namespace distributed::history {

struct CasOperation {
  enum Kind : std::uint8_t {
    read,     ///< found `value`
    write,    ///< stored `value`
    cas,      ///< found `from` and stored `value`
    refused,  ///< a cas that found something other than `from`
  };
  static constexpr std::int64_t unanswered = (std::numeric_limits<std::int64_t>::max)();

  Kind kind = read;
  std::int64_t from = 0;
  std::int64_t value = 0;
  std::int64_t call = 0;
  std::int64_t answer = unanswered;
  /// Whether it may have had no effect. An unanswered operation is always treated as optional.
  bool optional = false;
};
using CasHistory = std::vector<CasOperation>;

/// The default limit on the states that a search visits. Reaching it takes a fraction of a second,
/// and about 15 MB.
constexpr std::size_t most_cas_states = 200'000;

/// Whether the history is linearizable. Answers `undecided` after visiting `limit` states. Throws
/// std::invalid_argument if an operation is answered before its call.
Verdict decide_linearizable(const CasHistory& history, std::size_t limit = most_cas_states);

/// The indexes, in ascending order, of operations whose results contradict each other whether or
/// not the other writes and cas operations took effect. The set is minimal, and no other such set
/// has an earlier last answer. Finding it takes several searches; if together they reach `limit`
/// states, the set may be larger or end later. Empty if the history is linearizable or undecided.
std::vector<std::size_t> contradicting(const CasHistory& history,
                                       std::size_t limit = most_cas_states);

}  // namespace distributed::history
