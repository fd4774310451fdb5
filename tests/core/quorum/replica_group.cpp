#include "quorum/replica_group.hpp"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <stdexcept>
#include <vector>

#include "random/distributions.hpp"

using namespace distributed;
using Hint = ReplicaGroup::Hint;

namespace {

std::vector<std::uint64_t> versions(const ReplicaGroup& group, int nodes) {
  std::vector<std::uint64_t> held;
  for (int node = 0; node < nodes; ++node) held.push_back(group.version(node));
  return held;
}

using Versions = std::vector<std::uint64_t>;

// At each step one of the first `nodes` fails or recovers, hints are handed off, or a client reads or
// writes. Returns how many reads were stale.
int play_at_random(ReplicaGroup& group, int nodes, int steps, Generator& rng) {
  int stale = 0;
  for (int step = 0; step < steps; ++step) {
    const int node = static_cast<int>(uniform_below(rng, static_cast<std::uint32_t>(nodes)));
    switch (uniform_below(rng, 5)) {
      case 0:
        group.crash(node);
        break;
      case 1:
        group.restart(node);
        break;
      case 2:
        group.hand_off();
        break;
      case 3:
        stale += group.read(rng).stale;
        break;
      default:
        group.write();
    }
  }
  return stale;
}

}  // namespace

TEST_CASE("A write goes to the home of its key while the home is up", "[quorum]") {
  ReplicaGroup group{{3, 2, 2}, 5, QuorumKind::sloppy};
  const auto outcome = group.write();
  CHECK(outcome.succeeded);
  CHECK(outcome.version == 1);
  CHECK(outcome.written == std::vector<int>{0, 1, 2});
  CHECK(outcome.hinted.empty());
  CHECK(versions(group, 5) == Versions{1, 1, 1, 0, 0});
  CHECK(group.confirmed_version() == 1);
}

TEST_CASE("A sloppy quorum lets a stand-in keep the write, which it hands off later", "[quorum]") {
  ReplicaGroup group{{3, 3, 1}, 5, QuorumKind::sloppy};
  group.crash(1);
  const auto outcome = group.write();
  CHECK(outcome.succeeded);
  CHECK(outcome.written == std::vector<int>{0, 2});
  CHECK(outcome.hinted == std::vector<Hint>{{3, 1, 1}});
  CHECK(versions(group, 5) == Versions{1, 0, 1, 1, 0});

  CHECK(group.hand_off().empty());  // node 1 is still down
  group.restart(1);
  group.crash(3);
  CHECK(group.hand_off().empty());  // the stand-in is down, and keeps its hint
  group.restart(3);
  CHECK(group.hand_off() == std::vector<Hint>{{3, 1, 1}});
  CHECK(versions(group, 5) == Versions{1, 1, 1, 0, 0});
  CHECK(group.hints().empty());
}

TEST_CASE("Each stand-in keeps the write of one node, and only its latest version", "[quorum]") {
  ReplicaGroup group{{3, 2, 2}, 6, QuorumKind::sloppy};
  for (const int node : {0, 2, 4}) group.crash(node);
  const auto outcome = group.write();
  CHECK(outcome.written == std::vector<int>{1});
  CHECK(outcome.hinted == std::vector<Hint>{{3, 0, 1}, {5, 2, 1}});
  group.write();
  CHECK(group.hints() == std::vector<Hint>{{3, 0, 2}, {5, 2, 2}});
  group.restart(0);
  CHECK(group.hand_off() == std::vector<Hint>{{3, 0, 2}});
  CHECK(versions(group, 6) == Versions{2, 2, 0, 0, 0, 2});
}

TEST_CASE("A late hint does not overwrite a newer version", "[quorum]") {
  ReplicaGroup group{{3, 2, 2}, 4, QuorumKind::sloppy};
  group.crash(0);
  group.write();
  group.restart(0);
  group.write();
  CHECK(group.hand_off() == std::vector<Hint>{{3, 0, 1}});
  CHECK(versions(group, 4) == Versions{2, 2, 2, 0});
}

TEST_CASE("A strict quorum refuses what a sloppy one accepts", "[quorum]") {
  Generator rng{61};
  ReplicaGroup strict{{3, 2, 2}, 5, QuorumKind::strict}, sloppy{{3, 2, 2}, 5, QuorumKind::sloppy};
  for (ReplicaGroup* group : {&strict, &sloppy}) {
    group->write();
    group->crash(0);
    group->crash(1);
  }
  CHECK_FALSE(strict.write().succeeded);
  CHECK_FALSE(strict.read(rng).succeeded);
  CHECK(sloppy.write().succeeded);
  CHECK(sloppy.read(rng).succeeded);
  // A failed write is not rolled back where it arrived.
  CHECK(versions(strict, 5) == Versions{1, 1, 2, 0, 0});
  CHECK(strict.confirmed_version() == 1);
  CHECK(sloppy.confirmed_version() == 2);
}

TEST_CASE("A read repairs every node that answered with an older version", "[quorum]") {
  Generator rng{62};
  ReplicaGroup group{{3, 2, 2}, 3, QuorumKind::strict};
  group.write();
  group.crash(2);
  group.write();
  group.restart(2);
  CHECK(versions(group, 3) == Versions{2, 2, 1});
  const auto outcome = group.read(rng);
  CHECK(outcome.succeeded);
  CHECK(outcome.version == 2);
  CHECK_FALSE(outcome.stale);
  CHECK(outcome.answered.size() == 2);
  CHECK(outcome.repaired == std::vector<int>{2});
  CHECK(versions(group, 3) == Versions{2, 2, 2});
  CHECK(group.read(rng).repaired.empty());
}

TEST_CASE("A read repair leaves nodes that are down as they are", "[quorum]") {
  Generator rng{63};
  ReplicaGroup group{{3, 1, 1}, 3, QuorumKind::strict};
  group.crash(2);
  group.write();
  group.read(rng);
  CHECK(versions(group, 3) == Versions{1, 1, 0});
}

TEST_CASE("Reads of one node are stale as often as it is out of date", "[quorum]") {
  Generator rng{64};
  int stale = 0;
  constexpr int rounds = 6000;
  for (int i = 0; i < rounds; ++i) {
    ReplicaGroup group{{3, 1, 1}, 3, QuorumKind::strict};
    group.crash(0);
    group.crash(1);
    group.write();
    group.restart(0);
    group.restart(1);
    stale += group.read(rng).stale;
  }
  CHECK(std::abs(stale - rounds * 2 / 3) < 200);
}

TEST_CASE("A sloppy quorum can be stale although w + r > n", "[quorum]") {
  Generator rng{65};
  ReplicaGroup group{{3, 2, 2}, 5, QuorumKind::sloppy};
  group.write();
  for (const int node : {0, 1, 2}) group.crash(node);
  CHECK(group.write().succeeded);  // on nodes 3 and 4 alone
  for (const int node : {0, 1, 2}) group.restart(node);
  const auto missed = group.read(rng);
  CHECK(missed.version == 1);
  CHECK(missed.stale);
  group.hand_off();
  // Two of the home nodes have it now: any two answers include one of them.
  const auto seen = group.read(rng);
  CHECK(seen.version == 2);
  CHECK_FALSE(seen.stale);
}

TEST_CASE("Whatever fails and recovers, strict quorums that must meet are never stale",
          "[quorum]") {
  Generator rng{66};
  for (int run = 0; run < 200; ++run) {
    const int n = 1 + static_cast<int>(uniform_below(rng, 5));
    const int w = 1 + static_cast<int>(uniform_below(rng, static_cast<std::uint32_t>(n)));
    ReplicaGroup group{{n, w, n - w + 1}, n + 2, QuorumKind::strict};
    REQUIRE(play_at_random(group, n, 125, rng) == 0);
  }
}

TEST_CASE("Once all nodes are back and hints handed off, the home has every confirmed write",
          "[quorum]") {
  Generator rng{67};
  for (int run = 0; run < 300; ++run) {
    ReplicaGroup group{{3, 2, 1}, 6, QuorumKind::sloppy};
    play_at_random(group, 6, 60, rng);
    for (int node = 0; node < 6; ++node) group.restart(node);
    group.hand_off();
    CHECK(group.hints().empty());
    std::uint64_t newest = 0;
    for (int node = 0; node < 3; ++node) newest = std::max(newest, group.version(node));
    CHECK(newest >= group.confirmed_version());
    group.read(rng);
    for (int node = 0; node < 3; ++node) CHECK(group.version(node) == newest);
    for (int node = 3; node < 6; ++node) CHECK(group.version(node) == 0);
  }
}

TEST_CASE("A replica group refuses unknown nodes and too few of them", "[quorum]") {
  CHECK_THROWS_AS(ReplicaGroup({3, 2, 2}, 2, QuorumKind::sloppy), std::out_of_range);
  CHECK_THROWS_AS(ReplicaGroup({3, 4, 2}, 5, QuorumKind::sloppy), std::out_of_range);
  ReplicaGroup group{{3, 2, 2}, 3, QuorumKind::strict};
  CHECK_THROWS_AS(group.crash(3), std::out_of_range);
  CHECK_THROWS_AS(group.restart(-1), std::out_of_range);
  CHECK_THROWS_AS(group.version(7), std::out_of_range);
}
