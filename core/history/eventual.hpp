#pragma once
// Eventual consistency: a read sees only values that were written, and once writes have stopped,
// all reads see the last value.
//
//   is_eventually_consistent(history);           // checks only that every value read was written
//   is_eventually_consistent(history, quiet);    // from time `quiet`, replicas have every write
//   what_is_unsettled(history, quiet);           // the operations that violate it, if any
//
// A register is at rest when all its writes have been answered and have reached every replica. Its
// last value is one that no later write replaced. Any of several concurrent writes may be the last,
// but all reads must see the same one.
//
// Source: W. Vogels, "Eventually Consistent", CACM 52(1), 2009.

#include "operation.hpp"

namespace distributed::history {

/// Both functions throw as check_history does.
bool is_eventually_consistent(const History& history, std::int64_t quiet = Operation::none);

/// The indexes of the operations that violate eventual consistency, or empty if it holds. They are
/// one of: a read of a value that was never written; a read at rest, the write that it saw and a
/// later write; or two reads at rest that disagree.
std::vector<std::size_t> what_is_unsettled(const History& history,
                                           std::int64_t quiet = Operation::none);

}  // namespace distributed::history
