#pragma once
// The checker for version 3 of the rules, which docs/judge.md describes. If several things are
// wrong with a run, the verdict names the most informative one, in this order of priority:
//
//   an error in the program ► malformed answers ► a wrong answer ► no recovery ► a missing answer
//
// A run that hit a resource limit is still checked for wrong answers up to that point.

#include <cstddef>
#include <optional>

#include "../../workload/run.hpp"

namespace distributed::workload {

/// Sets the run's verdict and completes its remarks. `unrecovered`, if set, is the index of a final
/// operation that shows that the cluster didn't recover in time.
void check_run(Run& run, std::optional<std::size_t> unrecovered);

}  // namespace distributed::workload
