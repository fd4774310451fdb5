#pragma once
// The scene's layouts and parts, for the story and the view to agree on.

namespace microsims::lock_scene {

enum class Layout { three_workers, two_workers };

enum class Part {
  lease,   ///< the time that the holder's lease has left
  tokens,  ///< shown even while fencing is off
  leader   ///< the leader among the servers wears a crown
};

}  // namespace microsims::lock_scene
