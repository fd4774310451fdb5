#include "keys.hpp"
#include "narrated.hpp"
#include "promises.hpp"
#include "replication_topology_comparison/model/model.hpp"
#include "replication_topology_comparison/texts.hpp"

using namespace microsims;

namespace play {
namespace {

// Idle replicas agree when all are up, the status is true, and a leader that waits for a majority never
// loses an acknowledged write.
std::string broken(const ReplicationTopologyComparison& sim) {
  for (const Topology topology :
       {Topology::single_leader, Topology::multi_leader, Topology::leaderless}) {
    const auto& cluster = sim.clusters().of(topology);
    const Ledger ledger = sim.ledger(topology);
    bool agree = true;
    for (NodeId node = 1; node < cluster.size(); ++node) {
      agree &= ledger.balance(node) == ledger.balance(0);
    }
    const bool is_apart = sim.clusters().has_held_copies(topology) || sim.clusters().is_cable_cut();
    if (!agree && !is_apart && cluster.settled() && cluster.live() == cluster.size()) {
      return "the replicas never converge";
    }
  }
  namespace key = replication_topology_comparison_texts;
  const std::string news = play::narrated(sim).status_line().news;
  const auto& single = sim.clusters().single();
  for (const NodeId node : World::all) {
    const bool has_last_write = single.up(node) && single.version(node) == single.writes().size();
    if (has_last_write && says(news, key::lost_for_good))
      return "a live node has the write that is said to be lost";
  }
  if (sim.rules().replication < Replication::majority) return {};
  for (const auto& write : sim.clusters().single().writes()) {
    if (write.confirmed && write.lost) return "a write that a majority had is lost";
  }
  return {};
}

const Promises<ReplicationTopologyComparison> replication_topology_comparison_promises{broken};

}  // namespace
}  // namespace play
