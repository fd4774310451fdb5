// The log and the outcomes agree with the databases, under random play.

#include "../wander.hpp"
#include "replication_topology_comparison/model/model.hpp"
#include "stage/model/words.hpp"

using namespace microsims;

TEST_CASE("Every write that a failover loses is logged", "[replication-topology-comparison]") {
  using Comparison = ReplicationTopologyComparison;
  namespace texts = replication_topology_comparison_texts;
  int losses = 0;
  play::wander<Comparison>("replication-topology-comparison", 200, [&](const Comparison& seen) {
    // A failover takes longer than the pauses between moves, so let this one finish.
    const auto finished = seen.copy();
    if (seen.clusters().is_failover_pending()) finished->advance(play::long_enough);
    const auto& sim = static_cast<const Comparison&>(*finished);
    if (sim.outcome(Topology::single_leader) != TopologyOutcome::lost) return;
    ++losses;
    const std::string write = write_text(sim.clusters(), Topology::single_leader,
                                         sim.clusters().single().writes().size());
    const auto& marks = sim.record().marks();
    CHECK(std::any_of(marks.begin(), marks.end(), [&](const Mark& mark) {
      return mark.words == fill(texts::lost_confirmed, {{"write", write}});
    }));
  });
  CHECK(losses > 0);
}

TEST_CASE("Leaderless keeps the deposit whichever node crashes while it is in flight",
          "[replication-topology-comparison]") {
  for (std::uint64_t seed = 0; seed < 10; ++seed) {
    for (const NodeId node : World::all) {
      ReplicationTopologyComparison sim{seed};
      play::press(sim, "write-all");
      sim.advance(0.16);
      play::set(sim, node_id(static_cast<int>(node)), "false");
      sim.advance(play::long_enough);
      CHECK(live_copies(sim.clusters(), Topology::leaderless) > 1);
    }
  }
}

TEST_CASE("The ledger agrees with the databases that add up their own balances",
          "[replication-topology-comparison]") {
  using Comparison = ReplicationTopologyComparison;
  play::wander<Comparison>("replication-topology-comparison", 100, [](const Comparison& sim) {
    const bool has_counter = sim.rules().policy == distributed::replication::ConflictPolicy::crdt;
    for (const NodeId node : World::all) {
      REQUIRE(sim.ledger(Topology::leaderless).balance(node) ==
              sim.clusters().leaderless().value(node));
      if (has_counter)
        REQUIRE(sim.ledger(Topology::multi_leader).balance(node) ==
                sim.clusters().multi().value(node));
    }
  });
}
