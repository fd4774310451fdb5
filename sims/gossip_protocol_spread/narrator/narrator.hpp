#pragma once

#include <string>

#include "gossip_protocol_spread/model/model.hpp"
#include "stage/model/narrator.hpp"

namespace microsims::gossip_sim {

const Narrator& narrator();

/// What the trials and the theory say about the number of rounds. Empty without trials.
std::string rounds_finding(const GossipProtocolSpread& model);

}  // namespace microsims::gossip_sim
