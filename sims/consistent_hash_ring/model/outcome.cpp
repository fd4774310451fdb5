#include "consistent_hash_ring/model/outcome.hpp"

#include <algorithm>

#include "partition/bounded_loads.hpp"

namespace microsims::ring_sim {

std::vector<Key> placed_keys(const distributed::Ring& ring, double bound,
                             std::span<const std::string> names) {
  std::optional<distributed::BoundedLoads<>> bounded;
  if (bound > 0) bounded.emplace(ring, bound).add({names.begin(), names.end()});
  std::vector<Key> keys;
  keys.reserve(names.size());
  for (const std::string& name : names) {
    const Hash point = ring.scheme().of_key(name);
    auto [token, owner] = ring.next(point);
    if (bounded) {
      owner = bounded->owner(name);
      token = ring.table().points()[ring.next_of(owner, point)];
    }
    keys.push_back({point, token, owner, owner});
  }
  return keys;
}

Milliseconds duration_of(Demo demo) {
  return demo == Demo::pick ? 1400ms : 3000ms;
}

const Pile& Outcome::pile_of(NodeId node) const {
  return *std::find_if(piles.begin(), piles.end(),
                       [node](const Pile& pile) { return pile.node == node; });
}

float Outcome::demo_progress(Demo which) const {
  if (which != demo) return 1;
  return static_cast<float>(1 - seconds_of(demo_left) / seconds_of(duration_of(demo)));
}

NodeId worst_loss(const distributed::Ring& ring, const std::vector<Key>& keys) {
  NodeId worst = 0;
  int highest = 0;
  for (const distributed::Node& gone : ring.nodes()) {
    distributed::Ring rest = ring;
    rest.leave(gone.id);
    int loads[max_nodes + 1] = {};
    for (const Key& key : keys)
      ++loads[key.owner == gone.id ? rest.owner_of_hash(key.point) : key.owner];
    const int peak = *std::max_element(std::begin(loads), std::end(loads));
    if (peak <= highest) continue;
    highest = peak;
    worst = gone.id;
  }
  return worst;
}

}  // namespace microsims::ring_sim
