#include "keys.hpp"
#include "narrated.hpp"
#include "promises.hpp"
#include "replica_repair/model/model.hpp"
#include "replica_repair/texts.hpp"

using namespace microsims;

namespace play {
namespace {

// Replicas are called in sync only if they are, and a row returns only after its tombstone is purged.
std::string broken(const ReplicaRepair& sim) {
  namespace key = replica_repair_texts;
  const auto& replicas = sim.replicas();
  bool differ = false, forgotten = false;
  for (std::uint32_t row = 0; row < ReplicaRepair::rows; ++row) {
    forgotten |= replicas.forgotten(row) > 0;
    for (NodeId node = 1; node < ReplicaRepair::replica_count; ++node) {
      differ |= replicas.copy(node, row).version != replicas.copy(0, row).version;
    }
  }
  bool has_newer_hint = false;
  for (const auto& hint : replicas.hints())
    has_newer_hint |= hint.copy.version > replicas.copy(0, hint.row).version;
  const std::string news = play::narrated(sim).status_line().news;
  for (const Text healed : {key::all_agree, key::has_spread, key::hint_helped, key::read_helped,
                            key::tombstone_won, key::comparison_helped}) {
    if (differ && says(news, healed)) return "replicas that differ are called in sync";
  }
  if (!differ &&
      (says(news, key::still_old) || says(news, key::others_still_old) ||
       says(news, key::has_missed) || says(news, key::hints_expired) ||
       says(news, key::missed_late) || (says(news, key::read_stale) && !has_newer_hint))) {
    return "no replica is stale";
  }
  if ((says(news, key::is_back) || says(news, key::forgotten)) && !forgotten)
    return "a row is back despite its tombstone";
  return says(news, key::keeps_for) && replicas.hints().empty() ? "there is no hint" : "";
}

const Promises<ReplicaRepair> replica_repair_promises{broken};

}  // namespace
}  // namespace play
