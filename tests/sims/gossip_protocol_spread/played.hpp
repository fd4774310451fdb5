#pragma once
// Helpers shared by this sim's tests.

#include "../has_sentence.hpp"
#include "../narrated.hpp"
#include "../play.hpp"
#include "gossip_protocol_spread/model/curves.hpp"
#include "gossip_protocol_spread/model/model.hpp"

namespace texts = microsims::gossip_protocol_spread_texts;
using Gossip = microsims::gossip_sim::GossipProtocolSpread;
using play::HasSentence, play::press, play::press_and_wait, play::set;

inline const microsims::Sim played_gossip = play::sim_of_model<Gossip>("gossip-protocol-spread");

/// Starts a run with Auto off.
inline void start_by_hand(Gossip& sim) {
  set(sim, "auto", "false");
  press(sim, "start");
}

inline const auto& spread_of(const microsims::Session& session) {
  return play::model_of<Gossip>(session).outcome().spread;
}
