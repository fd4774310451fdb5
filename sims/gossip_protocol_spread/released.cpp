// What only the links and embeds of earlier releases need.

#include "gossip_protocol_spread/model/model.hpp"

namespace microsims::gossip_sim {

// Sim::defaults turns both on. Links from before they existed replay with them off.
void GossipProtocolSpread::declare_released_pacing() {
  Settings& settings = outcome_.settings;
  controls_.toggle("next-round-pauses", texts::next_round_pauses, settings.next_round_pauses)
      .shown(Shown::never);
  controls_.toggle("start-restarts", texts::start_restarts, settings.start_restarts)
      .shown(Shown::never);
}

// It has no effect, but saved links and scripts may still set it.
void GossipProtocolSpread::declare_topic() {
  static constexpr Named topics[] = {{"many-runs", texts::many_runs},
                                     {"phi-accrual", texts::phi_accrual},
                                     {"anti-entropy", texts::anti_entropy}};
  controls_.choice("topic", texts::chart, topic_, topics).shown(Shown::never);
}

void GossipProtocolSpread::declare_clear() {
  controls_.button("clear", texts::clear, [this] { clear_run(); }).shown(Shown::never);
}

}  // namespace microsims::gossip_sim
