#pragma once
// Finds a minimal set of operations that violates a consistency level: remove any one of them, and
// the rest satisfy it.
//
//   const auto places = contradiction(history, is_linearizable);   // indexes; empty if it holds
//   witness(history, places);     // "Client B read 1 after Client A had read 2, which was written later"
//
// The search removes operations as long as the level is still violated. It removes a write together
// with all reads of its value, because a read of a value that was never written would be a new
// violation.

#include <string>

#include "operation.hpp"

namespace distributed::history {

using Level = bool (*)(const History&);

std::vector<std::size_t> contradiction(const History& history, Level holds);

/// A structured description of a violation, for callers that word their own explanation. `read`,
/// `known` and `source` are indexes into the history.
struct Reason {
  enum Kind : std::uint8_t {
    nobody_wrote,  ///< no operation wrote the value that `read` returned
    too_early,     ///< `read` ended before `source`, the write of its value, began
    missed,        ///< `read` missed the value that `known` had written or read before it
    /// Like `missed`, but `read` returned the value of a write that came before `source`, the write
    /// of the missed value.
    older,
    went_back,  ///< the client read an old value, a newer one at `known`, then the old one again
    /// Like `missed`, and the client that wrote the missed value (at `source`) had already seen the
    /// value that `read` returned.
    unasked,
    no_order  ///< no single order explains all the operations
  } kind = no_order;
  std::size_t read = 0, known = 0, source = 0;

  /// Whether `known` is the write of the newer value, rather than a read of it.
  bool was_written() const { return known == source; }
};

/// Explains the `places` that contradiction() found. The kind is `no_order` if they include two
/// writes of one value to a register, or a write of 0. Throws as part_of() does.
Reason reason(const History& history, const std::vector<std::size_t>& places);

/// The reason as a sentence with no final period. Client 0 is called A. If there are several
/// registers, register 0 is called x.
std::string witness(const History& history, const std::vector<std::size_t>& places);

}  // namespace distributed::history
