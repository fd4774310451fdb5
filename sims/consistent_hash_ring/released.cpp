// What only the links and embeds of earlier releases need.

#include "consistent_hash_ring/model/model.hpp"
#include "consistent_hash_ring/texts.hpp"

namespace microsims::ring_sim {

namespace texts = consistent_hash_ring_texts;

void ConsistentHashRing::declare_look_up() {
  controls_.button("look-up", texts::look_up, MarkKind::read, [this] { start_demo(Demo::lookup); })
      .shown(Shown::never)
      .when([this] { return outcome_.example.has_value(); }, texts::needs_fresh_ring);
}

// These are in the scene, but were released as parameters.
void ConsistentHashRing::restore_released_places() {
  for (const Control& control : controls_.all()) {
    if (matches_any(control.id, "follow-key,pick-*,place-*,show-ring"))
      controls_.place(ControlPlace::parameter, control.id);
  }
}

}  // namespace microsims::ring_sim
