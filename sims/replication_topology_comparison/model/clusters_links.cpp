// The links between nodes, which are closed while copies are held or the cable is cut.

#include "replication_topology_comparison/model/clusters.hpp"

namespace microsims {

bool Clusters::is_across_cut(NodeId a, NodeId b) const {
  return is_cable_cut_ && World::is_in_region_b(a) != World::is_in_region_b(b);
}

bool Clusters::copies_to(Topology topology, NodeId from, NodeId to) const {
  if (from == to || of(topology).role(from) != distributed::replication::Role::leader) return false;
  // A leader that waits for copies sends them to every node itself.
  if (topology == Topology::multi_leader && copies_needed(topology) > 1 &&
      !multi_.takers().empty() && from == multi_.takers().back())
    return true;
  return topology == Topology::single_leader || multi_.leader_of(to) == from ||
         multi_.leader_of(to) == to;
}

std::optional<std::size_t> Clusters::whose_copy(Topology topology, NodeId from, NodeId to,
                                                bool of_both) const {
  std::optional<std::size_t> whose;
  for (const std::size_t number : recent_writes(topology, of_both)) {
    const auto& write = of(topology).writes()[number - 1];
    const bool is_sent = write.had(to) || (can_reach(from, to) && !rules_.holds_copies);
    if (is_sent && write.had_at[from] < write.had_at[to])
      whose = deposits(topology)[number - 1].client;
  }
  return whose;
}

void Clusters::set_link(Topology topology, NodeId a, NodeId b, bool is_open) {
  auto& network = of(topology).network();
  is_open && !is_across_cut(a, b) ? network.restore(a, b) : network.cut(a, b);
}

void Clusters::set_links(Topology topology, bool are_open) {
  for (const NodeId a : World::all) {
    for (NodeId b = 0; b < a; ++b) set_link(topology, a, b, are_open);
  }
}

void Clusters::resume_replication(Topology topology) {
  is_delivering_[static_cast<std::size_t>(topology)] = rules_.holds_copies;
  of(topology).advance_to(now());  // handles the restored links
}

void Clusters::close_idle_links() {
  for (const Topology topology : all_topologies) {
    bool& is_delivering = is_delivering_[static_cast<std::size_t>(topology)];
    if (!is_delivering || !of(topology).settled()) continue;
    is_delivering = false;
    set_links(topology, false);
  }
}

std::optional<NodeId> Clusters::copy_waits_at(Topology topology, NodeId node) const {
  using distributed::Order;
  if (!rules_.holds_copies || topology == Topology::leaderless) return std::nullopt;
  NodeId source = single_.leader();
  bool is_behind = single_.log(node) != single_.log(source);
  if (topology == Topology::multi_leader) {
    source = multi_.leader_of(node);
    if (source == node) source = leaders[node == leaders[0]];
    const Order order = compare(multi_.clock(node), multi_.clock(source));
    is_behind = order == Order::before || order == Order::concurrent;
  }
  const bool is_held = !of(topology).network().connected(source, node);
  if (is_behind && is_held && can_reach(source, node)) return source;
  return std::nullopt;
}

bool Clusters::has_held_copies(Topology topology) const {
  if (!rules_.holds_copies) return false;
  for (const NodeId node : World::all) {
    if (copy_waits_at(topology, node)) return true;
    for (NodeId peer = 0; topology == Topology::leaderless && peer < node; ++peer) {
      const bool is_held =
          !leaderless_.network().connected(node, peer) && !is_across_cut(node, peer);
      if (is_held && up(node) && up(peer) && leaderless_.clock(node) != leaderless_.clock(peer))
        return true;
    }
  }
  return false;
}

void Clusters::deliver(Topology topology, NodeId node) {
  set_link(topology, *copy_waits_at(topology, node), node, true);
  resume_replication(topology);
}

// A node that comes back with a write that a failover has discarded must not look as if it had saved it.
// So it follows the new leader at once, even while other copies are held.
void Clusters::rejoin(NodeId node) {
  const auto is_discarded = [this](const auto& entry) {
    return single_.writes()[entry.write - 1].lost;
  };
  if (std::any_of(single_.log(node).begin(), single_.log(node).end(), is_discarded) &&
      copy_waits_at(Topology::single_leader, node))
    deliver(Topology::single_leader, node);
}

void Clusters::sync(Topology topology) {
  set_links(topology, true);
  resume_replication(topology);
}

void Clusters::set_cable_cut(bool is_cut) {
  is_cable_cut_ = is_cut;
  for (const Topology topology : all_topologies) {
    set_links(topology, !rules_.holds_copies);
    if (!is_cut && !rules_.holds_copies) resume_replication(topology);
  }
  close_idle_links();
}

}  // namespace microsims
