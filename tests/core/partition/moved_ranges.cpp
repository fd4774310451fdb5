#include "partition/moved_ranges.hpp"

#include <catch2/catch_template_test_macros.hpp>
#include <catch2/catch_test_macros.hpp>
#include <set>
#include <stdexcept>
#include <string>

#include "random/distributions.hpp"

namespace moved_ranges_tests {

using namespace distributed;

Node random_node(NodeId id, Generator& rng) {
  return {.id = id,
          .name = "node-" + std::to_string(uniform_below(rng, 1000) * 100 + id),
          .weight = 1.0 + uniform_below(rng, 2),
          .rack = "rack-" + std::to_string(uniform_below(rng, 3))};
}

template <typename Scheme>
HashRing<Scheme> random_ring(Scheme scheme, Generator& rng) {
  HashRing<Scheme> ring{scheme};
  const NodeId nodes = 1 + uniform_below(rng, 6);
  for (NodeId id = 0; id < nodes; ++id) ring.join(random_node(id, rng));
  return ring;
}

// Holders and ranges change only at these hashes, so a check of them covers every hash.
template <typename Scheme, typename Changes, typename HoldersOf>
void check_exact(const HashRing<Scheme>& before, const HashRing<Scheme>& after,
                 const Changes& changes, HoldersOf holders) {
  using Point = typename Scheme::Point;
  std::set<Point> edges{0};
  for (const Point point : before.table().points()) edges.insert(point);
  for (const Point point : after.table().points()) edges.insert(point);
  for (std::size_t i = 0; i < changes.size(); ++i) {
    const auto& [range, from, to] = changes[i];
    edges.insert({range.first, range.last});
    REQUIRE(range.first <= range.last);
    REQUIRE(from != to);
    if (i == 0) continue;
    const auto& previous = changes[i - 1];
    REQUIRE(previous.range.last < range.first);
    REQUIRE((previous.range.last + 1 < range.first || previous.from != from || previous.to != to));
  }
  for (const Point edge : edges) {
    for (const Point hash : {edge - 1, edge, edge + 1}) {
      const auto has_it = [hash](const auto& change) { return change.range.contains(hash); };
      const auto found = std::find_if(changes.begin(), changes.end(), has_it);
      if (found == changes.end()) {
        REQUIRE(holders(before, hash) == holders(after, hash));
      } else {
        REQUIRE((found->from == holders(before, hash) && found->to == holders(after, hash)));
      }
    }
  }
}

TEMPLATE_TEST_CASE("Moved ranges hold exactly the hashes that change hands", "[partition]",
                   PlainPoints, CassandraTokens) {
  Generator rng{71};
  for (int run = 0; run < 40; ++run) {
    const auto before = random_ring(TestType{1 + uniform_below(rng, 5)}, rng);
    auto after = before;
    after.join(random_node(50, rng));
    if (bernoulli(rng, 0.5)) after.reweight(0, 3);
    if (bernoulli(rng, 0.5)) after.leave(0);
    check_exact(before, after, moved_ranges(before, after),
                [](const auto& ring, auto hash) { return ring.owner_of_hash(hash); });
    const std::size_t replicas = 1 + uniform_below(rng, 5);
    check_exact(before, after, replica_changes(before, after, replicas),
                [replicas](const auto& ring, auto hash) {
                  const auto list = ring.preference_list_of_hash(hash, replicas);
                  const std::set<NodeId> nodes{list.begin(), list.end()};
                  return std::vector<NodeId>{nodes.begin(), nodes.end()};
                });
  }
}

TEST_CASE("Only a node that joins gains ranges, and it returns them when it leaves",
          "[partition]") {
  Generator rng{73};
  for (int run = 0; run < 100; ++run) {
    const Ring before = random_ring(PlainPoints{4}, rng);
    Ring after = before;
    after.join(random_node(50, rng));
    auto moves = moved_ranges(before, after);
    REQUIRE_FALSE(moves.empty());
    for (auto& move : moves) {
      REQUIRE(move.to == 50);
      std::swap(move.from, move.to);
    }
    REQUIRE(moved_ranges(after, before) == moves);

    for (const auto& [range, from, to] :
         replica_changes(before, after, 1 + uniform_below(rng, 5))) {
      REQUIRE(to.back() == 50);
      REQUIRE(std::includes(from.begin(), from.end(), to.begin(), to.end() - 1));
      REQUIRE(to.size() >= from.size());
    }
  }
}

TEST_CASE("Moved ranges are split at the top of the ring, and handle equal points", "[partition]") {
  using Moves = std::vector<RangeChange<std::uint32_t, NodeId>>;
  const auto with = [](Ring ring, NodeId id, std::vector<std::uint32_t> points) {
    ring.join({.id = id, .name = std::to_string(id)}, points);
    return ring;
  };
  const Ring ring = with(with(Ring{}, 2, {100}), 3, {200});
  CHECK(moved_ranges(ring, ring).empty());
  CHECK(moved_ranges(ring, with(ring, 4, {120, 150})) == Moves{{{101, 150}, 3, 4}});
  CHECK(moved_ranges(ring, with(ring, 4, {0})) == Moves{{{0, 0}, 2, 4}, {{201, UINT32_MAX}, 2, 4}});
  CHECK(moved_ranges(ring, with(ring, 4, {UINT32_MAX})) == Moves{{{201, UINT32_MAX}, 2, 4}});
  CHECK(moved_ranges(ring, with(ring, 4, {200})).empty());
  CHECK(moved_ranges(ring, with(ring, 1, {200})) == Moves{{{101, 200}, 3, 1}});

  CHECK_THROWS_AS(moved_ranges(Ring{}, ring), std::out_of_range);
  const auto from_nothing = replica_changes(Ring{}, ring, 3);
  REQUIRE(from_nothing.size() == 1);
  CHECK(from_nothing[0].range == HashRange<std::uint32_t>{0, UINT32_MAX});
  CHECK(from_nothing[0].from.empty());
  CHECK(from_nothing[0].to == std::vector<NodeId>{2, 3});
}

}  // namespace moved_ranges_tests
