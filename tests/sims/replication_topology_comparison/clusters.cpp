#include "replication_topology_comparison/model/clusters.hpp"

#include <catch2/catch_test_macros.hpp>

using namespace microsims;
using distributed::simulation::milliseconds;

TEST_CASE("Link latencies are symmetric, in whole milliseconds and within 35% of their mean",
          "[replication-topology-comparison]") {
  for (std::uint64_t seed = 0; seed < 20; ++seed) {
    distributed::Generator rng{seed};
    const World world{rng};
    for (NodeId a = 0; a < World::nodes; ++a) {
      for (NodeId b = 0; b < World::nodes; ++b) {
        if (a == b) continue;
        CHECK(world.link(a, b) == world.link(b, a));
        CHECK(world.link(a, b) >= milliseconds(26));
        CHECK(world.link(a, b) <= milliseconds(54));
        CHECK(world.link(a, b) % milliseconds(1) == 0);
      }
    }
  }
}

TEST_CASE("Only links between regions use the inter-region latency",
          "[replication-topology-comparison]") {
  distributed::Generator rng{1};
  World world{rng};
  const Time within = world.link(0, 1), across = world.link(1, 2);
  world.regions = true;
  CHECK(world.link(0, 1) == within);
  CHECK(world.link(1, 2) > 2 * across);
}
