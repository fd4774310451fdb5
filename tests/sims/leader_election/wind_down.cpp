#include "../wind_down.hpp"

#include "leader_election/model/model.hpp"

namespace leader_election_ending {

using SimModel = microsims::LeaderElection;

bool has_waiting_request(const SimModel& sim) {
  if (sim.by_hand() || !sim.is_raft()) return false;
  const auto& raft = sim.nodes().raft();
  for (microsims::NodeId node = 0; node < sim.nodes().size(); ++node) {
    for (const auto& entry : raft.log(node)) {
      if (entry.write != 0 && raft.fate(entry.write) == distributed::election::Raft::Fate::pending)
        return true;
    }
  }
  return false;
}

const play::WindDownOf<SimModel> ending{"leader-election",
                                        {.has_waiting_request = has_waiting_request}};

}  // namespace leader_election_ending
