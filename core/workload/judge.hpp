#pragma once
// Judges and measures a finished run by what its clients saw. run_workload does both.
//
//   judge(run);
//   run.figures = measure(run);
//
// The rules are Maelstrom's, and stricter about recovery and about a register's errors:
//
//   all         each kind of request succeeds at least once, where a malformed answer is no success,
//               and some node serves a request after the faults
//   echo        each request is answered with what was sent, unless it overlaps a fault
//   unique-ids  no two answers have the same id
//   broadcast   the last read to be called returns at least one message, and every message that
//               was acknowledged or read before
//   g-counter   each final read is the sum of the acknowledged adds plus any subset of the adds
//               whose outcome is unknown
//   lin-kv      the operations on each key are linearizable (history/compare_and_set.hpp), including
//               errors 20 (key does not exist) and 22 (precondition failed) and reads of null
//
// If several things are wrong, the verdict is the first of these: an error in the program, malformed
// answers, a wrong answer, a missed deadline, a missing answer.
//
// A lesser problem becomes a remark (Run::remarks): a malformed answer; a message that nobody
// broadcast, or that is missing from a final read other than the last; a history that is too hard to
// decide; a node that serves no request after the faults; and, in a run without faults, a request
// that is never answered (except in lin-kv, where the nodes may be electing a leader).
//
// Source: jepsen-io/maelstrom, src/maelstrom/{core,client}.clj and workload/; the checkers `stats`,
// `set-full` and `unique-ids` of jepsen-io/jepsen; the model `cas-register` of jepsen-io/knossos.

#include <cstddef>
#include <optional>

#include "run.hpp"

namespace distributed::workload {

/// Sets `run.verdict` and completes `run.remarks`. A run that ended early has its remarks cleared and
/// keeps its verdict, unless it hit a limit after a wrong answer. `overdue`, if set, is the index of
/// a final operation that missed the deadline of Scenario::must_replicate. This and the functions
/// below throw std::out_of_range if the run refers to an operation or a message that it lacks.
void judge(Run& run, std::optional<std::size_t> overdue = std::nullopt);

/// Whether the run hit a resource limit that a correct program could also hit in a large enough
/// run.
bool hit_limit(const Verdict& verdict);

/// The verdict for `run.operations[place]`: only_errors if it got an error, otherwise no_answer.
Verdict unserved(const Run& run, std::size_t place);

/// A copy of `run.figures` with the outcome counts, message ratios and latencies filled in.
Figures measure(const Run& run);

}  // namespace distributed::workload
