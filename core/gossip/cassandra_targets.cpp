#include "gossip/cassandra_targets.hpp"

#include "internal/lists.hpp"
#include "random/distributions.hpp"

namespace distributed::gossip {

CassandraTargets choose_cassandra_targets(Generator& rng, const CassandraView& view) {
  CassandraTargets targets;
  const double live = static_cast<double>(view.live.size());
  const double unreachable = static_cast<double>(view.unreachable.size());
  const double seeds = static_cast<double>(view.seeds.size());

  if (!view.live.empty()) targets.live = random_item(rng, view.live);

  if (!view.unreachable.empty() && bernoulli(rng, unreachable / (live + 1.0))) {
    targets.unreachable = random_item(rng, view.unreachable);
  }

  const bool seed_reached = targets.live && contains(view.seeds, *targets.live);
  if (!view.seeds.empty() && (!seed_reached || live < seeds)) {
    if (view.live.empty() || bernoulli(rng, seeds / (live + unreachable))) {
      targets.seed = random_item(rng, view.seeds);
    }
  }
  return targets;
}

}  // namespace distributed::gossip
