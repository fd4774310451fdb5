#pragma once
// The scene's layouts and parts, for the story and the view to agree on.

namespace microsims::growth_scene {

/// The dashboard is more compact, and adds the metrics and their targets.
enum class Layout { store, dashboard };

enum class Part {
  customer,  ///< Ann, when she is turned away
  cores,     ///< this and the next two are steppers
  replicas,
  shards,
  staleness  ///< the metric for stale reads, which the story doesn't teach
};

}  // namespace microsims::growth_scene
