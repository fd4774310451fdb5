#pragma once
// What a task or the Simulation view can choose to show.

namespace microsims::topology_scene {

enum class Layout {
  compared,  ///< three panels with their scorecards, one of them highlighted
  bank,      ///< only the highlighted topology, with the people who use it
  race       ///< three panels that get the same two deposits
};

/// These are for `Layout::bank`.
enum class Part {
  ben,     ///< a second customer
  cable,   ///< two regions, and the cable between them
  cities,  ///< New York and Tokyo
  merges   ///< the rules for merging two versions
};

}  // namespace microsims::topology_scene
