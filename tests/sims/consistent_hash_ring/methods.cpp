// The ring compared with other partitioning schemes.

#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_floating_point.hpp>

#include "../play.hpp"
#include "consistent_hash_ring/model/model.hpp"

using namespace microsims;
using namespace microsims::ring_sim;
using namespace play;
using Catch::Matchers::WithinAbs;

TEST_CASE("Hash mod N would have moved nearly all keys", "[consistent-hash-ring]") {
  ConsistentHashRing sim{1};
  set(sim, "keys", "10000");
  press(sim, "add-node");
  // From 5 to 6 nodes 1 key in 6 stays.
  CHECK_THAT(sim.outcome().change.by_hash_mod / 10000.0, WithinAbs(5.0 / 6, 0.015));
  CHECK(sim.outcome().change.by_hash_mod > 2 * sim.outcome().change.moved);
  CHECK(sim.methods().back().moved == std::size_t(sim.outcome().change.by_hash_mod));
}

TEST_CASE("Each scheme moves the share of keys that theory expects", "[consistent-hash-ring]") {
  for (const char* action : {"add-node", "remove-node"}) {
    ConsistentHashRing sim{4};
    set(sim, "nodes", "7");
    set(sim, "vnodes", "50");
    CHECK_FALSE(sim.outcome().has_changed_nodes);
    CHECK(sim.compared_change().joined());  // what would happen
    press(sim, action);
    CHECK(sim.outcome().has_changed_nodes);
    REQUIRE(sim.methods().size() == 5);
    const auto& change = sim.compared_change();
    for (const auto& method : sim.methods()) {
      const std::string_view name = method.name;  // as the core calls it, in any language
      const double share = static_cast<double>(method.moved) / 10000;
      if (name == "hash mod N") {
        CHECK_THAT(share, WithinAbs(change.hash_mod_law(), 0.015));
      } else if (name == "jump hash" && !change.joined()) {
        CHECK(share < 2 * change.least() + 0.015);
      } else if (name == "this ring") {
        CHECK_THAT(share, WithinAbs(change.least(), 0.06));
      } else {
        CHECK_THAT(share, WithinAbs(change.least(), 0.04));
      }
      CHECK(method.max_over_mean >= 1);
      CHECK(method.max_over_mean < 2);
    }
  }
}

TEST_CASE("The comparison follows the virtual node slider", "[consistent-hash-ring]") {
  ConsistentHashRing changed_later{1}, changed_first{1};
  press(changed_later, "add-node");
  set(changed_later, "vnodes", "50");
  set(changed_first, "vnodes", "50");
  press(changed_first, "add-node");
  CHECK(changed_later.methods().front().moved == changed_first.methods().front().moved);
}

TEST_CASE("The comparison predicts what Add Node then does", "[consistent-hash-ring]") {
  for (const char* query : {"", "?seed=7&vnodes=9", "?nodes=4&layout=alternating", "?nodes=63",
                            "?do=place-2=200@0&at=9"}) {
    INFO(query);
    const auto session = play::open(*find_sim("consistent-hash-ring"), query);
    const auto& sim = model_of<ConsistentHashRing>(*session);
    const auto predicted = sim.methods();
    press(*session, "add-node");
    for (std::size_t i = 0; i < predicted.size(); ++i)
      CHECK(sim.methods()[i].moved == predicted[i].moved);
    CHECK(static_cast<double>(predicted[0].moved) == sim.sample().keys[sim.outcome().change.node]);
  }
}
