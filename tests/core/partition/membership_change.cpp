#include "partition/membership_change.hpp"

#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_floating_point.hpp>

#include "partition/migration.hpp"
#include "some_keys.hpp"
#include "some_nodes.hpp"

using namespace distributed;
using Catch::Matchers::WithinAbs;
using testing::some_nodes;

TEST_CASE("By hash mod N, a node that joins N others moves N of N + 1 keys", "[partition]") {
  const MembershipChange change{Ring{{.vnodes = 1}, some_nodes(5)}, {.id = 6, .name = "f"}, true};
  CHECK(change.joined());
  CHECK_THAT(change.hash_mod_law(), WithinAbs(5.0 / 6, 1e-12));
  CHECK_THAT(change.least(), WithinAbs(1.0 / 6, 1e-12));
  const auto keys = testing::some_keys(20000);
  CHECK_THAT(static_cast<double>(change.moved_by_hash_mod(keys)) / 20000, WithinAbs(5.0 / 6, 0.01));
}

TEST_CASE("With one point a node has one heir, with many the others share its arcs",
          "[partition]") {
  for (const std::uint32_t vnodes : {1u, 100u}) {
    const Ring ring{{.vnodes = vnodes}, some_nodes(6)};
    const MembershipChange change{ring, ring.nodes().at(4), false};
    CHECK_FALSE(change.joined());
    CHECK(change.heirs() == (vnodes == 1 ? 1u : 5u));
  }
}

TEST_CASE("All methods but hash mod N move little more than they must", "[partition]") {
  const auto keys = testing::some_keys(20000);
  const MembershipChange change{Ring{{.vnodes = 200}, some_nodes(7)}, {.id = 8, .name = "h"}, true};
  const auto methods = compare_methods(change, keys);
  REQUIRE(methods.size() == 5);
  CHECK(methods[0].moved == migration(change.before, change.after, keys).moves.size());
  CHECK(methods[4].moved == change.moved_by_hash_mod(keys));
  for (const auto& [name, moved, max_over_mean] : methods) {
    INFO(name);
    const double share = static_cast<double>(moved) / 20000;
    const bool by_hash_mod = moved == methods[4].moved;
    CHECK_THAT(share, WithinAbs(by_hash_mod ? change.hash_mod_law() : change.least(), 0.03));
    CHECK(max_over_mean >= 1);
    CHECK(max_over_mean < 1.3);
  }
}
