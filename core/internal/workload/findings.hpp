#pragma once
// Checks of a finished run that all versions of the rules share. Each version weighs the results in
// its own way: see workload/judge.hpp and checker.hpp.

#include <cstddef>
#include <cstdint>
#include <vector>

#include "../../workload/run.hpp"

namespace distributed::workload {

/// Whether the history of one lin-kv key is linearizable: ok, not_linearizable or undecided. With
/// `strict`, errors 20 (key does not exist) and 22 (precondition failed) and reads of null must
/// also be consistent with the register's state.
Verdict check_key(const Run& run, std::uint32_t key, bool strict);

/// Whether Maelstrom leaves the operation out of a register's history.
bool knossos_ignores(const Operation& operation);

/// A no_answer verdict for the first scheduled request that was never answered, not even late.
/// Returns ok for lin-kv, and for a run with any fault or any lost, delayed or duplicated message.
Verdict first_silence(const Run& run);

/// Checks that each kind of request in the run succeeded at least once, and that every echo
/// succeeded unless it is excused.
Verdict judge_successes(const Run& run);

/// The value for Verdict::restarts.
std::vector<std::size_t> restarts_during(const Run& run, const Verdict& verdict);

}  // namespace distributed::workload
