#include "replication_topology_comparison/model/latency.hpp"

#include "order/stable_sort.hpp"

namespace microsims {

double mean_write_latency(const World& world, const Rules& rules, Topology topology) {
  if (topology != Topology::leaderless) {
    return Clusters{world, rules, {}}.expected(topology).latency_ms.value_or(0);
  }
  double total = 0, sets = 0;
  for (unsigned set = 0; set < 1u << World::nodes; ++set) {
    std::vector<Time> round_trips;
    for (const NodeId node : World::all) {
      if (set & (1u << node)) round_trips.push_back(2 * world.from_client(node));
    }
    if (round_trips.size() != (rules.write_to_all ? World::nodes : rules.w)) continue;
    distributed::stable_sort(round_trips);
    total += distributed::simulation::to_milliseconds(round_trips[rules.w - 1]);
    ++sets;
  }
  return total / sets;
}

}  // namespace microsims
