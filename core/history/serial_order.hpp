#pragma once
// Searches for one order of operations in which every read sees the last write before it. Several
// levels of consistency demand such an order; they differ in what the order must preserve:
//
//   // Is register 0 linearizable? Undecided after 1000 states.
//   seek_order(history, lines_of(history, 0), true, order, 1000);
//
//   level                real time     a read's place among the operations of its client
//   linearizable         yes           yes
//   bounded staleness    yes           no: each read may be stale by up to the bound
//   sequential           no            yes
//   consistent prefix    no            no
//
// This header states those demands for the search in search.hpp.

#include "operation.hpp"
#include "verdict.hpp"

namespace distributed::history {

/// Lists of operation indexes. The order within each list must be preserved. No list is empty.
using Lines = std::vector<std::vector<std::size_t>>;

constexpr std::uint32_t every_key = 0xffffffff;

/// One list per client, with its operations on register `key`. With `wander`, reads need not keep
/// their place in their client's order, so each read (or multi-register read) gets its own list.
/// Unanswered reads are omitted, and so are unanswered writes of a value that nobody read.
Lines lines_of(const History& history, std::uint32_t key = every_key, bool wander = false);

/// Searches for an order of the operations in `lines` in which every read sees the last write
/// before it. If there is one, appends it to `order`. Unanswered operations may be omitted. If
/// `timed` is set, an operation that ended before another began must come first. Answers
/// `undecided` after `most` states. Throws std::out_of_range for an index that the history lacks.
Verdict seek_order(const History& history, const Lines& lines, bool timed,
                   std::vector<std::size_t>& order, std::size_t most = most_states);

}  // namespace distributed::history
