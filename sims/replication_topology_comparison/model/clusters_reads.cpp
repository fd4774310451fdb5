// The read test's clients. Two users take turns, and each read goes to whichever nodes may serve it.

#include <algorithm>

#include "replication_topology_comparison/model/clusters.hpp"

namespace microsims {

using distributed::simulation::milliseconds;

void Clusters::start_reads(Topology topology) {
  constexpr Time interval = milliseconds(8);
  for (int i = 0; i < reads; ++i)
    load_of(topology).requests.push_back({.due = now() + i * interval});
  send_due_reads(topology);
}

// Empty if no node can serve the read now.
std::vector<NodeId> Clusters::take_readers(Topology topology, std::size_t user) {
  if (topology != Topology::leaderless && !rules_.allows_stale_reads) {
    if (!has_live_leader(topology)) return {};
    if (topology == Topology::single_leader) return {single_.leader()};
    return {leaders[up(leaders[user]) ? user : 1 - user]};
  }
  const std::size_t count = rules_.allows_stale_reads ? 1 : rules_.r;
  if (single_.live() < count) return {};
  std::vector<NodeId> readers;
  for (NodeId& next = load_of(topology).next_node; readers.size() < count;
       next = (next + 1) % World::nodes) {
    if (up(next)) readers.push_back(next);
  }
  return readers;
}

void Clusters::send_due_reads(Topology topology) {
  std::vector<ReadRequest>& requests = load_of(topology).requests;
  for (std::size_t i = 0; i < requests.size(); ++i) {
    ReadRequest& request = requests[i];
    if (request.number > 0 || request.due > now()) continue;
    const std::vector<NodeId> asked = take_readers(topology, i % 2);
    if (asked.empty()) continue;
    if (topology == Topology::single_leader) request.number = single_.read(asked[0]);
    if (topology == Topology::multi_leader) request.number = multi_.read(asked[0]);
    if (topology == Topology::leaderless)
      request.number = leaderless_.read({.quorum = asked.size(), .targets = asked});
  }
}

Time Clusters::next_read(Topology topology) const {
  Time next = distributed::simulation::never;
  for (const ReadRequest& request : load_of(topology).requests) {
    if (request.due > now()) next = std::min(next, request.due);
  }
  return next;
}

bool Clusters::are_reads_answered(Topology topology) const {
  for (const ReadRequest& request : load_of(topology).requests) {
    if (request.number == 0) return false;
    const std::size_t read = request.number - 1;
    if (topology == Topology::single_leader &&
        single_.reads()[read].latency() == distributed::simulation::never)
      return false;
    if (topology == Topology::multi_leader &&
        multi_.reads()[read].latency() == distributed::simulation::never)
      return false;
    if (topology == Topology::leaderless && !leaderless_.reads()[read].done()) return false;
  }
  return true;
}

}  // namespace microsims
