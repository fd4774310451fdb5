#include <cmath>

#include "keys.hpp"
#include "narrated.hpp"
#include "promises.hpp"
#include "read_replica_load/model/model.hpp"
#include "read_replica_load/texts.hpp"
#include "stage/text/text.hpp"

using namespace microsims;

namespace play {
namespace {

// Utilization stays within 100%, requests are counted consistently, measurements are close to their
// expected values, and an overload is never called fine.
std::string broken(const ReadReplicaLoad& sim) {
  const auto tally = sim.test().tally();
  for (std::uint32_t node = 0; node < static_cast<std::uint32_t>(sim.nodes()); ++node) {
    const double busy = sim.test().figures(node).busy();
    if (!(busy >= 0 && busy <= 1 + 1e-9)) return phrase({"a node is busy ", busy, " of its time"});
    const auto predicted = sim.predicted_busy(static_cast<int>(node));
    if (predicted && tally.answered() > 20'000 && std::abs(busy - *predicted) > 0.1) {
      return phrase({"node ", node, " is busy ", busy, " of its time, predicted ", *predicted});
    }
  }
  // Just after a change, late answers are to attempts that were counted before it.
  const auto wasted = sim.test().measured() > 0 ? tally.wasted : 0;
  if (tally.stale > tally.reads || wasted + tally.refused > tally.attempts + tally.timeouts) {
    return "requests are miscounted";
  }
  const auto metrics = sim.metrics();
  for (const Metric& metric : pick(metrics, {"throughput", "readThroughput"})) {
    if (tally.answered() > 20'000 && metric.expected &&
        std::abs(*metric.value - *metric.expected) > 0.2 * *metric.expected + 20) {
      return phrase({metric.label, ": ", *metric.value, ", predicted ", *metric.expected});
    }
  }
  const Metric &capacity = find_metric(metrics, "capacity"),
               &reads = find_metric(metrics, "readThroughput");
  const bool sure = says(capacity.label, read_replica_load_texts::capacity);
  // Writes that are still waiting in a replica's log have left their time to reads.
  double backlog = 0;
  for (std::uint32_t node = 1; node <= sim.options().replicas; ++node)
    backlog += sim.test().waiting(node).log;
  const double seconds = distributed::simulation::to_seconds(sim.test().measured());
  if (sure && tally.answered() > 20'000 &&
      *reads.value > 1.05 * *capacity.value + 50 + backlog / seconds) {
    return phrase({capacity.label, ": ", *capacity.value, ", but ", *reads.value, " were"});
  }
  const bool is_called_fine =
      says(narrated(sim).status_line().news, read_replica_load_texts::keeps_up);
  return is_called_fine && sim.troubled_by(ReadReplicaLoad::Trouble::refusing)
             ? "requests are failing"
             : "";
}

const Promises<ReadReplicaLoad> read_replica_load_promises{broken};

}  // namespace
}  // namespace play
