// The story: the learner makes a replica miss writes, and then repairs it in three ways.

#include "replica_repair/story.hpp"

#include <bit>

#include "replica_repair/model/model.hpp"
#include "replica_repair/staging.hpp"
#include "replica_repair/texts.hpp"

namespace microsims {
namespace {

namespace texts = replica_repair_texts;
using tasks::Attempt, tasks::doomed, tasks::lost, tasks::miss, tasks::note, tasks::Status,
    tasks::won;

constexpr NodeId node_2 = 1;

// How many stale photos the comparisons by hand have located.
std::uint32_t located(const ReplicaRepair& album) {
  std::uint32_t found = 0;
  for (std::uint32_t leaf = album.rows; leaf <= album.tree_size; ++leaf)
    found += album.is_known_to_differ(leaf);
  return found;
}

Status handoff_goal(const Attempt& attempt, const ReplicaRepair& album) {
  if (attempt.count("handed-back") > 0) return won(texts::handoff_result);
  if (album.moving()) return {};
  if (!album.replicas().hints().empty()) return note(texts::handoff_kept);
  if (!album.replicas().up(node_2)) return note(texts::handoff_down);
  if (album.behind(node_2) > 0) return miss(texts::handoff_too_late);
  return attempt.count("written") > 0 ? miss(texts::handoff_all_up) : Status{};
}

Status reading_goal(const Attempt& attempt, const ReplicaRepair& album) {
  if (attempt.count("repaired") > 0) return won(texts::reading_result);
  return attempt.count("read") > 0 && !album.moving() ? miss(texts::reading_fresh) : Status{};
}

Status descend_goal(const Attempt& attempt, const ReplicaRepair& album) {
  if (located(album) == 2) return won(texts::descend_result);
  if (located(album) == 1) return note(texts::descend_one);
  return attempt.count("check-*") > 0 ? note(texts::descend_differs) : Status{};
}

Status tombstone_goal(const Attempt& attempt, const ReplicaRepair& album) {
  if (album.is_in_sync()) return won(texts::tombstone_result);
  const bool is_skipped = attempt.count("compare") > 0 && !album.replicas().up(node_2);
  return is_skipped && !album.moving() ? miss(texts::tombstone_down) : Status{};
}

// The budget is one comparison for each level, so the first one that doesn't descend loses.
Status fewest_goal(const Attempt& attempt, const ReplicaRepair& album) {
  std::uint32_t deepest = album.tree_size;
  while (deepest > 1 && !album.is_known_to_differ(deepest)) --deepest;
  const int depth = 31 - std::countl_zero(deepest);
  if (located(album) > 0) return won(texts::fewest_result);
  if (attempt.count("check-*") <= depth) return {};
  return doomed(texts::fewest_spent, {{"count", album.rows >> depth}});
}

Status undelete_goal(const Attempt& attempt, const ReplicaRepair& album) {
  if (album.revived() > 0)
    return album.is_in_sync() ? won(texts::undelete_result) : note(texts::undelete_on_one);
  if (attempt.count("delete") == 0 || album.moving()) return {};
  const auto copy_on = [&](NodeId node) {
    return album.replicas().copy(node, album.current_row());
  };
  if (copy_on(node_2).version > 0 && !copy_on(node_2).deleted)
    return note(copy_on(0).deleted ? texts::undelete_remembered : texts::undelete_purged);
  return lost(attempt.count("handed-back") > 0 ? texts::undelete_hinted
              : album.repairs().empty()        ? texts::undelete_everywhere
                                               : texts::undelete_repaired);
}

}  // namespace

const tasks::Story& replica_repair_story() {
  using repair_scene::Layout, repair_scene::Part, tasks::goal;
  static const tasks::Story story{
      .steps =
          {{.texts = texts::tasks::handoff(),
            .controls = "node-2-down,write,photo",
            .shows = show(Layout::shelves, Part::client, Part::stand_in),
            .goal = goal<handoff_goal>,
            .solution = "node-2-down=true +900 write ... +1500 node-2-down=false ..."},
           {.texts = texts::tasks::reading(),
            .start =
                "node-2-down=true later photo=3 write ... photo=9 write ... photo=14 write ... "
                "node-2-down=false photo=6",
            .controls = "photo,read",
            .shows = show(Layout::shelves, Part::client),
            .correct = 2,
            .goal = goal<reading_goal>,
            .solution = "photo=9 +900 read ..."},
           {.texts = texts::tasks::descend(),
            .start =
                "node-2-down=true later photo=3 write ... photo=14 write ... node-2-down=false",
            .controls = "check-*",
            .shows = show(Layout::search, Part::count),
            .correct = 1,
            .goal = goal<descend_goal>,
            .solution =
                "check-1 +500 check-2 +500 check-3 +500 check-4 +500 check-5 +500 check-8 +500 "
                "check-9 +500 check-18 +500 check-6 +500 check-7 +500 check-14 +500 check-29"},
           {.texts = texts::tasks::tombstone(),
            .start = "node-2-down=true later photo=6 delete ...",
            .controls = "node-2-down,compare",
            .shows = show(Layout::trees),
            .correct = 1,
            .goal = goal<tombstone_goal>,
            .solution = "node-2-down=false +900 compare ..."}},
      .puzzles = {{.texts = texts::tasks::fewest(),
                   .start = "node-2-down=true later photo=11 write ... node-2-down=false",
                   .controls = "check-*",
                   .shows = show(Layout::search),
                   .goal = goal<fewest_goal>,
                   .solution = "check-2 +900 check-6 +900 check-12 +900 check-26",
                   .budget = {"check-*", 4},
                   .depth = 4},
                  {.texts = texts::tasks::undelete(),
                   .settings = "photo=6",
                   .controls = "node-2-down,delete,days-later,compare",
                   .shows = show(Layout::shelves, Part::client, Part::stand_in),
                   .goal = goal<undelete_goal>,
                   .solution = "node-2-down=true +900 delete ... +900 days-later +1500 "
                               "node-2-down=false +1500 compare ...",
                   .depth = 6}},
      .recap = {texts::recap_rule, texts::recap_trade_off, texts::recap_fine_print,
                texts::recap_real_systems, texts::recap_question, texts::recap_answer}};
  return story;
}

}  // namespace microsims
