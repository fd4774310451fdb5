#pragma once
// Runs a program through an explicit schedule, and judges it more strictly than run_workload does.
//
//   const Run run = run_scenario(program, {.settings = {.workload = Workload::lin_kv},
//                                          .schedule = *parse_schedule(text)});
//
// docs/judge.md has the rules. Shared URLs store scenarios, so a scenario must keep giving the same
// run.

#include "schedule.hpp"

namespace distributed::workload {

struct Scenario {
  /// `schedule` overrides the operations, faults, duration, delay and jitter of these settings.
  /// Requests that don't belong to the workload are ignored, as are requests and faults that name a
  /// nonexistent node.
  Settings settings{};
  Schedule schedule{};
  /// If true, a lin-kv run fails unless some node serves a read within Settings::recovery after the
  /// schedule ends and any delayed messages have arrived.
  bool must_recover = false;
  std::uint32_t rules = 2;  ///< the version of the rules in docs/judge.md: 2 or 3

  /// Whether the nodes must replicate the data themselves. If so, the lin-kv and seq-kv services
  /// are off, a minority of the nodes may stay crashed, and the cluster must serve a write as well
  /// as a read to count as recovered.
  bool must_replicate() const { return must_recover && rules >= 3; }
  bool operator==(const Scenario&) const = default;
};

Run run_scenario(Program& program, const Scenario& scenario);

class Adversary {
 public:
  virtual ~Adversary() = default;
  /// Called for each message as it is sent. It may add future requests and faults to the schedule,
  /// and may end a fault earlier, as long as the new end is still in the future.
  virtual void watch(const Message& message, Schedule& schedule) = 0;
};

/// Lets the nemesis change the schedule as it watches the run. Afterward, the scenario gives the
/// same run without the nemesis.
Run run_scenario(Program& program, Scenario& scenario, Adversary& nemesis);

/// Roughly what the run cost, in units of one call of the program with a small message. Unlike
/// time, it is the same on every machine.
std::uint64_t effort_of(const Run& run);

/// Whether the run hit a resource limit that a correct program could also hit in a large enough
/// run.
bool hit_limit(const Verdict& verdict);

}  // namespace distributed::workload
