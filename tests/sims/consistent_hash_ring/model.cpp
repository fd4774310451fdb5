#include "consistent_hash_ring/model/model.hpp"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>
#include <cmath>
#include <map>
#include <set>

#include "../has_sentence.hpp"
#include "../narrated.hpp"
#include "../play.hpp"
#include "consistent_hash_ring/texts.hpp"
#include "hash/xxh64.hpp"
#include "owners.hpp"

using namespace microsims;
using namespace microsims::ring_sim;
using namespace play;
namespace sentence = consistent_hash_ring_texts;
using Catch::Matchers::ContainsSubstring;
using distributed::Ring;

namespace {

using distributed::NodeId;

std::vector<NodeId> numbers_of(const ConsistentHashRing& sim) {
  std::vector<NodeId> numbers;
  for (const distributed::Node& node : sim.nodes()) numbers.push_back(node.id);
  return numbers;
}

}  // namespace

TEST_CASE("The ring is the hash space from 0 to 360 degrees", "[consistent-hash-ring]") {
  ConsistentHashRing sim{1};
  set(sim, "nodes", "64");
  set(sim, "vnodes", "50");
  set(sim, "keys", "10000");
  double least = 360, most = 0;
  for (const Key& key : sim.outcome().keys) {
    const double angle = Ring::degrees(key.point);
    least = std::min(least, angle);
    most = std::max(most, angle);
  }
  CHECK(least >= 0);
  CHECK(least < 1);
  CHECK(most > 359);
  CHECK(most < 360);
}

TEST_CASE("The ring starts with five labeled nodes and ten labeled keys",
          "[consistent-hash-ring]") {
  ConsistentHashRing sim{1};
  CHECK(numbers_of(sim) == std::vector<NodeId>{1, 2, 3, 4, 5});
  CHECK(sim.outcome().keys.size() == 10);
  const std::string text = state(sim);
  for (const char* label : {"A", "B", "C", "D", "E", "k1", "k10"}) {
    CHECK_THAT(text, ContainsSubstring("\"label\":\"" + std::string{label} + "\""));
  }
  CHECK_THAT(text, ContainsSubstring(R"("id":"node-5")"));
  CHECK_THAT(text, ContainsSubstring(R"("id":"key-10")"));
  CHECK_THAT(text, ContainsSubstring(R"("migrated":0,"totalKeys":10)"));
}

TEST_CASE("Positions are the hashes of names", "[consistent-hash-ring]") {
  ConsistentHashRing sim{1};
  const auto point_of = [](const std::string& name) {
    return static_cast<Hash>(distributed::xxh64(name) >> 32);
  };
  for (std::size_t i = 0; i < sim.outcome().keys.size(); ++i) {
    CHECK(sim.outcome().keys[i].point == point_of("key_" + std::to_string(i + 1)));
  }
  for (const distributed::Node& node : sim.nodes()) {
    CHECK(sim.ring().points_of(node.id) == std::vector{point_of(node.name + "#0")});
    CHECK(sim.home_of(node) == point_of(node.name + "#0"));
  }
}

TEST_CASE("Each key is assigned to the nearest clockwise node", "[consistent-hash-ring]") {
  for (const int nodes : {4, 5, 8, 30}) {
    for (const int vnodes : {1, 7, 50}) {
      ConsistentHashRing sim{2};
      set(sim, "nodes", std::to_string(nodes));
      set(sim, "vnodes", std::to_string(vnodes));
      set(sim, "keys", "500");
      for (const Key& key : sim.outcome().keys) {
        CHECK(key.owner == next_clockwise(sim, key.point));
        CHECK(sim.ring().next(key.point).point == key.token);
      }
    }
  }
}

TEST_CASE("Add Node places a new node at a random ring position", "[consistent-hash-ring]") {
  std::set<Hash> positions;
  for (std::uint64_t seed = 0; seed < 200; ++seed) {
    ConsistentHashRing sim{seed};
    press(sim, "add-node");
    REQUIRE(sim.nodes().size() == 6);
    positions.insert(sim.home_of(sim.nodes().at(6)));
  }
  CHECK(positions.size() > 190);
  // Uniform: about as many in each quarter of the ring.
  std::map<Hash, int> quarters;
  for (const Hash position : positions) ++quarters[position >> 30];
  for (const auto& [quarter, count] : quarters) CHECK(std::abs(count - 50) < 25);
}

TEST_CASE("Add Node works up to eight nodes", "[consistent-hash-ring]") {
  ConsistentHashRing sim{1};
  for (int nodes = 5; nodes < 8; ++nodes) {
    REQUIRE(enabled(sim, "add-node"));
    press(sim, "add-node");
    CHECK(sim.nodes().size() == static_cast<std::size_t>(nodes + 1));
  }
  CHECK_FALSE(enabled(sim, "add-node"));
  CHECK(sim.controls().press("add-node"));
  CHECK(sim.nodes().size() == 8);
  press(sim, "remove-node");
  CHECK(enabled(sim, "add-node"));
}

TEST_CASE("A ring that begins with more than eight nodes can grow up to 64",
          "[consistent-hash-ring]") {
  ConsistentHashRing sim{1};
  set(sim, "nodes", "63");
  press(sim, "add-node");
  CHECK(sim.nodes().size() == 64);
  CHECK_FALSE(enabled(sim, "add-node"));
}

TEST_CASE("When a node joins, keys move to it and to no other", "[consistent-hash-ring]") {
  for (std::uint64_t seed = 0; seed < 50; ++seed) {
    ConsistentHashRing sim{seed};
    set(sim, "vnodes", std::to_string(1 + seed % 5));
    set(sim, "keys", "200");
    const std::vector<NodeId> before = owners(sim);
    press(sim, "add-node");
    int moved = 0;
    for (std::size_t i = 0; i < before.size(); ++i) {
      if (sim.outcome().keys[i].owner == before[i]) continue;
      CHECK(sim.outcome().keys[i].owner == 6);
      CHECK(sim.outcome().keys[i].from == before[i]);
      ++moved;
    }
    CHECK(sim.outcome().change.moved == moved);
  }
}

TEST_CASE("Keys that must migrate are orange first, then move to the new node",
          "[consistent-hash-ring]") {
  ConsistentHashRing sim{1};
  press(sim, "add-node");
  REQUIRE(sim.outcome().change.moved > 0);
  CHECK(sim.moving());
  sim.advance(seconds_of(departure) - 0.01);
  for (const Key& key : sim.outcome().keys) {
    CHECK(sim.outcome().is_moving(key) == (key.from != key.owner));
    CHECK(sim.outcome().holder(key) == key.from);
    if (sim.outcome().is_moving(key)) CHECK(key.departs >= departure);
  }
  for (const Key& key : sim.outcome().keys) {
    if (key.from == key.owner) continue;
    CHECK(key.departs < key.lands);
    CHECK(key.lands < sim.outcome().clock + sim.busy_for());
  }
  sim.advance(long_enough);
  CHECK_FALSE(sim.moving());
  for (const Key& key : sim.outcome().keys) {
    CHECK_FALSE(sim.outcome().is_moving(key));
    CHECK(sim.outcome().holder(key) == key.owner);
  }
}

TEST_CASE("The counter shows how many keys the last change moved", "[consistent-hash-ring]") {
  ConsistentHashRing sim{1};
  const auto counter = [](int moved) {
    return fill(sentence::counter, {{"moved", moved}, {"all", 10}});
  };
  CHECK(counter_text(sim.turnover()) == counter(0));
  press(sim, "add-node");
  const int joined = sim.outcome().change.moved;
  REQUIRE(joined == 2);
  CHECK(counter_text(sim.turnover()) == counter(0));  // still in flight
  // The state has the new owners right away.
  CHECK_THAT(state(sim), ContainsSubstring(R"("migrated":2)"));
  CHECK_THAT(state(sim), ContainsSubstring(R"("owner":"node-6","moving":true)"));
  sim.advance(long_enough);
  CHECK_THAT(state(sim), ContainsSubstring(R"("owner":"node-6","moving":false)"));
  CHECK(counter_text(sim.turnover()) == counter(2));
  CHECK_THAT(play::narrated(sim).describe(), ContainsSubstring(counter(2)));
  CHECK_THAT(state(sim), ContainsSubstring(R"("migrated":2,"totalKeys":10)"));
  press_and_wait(sim, "remove-node", long_enough);
  CHECK(counter_text(sim.turnover()) == counter(sim.outcome().change.moved));
  CHECK_THAT(
      state(sim),
      ContainsSubstring(phrase({"\"migratedInAll\":", joined + sim.outcome().change.moved, ","})));
}

TEST_CASE("Remove Node removes a random node that is not fixed", "[consistent-hash-ring]") {
  std::set<NodeId> removed;
  for (std::uint64_t seed = 0; seed < 60; ++seed) {
    ConsistentHashRing sim{seed};
    set(sim, "nodes", "8");
    press(sim, "remove-node");
    CHECK(sim.nodes().size() == 7);
    removed.insert(sim.outcome().change.node);
  }
  CHECK(removed == std::set<NodeId>{5, 6, 7, 8});
}

TEST_CASE("Remove Node is disabled when only fixed nodes are left", "[consistent-hash-ring]") {
  ConsistentHashRing sim{1};
  CHECK(enabled(sim, "remove-node"));
  press(sim, "remove-node");
  CHECK(numbers_of(sim) == std::vector<NodeId>{1, 2, 3, 4});
  CHECK_FALSE(enabled(sim, "remove-node"));
  CHECK(sim.controls().press("remove-node"));
  press(sim, "add-node");
  CHECK(enabled(sim, "remove-node"));
}

TEST_CASE("The keys of a node that leaves migrate clockwise to the next node, no others move",
          "[consistent-hash-ring]") {
  for (std::uint64_t seed = 0; seed < 50; ++seed) {
    ConsistentHashRing sim{seed};
    set(sim, "nodes", "7");
    set(sim, "keys", "200");
    set(sim, "vnodes", std::to_string(1 + seed % 4));
    const std::vector<NodeId> before = owners(sim);
    press(sim, "remove-node");
    for (std::size_t i = 0; i < before.size(); ++i) {
      const Key& key = sim.outcome().keys[i];
      CHECK((key.owner != before[i]) == (before[i] == sim.outcome().change.node));
      CHECK(key.owner == next_clockwise(sim, key.point));
    }
    CHECK((sim.outcome().change.kind == Kind::left && sim.outcome().is_migrating()));
    sim.advance(long_enough);
    CHECK_FALSE(sim.outcome().is_migrating());
  }
}

TEST_CASE("A slider sets the virtual nodes per node from 1 to 50", "[consistent-hash-ring]") {
  ConsistentHashRing sim{1};
  const Control* slider = sim.controls().find("vnodes");
  CHECK(slider->kind == ControlKind::slider);
  CHECK(slider->place == ControlPlace::panel);
  CHECK(slider->range().min == 1);
  CHECK(slider->range().max == 50);
  for (const int vnodes : {50, 1, 23}) {
    set(sim, "vnodes", std::to_string(vnodes));
    for (const distributed::Node& node : sim.nodes()) {
      CHECK(sim.ring().points_of(node.id).size() == static_cast<std::size_t>(vnodes));
    }
  }
}

TEST_CASE("Changing the virtual nodes reassigns keys at once, which isn't a migration",
          "[consistent-hash-ring]") {
  ConsistentHashRing sim{1};
  press_and_wait(sim, "add-node", long_enough);
  set(sim, "vnodes", "20");
  CHECK(sim.outcome().change.moved == 0);
  CHECK(sim.outcome().change.reassigned > 0);
  CHECK_FALSE(sim.moving());
  CHECK_THAT(state(sim), ContainsSubstring("\"migratedInAll\":2,"));
  for (const Key& key : sim.outcome().keys) CHECK_FALSE(sim.outcome().is_moving(key));
  set(sim, "histogram", "shown");
  CHECK_THAT(play::narrated(sim).describe(),
             HasSentence(sentence::vnodes_migrated, {{"count", sim.outcome().change.reassigned}}));
}

TEST_CASE("Sliding back reassigns as many keys as sliding there did", "[consistent-hash-ring]") {
  const auto session = play::open(*find_sim("consistent-hash-ring"), "?seed=1");
  set(*session, "vnodes", "50");
  const int there = model_of<ConsistentHashRing>(*session).outcome().change.reassigned;
  REQUIRE(there > 0);
  set(*session, "vnodes", "1");
  CHECK(model_of<ConsistentHashRing>(*session).outcome().change.reassigned == there);
}

TEST_CASE("Nodes, up to 64, and keys, up to 10,000, are parameters", "[consistent-hash-ring]") {
  ConsistentHashRing sim{1};
  for (const char* id : {"nodes", "keys"}) {
    CHECK(sim.controls().find(id)->place == ControlPlace::parameter);
  }
  CHECK(sim.controls().set("nodes", 2.0));
  CHECK(sim.controls().set("nodes", 65.0));
  CHECK(sim.controls().set("keys", 3.0));
  CHECK(sim.controls().set("keys", 10001.0));
  set(sim, "nodes", "64");
  set(sim, "keys", "10000");
  CHECK(sim.nodes().size() == 64);
  CHECK(sim.outcome().keys.size() == 10000);
  CHECK(sim.outcome().change.kind == Kind::none);
}

TEST_CASE("A ring that begins with six nodes is the one that was given a sixth",
          "[consistent-hash-ring]") {
  ConsistentHashRing grown{3}, begun{3};
  press(grown, "add-node");
  set(begun, "nodes", "6");
  CHECK(owners(grown) == owners(begun));
  CHECK(grown.nodes().at(6).name == begun.nodes().at(6).name);
}

TEST_CASE("Clicking a node removes it, as long as four remain", "[consistent-hash-ring]") {
  for (NodeId node = 1; node <= 8; ++node) {
    ConsistentHashRing sim{1};
    set(sim, "nodes", "8");
    const std::string button = "remove-node-" + std::to_string(node);
    const std::vector<NodeId> before = owners(sim);
    press(sim, button);
    CHECK_FALSE(sim.nodes().contains(node));
    CHECK_FALSE(enabled(sim, button));
    for (std::size_t i = 0; i < before.size(); ++i) {
      CHECK(sim.outcome().keys[i].owner == next_clockwise(sim, sim.outcome().keys[i].point));
      CHECK((sim.outcome().keys[i].owner != before[i]) == (before[i] == node));
    }
    press(sim, "rejoin-node");  // it gets its keys back
    CHECK(owners(sim) == before);
  }
  ConsistentHashRing sim{1};
  press(sim, "remove-node-3");
  for (const Control& control : sim.controls().all()) {
    if (control.id.starts_with("remove-node")) CHECK_FALSE(control.is_enabled());
    if (control.id.starts_with("remove-node")) CHECK_FALSE(control.reason().empty());
  }
}

TEST_CASE("Moving the virtual node slider switches the histogram to 10,000 keys",
          "[consistent-hash-ring]") {
  ConsistentHashRing sim{1};
  CHECK_FALSE(sim.counts_sample());
  set(sim, "vnodes", "50");
  CHECK(sim.counts_sample());
  CHECK(sim.spread_with(50).max_over_mean() < sim.spread_with(1).max_over_mean());
  set(sim, "histogram", "shown");
  CHECK_FALSE(sim.counts_sample());
}

TEST_CASE("Keys counted shows the keys that the counter counts", "[consistent-hash-ring]") {
  for (const char* query : {"", "?vnodes=50", "?vnodes=50&keys=1000", "?keys=1000&do=vnodes=9@0",
                            "?keys=1000&histogram=background", "?vnodes=3"}) {
    INFO(query);
    const auto session = play::open(*find_sim("consistent-hash-ring"), query);
    const bool counts_all = model_of<ConsistentHashRing>(*session).turnover().all == max_keys;
    CHECK(session->find("histogram")->chosen() == (counts_all ? "background" : "shown"));
  }
}

TEST_CASE("A link can select any key", "[consistent-hash-ring]") {
  const auto session = play::open(play::sim_of_model<ConsistentHashRing>("consistent-hash-ring"),
                                  "?follow-key=900&keys=1000");
  CHECK_THAT(state(session->model()), ContainsSubstring("\"followed\":\"key-900\""));
}

TEST_CASE("A node that rejoins keeps its name and position", "[consistent-hash-ring]") {
  for (const std::uint64_t seed : {1u, 2u, 3u}) {
    ConsistentHashRing sim{seed};
    for (int i = 0; i < 3; ++i) press(sim, "add-node");
    std::map<std::uint32_t, std::string> names;
    for (const distributed::Node& node : sim.nodes()) names[node.id] = node.name;
    for (int i = 0; i < 20; ++i) {
      if (enabled(sim, "remove-node")) press(sim, "remove-node");
      if (enabled(sim, "remove-node") && i % 3 == 0) press(sim, "remove-node");
      while (enabled(sim, "rejoin-node")) press(sim, "rejoin-node");
      for (const distributed::Node& node : sim.nodes()) {
        CHECK(names[node.id] == node.name);
        CHECK(sim.home_of(node) == static_cast<Hash>(distributed::xxh64(node.name + "#0") >> 32));
      }
    }
  }
}

TEST_CASE("Add Node gives each new node a new position", "[consistent-hash-ring]") {
  ConsistentHashRing sim{1};
  std::set<Hash> positions{sim.home_of(sim.nodes().at(5))};
  for (int i = 0; i < 20; ++i) {
    press(sim, "remove-node");
    press(sim, "add-node");
    CHECK(positions.insert(sim.home_of(sim.nodes().at(5))).second);
  }
}

TEST_CASE("Each landing key is logged, and so is the end of the migration",
          "[consistent-hash-ring]") {
  ConsistentHashRing sim{1};
  press(sim, "add-node");
  REQUIRE(sim.outcome().change.moved > 0);
  sim.advance(1);
  CHECK(sim.record().marks().empty());
  sim.advance(long_enough);
  const auto& marks = sim.record().marks();
  REQUIRE(marks.size() == static_cast<std::size_t>(sim.outcome().change.moved) + 1);
  CHECK(marks.back().kind == MarkKind::settled);
  for (std::size_t i = 0; i + 1 < marks.size(); ++i) {
    CHECK_THAT(marks[i].words, HasSentence(sentence::key_moved, {{"to", "F"}}));
  }
}

TEST_CASE("A node can be placed by hand, and rejoins at its hash", "[consistent-hash-ring]") {
  ConsistentHashRing sim{1}, hashed{1};
  press(hashed, "add-node");
  set(sim, "place-6", "150");
  CHECK(sim.outcome().change.kind == Kind::joined);
  CHECK(std::abs(Ring::degrees(sim.ring().points_of(6).at(0)) - 150) < 0.001);
  CHECK(sim.outcome().pile_of(6).keys.empty());  // still in flight
  sim.advance(long_enough);
  CHECK(sim.outcome().pile_of(6).keys == std::vector<std::size_t>{9});
  CHECK(std::abs(static_cast<double>(sim.methods().front().moved) / 10000 -
                 distributed::arc_balance(sim.ring()).shares[5].share) < 0.02);
  for (const char* vnodes : {"7", "2"}) {
    set(sim, "vnodes", vnodes);
    CHECK(std::abs(Ring::degrees(sim.home_of(sim.nodes().at(6))) - 150) < 0.001);
    for (const Key& key : sim.outcome().keys) CHECK(key.owner == next_clockwise(sim, key.point));
  }
  set(sim, "vnodes", "1");
  CHECK_FALSE(enabled(sim, "place-6b"));
  press(sim, "remove-node-6");
  press(sim, "rejoin-node");
  CHECK(sim.ring().points_of(6) == hashed.ring().points_of(6));
}
