// What the model works out only on demand: the sample of 10,000 keys, previews of a move, and comparisons.

#include <algorithm>
#include <cmath>

#include "consistent_hash_ring/model/model.hpp"
#include "partition/migration.hpp"

namespace microsims::ring_sim {

namespace {

double sample_keys_in(const distributed::Share& share) {
  return std::round(share.share * max_keys);
}

Relief relief_in(const Sample& sample, const Change& change) {
  const double taken = sample.keys[change.node];
  const double had = sample.keys[change.neighbor] + taken;
  // Half of a very long arc can still be the longest, so a roughly even split always counts.
  auto verdict = Relief::Verdict::relieved;
  if (sample.most > had) verdict = Relief::Verdict::wrong_arc;
  if (sample.busiest == change.neighbor && taken < had / 3) verdict = Relief::Verdict::too_little;
  if (sample.busiest == change.node && taken > 2 * had / 3) verdict = Relief::Verdict::too_much;
  return {verdict, had, taken};
}

}  // namespace

const Sample& ConsistentHashRing::sample() const {
  if (!sample_) sample_ = measure_sample();
  return *sample_;
}

Sample ConsistentHashRing::measure_sample() const {
  const Change& change = outcome_.change;
  Sample sample;
  sample.keys.resize(max_nodes + 1);
  for (const Key& key : placed_keys(max_keys)) ++sample.keys[key.owner];
  const auto most = std::max_element(sample.keys.begin(), sample.keys.end());
  sample.busiest = static_cast<NodeId>(most - sample.keys.begin());
  sample.most = *most;
  sample.peak_load = sample.most * static_cast<double>(nodes().size()) / max_keys;
  if (change.is_by_hand && change.handover) sample.relief = relief_in(sample, change);
  sample.gains = sample_gains(sample);

  const bool has_split =
      change.kind == Kind::vnodes && settings_.vnodes > 1 && !settings_.has_limit();
  for (const Pile& shown : outcome_.piles) {
    Pile pile{shown.node};
    pile.gained = std::max(0., sample.gains[pile.node]);
    pile.lost = std::max(0., -sample.gains[pile.node]);
    pile.kept = sample.keys[pile.node] - pile.gained;
    if (has_split)
      pile.without_vnodes = sample_keys_in(spread_with(1).shares[nodes().index(pile.node)]);
    sample.most_without_vnodes = std::max(sample.most_without_vnodes, pile.without_vnodes);
    sample.piles.push_back(pile);
  }
  return sample;
}

std::vector<double> ConsistentHashRing::sample_gains(const Sample& sample) const {
  const Change& change = outcome_.change;
  std::vector<double> gains(sample.keys.size());
  if (sample.relief) {
    gains[change.node] = sample.relief->taken;
    gains[change.neighbor] = -sample.relief->taken;
  } else if (change.is_membership() && !settings_.has_limit()) {
    gains = sample.keys;
    const distributed::Balance before = key_balance(compared_.before, key_names());
    for (const distributed::Share& had : before.shares) gains[had.node] -= sample_keys_in(had);
  }
  return gains;
}

double ConsistentHashRing::share_of_ring(NodeId node) const {
  if (!nodes().contains(node)) return 0;
  return distributed::arc_balance(ring_).shares[nodes().index(node)].share;
}

distributed::Ring ConsistentHashRing::ring_with(NodeId node, unsigned token, int degrees) const {
  Placements placements = placements_;
  distributed::Nodes members = nodes();
  if (!members.contains(node)) {
    members.add({.id = node, .name = names_[node]});
    placements.degrees[node - 1] = {};
  }
  placements.degrees[node - 1][token] = degrees;
  return placements.ring_of(members, settings_.vnodes);
}

std::size_t ConsistentHashRing::moved_by(const Ring& other) const {
  std::size_t moved = 0;
  for (const Key& key : outcome_.keys) moved += other.next(key.point).owner != key.owner;
  return moved;
}

std::vector<Pile> ConsistentHashRing::piles_on(const Ring& planned, NodeId placed) {
  std::vector<Pile> piles;
  const distributed::Balance balance = distributed::key_balance(planned, key_names());
  for (const distributed::Share& each : balance.shares)
    piles.push_back({.node = each.node, .kept = sample_keys_in(each)});
  Pile& own = piles[planned.nodes().index(placed)];
  std::swap(own.kept, own.gained);
  piles[planned.nodes().index(arc_of(planned, placed).neighbor)].lost = own.gained;
  return piles;
}

std::vector<Owners> ConsistentHashRing::hash_mod_owners() const {
  const auto partitioner = [](const Ring& ring) {
    return distributed::HashModPartitioner{{ring.nodes().begin(), ring.nodes().end()}};
  };
  const auto before = partitioner(compared_.before);
  const auto after = partitioner(compared_.after);
  std::vector<Owners> owners;
  owners.reserve(outcome_.keys.size());
  for (const std::string& name : key_names(outcome_.keys.size())) {
    owners.push_back({before.owner(name), after.owner(name)});
  }
  return owners;
}

const std::vector<distributed::MethodMoves>& ConsistentHashRing::methods() const {
  if (!methods_.empty()) return methods_;
  methods_ = compare_methods(compared_, key_names());
  if (outcome_.has_changed_nodes && compared_.joined() && placements_.has(compared_.node.id)) {
    // That comparison puts the new node at its hash.
    methods_[0].moved = migration(compared_.before, compared_.after, key_names()).moves.size();
    methods_[0].max_over_mean = key_balance(compared_.after, key_names()).max_over_mean();
  }
  return methods_;
}

const distributed::Balance& ConsistentHashRing::spread_with(int vnodes) const {
  spreads_.resize(max_vnodes + 1);
  distributed::Balance& spread = spreads_[static_cast<std::size_t>(vnodes)];
  if (spread.shares.empty()) spread = distributed::key_balance(ring_with(vnodes), key_names());
  return spread;
}

double ConsistentHashRing::expected_variation() const {
  return distributed::expected_ring_variation(static_cast<std::uint32_t>(nodes().size()),
                                              static_cast<std::uint32_t>(settings_.vnodes));
}

}  // namespace microsims::ring_sim
