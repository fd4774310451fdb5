#include "../simulation/seeds.hpp"
#include "internal/paxos/cluster.hpp"

namespace paxos_faults {

using namespace distributed;
using paxos::Cluster;
using simulation::Draw, simulation::Harness, simulation::milliseconds;

Harness<Cluster> harness_with(paxos::Adoption adoption) {
  const auto make = [adoption](Draw& draw) {
    return Cluster{{.adoption = adoption,
                    .max_backoff = draw.time("backoff", {0, milliseconds(300)}),
                    .jitter = draw.time("jitter", {0, milliseconds(50)}),
                    .max_retries = draw.number("retries", 0, 5)},
                   draw.rng()};
  };
  Harness<Cluster> harness{make, {.pace = milliseconds(60), .clocks = {{.max_drift = 0.5}}}};
  for (const auto node : {0u, 1u}) {
    harness.operation(
        phrase({"propose at node ", node}),
        [node](Cluster& cluster, Draw&) { cluster.propose(node); },
        [node](const Cluster& cluster) {
          return cluster.proposer(node).phase == paxos::Proposer::Phase::succeeded;
        });
    harness.may_fail(phrase({"propose at node ", node}), "without retries, one rejection is final",
                     [](const Cluster& cluster) { return cluster.options.max_retries == 0; });
  }
  harness.operation("propose by hand", [](Cluster& cluster, Draw& draw) {
    cluster.propose_by_hand(draw.number("proposer", 0u, 1u));
  });
  harness.operation("deliver", [](Cluster& cluster, Draw& draw) {
    const auto proposer = draw.number("proposer", 0u, 1u);
    cluster.deliver(proposer, draw.number("acceptor", 2u, 4u));
  });
  harness.invalid_call("crash node 99", [](Cluster& cluster, Draw&) { cluster.crash(99); });
  harness.invalid_call("deliver to a proposer",
                       [](Cluster& cluster, Draw&) { cluster.deliver(0, 1); });
  harness.always("at most one value is chosen",
                 [](const Cluster& cluster) { return cluster.chosen().size() <= 1; });
  harness.always("a proposer that succeeds has the chosen value", [](const Cluster& cluster) {
    for (const auto node : {0u, 1u}) {
      const paxos::Proposer& proposer = cluster.proposer(node);
      const bool has_succeeded = proposer.phase == paxos::Proposer::Phase::succeeded;
      if (has_succeeded && cluster.chosen() != std::vector{proposer.value}) return false;
    }
    return true;
  });
  return harness;
}

TEST_CASE("Paxos holds under random faults", "[harness]") {
  check_seeds(harness_with(paxos::Adoption::on));
}

TEST_CASE("The harness finds two chosen values if proposers don't adopt") {
  CHECK(harness_with(paxos::Adoption::off).search(100).failure.value().property ==
        "at most one value is chosen");
}

}  // namespace paxos_faults
