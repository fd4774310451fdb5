#pragma once
// Two small programs for each workload: a correct one, and one that a beginner might write.
//
//   const auto program = naive_program(Workload::unique_ids);
//   const Run run = run_workload(*program, {.workload = Workload::unique_ids, .restart = true});

#include <memory>

#include "run.hpp"

namespace distributed::workload {

/// The beginner's program. For echo, it is correct. For unique-ids, it counts in memory, so it
/// repeats ids after a restart. For broadcast, it sends each message once, so any kind of fault can
/// lose one. For g-counter, it sends its total, so it loses an update if two nodes add at once. For
/// lin-kv, it replicates writes asynchronously and reads locally, so reads can be stale.
std::unique_ptr<Program> naive_program(Workload workload);

/// The correct program. It passes under every combination of faults.
std::unique_ptr<Program> right_program(Workload workload);

}  // namespace distributed::workload
