#include "partition/rendezvous.hpp"

#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_floating_point.hpp>
#include <cmath>
#include <map>
#include <string>

using namespace distributed;
using Catch::Matchers::WithinAbs;

TEST_CASE("Rendezvous shares are proportional to weights", "[partition]") {
  RendezvousPartitioner cluster;
  for (NodeId id = 0; id < 8; ++id) {
    cluster.join({.id = id, .name = "node-" + std::to_string(id), .weight = 1.0 + id * 0.5});
  }
  constexpr std::uint64_t keys = 200000;
  std::map<NodeId, double> counts;
  for (std::uint64_t hash = 0; hash < keys; ++hash) ++counts[cluster.owner_of_hash(hash)];
  for (const Node& node : cluster.nodes()) {
    const double p = node.weight / cluster.nodes().total_weight();
    // Five standard deviations of a binomial count.
    CHECK_THAT(counts[node.id], WithinAbs(keys * p, 5 * std::sqrt(keys * p * (1 - p))));
  }
}

TEST_CASE("Equal weights of any size give the same owners", "[partition]") {
  RendezvousPartitioner ones, thirds, nearly;
  for (NodeId id = 0; id < 8; ++id) {
    const std::string name = "node-" + std::to_string(id);
    ones.join({.id = id, .name = name});
    thirds.join({.id = id, .name = name, .weight = 1.0 / 3});
    // Not equal, so the logarithms are taken; so near that they decide as if it were.
    nearly.join({.id = id, .name = name, .weight = id == 0 ? 1 + 1e-12 : 1});
  }
  for (std::uint64_t hash = 0; hash < 5000; ++hash) {
    REQUIRE(ones.owner_of_hash(hash) == thirds.owner_of_hash(hash));
    REQUIRE(ones.owner_of_hash(hash) == nearly.owner_of_hash(hash));
  }
}

TEST_CASE("A rendezvous list takes each rack's best bid before any rack's second", "[partition]") {
  RendezvousPartitioner plain;
  RendezvousPartitioner racked;
  const std::string racks[] = {"x", "x", "x", "y", "y", "", ""};
  for (NodeId id = 0; id < 7; ++id) {
    plain.join({.id = id, .name = std::to_string(id)});
    racked.join({.id = id, .name = std::to_string(id), .rack = racks[id]});
  }
  for (int number = 0; number < 100; ++number) {
    const std::string key = std::to_string(number);
    std::vector<NodeId> laps[3];
    std::map<std::string, int> seen;
    for (const NodeId id : plain.preference_list(key, 7)) {
      laps[racks[id].empty() ? 0 : seen[racks[id]]++].push_back(id);
    }
    REQUIRE(racked.preference_list(key, 4) == laps[0]);
    for (const int lap : {1, 2}) laps[0].insert(laps[0].end(), laps[lap].begin(), laps[lap].end());
    REQUIRE(racked.preference_list(key, 9) == laps[0]);
  }
}
