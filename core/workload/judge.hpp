#pragma once
// Judges and measures a finished run by what its clients saw. run_workload does both.
//
//   run.verdict = judge(run);
//   run.figures = measure(run);
//
//   echo        each answer has what was sent
//   unique-ids  no two answers have the same id
//   broadcast   each final read has every message that was confirmed, or read anywhere
//   g-counter   each final read is the sum of the confirmed adds and of any of the unknown ones
//   lin-kv      the operations are linearizable (history/compare_and_set.hpp)
//
// These are Maelstrom's rules. This judge is stricter in four ways. A read must not have a message
// that nobody broadcast. A cas that is refused with error 20 or 22 must be right about the value.
// Each node must answer after the faults. And in a run without faults each request must be answered
// at some time, except by the register, which may be choosing a leader.
//
// Source: jepsen-io/maelstrom, src/maelstrom/workload/; for stable latencies, Jepsen's `set-full`.

#include "run.hpp"

namespace distributed::workload {

/// A verdict that ended the run early stays, unless it is only about missing answers and the
/// answers that came are wrong.
Verdict judge(const Run& run);

/// The run's figures, completed by those that follow from its operations.
Figures measure(const Run& run);

}  // namespace distributed::workload
