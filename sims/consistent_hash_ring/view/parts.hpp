#pragma once
// What a scene draws besides the ring.

#include "consistent_hash_ring/view/ring.hpp"

namespace microsims::ring_sim {

/// The most room that the figure's counter and its chip can take.
std::vector<Box> counter_room(const cast::Board& board, const ConsistentHashRing& model,
                              const Dial& dial);
/// The middle of the figure's ring: the counter, and the way to compare a change with hash % N.
void draw_counter(cast::Board& board, const ConsistentHashRing& model, const RingPicture& picture);
/// The middle of a story's ring: the one number that the step is about.
void draw_hub(cast::Board& board, const ConsistentHashRing& model, const RingPicture& picture);

/// How many keys each node holds: a block for each labeled key, or else a bar.
void draw_histogram(cast::Board& board, const ConsistentHashRing& model, const Box& legend,
                    Box plot);

/// The same keys without a ring: each is in the pile of the node that hash % N picks.
void draw_buckets(cast::Board& board, const ConsistentHashRing& model);

}  // namespace microsims::ring_sim
