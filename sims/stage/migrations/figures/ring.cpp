// What has changed in Consistent Hash Ring since its links were stored. See table.cpp.

#include "stage/migrations/figures/figures.hpp"
#include "stage/migrations/rules.hpp"

namespace microsims::migration {

void migrate_ring(StoredLink& link) {
  const bool is_earlier = is_generated(link) || link.uses("look-up");
  forget(link, "look-up");
  drop_questions(link, "limit,copies");
  move_scenario_end(link, "add-node@0", "3.2", "3.6");
  if (!is_earlier) return;
  // Add Node brought a removed node back at its old position.
  bool has_removal = false;
  link.rewrite_moves([&](const Move& move) {
    has_removal |= move.is("remove-node*");
    return has_removal && move.is("add-node") ? std::string{"rejoin-node"} : move.command;
  });
}

// The first goal started from the default ring, and the third from one position per node.
void migrate_ring_goals(StoredLink& link) {
  if (!is_generated(link)) return;
  bool has_own_ring = link.has_move("vnodes,replicas,bound,nodes,layout");
  for (const char* setting : {"vnodes=1", "replicas=1", "bound=none", "nodes=5", "layout=hashed"}) {
    std::string_view rest = setting;
    has_own_ring |= link.has(take_until(rest, '=')) && !link.has(setting);
  }
  if (link.has_move("goal-survive") || (link.has_move("goal-join") && has_own_ring))
    link.mark_as_differing();
}

// Starting a goal was a move.
void migrate_ring_tasks(StoredLink& link) {
  link.retire("goal-*,leave-goal");
}

}  // namespace microsims::migration
