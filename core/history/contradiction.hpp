#pragma once
// A minimal set of operations that breaks a level of consistency: without any one of them the rest
// would keep it.
//
//   const auto places = contradiction(history, is_linearizable);   // in the history; empty if it holds
//   witness(history, places);     // "Client B read 1 after Client A had read 2, which was written later"
//
// The search leaves operations out while the level stays broken. It leaves out a write together
// with all reads of its value: a read of a value that no operation wrote would be a new
// contradiction.

#include <string>

#include "operation.hpp"

namespace distributed::history {

using Level = bool (*)(const History&);

std::vector<std::size_t> contradiction(const History& history, Level holds);

/// What is wrong with the operations of a contradiction, as data: for programs that write their own
/// sentence. `read`, `known` and `source` are places in the history.
struct Reason {
  enum Kind : std::uint8_t {
    nobody_wrote,  ///< no operation wrote the value that `read` returned
    too_early,     ///< `read` ended before its write, `source`, began
    missed,        ///< `read` missed the value that `known` had written or read before it
    older,         ///< the same, and that value was written, by `source`, after the one returned
    went_back,  ///< the client of `read` saw the old value, a newer one at `known`, the old again
    unasked,    ///< the client of `source` had seen what `read` returns before it wrote
    no_order    ///< there is no order for all operations together
  } kind = no_order;
  std::size_t read = 0, known = 0, source = 0;

  /// Whether the newer value is known because it was written, not read.
  bool was_written() const { return known == source; }
};

/// `places` must be a contradiction with distinct writes (not checked).
Reason reason(const History& history, const std::vector<std::size_t>& places);

/// The same as a sentence without its full stop. Client 0 is called A; if there are several
/// registers, the first is x.
std::string witness(const History& history, const std::vector<std::size_t>& places);

}  // namespace distributed::history
