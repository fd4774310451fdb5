#include <cmath>

#include "consistent_hash_ring/model/model.hpp"
#include "consistent_hash_ring/texts.hpp"
#include "keys.hpp"
#include "narrated.hpp"
#include "promises.hpp"
#include "stage/text/figures.hpp"
#include "stage/text/text.hpp"

using namespace microsims;

namespace play {
namespace ring_promises {
namespace {

using namespace ring_sim;

// Checks the claims about virtual nodes and the load limit.
std::string untrue(const ConsistentHashRing& sim) {
  namespace key = consistent_hash_ring_texts;
  const auto& change = sim.outcome().change;
  if (change.kind == Kind::vnodes && !sim.capacity()) {
    int others = 0;
    for (const auto& key : sim.outcome().keys) others += key.from != key.owner;
    if (others != change.reassigned) return "reassigned keys are miscounted";
  }
  const std::string news = play::narrated(sim).status_line().news;
  if (says(news, key::peak_load)) {
    const double mean = max_keys / static_cast<double>(sim.nodes().size());
    for (const int vnodes : {1, sim.settings().vnodes}) {
      const std::string peak =
          localize_number(number_text(mean * sim.spread_with(vnodes).max_over_mean(), 0));
      if (news.find(peak) == news.npos) return "the status line misquotes a peak load";
    }
  }
  for (const auto& moved : sim.outcome().keys) {
    const auto giver = sim.compared_change().before.next(moved.token).owner;
    if (says(news, key::few_joined) && moved.migrates() && moved.from != giver) {
      return "a key came from a node other than the neighbor";
    }
  }
  for (const auto& load : sim.piles()) {
    if (sim.capacity() && !sim.moving() && load.owned() > *sim.capacity()) {
      return "a bar exceeds the load limit";
    }
  }
  return {};
}

// Every key has one owner, and moves only to or from the node that changed, unless
// loads are bounded.
std::string broken(const ConsistentHashRing& sim) {
  if (const std::string violation = untrue(sim); !violation.empty()) return violation;
  double held = 0;
  for (const auto& load : sim.piles()) held += load.owned();
  const double keys = sim.counts_sample() ? 10'000 : static_cast<double>(sim.outcome().keys.size());
  if (std::round(held) != keys) return phrase({"the nodes have ", held, " keys of ", keys});
  const auto& change = sim.outcome().change;
  int moved = 0;
  for (const auto& key : sim.outcome().keys) {
    moved += key.migrates();
    if (!sim.nodes().contains(key.owner)) return "a key belongs to a node that is gone";
    if (!key.migrates() || sim.capacity()) continue;
    const bool arrives = key.owner == change.node && change.kind != Kind::left;
    const bool departs = key.from == change.node && change.kind != Kind::joined;
    if (!arrives && !departs) return "a key moves unnecessarily";
  }
  if (moved != sim.outcome().change.moved || sim.outcome().arrived > moved)
    return "moved keys are miscounted";
  return {};
}

const Promises<ConsistentHashRing> consistent_hash_ring_promises{broken};

}  // namespace
}  // namespace ring_promises
}  // namespace play
