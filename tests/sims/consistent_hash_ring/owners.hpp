#pragma once
// The owners of a ring's keys, according to the sim and by brute force.

#include <cstddef>
#include <vector>

#include "consistent_hash_ring/model/model.hpp"

namespace microsims::ring_sim {

inline std::vector<distributed::NodeId> owners(const ConsistentHashRing& sim) {
  std::vector<distributed::NodeId> numbers;
  for (const Key& key : sim.outcome().keys) numbers.push_back(key.owner);
  return numbers;
}

// The first token clockwise from a point, found by brute force.
inline distributed::NodeId next_clockwise(const ConsistentHashRing& sim, Hash point) {
  const auto& table = sim.ring().table();
  Hash least = ~Hash{0};
  distributed::NodeId owner = 0;
  for (std::size_t i = 0; i < table.size(); ++i) {
    const Hash way = table.points()[i] - point;
    if (way > least) continue;
    least = way;
    owner = table.owner(i);
  }
  return owner;
}

}  // namespace microsims::ring_sim
