// The schedule of an episode.

#include <algorithm>
#include <catch2/catch_test_macros.hpp>

#include "../play.hpp"
#include "random/distributions.hpp"
#include "split_brain_scenario/model/model.hpp"

using namespace microsims;
using namespace microsims::split_brain;
using namespace play;

namespace {

constexpr const char* rules[] = {"timeout", "majority", "bully", "fencing"};

void cut(const SplitBrainScenario& sim, const char* rule) {
  set(sim, "promotion", rule);
  press(sim, "partition");
}

// Everything observable about the model.
std::vector<double> all_of(const SplitBrainScenario& sim) {
  const PolicyResult outcome = sim.outcome().result;
  const LogCluster& cluster = sim.cluster();
  std::vector<double> all{static_cast<double>(cluster.now()),
                          static_cast<double>(cluster.elected_at()),
                          sim.outcome().timer,
                          static_cast<double>(sim.moving()),
                          static_cast<double>(sim.outcome().election),
                          static_cast<double>(sim.outcome().awaits_writes),
                          static_cast<double>(sim.outcome().phase),
                          static_cast<double>(outcome.leaders),
                          static_cast<double>(outcome.a),
                          static_cast<double>(outcome.b),
                          static_cast<double>(outcome.lost)};
  for (const NodeId node : sim.outcome().all_nodes()) {
    all.push_back(static_cast<double>(cluster.role(node)));
    all.push_back(static_cast<double>(cluster.epoch(node)));
    for (const LogClusterEntry& entry : cluster.log(node)) {
      all.push_back(static_cast<double>(entry.value));
      all.push_back(static_cast<double>(entry.written_at));
    }
  }
  for (const auto& packet : cluster.in_flight()) {
    all.push_back(static_cast<double>(packet.sent_at));
    all.push_back(static_cast<double>(packet.arrives_at));
  }
  return all;
}

}  // namespace

TEST_CASE("An episode doesn't depend on the size of the time steps", "[split-brain-scenario]") {
  distributed::Generator rng{11};
  int healed = 0, resolved = 0;
  for (const char* rule : rules) {
    for (std::uint64_t seed = 0; seed < 10; ++seed) {
      SplitBrainScenario coarse{seed}, fine{seed};
      for (const SplitBrainScenario* sim : {&coarse, &fine}) cut(*sim, rule);
      for (int leg = 0; leg < 16; ++leg) {
        const Milliseconds span{distributed::uniform_below(rng, 5000)};
        coarse.run(span);
        for (Milliseconds left = span; left > 0ms;) {
          const Milliseconds step{1 + distributed::uniform_below(rng, 40)};
          fine.run(std::min(left, step));
          left -= step;
        }
        REQUIRE(all_of(coarse) == all_of(fine));
        for (const SplitBrainScenario* sim : {&coarse, &fine}) {
          if (leg > 8) (void)sim->controls().press("heal");
          if (leg > 11) (void)sim->controls().press("resolve-lww");
        }
      }
      healed += coarse.outcome().journal.has_timed_out && !coarse.cluster().split();
      resolved += coarse.outcome().journal.resolution != Resolution::none;
    }
  }
  CHECK(healed > 30);
  CHECK(resolved > 5);
}

TEST_CASE("A copy continues identically and independently", "[split-brain-scenario]") {
  SplitBrainScenario sim{5};
  cut(sim, "timeout");
  sim.run(12s);
  const auto copy = sim.copy();
  const auto& other = static_cast<const SplitBrainScenario&>(*copy);
  const std::vector<double> before = all_of(sim);
  copy->run(20s);
  CHECK(all_of(sim) == before);
  sim.run(20s);
  CHECK(all_of(sim) == all_of(other));
}

TEST_CASE("Events happen at their scheduled times", "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  press(sim, "partition");
  CHECK_FALSE(sim.cluster().elected());
  sim.run(10s);
  CHECK(sim.outcome().since_election == 0);
  sim.run(1499ms);
  CHECK(sim.cluster().writes().empty());
  sim.run(1ms);
  CHECK(sim.cluster().writes().size() == 1);
  sim.run(600ms);
  CHECK(sim.cluster().writes().size() == 2);
  sim.run(20s);
  CHECK_FALSE(sim.moving());
  press(sim, "heal");
  CHECK_FALSE(sim.outcome().in_conflict());
  sim.run(999ms);
  REQUIRE(sim.outcome().in_conflict());
  sim.run(20s);
  press(sim, "resolve-manual");
  CHECK(sim.outcome().journal.resolution == Resolution::manual);
}

TEST_CASE("Disabled controls have no effect", "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  const std::vector<double> before = all_of(sim);
  for (const char* id : {"heal", "resolve-lww", "resolve-manual"}) CHECK(sim.controls().press(id));
  sim.run(5s);
  CHECK(all_of(sim) == before);
  for (const char* id : {"beside-2", "beside-3"}) set(sim, id, "true");
  CHECK(sim.controls().press("partition"));
  CHECK_FALSE(sim.cluster().split());
}

TEST_CASE("Timeouts are staggered, starting at 10 s", "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  set(sim, "nodes", "5");
  for (const char* id : {"beside-2", "beside-4"}) set(sim, id, "true");
  set(sim, "beside-5", "false");
  cut(sim, "majority");
  CHECK(sim.cluster().timeout(2)->due_at == simulation::seconds(10));
  CHECK(sim.cluster().timeout(4)->due_at == simulation::seconds(13));
  const auto asked_by = [&](NodeId node) {
    const auto flying = sim.cluster().in_flight();
    return std::any_of(flying.begin(), flying.end(), [&](const auto& packet) {
      return packet.kind == LogClusterMessage::Kind::request_vote && packet.from == node;
    });
  };
  sim.run(9999ms);
  CHECK_FALSE(asked_by(2));
  sim.run(1ms);
  CHECK(asked_by(2));
  // Without a winner, the clients write 5.5 s after the timeout.
  sim.run(5499ms);
  CHECK(sim.outcome().writes.empty());
  sim.run(1ms);
  CHECK(sim.outcome().writes.size() == 1);
}

TEST_CASE("The cluster clock matches run time at every event", "[split-brain-scenario]") {
  for (std::uint64_t seed = 0; seed < 20; ++seed) {
    SplitBrainScenario sim{seed};
    cut(sim, "bully");
    while (sim.moving()) {
      const Milliseconds next = sim.now() + sim.busy_for();
      sim.run(sim.busy_for());
      REQUIRE(sim.cluster().now() == Microseconds{next}.count());
    }
  }
}

TEST_CASE("An episode goes through its phases in order", "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  CHECK(sim.outcome().phase == Phase::healthy);
  press(sim, "partition");
  CHECK(sim.outcome().phase == Phase::partitioned);
  const auto healed = sim.copy();
  press(*healed, "heal");
  CHECK(static_cast<const SplitBrainScenario&>(*healed).outcome().phase == Phase::healthy);
  sim.run(20s);
  CHECK(sim.outcome().phase == Phase::elected);
  REQUIRE(sim.outcome().writes.size() == 2);
  CHECK(sim.outcome().writes[1].at == 1);
  CHECK_FALSE(sim.outcome().writes[1].lost);
  press(sim, "heal");
  CHECK(sim.outcome().phase == Phase::elected);
  sim.run(5s);
  CHECK(sim.outcome().phase == Phase::conflict);
  press(sim, "resolve-lww");
  CHECK(sim.outcome().phase == Phase::resolved);
  CHECK(sim.outcome().journal.resolution == Resolution::last_write_wins);
  CHECK(sim.outcome().writes[0].lost);
  // With one leader there is no conflict, so it is resolved once every node has caught up.
  SplitBrainScenario voted{5};
  cut(voted, "majority");
  voted.run(20s);
  press(voted, "heal");
  CHECK(voted.outcome().phase == Phase::elected);
  voted.run(5s);
  CHECK(voted.outcome().phase == Phase::resolved);
  CHECK(voted.outcome().journal.resolution == Resolution::none);
}

TEST_CASE("By hand, time waits between a cut and the start of the timer",
          "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  set(sim, "by-hand", "true");
  press_and_wait(sim, "cut-1-3", 30);
  CHECK((sim.outcome().election == Election::held && !sim.moving() && sim.outcome().timer == 0));
  press_and_wait(sim, "start-timeout", 10);
  CHECK(sim.cluster().leaders() == std::vector<NodeId>{0, 2});
  CHECK(sim.outcome().result.elected_after == 10);
  CHECK(sim.outcome().writes.empty());
}

TEST_CASE("A write before the partition doesn't shorten the timeout, and the next builds on it",
          "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  set(sim, "by-hand", "true");
  press_and_wait(sim, "write-a", 30);
  press_and_wait(sim, "partition", 4);
  CHECK(sim.outcome().timer == 4);
  sim.run(1min);
  CHECK(sim.outcome().result.elected_after == 10);
  press_and_wait(sim, "write-b", 30);
  CHECK(sim.cluster().value(1) == 650);
}

TEST_CASE("Any cuts come to rest under every policy, and healing them leaves one leader",
          "[split-brain-scenario]") {
  distributed::Generator rng{3};
  for (std::uint64_t seed = 0; seed < 400; ++seed) {
    INFO("seed " << seed);
    SplitBrainScenario sim{seed};
    set(sim, "promotion", rules[seed % 4]);
    set(sim, "nodes", "5");
    press(sim, "cut-1-2");
    for (NodeId b = 2; b < max_nodes; ++b) {
      for (NodeId a = 0; a < b; ++a) {
        if (distributed::uniform_below(rng, 5) < 2) (void)sim.controls().press(cut_id(a, b));
      }
    }
    sim.run(1min);
    REQUIRE_FALSE(sim.moving());
    press_and_wait(sim, "heal", 120);
    if (sim.outcome().in_conflict()) press_and_wait(sim, "resolve-lww", 120);
    CHECK_FALSE(sim.moving());
    CHECK(sim.cluster().leaders().size() == 1);
    if (sim.settings().promotion == Promotion::majority) CHECK(sim.outcome().result.lost == 0);
  }
}

TEST_CASE("The specified timeout takes ten real seconds", "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  press(sim, "partition");
  for (; !sim.outcome().journal.elected; sim.run(500ms)) CHECK(sim.time_scale() == 1);
}
