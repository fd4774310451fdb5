#include "../wind_down.hpp"

#include "replication_topology_comparison/model/model.hpp"

namespace replication_topology_comparison_ending {

using SimModel = microsims::ReplicationTopologyComparison;
using microsims::DepositFate;

bool has_waiting_request(const SimModel& sim) {
  for (const microsims::Topology topology : microsims::all_topologies) {
    if (!sim.clusters().are_reads_answered(topology)) return true;
    const microsims::Ledger ledger = sim.ledger(topology);
    if (ledger.total(DepositFate::in_flight) > 0 || ledger.total(DepositFate::stranded) > 0)
      return true;
  }
  return false;
}

const play::WindDownOf<SimModel> ending{
    "replication-topology-comparison",
    {.has_waiting_request = has_waiting_request, .learner_moves = {"deliver-", "sync"}}};

}  // namespace replication_topology_comparison_ending
