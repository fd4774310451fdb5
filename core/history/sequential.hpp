#pragma once
// Sequential consistency and consistent prefix. Both demand one order of all operations in which
// every read sees the last write before it; the order need not agree with real time.
//
//   is_sequentially_consistent(history);   // the order keeps each client's operations in order
//   has_consistent_prefix(history);        // it keeps only each client's writes in order: a read
//                                          // sees a state that existed, perhaps an old one
//
// Sources: L. Lamport, "How to Make a Multiprocessor Computer That Correctly Executes Multiprocess
// Programs", IEEE Transactions on Computers C-28(9), 1979; D. Terry, "Replicated Data Consistency
// Explained Through Baseball", CACM 56(12), 2013, for the prefix.

#include "operation.hpp"
#include "verdict.hpp"

namespace distributed::history {

/// Both throw as check_history does, and Undecided if they are undecided after
/// `most_states` states.
bool is_sequentially_consistent(const History& history);
bool has_consistent_prefix(const History& history);

/// Like the two functions above, but these answer `undecided` after `most` states instead of
/// throwing.
Verdict decide_sequentially_consistent(const History& history, std::size_t most);
Verdict decide_consistent_prefix(const History& history, std::size_t most);

}  // namespace distributed::history
