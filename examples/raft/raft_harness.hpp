#pragma once
// The operations and properties with which the harness tests raft.hpp.

#include <distributed/simulation/harness.hpp>

#include "raft.hpp"

namespace raft_example {

inline Harness<Raft> raft_harness(Commits commits) {
  const auto make = [commits](Draw& draw) {
    return Raft{commits, draw.latency("latency", milliseconds(10)), draw.rng()};
  };
  Harness harness{make, {.clocks = ClockBounds{.max_drift = 0.1}, .needs_only_majority = true}};
  for (const NodeId client : {3U, 4U}) {
    harness.operation(
        phrase({"write at node ", client}),
        [=](Raft& raft, Draw& draw) { raft.write(client, draw.unique()); },
        [=](const Raft& raft) { return raft.memory(client).pending == 0; });
  }
  harness.always("a committed entry never changes",
                 [](const Raft& raft) { return raft.violation; });
  harness.sometimes("there are four leaders, and a commit", [](const Raft& raft) {
    return raft.elections >= 4 && !raft.committed.empty();
  });
  return harness;
}

}  // namespace raft_example
