#include "consistent_hash_ring/model/outcome.hpp"

#include <algorithm>

namespace microsims::ring_sim {

Milliseconds duration_of(Demo demo) {
  return demo == Demo::pick ? 1400ms : 3000ms;
}

const Pile& Outcome::pile_of(NodeId node) const {
  return *std::find_if(piles.begin(), piles.end(),
                       [node](const Pile& pile) { return pile.node == node; });
}

std::vector<std::size_t> Outcome::keys_at(NodeId node) const {
  std::vector<std::size_t> held;
  for (std::size_t i = 0; i < keys.size(); ++i) {
    if (holder(keys[i]) == node) held.push_back(i);
  }
  return held;
}

float Outcome::demo_progress(Demo which) const {
  if (which != demo) return 1;
  return static_cast<float>(1 - seconds_of(demo_left) / seconds_of(duration_of(demo)));
}

}  // namespace microsims::ring_sim
