#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_floating_point.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>
#include <cmath>
#include <numeric>
#include <set>

#include "../play.hpp"
#include "consistent_hash_ring/texts.hpp"
#include "owners.hpp"

using namespace microsims;
using namespace microsims::ring_sim;
using namespace play;
using Catch::Matchers::ContainsSubstring;
using Catch::Matchers::WithinAbs;

namespace {

std::vector<double> keys_of_nodes(const ConsistentHashRing& sim) {
  std::vector<double> keys;
  for (const auto& load : sim.piles()) keys.push_back(load.owned());
  return keys;
}

}  // namespace

TEST_CASE("As virtual nodes increase, the keys are spread more evenly", "[consistent-hash-ring]") {
  // On average over rings; any single one may go up and down on the way.
  double spread[3] = {};
  const double vnodes[3] = {1, 10, 50};
  for (std::uint64_t seed = 0; seed < 40; ++seed) {
    ConsistentHashRing sim{seed};
    set(sim, "nodes", "8");
    for (int i = 0; i < 3; ++i) {
      set(sim, "vnodes", std::to_string(static_cast<int>(vnodes[i])));
      spread[i] += sim.variation() / 40;
    }
  }
  CHECK(spread[1] < spread[0] / 2);
  CHECK(spread[2] < spread[1] / 1.6);
}

TEST_CASE("The spread of 10,000 keys follows sqrt((N-1)/(kN+1))", "[consistent-hash-ring]") {
  for (const double vnodes : {1.0, 5.0, 50.0}) {
    double squares = 0, expected = 0;
    for (std::uint64_t seed = 0; seed < 300; ++seed) {
      ConsistentHashRing sim{seed};
      set(sim, "nodes", "40");
      set(sim, "vnodes", std::to_string(vnodes));
      squares += sim.variation() * sim.variation() / 300;
      expected = sim.expected_variation();
    }
    CHECK_THAT(expected, WithinAbs(std::sqrt(39 / (vnodes * 40 + 1)), 1e-12));
    // Four of the forty nodes are the same in all rings, and 10,000 keys add noise of their own.
    const double noise = 39.0 / 10000;
    CHECK_THAT(std::sqrt(squares - noise) / expected, WithinAbs(1, 0.05));
  }
}

TEST_CASE("The histogram shows how many keys each node owns", "[consistent-hash-ring]") {
  ConsistentHashRing sim{1};
  set(sim, "keys", "100");
  std::vector<double> counts(5);
  for (const auto owner : owners(sim)) ++counts[owner - 1];
  CHECK(keys_of_nodes(sim) == counts);
  // A key in flight still counts toward its old owner.
  press(sim, "add-node");
  CHECK(sim.piles()[5].owned() == 0);
  sim.advance(long_enough);
  CHECK(sim.piles()[5].owned() == sim.outcome().change.moved);
  // A node that leaves keeps its place, which is empty once its keys have gone.
  press(sim, "remove-node");
  CHECK(sim.piles().size() == 6);
  CHECK_FALSE(sim.nodes().contains(sim.outcome().change.node));
  sim.advance(long_enough);
  CHECK(sim.piles().size() == 6);
  CHECK(sim.outcome().stored_at(sim.outcome().change.node) == 0);
}

TEST_CASE("The piles and the arc say what a change moved", "[consistent-hash-ring]") {
  ConsistentHashRing sim{1};
  CHECK_FALSE(sim.outcome().change.handover);
  CHECK(sim.preview(6, 0, 200).turnover().moved == 2);
  press_and_wait(sim, "add-node", long_enough);
  CHECK((sim.piles()[2].kept == 1 && sim.piles()[2].lost == 2));
  CHECK(sim.piles()[5].keys == std::vector<std::size_t>{4, 9});
  for (const char* change : {"add-node", "remove-node-1", "remove-node-4"}) {
    press_and_wait(sim, change, long_enough);
    const auto arc = sim.outcome().change.handover;
    REQUIRE(arc);
    for (const Key& key : sim.outcome().keys) {
      CHECK(key.migrates() == (key.point - arc->start < arc->end - arc->start));
      if (!key.migrates()) continue;
      const Change& last = sim.outcome().change;
      const bool has_left = last.kind == Kind::left;
      CHECK(key.from == (has_left ? last.node : arc->neighbor));
      CHECK(key.owner == (has_left ? arc->neighbor : last.node));
    }
  }
  set(sim, "vnodes", "2");
  press(sim, "add-node");
  CHECK_FALSE(sim.outcome().change.handover);
}

TEST_CASE("A node is overloaded only if it is over a limit", "[consistent-hash-ring]") {
  const ConsistentHashRing sim{1};
  REQUIRE(sim.outcome().fullest == 3);
  CHECK(sim.is_overloaded(3, 2));
  CHECK_FALSE(sim.is_overloaded(3, 3));
  CHECK_FALSE(sim.is_overloaded(3, 0));
}

TEST_CASE("The histogram can be switched to a background of 10,000 keys",
          "[consistent-hash-ring]") {
  ConsistentHashRing sim{1};
  set(sim, "histogram", "background");
  const std::vector<double> loads = keys_of_nodes(sim);
  CHECK(std::accumulate(loads.begin(), loads.end(), 0.0) == 10000);
  for (std::size_t i = 0; i < loads.size(); ++i) {
    CHECK_THAT(loads[i] / 10000,
               WithinAbs(distributed::arc_balance(sim.ring()).shares[i].share, 0.02));
  }
  CHECK(sim.outcome().keys.size() == 10);
}

TEST_CASE("Copies of a key are on the next distinct nodes clockwise", "[consistent-hash-ring]") {
  ConsistentHashRing sim{1};
  set(sim, "vnodes", "8");
  set(sim, "replicas", "3");
  for (const Key& key : sim.outcome().keys) {
    const std::vector<distributed::NodeId> copies = sim.replicas_of(key);
    REQUIRE(copies.size() == 3);
    CHECK(copies[0] == key.owner);
    CHECK(std::set<distributed::NodeId>(copies.begin(), copies.end()).size() == 3);
  }
  double further = 0;
  for (const auto& load : sim.piles()) further += load.copies;
  CHECK(further == 20);
  set(sim, "histogram", "background");  // background keys aren't replicated
  for (const auto& load : sim.piles()) CHECK(load.copies == 0);
  CHECK_THAT(state(sim), ContainsSubstring("\"copies\":[\"node-"));
}

TEST_CASE("With a load limit, a full node passes keys clockwise", "[consistent-hash-ring]") {
  ConsistentHashRing sim{1};
  set(sim, "keys", "100");
  CHECK_FALSE(sim.capacity());
  set(sim, "bound", "1.25");
  sim.advance(long_enough);
  REQUIRE(sim.capacity() == 25);
  const std::vector<double> loads = keys_of_nodes(sim);
  CHECK(*std::max_element(loads.begin(), loads.end()) <= 25);
  int passed_on = 0;
  for (const Key& key : sim.outcome().keys) {
    const auto first = next_clockwise(sim, key.point);
    if (first == key.owner) continue;
    ++passed_on;
    CHECK(loads[first - 1] == 25);
  }
  CHECK(passed_on > 0);
  set(sim, "bound", "none");
  for (const Key& key : sim.outcome().keys) CHECK(key.owner == next_clockwise(sim, key.point));
}

TEST_CASE("An expected number of keys is rounded to a whole number", "[consistent-hash-ring]") {
  ConsistentHashRing sim{1};
  press(sim, "add-node");  // 10 keys, a sixth of the ring
  const Text unit = consistent_hash_ring_texts::unit_keys;
  CHECK_THAT(metrics_as_sentences(sim.metrics()),
             ContainsSubstring(" 2\u00a0" + fill(unit, {{"count", 2}}) + "."));
}
