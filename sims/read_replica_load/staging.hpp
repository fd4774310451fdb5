#pragma once
// The scene's layout and parts, for the story and the view to agree on.

namespace microsims::replica_scene {

enum class Layout { cluster };

enum class Part {
  forecast,   ///< the expected load, until there is a measured one
  capacity,   ///< of the whole cluster
  details,    ///< the latency, and a tooltip for each node
  admission,  ///< the limits for shedding load, instead of the traffic
  readers     ///< the choice of nodes that serve reads, instead of the traffic
};

}  // namespace microsims::replica_scene
