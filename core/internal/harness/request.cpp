#include "request.hpp"

namespace distributed::simulation {

Activity activity_of(TestedCluster& cluster) {
  Activity activity{cluster.recorded_calls(), cluster.probe()};
  if (const Network* network = cluster.network()) {
    activity.faults = network->cuts();
    for (NodeId node = 0; node < network->size(); ++node) activity.faults += network->crashes(node);
  }
  if (const Network* nodes = cluster.nodes()) {
    for (NodeId node = 0; node < nodes->size(); ++node) activity.faults += nodes->paused(node);
  }
  return activity;
}

Request::Evidence Request::evidence(const ProtocolTest& test) const {
  // Repeating "write and crash the leader" would end the calm in which a request has to succeed.
  if (has_injected_fault()) return Evidence::none;
  if (test.operations[step.which].succeeded) return Evidence::property;
  if (after.calls > before.calls) return Evidence::recorder;
  if (after.probe.requests > before.probe.requests) return Evidence::reply;
  return Evidence::none;
}

bool Request::has_succeeded(const ProtocolTest& test, TestedCluster& cluster) const {
  switch (evidence(test)) {
    case Evidence::property:
      return test.operations[step.which].succeeded(cluster).holds;
    case Evidence::recorder:
      for (std::size_t call = before.calls; call < after.calls; ++call) {
        if (!cluster.is_answered(call)) return false;
      }
      return true;
    case Evidence::reply:
      for (NodeId node = 0; node < before.probe.counts.size(); ++node) {
        // If a server acted last, there is no telling which client has asked.
        if (client() >= cluster.servers() && client() != node) continue;
        if (cluster.probe().counts[node].replies > before.probe.counts[node].replies) return true;
      }
      break;
    case Evidence::none:
      break;
  }
  return false;
}

}  // namespace distributed::simulation
