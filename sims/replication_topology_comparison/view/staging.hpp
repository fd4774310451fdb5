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
  cable,   ///< two regions, and the cable between them, and the choices that design the bank
  cities,  ///< New York and Tokyo
  recovery,  ///< Restart chips, a count of the live nodes, and a second deposit once the first is lost
  merges     ///< the rules for merging two versions
};

}  // namespace microsims::topology_scene
