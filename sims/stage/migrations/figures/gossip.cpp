// What has changed in Gossip Protocol Spread since its links were stored. See table.cpp.

#include <algorithm>

#include "stage/migrations/figures/figures.hpp"
#include "stage/migrations/rules.hpp"

namespace microsims::migration {

void migrate_gossip(StoredLink& link) {
  const auto starts = std::count_if(link.moves().begin(), link.moves().end(),
                                    [](const Move& move) { return move.is("start"); });
  if (fix_switch(link, "next-round-pauses", "topic") && link.has_move("next-round"))
    link.mark_as_differing();
  if (fix_switch(link, "start-restarts", "topic") && starts > 1) link.mark_as_differing();
  forget(link, "topic");
  // Unlike its replacement, it left the cuts alone.
  if (link.has_move("clear")) link.mark_as_differing();
  link.replace_move("clear", "clear-run");
  drop_questions(link, "rumors,anti-entropy");
  // A crash paused the rounds, and choosing a source after a run began a new one.
  const bool had_pauses = link.has_move("crash-*") || has_move_after(link, "*", "start-at-*");
  if (is_generated(link) && had_pauses) link.mark_as_differing();
}

void migrate_gossip_goals(StoredLink& link) {
  forget(link, "trace");
  // Two goals used to begin from the default cluster.
  if (!is_generated(link)) return;
  const auto is_changed = [&](std::string_view id, std::string_view by_default) {
    return link.has_move(id) || Tracked{link, id, by_default}.text() != by_default;
  };
  if (link.has_move("goal-scale,goal-stop") && is_changed("down-node", "4"))
    link.mark_as_differing();
  if (link.has_move("goal-stop") && (is_changed("nodes", "12") || is_changed("loss", "0")))
    link.mark_as_differing();
}

// Starting a goal was a move.
void migrate_gossip_tasks(StoredLink& link) {
  link.retire("goal-*,leave-goal");
}

}  // namespace microsims::migration
