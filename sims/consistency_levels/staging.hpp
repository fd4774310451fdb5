#pragma once
// What a task or the Simulation view can choose to show.

#include "stage/model/staging.hpp"

namespace microsims::levels_scene {

enum class Layout { chat };

enum class Part {
  // The scoreboard's entries, in the order of `guarantees`, and one that only a puzzle needs.
  own_writes,
  monotonic_reads,
  causal,
  linearizable,
  sequential,
  promises,         ///< whether the level guarantees each of them
  session_promises  ///< the same, for the first two only
};

constexpr Staging all_guarantees = show(Layout::chat, Part::own_writes, Part::monotonic_reads,
                                        Part::causal, Part::linearizable, Part::promises);

}  // namespace microsims::levels_scene
