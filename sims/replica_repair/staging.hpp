#pragma once
// The scene's layouts and parts, for the story and the view to agree on.

namespace microsims::repair_scene {

enum class Layout {
  shelves,  ///< each replica's photos, on a shelf of its own
  trees,    ///< lower shelves, under a Merkle tree
  search    ///< two replicas and their trees, to compare by hand
};

enum class Part {
  client,
  stand_in,   ///< node 4
  stand_ins,  ///< nodes 4 to 6
  count       ///< of the hashes compared in the search
};

}  // namespace microsims::repair_scene
