// What has changed in Consistent Hash Ring since its links were stored. See table.cpp.

#include <utility>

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

namespace {

// The rings that the second and the third goal started from.
constexpr std::string_view bunched_in_threes =
    "place-1=20,place-2=50,place-3=90,place-4=200,place-5=230,place-6=260";
constexpr std::string_view nearly_safe =
    "vnodes=2,place-1=360,place-1b=120,place-2=210,place-2b=30,place-3=270,place-3b=150,"
    "place-4=180,place-4b=170,place-5=90,place-5b=80,place-6=300,place-6b=60";

// Any change of layout starts the ring over, and without names, `named` is like `hashed`.
std::string ring_restart(std::string_view nodes, std::string_view layout) {
  return phrase({"follow-key=0,nodes=", nodes, ",layout=named,layout=", layout});
}

// Starting a goal was a move, which started the ring over.
void replace_ring_goals(StoredLink& link) {
  struct {
    Tracked nodes;
    Tracked layout;
    bool has_moved;
    bool is_in_retired_goal = false;
  } run{{link, "nodes", "5"}, {link, "layout", "hashed"}, false};
  for (const char* id : {"place-1", "place-2", "place-3", "place-4", "place-5", "place-6",
                         "place-7", "place-8", "follow-key"})
    run.has_moved |= link.has(id) && link.value_of(id) != "0";
  if (link.has_move("goal-balance,goal-survive")) link.mark_as_differing();
  link.rewrite_moves([&run](const Move& move) -> std::string {
    run.nodes.follow(move);
    run.layout.follow(move);
    const bool had_moved = std::exchange(run.has_moved, true);
    if (move.is("leave-goal")) return run.is_in_retired_goal ? move.command : "";
    if (!move.is("goal-*")) return move.command;
    run.is_in_retired_goal = !move.is("goal-join");
    if (move.is("goal-join"))
      return had_moved ? ring_restart(run.nodes.text(), run.layout.text()) : "";
    return phrase({"vnodes=1,replicas=1,bound=none,", ring_restart("6", "hashed"), ",",
                   move.is("goal-balance") ? bunched_in_threes : nearly_safe,
                   ",histogram=background,", move.command});
  });
  link.retire("goal-*,leave-goal");
}

// The page recognizes a scenario by its parameters, which now include all that an author's names would set.
void spell_out_ring_scenario(StoredLink& link) {
  if (!link.has("play") || !link.has_run() || link.has("task,node-names,key-names")) return;
  if (!link.has("nodes")) link.set("nodes", "5");
  if (!link.has("keys")) link.set("keys", "10");
  if (!link.has("layout")) link.set("layout", "hashed");
}

}  // namespace

void migrate_ring_tasks(StoredLink& link) {
  replace_ring_goals(link);
  spell_out_ring_scenario(link);
}

}  // namespace microsims::migration
