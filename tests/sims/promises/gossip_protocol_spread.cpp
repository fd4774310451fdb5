#include <algorithm>

#include "gossip_protocol_spread/model.hpp"
#include "gossip_protocol_spread/texts.hpp"
#include "keys.hpp"
#include "promises.hpp"

using namespace microsims;

namespace play {
namespace {

// No node forgets the news, and the crashed node never hears it. Pull stops once every node knows.
std::string broken(const GossipProtocolSpread& sim) {
  using Status = GossipProtocolSpread::Status;
  const auto& spread = sim.spread();
  const auto& history = spread.history();
  if (!std::is_sorted(history.begin(), history.end())) return "nodes have forgotten the news";
  std::uint32_t know = 0;
  for (std::uint32_t node = 0; node < spread.nodes(); ++node) {
    know += spread.status(node) == Status::fresh || spread.status(node) == Status::spread;
  }
  if (know != spread.informed() || know > spread.live()) return "informed nodes are miscounted";
  if (sim.shown_informed() > know) return "the scene shows too many informed nodes";
  if (spread.status(sim.down()) != Status::down) return "the crashed node heard the news";
  if (sim.options().exchange == GossipProtocolSpread::Exchange::pull && spread.complete()) {
    if (sim.running()) return "pull continues after convergence";
    if (says(sim.status_line().news, gossip_protocol_spread_texts::newest_tell))
      return "the status line describes push during pull";
  }
  if (says(sim.status(), gossip_protocol_spread_texts::converged) &&
      sim.shown_informed() < spread.live()) {
    return "the status line announces convergence too early";
  }
  const auto shown = sim.shown_calls();
  if (shown.all > spread.exchanges() || shown.wasted > shown.all) return "messages are miscounted";
  return {};
}

const Promises<GossipProtocolSpread> gossip_protocol_spread_promises{broken};

}  // namespace
}  // namespace play
