#include "paxos/model/model.hpp"

#include <catch2/catch_test_macros.hpp>

#include "../play.hpp"
#include "paxos/model/duels.hpp"

using namespace microsims;
using namespace paxos_sim;

TEST_CASE("Paxos: the state has each acceptor's promise and value, and what is chosen", "[paxos]") {
  Paxos sim{1};
  play::set(sim, "acceptor-3", "false");
  play::press_and_wait(sim, "propose-a", play::long_enough);
  play::set(sim, "adopt", "false");
  play::press_and_wait(sim, "propose-b", play::long_enough);
  const std::string state = play::state(sim);
  INFO(state);
  for (const char* part :
       {R"({"id":"acceptor-1","up":true,"promised":2,"accepted":{"ballot":2,"value":"Ben"}})",
        R"({"id":"acceptor-3","up":false,"promised":0,"accepted":null})",
        R"("chosen":["Ann","Ben"])"}) {
    CHECK(state.find(part) != state.npos);
  }
}

TEST_CASE("Paxos: a duel lasts until backoff is turned on", "[paxos]") {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    Paxos sim{seed};
    play::press_and_wait(sim, "duel", play::long_enough);
    CHECK(sim.is_livelocked());
    CHECK(sim.cluster().chosen().empty());
    play::set(sim, "backoff", "true");
    sim.advance(play::long_enough);
    CHECK_FALSE(sim.moving());
    CHECK(sim.cluster().chosen().size() == 1);
  }
}

TEST_CASE("Paxos: a message's label has its ballot and value, even on a new seat", "[paxos]") {
  Paxos sim{1};
  play::press_and_wait(sim, "propose-a", 1);
  play::press(sim, "half-accept");
  play::press_and_wait(sim, "propose-b", 0.75);
  const std::string expected = fill(paxos_texts::label_with_report,
                                    {{"kind", paxos_texts::promise}, {"value", paxos_texts::ann}});
  const Message promise = sim.record().messages().back();
  CHECK(sim.label_of(promise) == expected);
  sim.inject_fault(promise, Fault::duplicate);
  CHECK(sim.record().messages().back().copy_of == promise.number);
  CHECK(sim.label_of(sim.record().messages().back()) == expected);
}

TEST_CASE("Paxos: in the experiment, both backoff and jitter end duels", "[paxos]") {
  CHECK(duels_decided(0, 0).back() == 0);
  CHECK(duels_decided(Paxos{1}.max_backoff(), 0).back() > 0.9);
  CHECK(duels_decided(0, 20).back() > 0.5);
}
