#pragma once
// Whether a history of registers is linearizable: each operation seems to take effect at one
// instant between its call and its answer.
//
//   linearization(history);                        // a possible order of the effects, or none
//   is_linearizable(history);
//   contradiction(history, is_linearizable);       // a minimal set of operations that breaks it
//   has_bounded_staleness(history, 1000);          // reads may be 1000 units of time old
//   decide_linearizable(history, 100'000);         // yes, no, or undecided after 100,000 states
//
// Locality: a history is linearizable if and only if the history of each register is, so each
// register is checked by itself. This requires timestamps that show the order of each client's
// operations. If a client called an operation on another register at the instant of its last
// answer, or read several registers at once, all registers are checked together. Either way, the
// check searches for an order (search.hpp). For objects other than registers, see checker.hpp.
//
// Sources: M. P. Herlihy and J. M. Wing, "Linearizability: A Correctness Condition for Concurrent
// Objects", ACM TOPLAS 12(3), 1990; W. Golab, X. Li and M. A. Shah, "Analyzing Consistency
// Properties for Fun and Profit", PODC 2011, for staleness.

#include <optional>

#include "operation.hpp"
#include "verdict.hpp"

namespace distributed::history {

/// The indexes of the operations in an order in which they could have taken effect, or none if
/// there is no such order. Unanswered operations may be omitted. If registers were checked
/// separately, the result is grouped by register. Throws as check_history() does. This function,
/// is_linearizable() and has_bounded_staleness() also throw Undecided if they are
/// undecided after `most_states` states.
std::optional<std::vector<std::size_t>> linearization(const History& history);

bool is_linearizable(const History& history);

/// Whether every read returns a value that the register had during the read, or at most `staleness`
/// before it, in the unit of the history's times: the history would be linearizable if each read
/// had begun `staleness` earlier.
bool has_bounded_staleness(const History& history, std::int64_t staleness);

/// Like is_linearizable() and has_bounded_staleness(), but these answer `undecided` after `most`
/// states instead of throwing.
Verdict decide_linearizable(const History& history, std::size_t most);
Verdict decide_bounded_staleness(const History& history, std::int64_t staleness, std::size_t most);

}  // namespace distributed::history
