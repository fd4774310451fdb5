// What has changed in Split-Brain Scenario since its links were stored. See table.cpp.

#include "stage/migrations/figures/figures.hpp"
#include "stage/migrations/rules.hpp"

namespace microsims::migration {

// Partition Network played a script of its own, and switches chose among several kinds of run.
void migrate_split_brain(StoredLink& link) {
  constexpr std::string_view switches =
      "free-play,retry-writes,replay-cuts,hold-writes,eager-timer";
  if (link.has("question=promises")) link.set("question", "rules");
  if (!is_generated(link) && !link.uses(switches) && !link.uses("compare-rules")) return;
  const bool is_by_hand = link.uses("by-hand=true");
  const bool held_writes = link.uses("hold-writes=true");
  const bool had_trials = link.uses("replay-cuts=true");
  const bool switched_midway = has_move_after(link, "*", switches);
  const bool had_script = fix_switch(link, "free-play", "manual-balance");
  const bool had_no_retries = fix_switch(link, "retry-writes", "manual-balance");
  link.retire(switches);
  forget(link, "compare-rules");
  // The manual balance started at $625, which a task would now take for a changed setting.
  if (link.has("task")) {
    link.drop("manual-balance=625");
  } else if (link.has_move("resolve-manual") && !link.has("manual-balance")) {
    link.set("manual-balance", "625");
  }

  const bool has_cuts = link.has_move("cut-*,heal-*");
  const bool started_over =
      switched_midway || (had_trials && has_cuts) ||
      has_move_after(link, "partition,write-*,cut-*", "partition,beside-*,by-hand") ||
      (had_script && has_move_after(link, "heal", "cut-*"));
  const bool had_other_writes = held_writes ? link.has_move("partition") : had_script && has_cuts;
  const bool lost_a_write = had_no_retries && link.uses("promotion=majority,promotion=fencing") &&
                            has_move_after(link, "partition", "heal");
  const bool had_other_timer =
      link.has_move("start-timeout") || (held_writes && link.has_move("heal-*"));
  if (started_over || (!is_by_hand && (had_other_writes || lost_a_write || had_other_timer)))
    link.mark_as_differing();
}

// Goals discarded the reader's settings, the last one had another verdict, and a write that a replica was
// passing on survived the cut of that link.
void migrate_split_brain_goals(StoredLink& link) {
  if (!is_spelled_out(link, "manual-balance")) return;
  constexpr std::string_view other_settings =
      "promotion=majority,promotion=bully,promotion=fencing,nodes=5,by-hand=true,beside-2=true,"
      "beside-3=true";
  const bool lost_settings = (link.has(other_settings) && link.has_move("goal-*")) ||
                             has_move_after(link, other_settings, "goal-*");
  const bool cut_a_relay = has_move_after(link, "write-b", "partition,cut-*") ||
                           (has_move_after(link, "heal*", "write-a") &&
                            has_move_after(link, "write-a", "partition,cut-*"));
  if (lost_settings || cut_a_relay || has_move_after(link, "goal-rivals", "heal-*,leave-goal"))
    link.mark_as_differing();
}

// Starting a goal was a move.
void migrate_split_brain_tasks(StoredLink& link) {
  link.retire("goal-*,leave-goal");
}

}  // namespace microsims::migration
