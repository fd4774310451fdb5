#pragma once
// Judges and measures a finished run by what its clients saw. run_workload does both.
//
//   judge(run);
//   run.figures = measure(run);
//
// A run passes if Maelstrom would call its history valid. A history that Maelstrom would call
// unknown does not pass. The rules, by workload:
//
//   all         each kind of request succeeds at least once; a malformed answer is no success
//   echo        each request is answered with what was sent
//   unique-ids  no two answers have the same id
//   broadcast   the last read to be called returns at least one message, and every message that
//               was acknowledged or read before
//   g-counter   each final read is the sum of the acknowledged adds plus any subset of the adds
//               whose outcome is unknown
//   lin-kv      the operations are linearizable (history/compare_and_set.hpp), leaving out failed
//               operations and reads of null
//
// Behavior that Maelstrom accepts but that is still wrong becomes a remark (Run::remarks): a
// malformed answer; a message that nobody broadcast, or that is missing from a final read other
// than the last; an error 20 (key does not exist), an error 22 (precondition failed) or a null that
// contradicts the register's state; a node that serves no request after the faults; and, in a run
// without faults, a request that is never answered (except in lin-kv, where the nodes may be
// electing a leader).
//
// Source: jepsen-io/maelstrom, src/maelstrom/{core,client}.clj and workload/; the checkers `stats`,
// `set-full` and `unique-ids` of jepsen-io/jepsen; the model `cas-register` of jepsen-io/knossos.

#include "run.hpp"

namespace distributed::workload {

/// Sets `run.verdict` and completes `run.remarks`. A run that ended early keeps its verdict and has
/// its remarks cleared.
void judge(Run& run);

/// The verdict for `run.operations[place]`: only_errors if it got an error, otherwise no_answer.
Verdict unserved(const Run& run, std::size_t place);

/// A copy of `run.figures` with the outcome counts, message ratios and latencies filled in.
Figures measure(const Run& run);

}  // namespace distributed::workload
