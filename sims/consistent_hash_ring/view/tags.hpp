#pragma once
// Where the labeled keys hang inside the ring. A tag has the key's name, then a plate for each node that stores
// it. Hashes decide where the keys are, and an author how long their names are, so a tag steps aside where it
// must, and all tags say less if one finds no room.

#include <span>
#include <string>
#include <vector>

#include "consistent_hash_ring/view/dial.hpp"

namespace microsims::ring_sim {

struct Tag {
  std::string words;
  Box box;
  float angle;         // of its center
  std::size_t plates;  // at most
};

/// A key's place among the sample's keys, and on the ring.
struct TaggedKey {
  std::size_t index;
  Hash point;
};

/// The width of one plate, which is the same on all tags.
float plate_width(const cast::Board& board, const ConsistentHashRing& model);

/// One tag for each key, within `radius` of the dial's center and outside the boxes that are `taken`.
std::vector<Tag> hang_tags(const cast::Board& board, const ConsistentHashRing& model,
                           const Dial& dial, float radius, std::span<const TaggedKey> keys,
                           std::span<const Box> taken);

}  // namespace microsims::ring_sim
