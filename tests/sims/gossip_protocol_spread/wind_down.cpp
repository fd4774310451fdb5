#include "../wind_down.hpp"

#include "gossip_protocol_spread/model/model.hpp"

namespace gossip_protocol_spread_ending {

using SimModel = microsims::gossip_sim::GossipProtocolSpread;

bool goes_on(const SimModel& sim) {
  return sim.settings().is_automatic && !sim.settings().stops_at_convergence;
}

const play::WindDownOf<SimModel> ending{"gossip-protocol-spread", {.goes_on = goes_on}};

}  // namespace gossip_protocol_spread_ending
