#include "internal/raft_turns/raft_turns.hpp"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>

namespace distributed::raft_turns {
namespace {

// Whether any sequence of moves elects a leader that lacks a committed entry, or erases one.
bool can_lose_committed_entry(const Cluster& cluster, int moves) {
  if (!cluster.erased().empty()) return true;
  if (const auto leader = cluster.leader()) {
    const Log& log = cluster.log(*leader);
    const Log& committed = cluster.committed();
    if (std::mismatch(committed.begin(), committed.end(), log.begin(), log.end()).first !=
        committed.end())
      return true;
  }
  if (moves == 0) return false;
  const auto after = [&](auto move) {
    Cluster next = cluster;
    move(next);
    return can_lose_committed_entry(next, moves - 1);
  };
  if (cluster.can_append() && after([](Cluster& next) { next.append(); })) return true;
  for (std::size_t node = 0; node < node_count; ++node) {
    if (cluster.next_entry(node) && after([=](Cluster& next) { next.copy_to(node); })) return true;
    if (node != cluster.leader() && after([=](Cluster& next) { next.elect(node); })) return true;
  }
  return false;
}

// Figure 8 of the Raft paper on three nodes, up to where the old entry reaches a majority.
Cluster old_entry_on_majority(bool has_term_rule) {
  Cluster cluster;
  cluster.set_term_rule(has_term_rule);
  cluster.append();
  cluster.elect(2);
  cluster.append();
  cluster.elect(0);
  cluster.copy_to(1);
  return cluster;
}

}  // namespace

TEST_CASE("In eight turns, Raft loses a committed entry only without the term rule", "[raft]") {
  Cluster cluster;
  CHECK_FALSE(can_lose_committed_entry(cluster, 8));
  cluster.set_term_rule(false);
  CHECK(can_lose_committed_entry(cluster, 8));
}

TEST_CASE("An old term's entry can be overwritten although a majority has it", "[raft]") {
  const Log first{{1, 1}};
  for (const bool has_term_rule : {true, false}) {
    Cluster cluster = old_entry_on_majority(has_term_rule);
    CHECK(cluster.committed() == (has_term_rule ? Log{} : first));
    CHECK(cluster.elect(2).is_won);
    CHECK(cluster.copy_to(1) == first);
    CHECK(cluster.erased() == (has_term_rule ? Log{} : first));
  }
}

TEST_CASE("An entry from the leader's term commits the ones before it", "[raft]") {
  Cluster cluster = old_entry_on_majority(true);
  cluster.append();
  cluster.copy_to(1);
  CHECK(cluster.committed() == Log{{1, 1}, {3, 3}});
  CHECK(cluster.elect(2).votes == std::array{false, false, true});
  CHECK_FALSE(cluster.leader());
}

}  // namespace distributed::raft_turns
