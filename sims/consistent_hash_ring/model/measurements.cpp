// What the model works out only on demand: the sample of 10,000 keys, previews of a move, and comparisons.

#include <algorithm>
#include <cmath>

#include "consistent_hash_ring/model/model.hpp"
#include "partition/migration.hpp"

namespace microsims::ring_sim {

const Sample& ConsistentHashRing::sample() const {
  if (!sample_) sample_ = measure_sample();
  return *sample_;
}

Sample ConsistentHashRing::measure_sample() const {
  constexpr int most_drawn_keys = 1500;
  const Change& change = outcome_.change;
  Sample sample;
  sample.keys.resize(max_nodes + 1);
  sample.gains.resize(max_nodes + 1);
  std::vector<Key> keys = placed_keys(ring_, bound_, hashed_keys());
  for (const Key& key : keys) sample.owners.push_back(static_cast<std::uint8_t>(key.owner));
  std::vector<std::uint8_t> earlier = change.kind == Kind::none ? sample.owners : earlier_owners_;
  if (earlier.empty()) {
    for (const Key& key : placed_keys(earlier_ring_, earlier_bound_, hashed_keys()))
      earlier.push_back(static_cast<std::uint8_t>(key.owner));
  }
  for (std::size_t i = 0; i < keys.size(); ++i) {
    ++sample.keys[keys[i].owner];
    keys[i].from = earlier[i];
    sample.moved += keys[i].owner != keys[i].from;
    if (!change.is_membership()) continue;
    ++sample.gains[keys[i].owner];
    --sample.gains[keys[i].from];
  }
  sample.drawn.assign(keys.begin(), keys.begin() + most_drawn_keys);
  const auto most = std::max_element(sample.keys.begin(), sample.keys.end());
  sample.busiest = static_cast<NodeId>(most - sample.keys.begin());
  sample.most = *most;
  sample.peak_load = sample.most * static_cast<double>(nodes().size()) / max_keys;

  for (const Pile& shown : outcome_.piles) {
    Pile pile{shown.node};
    pile.gained = std::max(0., sample.gains[pile.node]);
    pile.lost = std::max(0., -sample.gains[pile.node]);
    pile.kept = sample.keys[pile.node] - pile.gained;
    sample.piles.push_back(pile);
  }

  sample.has_outlines = change.kind == Kind::vnodes && settings_.vnodes >= vnodes_for_outlines &&
                        !settings_.has_limit();
  if (!sample.has_outlines) return sample;
  for (Pile& pile : sample.piles) {
    pile.outline = std::round(spread_with(1).shares[nodes().index(pile.node)].share * max_keys);
    sample.tallest_outline = std::max(sample.tallest_outline, pile.outline);
  }
  return sample;
}

const ConsistentHashRing& ConsistentHashRing::preview(NodeId node, unsigned token,
                                                      int degrees) const {
  const std::string move = phrase({placement_id(node, token), "=", degrees});
  if (preview_ && previewed_move_ == move) return *preview_;
  auto moved = std::make_shared<ConsistentHashRing>(*this);
  moved->place(node, token, degrees);
  moved->simulate(moved->outcome_.ends - moved->outcome_.clock);
  preview_ = std::move(moved);
  previewed_move_ = move;
  return *preview_;
}

std::vector<Owners> ConsistentHashRing::hash_mod_owners() const {
  const auto partitioner = [](const Ring& ring) {
    return distributed::HashModPartitioner{{ring.nodes().begin(), ring.nodes().end()}};
  };
  const auto before = partitioner(compared_.before);
  const auto after = partitioner(compared_.after);
  std::vector<Owners> owners;
  owners.reserve(outcome_.keys.size());
  for (const std::string& name : hashed_keys(outcome_.keys.size())) {
    owners.push_back({before.owner(name), after.owner(name)});
  }
  return owners;
}

const std::vector<distributed::MethodMoves>& ConsistentHashRing::methods() const {
  if (!methods_.empty()) return methods_;
  methods_ = compare_methods(compared_, hashed_keys());
  if (outcome_.has_changed_nodes && compared_.joined() && placements_.has(compared_.node.id)) {
    // That comparison puts the new node at its hash.
    methods_[0].moved = migration(compared_.before, compared_.after, hashed_keys()).moves.size();
    methods_[0].max_over_mean = key_balance(compared_.after, hashed_keys()).max_over_mean();
  }
  return methods_;
}

const distributed::Balance& ConsistentHashRing::spread_with(int vnodes) const {
  spreads_.resize(max_vnodes + 1);
  distributed::Balance& spread = spreads_[static_cast<std::size_t>(vnodes)];
  if (spread.shares.empty()) spread = distributed::key_balance(ring_with(vnodes), hashed_keys());
  return spread;
}

double ConsistentHashRing::expected_variation() const {
  return distributed::expected_ring_variation(static_cast<std::uint32_t>(nodes().size()),
                                              static_cast<std::uint32_t>(settings_.vnodes));
}

}  // namespace microsims::ring_sim
