// Plays each task by hand, wrong moves included, and checks what the page says and shows.

#include "../task_walk.hpp"
#include "replica_repair/model/model.hpp"
#include "replica_repair/texts.hpp"
#include "replica_repair/view/shelves.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

using namespace microsims;

TEST_CASE("Replica Repair: each task describes what the learner did", "[replica-repair]") {
  namespace texts = replica_repair_texts;
  constexpr std::string_view sim = "replica-repair";
  play::check_outcomes(
      sim,
      {{"handoff", "write ...", texts::handoff_all_up},
       {"handoff",
        "node-2-down=true write ...",
        texts::handoff_kept,
        {fill(texts::holds_writes, {{"count", 1}, {"node", 2}}), texts::callout_missed_write}},
       {"handoff", "write node-2-down=true ... node-2-down=false ...", texts::handoff_too_late},
       {"handoff", "node-2-down=true write ... node-2-down=false ...", texts::handoff_result},
       {"reading", "read ...", texts::reading_fresh, {fill(texts::has_old, {{"count", 3}})}},
       {"reading",
        "photo=14 read ...",
        texts::reading_result,
        {fill(texts::has_old, {{"count", 2}})}},
       {"descend", "check-1 check-2 check-5 check-8 check-19", texts::descend_one},
       {"tombstone",
        "compare ...",
        texts::tombstone_down,
        {texts::callout_missed_delete, fill(texts::down_hours, {{"count", 4}})}},
       {"tombstone",
        "node-2-down=false compare ...",
        texts::tombstone_result,
        {texts::callout_tombstone}},
       {"fewest", "check-1", texts::fewest_spent},
       {"fewest", "check-1 check-2 check-6 check-12", texts::fewest_spent},
       {"fewest", "check-2 check-6 check-7", texts::fewest_spent},
       {"fewest", "check-2 check-6 check-12", {}},
       {"fewest",
        "check-3 check-7 check-13 check-27",
        texts::fewest_result,
        {texts::stale, texts::inferred}},
       {"undelete", "delete ...", texts::undelete_everywhere},
       {"undelete", "node-2-down=true delete ... node-2-down=false ... days-later compare ...",
        texts::undelete_hinted},
       {"undelete", "node-2-down=true days-later delete ...", texts::undelete_remembered},
       {"undelete", "node-2-down=true delete ... days-later", texts::undelete_purged},
       {"undelete", "node-2-down=true days-later delete ... node-2-down=false compare ...",
        texts::undelete_repaired},
       {"undelete", "node-2-down=true delete ... node-2-down=false ...", texts::undelete_hinted},
       {"undelete", "node-2-down=true delete ... days-later node-2-down=false",
        texts::undelete_on_one},
       {"undelete",
        "node-2-down=true delete ... days-later node-2-down=false compare ...",
        texts::undelete_result,
        {texts::callout_back, texts::callout_spread}}});
  CHECK(play::correct_answer(sim, "reading") == texts::reading_answer_2);
  CHECK(play::correct_answer(sim, "tombstone") == texts::tombstone_answer_1);
}

TEST_CASE("Replica Repair: anti-entropy compares the root and two hashes per level",
          "[replica-repair]") {
  Session session{*find_sim("replica-repair"), 1};
  play::moves(session,
              "node-2-down=true later write ... node-2-down=false node-3-down=true compare ...");
  CHECK(play::model_of<ReplicaRepair>(session).replicas().comparison().looks.size() == 1 + 2 * 4);
  // A million photos make 20 levels.
  CHECK(play::correct_answer("replica-repair", "descend").view() == phrase({2 * 20}));
}

TEST_CASE("A replica that missed a repeated delete is behind while tombstones remain",
          "[replica-repair]") {
  namespace key = replica_repair_texts;
  Session session{*find_sim("replica-repair"), 1};
  play::moves(session, "node-2-down=true delete ... days-later node-2-down=false compare ...");
  CHECK(play::scene_shows(session, key::has_deleted));
  play::moves(session, "node-2-down=true later delete ... node-2-down=false ...");
  CHECK(play::scene_shows(session, fill(key::has_old, {{"count", 1}})));
  CHECK_FALSE(play::scene_shows(session, key::has_deleted));
  CHECK(play::model_of<ReplicaRepair>(session).revived() == 0);
}

TEST_CASE("Replica Repair labels every replica that missed a write", "[replica-repair]") {
  namespace key = replica_repair_texts;
  for (const auto& [button, callout] :
       {std::pair{"write", key::callout_missed_write}, {"delete", key::callout_missed_delete}}) {
    Session session{*find_sim("replica-repair"), 1};
    play::set(session, "node-1-down", "true");
    play::set(session, "node-3-down", "true");
    play::press(session, button);
    REQUIRE_FALSE(session.advance(10));
    const auto areas = taken_in_scene(session, play::scene_sizes[0]);
    const std::string_view label = callout.view();
    CHECK(std::count_if(areas.begin(), areas.end(),
                        [&](const auto& area) { return area.words == label; }) == 2);
  }
}

TEST_CASE("Replica Repair: a task shows only the stand-ins and the counter that it needs",
          "[replica-repair]") {
  namespace key = replica_repair_texts;
  Session session{*find_sim("replica-repair"), 1};
  for (const std::string_view id : {"handoff", "reading", "tombstone"}) {
    play::open_task(session, id);
    CHECK(play::scene_shows(session, key::stand_in) == (id == "handoff"));
  }
  // The puzzle's budget already counts the comparisons.
  for (const std::string_view id : {"descend", "fewest"}) {
    play::open_task(session, id);
    play::moves(session, "check-2");
    CHECK(play::scene_shows(session, fill(key::tree_count, {{"count", 1}, {"all", 31}})) ==
          (id == "descend"));
  }
}

TEST_CASE("Replica Repair: anti-entropy takes at most three seconds to watch", "[replica-repair]") {
  Session session{*find_sim("replica-repair"), 1};
  play::open_task(session, "undelete");
  play::moves(session, "node-2-down=true delete ... days-later node-2-down=false compare");
  for (int tick = 0; tick < 30; ++tick) session.tick(0.1);
  CHECK(session.tasks().status().key == replica_repair_texts::undelete_result);
}

TEST_CASE("Replica Repair: each repaired copy names the mechanism that fixed it",
          "[replica-repair]") {
  Session session{*find_sim("replica-repair"), 1};
  play::moves(session,
              "hints=false node-2-down=true photo=3 write ... node-2-down=false node-3-down=true "
              "photo=9 write ... node-3-down=false photo=3 compare read ...");
  CHECK(play::scene_shows(session, replica_repair_texts::callout_read_repair));
  CHECK(play::scene_shows(session, replica_repair_texts::callout_copied));
}

TEST_CASE("Replica Repair: the status line names every hint, and what a read got",
          "[replica-repair]") {
  namespace key = replica_repair_texts;
  Session session{*find_sim("replica-repair"), 1};
  const auto status_after = [&](std::string_view script) {
    play::moves(session, script);
    return play::narrated(session).status_line().news;
  };
  const auto holds = [](int keeper, int owner) {
    return fill(key::keeps_for, {{"keeper", node_name(keeper)}, {"owner", node_name(owner)}});
  };
  CHECK(status_after("node-1-down=true node-2-down=true write ...") ==
        phrase({fill(key::you_edited, {{"row", 9}}), " ", holds(3, 0), " ", holds(4, 1)}));
  CHECK(status_after("read ...") == key::read_latest.view());
  CHECK(status_after("days-later node-3-down=true node-1-down=false read ...") ==
        key::read_stale.view());
  CHECK(status_after("node-1-down=true") ==
        joined(fill(key::crashed, {{"node", node_name(0)}}), key::all_homes_down));
  CHECK(status_after("delete ...")
            .starts_with(joined(fill(key::you_deleted, {{"row", 9}}), holds(3, 0))));
  CHECK(status_after("node-4-down=true node-5-down=true node-6-down=true") ==
        joined(fill(key::crashed, {{"node", node_name(5)}}), key::all_homes_down));
  CHECK(status_after("write ...") == key::write_failed.view());
  CHECK(status_after("node-6-down=false") != key::write_failed.view());
}

TEST_CASE("Replica Repair: the description has the scene's diagnosis and count",
          "[replica-repair]") {
  namespace key = replica_repair_texts;
  Session session{*find_sim("replica-repair"), 1};
  play::open_task(session, "tombstone");
  const auto both_say = [&](std::string_view words) {
    return play::scene_shows(session, words) &&
           play::narrated(session).describe().find(words) != std::string::npos;
  };
  CHECK(both_say(key::callout_missed_delete));
  CHECK_FALSE(play::model_of<ReplicaRepair>(session).diagnose(0));
  play::moves(session, "node-2-down=false compare ...");
  CHECK(both_say(key::callout_tombstone));
  CHECK(both_say(fill(key::tree_count, {{"count", 9}, {"all", 31}})));
}

TEST_CASE(
    "Replica Repair: each replica has a tree, whose short hashes differ where the full ones do",
    "[replica-repair]") {
  Session session{*find_sim("replica-repair"), 1};
  play::open_task(session, "descend");
  for (const int node : {1, 2})
    CHECK(play::scene_shows(session, fill(replica_repair_texts::tree_of, {{"node", node}})));
  const auto diff = TreeDiff::of(play::model_of<ReplicaRepair>(session).replicas());
  REQUIRE(diff);
  for (std::uint32_t index = 1; index <= ReplicaRepair::tree_size; ++index)
    CHECK((diff->short_hash(0, index) != diff->short_hash(1, index)) == diff->differs(index));
}

TEST_CASE("Replica Repair: an arrow ends nearest to the node that got the message",
          "[replica-repair]") {
  for (const auto& plan : {repair_scene::wide_trees, repair_scene::narrow_trees}) {
    const repair_scene::Shelves shelves{plan, 16, 3};
    for (NodeId node = 0; node < ReplicaRepair::nodes; ++node) {
      const cast::Point tip = shelves.route_of(0, static_cast<int>(node) + 1).at(1);
      const auto distance_to = [&](NodeId to) { return (shelves.token_of(to) - tip).length(); };
      for (NodeId other = 0; other < ReplicaRepair::nodes; ++other) {
        if (other != node) CHECK(distance_to(node) < distance_to(other));
      }
    }
  }
}

TEST_CASE("A replica is behind if only a hint has the latest write", "[replica-repair]") {
  namespace key = replica_repair_texts;
  Session session{*find_sim("replica-repair"), 1};
  play::moves(session,
              "node-1-down=true node-2-down=true node-3-down=true photo=3 write ... "
              "node-4-down=true node-1-down=false read ...");
  CHECK(play::model_of<ReplicaRepair>(session).node_status(0) ==
        fill(key::has_old, {{"count", 1}}));
  CHECK(play::narrated(session).status_line().news == key::read_stale.view());
  play::moves(session, "node-4-down=false +100");
  CHECK_FALSE(play::scene_shows(session, key::up_to_date));
}
