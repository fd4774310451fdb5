#include <algorithm>

#include "gossip_protocol_spread/model/model.hpp"
#include "gossip_protocol_spread/texts.hpp"
#include "keys.hpp"
#include "narrated.hpp"
#include "promises.hpp"

using namespace microsims;

namespace play {
namespace {

// No live node forgets the news, and the crashed node never hears it. Pull stops once every node knows.
std::string broken(const gossip_sim::GossipProtocolSpread& sim) {
  using Status = gossip_sim::NodeStatus;
  const auto& spread = sim.outcome().spread;
  const auto& history = spread.history();
  if (sim.outcome().crashes.empty() && !std::is_sorted(history.begin(), history.end()))
    return "nodes have forgotten the news";
  std::uint32_t know = 0;
  for (std::uint32_t node = 0; node < spread.nodes(); ++node) {
    know += spread.status(node) == Status::fresh || spread.status(node) == Status::spread;
  }
  if (know != spread.informed() || know > spread.live()) return "informed nodes are miscounted";
  if (sim.outcome().shown_informed() > know) return "the scene shows too many informed nodes";
  if (spread.status(sim.settings().down()) != Status::down)
    return "the crashed node heard the news";
  if (sim.settings().exchange == gossip_sim::Exchange::pull && spread.complete()) {
    if (sim.outcome().is_running()) return "pull continues after convergence";
    if (says(narrated(sim).status_line().news, gossip_protocol_spread_texts::newest_tell))
      return "the status line describes push during pull";
  }
  if (says(narrated(sim).status_line().news, gossip_protocol_spread_texts::converged) &&
      sim.outcome().shown_informed() < spread.live()) {
    return "the status line announces convergence too early";
  }
  for (const gossip_sim::Crash& crash : sim.outcome().crashes) {
    if (spread.status(crash.node) != Status::down) return "a crashed node is up";
    for (const auto& contact : spread.contacts()) {
      if (spread.round() > crash.round && contact.from == crash.node) return "a crashed node sends";
    }
  }
  const gossip_sim::Verdict verdict = sim.outcome().verdict();
  if (verdict != gossip_sim::Verdict::none &&
      know != (verdict == gossip_sim::Verdict::stopped ? 0 : spread.live()))
    return "the verdict doesn't match who knows";
  const auto shown = sim.outcome().shown_calls();
  if (shown.all > spread.exchanges() || shown.wasted > shown.all) return "messages are miscounted";
  return {};
}

const Promises<gossip_sim::GossipProtocolSpread> gossip_protocol_spread_promises{broken};

}  // namespace
}  // namespace play
