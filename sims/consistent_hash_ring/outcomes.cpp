// What the last change did to each node.

#include <cmath>

#include "consistent_hash_ring/model.hpp"

namespace microsims {

Pile ConsistentHashRing::pile_of(NodeId node) const {
  Pile pile{node};
  if (counts_background()) {
    pile.gained = std::max(0., background_gain(node));
    pile.lost = std::max(0., -background_gain(node));
    pile.kept = background_keys()[node] - pile.gained;
    return pile;
  }
  std::vector<std::size_t> gained, copies;
  for (std::size_t i = 0; i < keys_.size(); ++i) {
    const Key& key = keys_[i];
    const bool has_landed = key.migrates() && !is_moving(key);
    if (has_landed) pile.change += (key.owner == node) - (key.from == node);
    if (holder(key) == node) {
      (has_landed ? gained : pile.keys).push_back(i);
    } else if (replicas() > 1 && key.owner != node) {
      const auto holders = replicas_of(key);
      if (std::count(holders.begin(), holders.end(), node) > 0) copies.push_back(i);
    }
  }
  pile.kept = static_cast<double>(pile.keys.size());
  pile.gained = static_cast<double>(gained.size());
  pile.copies = static_cast<double>(copies.size());
  pile.keys.insert(pile.keys.end(), gained.begin(), gained.end());
  pile.keys.insert(pile.keys.end(), copies.begin(), copies.end());
  // A node that gives up a key may keep a replica of it.
  pile.lost = replicas() > 1 ? 0 : std::max(0, -pile.change);
  return pile;
}

std::vector<Pile> ConsistentHashRing::piles() const {
  std::vector<Pile> piles;
  for (NodeId node = 1; node <= max_nodes; ++node) {
    if (nodes().contains(node) || node == change_.node) piles.push_back(pile_of(node));
  }
  return piles;
}

std::vector<Pile> ConsistentHashRing::piles_on(const Ring& planned, NodeId placed) {
  std::vector<Pile> piles;
  const distributed::Balance balance = distributed::key_balance(planned, key_names());
  for (const distributed::Share& each : balance.shares)
    piles.push_back({.node = each.node, .kept = std::round(each.share * max_keys)});
  Pile& own = piles[planned.nodes().index(placed)];
  std::swap(own.kept, own.gained);
  const NodeId neighbor = planned.next(planned.points_of(placed)[0] + 1).owner;
  piles[planned.nodes().index(neighbor)].lost = own.gained;
  return piles;
}

distributed::NodeId ConsistentHashRing::busiest() const {
  const std::vector<double>& loads = background_keys();
  return static_cast<NodeId>(std::max_element(loads.begin(), loads.end()) - loads.begin());
}

bool ConsistentHashRing::awaits_new_node() const {
  return has_moved_slider() && vnodes_ == 1 && compares_evenness() &&
         keys_.size() <= max_named_keys && nodes().size() < default_max_nodes;
}

std::optional<ConsistentHashRing::Relief> ConsistentHashRing::relief() const {
  if (!counts_background() || change_.kind == Kind::left) return std::nullopt;
  const auto arc = handover();
  if (!arc || !placements_.has(change_.node)) return std::nullopt;
  const std::vector<double>& loads = background_keys();
  const double taken = loads[change_.node];
  const double had = loads[arc->from] + taken;
  // Half of a very long arc can still be the longest, so a roughly even split always counts.
  auto verdict = Relief::Verdict::relieved;
  if (loads[busiest()] > had) verdict = Relief::Verdict::wrong_arc;
  if (busiest() == arc->from && taken < had / 3) verdict = Relief::Verdict::too_little;
  if (busiest() == change_.node && taken > 2 * had / 3) verdict = Relief::Verdict::too_much;
  return Relief{verdict, arc->from, had, taken};
}

double ConsistentHashRing::background_keys_with(int vnodes, NodeId node) const {
  return std::round(spread_with(vnodes).shares[nodes().index(node)].share * max_keys);
}

bool ConsistentHashRing::compares_evenness() const {
  return change_.kind == Kind::vnodes && counts_background() && bound() == 0;
}

distributed::NodeId ConsistentHashRing::fullest() const {
  NodeId fullest = nodes().begin()->id;
  for (const Node& node : nodes()) {
    if (stored_at(node.id) > stored_at(fullest)) fullest = node.id;
  }
  return fullest;
}

bool ConsistentHashRing::is_overloaded(NodeId node, int limit) const {
  return limit > 0 && !is_migrating() && !counts_background() && stored_at(node) > limit;
}

std::optional<ConsistentHashRing::Handover> ConsistentHashRing::handover() const {
  if (vnodes_ > 1 || bound() > 0 || change_.node == 0) return std::nullopt;
  const bool has_left = change_.kind == Kind::left;
  const Ring& ring = has_left ? compared_.before : ring_;
  const auto points = ring.table().points();
  const Point end = ring.points_of(change_.node)[0];
  const auto place = std::find(points.begin(), points.end(), end);
  const NodeId neighbor = ring.next(end + 1).owner;
  return Handover{.start = place == points.begin() ? points.back() : place[-1],
                  .end = end,
                  .from = has_left ? change_.node : neighbor,
                  .to = has_left ? neighbor : change_.node};
}

std::size_t ConsistentHashRing::moved_by(const Ring& other) const {
  std::size_t moved = 0;
  for (const Key& key : keys_) moved += other.next(key.point).owner != key.owner;
  return moved;
}

}  // namespace microsims
