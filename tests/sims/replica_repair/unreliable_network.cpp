#include <catch2/catch_test_macros.hpp>

#include "../play.hpp"
#include "replica_repair/model/model.hpp"

TEST_CASE("Replica Repair: a read repairs a replica even if another's answer arrives twice",
          "[replica-repair]") {
  microsims::ReplicaRepair sim{1};
  play::set(sim, "node-2-down", "true");
  play::press_and_wait(sim, "later", play::long_enough);
  play::press_and_wait(sim, "write", play::long_enough);
  play::set(sim, "node-2-down", "false");
  sim.advance(play::long_enough);
  REQUIRE(sim.behind(1) == 1);

  const auto answer_of = [&](int node) -> std::optional<microsims::Message> {
    for (const microsims::Message& message : sim.record().messages()) {
      if (message.is_in_flight() && message.from == node && message.to == 0) return message;
    }
    return std::nullopt;
  };
  const auto disturb_answer = [&](int node, microsims::Fault fault) {
    while (sim.moving() && !answer_of(node)) sim.advance(0.001);
    REQUIRE(answer_of(node));
    sim.inject_fault(*answer_of(node), fault);
  };
  play::press(sim, "read");
  // The duplicate overtakes the stale answer, and must not be counted in its place.
  disturb_answer(2, microsims::Fault::delay);
  disturb_answer(1, microsims::Fault::duplicate);
  sim.advance(play::long_enough);
  CHECK(sim.behind(1) == 0);
  CHECK(sim.mechanism() == microsims::ReplicaRepair::Mechanism::read_repair);
}
