#include <catch2/catch_test_macros.hpp>

#include "../play.hpp"
#include "replication_lag/model/model.hpp"
#include "replication_lag/narrator/captions.hpp"

namespace lag_failures {

using microsims::ReplicationLag;

TEST_CASE("Replication Lag: a read stops loading if its replica crashes while it waits there",
          "[replication-lag]") {
  ReplicationLag sim{1};
  play::set(sim, "remedy", "wait-for-position");
  play::press_and_wait(sim, "post", 5);
  play::press(sim, "read-2");
  while (sim.moving() && !sim.holds_read(2)) sim.advance(0.01);
  REQUIRE(sim.holds_read(2));
  REQUIRE(sim.page().status == ReplicationLag::OnPhone::loading);

  play::set(sim, "replica-2", "false");
  CHECK(sim.page().status != ReplicationLag::OnPhone::loading);
  play::set(sim, "replica-2", "true");
  play::set(sim, "hold", "false");
  sim.advance(play::long_enough);
  CHECK_FALSE(sim.moving());
  CHECK_FALSE(sim.holds_read(2));
  CHECK(sim.page().status != ReplicationLag::OnPhone::loading);
}

TEST_CASE("Replication Lag: two failovers list a lost write once", "[replication-lag]") {
  ReplicationLag sim{1};
  play::press_and_wait(sim, "post", 5);
  const std::vector<std::uint32_t> posted{sim.set().last_own()->number};
  for (const std::size_t failovers : {1u, 2u}) {
    play::press_and_wait(sim, "crash-leader", play::long_enough);
    REQUIRE(sim.set().failovers() == failovers);
    CHECK(sim.set().lost() == posted);
  }
  CHECK(play::count_events(sim, "lost") == 1);
}

TEST_CASE("Replication Lag: a new leader's reads include all that it has received",
          "[replication-lag]") {
  ReplicationLag sim{1};
  play::press(sim, "long-transaction");
  const std::uint32_t write = sim.set().last_own()->number;
  while (sim.moving() && !sim.set().last_own()->had(1)) sim.advance(0.01);
  REQUIRE(sim.set().told() == write);
  REQUIRE(sim.set().cluster().applied(1) < sim.set().cluster().log(1).size());

  play::press(sim, "crash-leader");
  REQUIRE(sim.set().leader() == 1);
  play::press_and_wait(sim, "read-1", play::long_enough);
  REQUIRE(sim.loaded_read());
  CHECK(sim.loaded_read()->version == write);
  CHECK_FALSE(sim.set().outcome(*sim.loaded_read()).stale);
}

TEST_CASE("Replication Lag: the phone stops saving if the acknowledgment is dropped",
          "[replication-lag]") {
  for (const char* button : {"write", "post"}) {
    CAPTURE(button);
    ReplicationLag sim{1};
    play::press(sim, button);
    while (sim.moving() && !sim.set().last_own()->confirmed) sim.advance(0.01);
    for (const microsims::Message& message : std::vector{sim.record().messages()}) {
      if (message.kind == static_cast<int>(distributed::replication::DatabaseMessageKind::answer))
        sim.inject_fault(message, microsims::Fault::drop);
    }
    sim.advance(play::long_enough);
    CHECK(microsims::replication_lag_sim::phone_caption(sim).words == "No response");
  }
}

}  // namespace lag_failures
