#include "../wind_down.hpp"

#include "two_phase_commit/model.hpp"

namespace two_phase_commit_ending {

using SimModel = microsims::two_phase_commit_sim::TwoPhaseCommit;

bool has_waiting_request(const SimModel& sim) {
  for (microsims::NodeId shard = 1; shard < sim.size(); ++shard) {
    if (sim.is_locked(shard)) return true;
  }
  return !sim.node(microsims::two_phase_commit_sim::coordinator).awaited.empty();
}

const play::WindDownOf<SimModel> ending{
    "two-phase-commit",
    {.has_waiting_request = has_waiting_request, .learner_moves = {"deliver-", "time-out"}}};

}  // namespace two_phase_commit_ending
