#include "coordination_service/model/model.hpp"

#include <catch2/catch_test_macros.hpp>

#include "../keys.hpp"
#include "../narrated.hpp"
#include "../set_up.hpp"

using namespace microsims;
using namespace play;
namespace texts = coordination_service_texts;

namespace {

/// Worker A stays paused with the lock until worker B has written.
void pause_with_lock(CoordinationService& sim) {
  press_and_wait(sim, "take-lock", 1);
  press(sim, "pause-worker");
  set(sim, "worker", "b");
  press_and_wait(sim, "take-lock", 20);
}

}  // namespace

TEST_CASE("Distributed Locks: a worker writes once and releases the lock",
          "[coordination-service]") {
  CoordinationService sim{1};
  CHECK_FALSE(sim.moving());
  press(sim, "take-lock");
  CHECK(sim.controls().press("take-lock"));  // already requested
  sim.advance(1);
  CHECK(sim.service().holder() == 0);
  CHECK(sim.moment() == "holds-lock");
  sim.advance(20);
  CHECK_FALSE(sim.moving());
  CHECK_FALSE(sim.service().holder());
  CHECK(sim.service().writes().size() == 1);
}

TEST_CASE("Distributed Locks: a late write overwrites newer data unless fencing is on",
          "[coordination-service]") {
  const play::ShowKeys keys{*find_sim("coordination-service")};
  for (std::uint64_t seed = 0; seed < 20; ++seed) {
    for (const bool check : {false, true}) {
      auto sim = model_with<CoordinationService>("check-token", check ? "true" : "false", seed);
      pause_with_lock(sim);
      CHECK_FALSE(sim.moving());
      CHECK(sim.service().believers() == 1);
      CHECK(sim.service().writes().size() == 1);
      set(sim, "worker-a", "true");
      sim.advance(1);
      CHECK(sim.overwritten() == (check ? 0 : 1));
      CHECK(find_metric(sim.metrics(), "refused").value == (check ? 1 : 0));
      // The description names the write that is stored, not the one that was rejected.
      const auto& stored = sim.service().writes()[check ? 0 : 1];
      CHECK(sim.stored() == &stored);
      CHECK(play::narrated(sim).describe().find(
                fill(texts::last_write, {{"worker", sim.name(stored.worker)},
                                         {"token", stored.token}})) != std::string::npos);
      CHECK(play::says(play::narrated(sim).status_line().news, texts::old_over_new) == !check);
      CHECK(sim.is_lost(0) == !check);
      CHECK(sim.is_lost(1) == check);
      sim.advance(20);
      CHECK_FALSE(sim.moving());
      CHECK(sim.has_retried() == check);
      CHECK(play::says(play::narrated(sim).status_line().news, texts::retried) == check);
    }
  }
}

TEST_CASE("Distributed Locks: the hint says when a lease has expired", "[coordination-service]") {
  const play::ShowKeys keys{*find_sim("coordination-service")};
  CoordinationService sim{1};
  press_and_wait(sim, "take-lock", 1);
  press(sim, "pause-worker");
  set(sim, "worker", "b");
  CHECK(play::says(play::narrated(sim).status_line().news, texts::sleeps_believing));
  sim.advance(20);
  REQUIRE_FALSE(sim.service().holder());
  CHECK(play::says(play::narrated(sim).status_line().news, texts::lock_expired));
}

TEST_CASE("Distributed Locks: the service needs a majority of its servers",
          "[coordination-service]") {
  for (const int servers : {3, 5, 7}) {
    auto sim = model_with<CoordinationService>("servers", std::to_string(servers), 3);
    for (int down = 1; down <= servers / 2; ++down) set(sim, phrase({"server-", down}), "false");
    press_and_wait(sim, "take-lock", 20);
    CHECK(sim.service().writes().size() == 1);
    set(sim, phrase({"server-", servers}), "false");
    press_and_wait(sim, "take-lock", 20);
    CHECK(sim.service().writes().size() == 1);
    CHECK_FALSE(sim.moving());
    set(sim, phrase({"server-", servers}), "true");
    sim.advance(20);
    CHECK(sim.service().writes().size() == 2);
  }
}

TEST_CASE("Distributed Locks: adding servers doesn't change who sent an old message",
          "[coordination-service]") {
  CoordinationService sim{1};
  pause_with_lock(sim);
  const std::vector<Message> old = sim.record().messages();
  const CoordinationService before = sim;
  set(sim, "servers", "5");
  for (const Message& message : old)
    REQUIRE(sim.description_of(message) == before.description_of(message));
}

TEST_CASE("Distributed Locks: only the write that erased an item is blamed for it",
          "[coordination-service]") {
  CoordinationService locks{1};
  for (const char* move : {"lock-a", "pause-a", "lock-b", "write-b", "resume-a"})
    press_and_wait(locks, move, long_enough);
  CHECK(locks.write_outcome().head == texts::verdict_lost.view());
  for (const char* move : {"lock-c", "write-c"}) press_and_wait(locks, move, long_enough);
  CHECK(locks.write_outcome().head.empty());
  CHECK(locks.lost_updates() == 1);
}
