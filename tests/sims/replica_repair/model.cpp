#include "replica_repair/model/model.hpp"

#include <catch2/catch_test_macros.hpp>
#include <cmath>

#include "../keys.hpp"
#include "../narrated.hpp"
#include "../play.hpp"
#include "random/distributions.hpp"
#include "repair/read_repair.hpp"
#include "replica_repair/experiments/findings.hpp"
#include "replica_repair/texts.hpp"
#include "stage/model/words.hpp"
#include "stage/narration/presenter.hpp"
#include "stage/session/session.hpp"
#include "stage/text/sentences.hpp"

using namespace microsims;

namespace {

void press(ReplicaRepair& sim, const char* id) {
  REQUIRE_FALSE(sim.controls().press(id));
  sim.advance(30);
}

void set(ReplicaRepair& sim, const char* id, bool on) {
  REQUIRE_FALSE(sim.controls().set(id, on));
  sim.advance(30);
}

}  // namespace

TEST_CASE("Replica Repair: a stand-in delivers its hint", "[replica-repair]") {
  ReplicaRepair sim{1};
  set(sim, "node-2-down", true);
  press(sim, "write");
  CHECK(sim.behind(1) == 1);
  CHECK(sim.hints_of(3) == 1);
  set(sim, "node-2-down", false);
  CHECK(sim.behind(1) == 0);
  CHECK(sim.hints_of(3) == 0);
}

TEST_CASE("Replica Repair: after four hours a read repairs one row, and anti-entropy the rest",
          "[replica-repair]") {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    ReplicaRepair sim{seed};
    set(sim, "node-2-down", true);
    press(sim, "later");
    for (const char* photo : {"9", "16", "7"}) {
      play::set(sim, "photo", photo);
      press(sim, "write");
    }
    set(sim, "node-2-down", false);
    REQUIRE(sim.behind(1) == 3);
    press(sim, "read");
    CHECK(sim.behind(1) == 2);
    REQUIRE_FALSE(sim.controls().press("compare"));
    sim.advance(30);
    CHECK(sim.behind(1) == 0);
    CHECK(sim.replicas().comparison().rows == 2);
    CHECK(sim.repairs().size() == 2);
    // The trees keep showing what differed, until the next command.
    CHECK((sim.tree_diff() && sim.tree_diff()->differs(1)));
    press(sim, "write");
    CHECK_FALSE(sim.tree_diff());
  }
}

TEST_CASE("Replica Repair: a deleted row returns if its tombstone was purged too early",
          "[replica-repair]") {
  for (const bool too_late : {false, true}) {
    ReplicaRepair sim{1};
    press(sim, "write");
    set(sim, "node-2-down", true);
    press(sim, "delete");
    press(sim, too_late ? "days-later" : "later");
    set(sim, "node-2-down", false);
    press(sim, "compare");
    CHECK(sim.revived() == (too_late ? 1 : 0));
    CHECK(sim.replicas().differing() == 0);
  }
}

TEST_CASE("Replica Repair: a disabled mechanism repairs nothing", "[replica-repair]") {
  ReplicaRepair sim{1};
  set(sim, "hints", false);
  set(sim, "read-repair", false);
  set(sim, "node-2-down", true);
  press(sim, "write");
  set(sim, "node-2-down", false);
  press(sim, "read");
  CHECK(sim.behind(1) == 1);
}

TEST_CASE("Replica Repair: a crashed replica shows how long it has been down", "[replica-repair]") {
  ReplicaRepair sim{1};
  set(sim, "node-2-down", true);
  press(sim, "later");
  CHECK(sim.node_status(1) == fill(replica_repair_texts::down_hours, {{"count", 4}}));
  press(sim, "days-later");
  CHECK(sim.node_status(1) == fill(replica_repair_texts::down_days, {{"count", 11}}));
}

TEST_CASE("Replica Repair: the tree shows a pair of live replicas that differ",
          "[replica-repair]") {
  ReplicaRepair sim{1};
  set(sim, "hints", false);
  set(sim, "node-3-down", true);
  press(sim, "write");
  set(sim, "node-3-down", false);
  press(sim, "compare");
  CHECK((sim.tree_diff() && sim.tree_diff()->a == 0 && sim.tree_diff()->b == 2));
  set(sim, "node-1-down", true);
  press(sim, "compare");
  CHECK((sim.tree_diff() && sim.tree_diff()->a == 1 && !sim.tree_diff()->differs(1)));
}

TEST_CASE("Replica Repair: Edit, Read and Delete act on the selected photo", "[replica-repair]") {
  ReplicaRepair sim{1};
  set(sim, "hints", false);
  set(sim, "node-2-down", true);
  for (const char* photo : {"3", "12"}) {
    play::set(sim, "photo", photo);
    press(sim, "write");
  }
  set(sim, "node-2-down", false);
  play::set(sim, "photo", "3");
  press(sim, "read");
  CHECK((!sim.is_wrong(1, 2) && !sim.replicas().copy(1, 2).deleted));
  CHECK((sim.is_wrong(1, 11) && !sim.has_revived(1)));
  play::set(sim, "photo", "16");
  press(sim, "delete");
  CHECK(sim.replicas().copy(0, 15).deleted);
}

TEST_CASE("Replica Repair: the user is told when a stored hint expires", "[replica-repair]") {
  ReplicaRepair sim{1};
  set(sim, "node-2-down", true);
  press(sim, "write");
  press(sim, "days-later");
  CHECK(sim.hints_of(3) == 0);
  CHECK(play::narrated(sim).status_line().news ==
        joined(as_sentence(replica_repair_texts::days_skipped),
               fill(replica_repair_texts::hints_expired, {{"node", node_name(1)}, {"count", 1}})));
}

TEST_CASE("Replica Repair: a write that came too late for a hint has none to expire",
          "[replica-repair]") {
  ReplicaRepair sim{1};
  set(sim, "node-3-down", true);
  for (const char* id : {"days-later", "write"}) press(sim, id);
  const std::string late =
      fill(replica_repair_texts::missed_late, {{"node", node_name(2)}, {"count", 1}});
  CHECK(play::narrated(sim).status_line().news ==
        joined(fill(replica_repair_texts::you_edited, {{"row", sim.current_row() + 1}}), late));
  CHECK(sim.has_new_messages());
  press(sim, "days-later");
  CHECK(play::narrated(sim).status_line().news ==
        joined(as_sentence(replica_repair_texts::days_skipped), late));
  CHECK_FALSE(sim.has_new_messages());
}

TEST_CASE("Replica Repair: the quoted costs of a Merkle tree match measurements",
          "[replica-repair]") {
  using namespace repair_experiments;
  CHECK(std::abs(mean_hashes_sent(10) - distributed::hashes_by_law(tree_levels, 10)) < 5);

  // Two stale photos among a million cost the most when their paths part at the root.
  const distributed::HashTree original(20);
  distributed::HashTree changed = original;
  for (const bool is_left : {true, false}) {
    std::uint64_t key = 0;
    while ((changed.leaf_of(key) < 1u << 19) != is_left) ++key;
    changed.change(key, 0, 1);
  }
  CHECK(compare(original, changed).hashes == 79);
}
