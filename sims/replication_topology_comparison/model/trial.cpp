#include "replication_topology_comparison/model/trial.hpp"

#include <algorithm>

#include "replication_topology_comparison/model/ledger.hpp"

namespace microsims {
namespace {

using distributed::replication::ConflictPolicy;
using distributed::replication::WriteRecord;
using distributed::simulation::never;

TrialResult::Ending ending_without_answer(const Clusters& clusters, Topology topology) {
  if (clusters.moving(topology)) return TrialResult::pending;
  const bool lacks_leader = topology != Topology::leaderless && !clusters.has_live_leader(topology);
  return lacks_leader ? TrialResult::no_leader : TrialResult::too_few_nodes;
}

TrialResult::Ending ending_of_writes(TrialKind trial, const Clusters& clusters, Topology topology) {
  for (const WriteRecord& write : clusters.of(topology).writes()) {
    if (write.acknowledged_at == never) return ending_without_answer(clusters, topology);
  }
  if (is_timed(trial)) return TrialResult::answered;
  if (clusters.moving(topology)) return TrialResult::pending;
  if (Ledger{clusters, topology}.total(DepositFate::lost) > 0) return TrialResult::overwritten;
  if (clusters.conflicts(topology).empty()) return TrialResult::ordered;
  return clusters.rules().policy == ConflictPolicy::crdt ? TrialResult::merged
                                                         : TrialResult::two_versions;
}

TrialResult result_of(TrialKind trial, const Clusters& clusters, Topology topology) {
  TrialResult result;
  result.has_waited_for_failover =
      topology == Topology::single_leader && clusters.has_waited_for_failover();
  if (trial == TrialKind::reads) {
    for (const NodeId node : World::all)
      result.busiest = std::max(result.busiest, clusters.reads_served(topology, node));
    result.ending = clusters.are_reads_answered(topology)
                        ? TrialResult::answered
                        : ending_without_answer(clusters, topology);
    return result;
  }
  result.ending = ending_of_writes(trial, clusters, topology);
  if (!is_timed(trial)) return result;
  const std::vector<WriteRecord>& writes = clusters.of(topology).writes();
  result.wait = clusters.now() - writes.back().sent_at;
  if (writes.front().acknowledged_at == never) return result;
  result.latency = writes.front().latency();
  if (result.is_answered()) result.wait = result.latency;
  return result;
}

// "Low" promises that nothing is faster, and "Medium" that Single-Leader is. Two leaders that don't wait
// for each other can be slower only by their distance, which says nothing about the design.
bool contradicts_latency_rating(const Rules& rules, const TrialResults& results,
                                Topology topology) {
  const auto wait_in = [&](Topology each) {
    return results[static_cast<std::size_t>(each)].latency;
  };
  const Time single = wait_in(Topology::single_leader);
  const bool is_single_beaten =
      wait_in(Topology::multi_leader) < single || wait_in(Topology::leaderless) < single;
  if (topology == Topology::single_leader) return is_single_beaten;
  if (is_single_beaten) return false;
  if (topology == Topology::multi_leader && !rules.leaders_wait) return true;
  return wait_in(topology) == single;
}

bool contradicts_rating(TrialKind trial, const Rules& rules, const TrialResults& results,
                        Topology topology) {
  const TrialResult& result = results[static_cast<std::size_t>(topology)];
  const bool is_single = topology == Topology::single_leader;
  switch (trial) {
    case TrialKind::latency:
      return contradicts_latency_rating(rules, results, topology);
    case TrialKind::reads:
      // "High" promises that nodes share the reads. Two leaders in turn aren't sharing them.
      return !result.has_waited_for_failover && (result.busiest < Clusters::reads) == is_single;
    case TrialKind::conflicts:
      if (topology == Topology::multi_leader) return result.ending == TrialResult::ordered;
      // Either way, the conflict policy decided, and not the quorum.
      return result.ending == TrialResult::overwritten || result.ending == TrialResult::merged;
    case TrialKind::geography:
      break;
  }
  // "Excellent" promises a wait that is shorter than a round trip across the ocean.
  return result.has_crossed_ocean() != is_single;
}

}  // namespace

void send_requests(TrialKind trial, Clusters& clusters) {
  for (const Topology topology : all_topologies) {
    if (trial == TrialKind::reads) clusters.start_reads(topology);
    if (trial == TrialKind::conflicts) clusters.write_concurrently(topology);
    if (is_timed(trial)) clusters.write_nearby(topology, trial == TrialKind::geography);
  }
}

bool are_decided(const TrialResults& results) {
  return std::none_of(results.begin(), results.end(),
                      [](const TrialResult& each) { return each.ending == TrialResult::pending; });
}

TrialResults results_of(TrialKind trial, const Clusters& clusters) {
  TrialResults results;
  for (const Topology topology : all_topologies)
    results[static_cast<std::size_t>(topology)] = result_of(trial, clusters, topology);
  // The ratings compare three answers.
  for (const TrialResult& each : results) {
    if (!each.is_answered()) return results;
  }
  for (const Topology topology : all_topologies) {
    results[static_cast<std::size_t>(topology)].contradicts_rating =
        contradicts_rating(trial, clusters.rules(), results, topology);
  }
  return results;
}

}  // namespace microsims
