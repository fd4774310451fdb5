// What has changed in the Quorum Calculator since its links were stored. See table.cpp.

#include "stage/migrations/figures/figures.hpp"
#include "stage/migrations/rules.hpp"

namespace microsims::migration {
namespace {

// N, W and R in the course of a link's moves.
struct TrackedQuorum {
  explicit TrackedQuorum(const StoredLink& link)
      : n(link, "n", "5"), w(link, "w", "3"), r(link, "r", "3") {}

  void follow(const Move& move) {
    n.follow(move);
    for (Tracked* size : {&w, &r}) {
      size->follow(move);
      if (size->number() > n.number()) size->set(n.text());
    }
  }

  // Starting a goal was a move that started the cluster over, as any change of N does.
  std::string moves_to_start_over() const {
    return phrase(
        {"n=", n.number() == 7 ? 6 : 7, ",n=", n.text(), ",w=", w.text(), ",r=", r.text()});
  }

  Tracked n;
  Tracked w;
  Tracked r;
};

}  // namespace

void migrate_quorum(StoredLink& link) {
  bool has_crash = false;
  for (int node = 1; node <= 7; ++node)
    has_crash |= link.uses(phrase({"node-", node, "-down=true"}));
  if (fix_switch(link, "write-anyway", "node-availability") && has_crash && link.has_run())
    link.mark_as_differing();
  Tracked n{link, "n", "5"};
  link.replace_move("preset-dynamo", "n=3,w=2,r=1");
  link.replace_move("preset-one", "w=1,r=1");
  link.rewrite_moves([&](const Move& move) {
    n.follow(move);
    const std::uint32_t majority = n.number() / 2 + 1;
    if (move.is("preset-quorum")) return phrase({"w=", majority, ",r=", majority});
    if (move.is("preset-all")) return phrase({"w=", n.number(), ",r=1"});
    return move.command;
  });
}

void migrate_quorum_goals(StoredLink& link) {
  if (!is_generated(link)) return;
  constexpr std::string_view random_reads = "simulate-read,simulate-stale-read,simulate-worst-read";
  const std::string reads = phrase({random_reads, ",ask-*"});
  // A held write could be delayed or duplicated, and kept its turn when the others had gone. Its
  // acknowledgment took as long as the replica's last response to a read.
  const bool had_other_timing =
      link.has_move("delay,duplicate") ||
      has_move_after(link, "deliver-*,write-*,drop,node-*", "let-them-arrive") ||
      (link.has_move("deliver-*,write-*,send-write,let-them-arrive") &&
       has_move_after(link, reads,
                      "deliver-*,write-*,let-them-arrive,simulate-write,simulate-stale-read"));
  // Any stale read won this goal.
  const bool had_easier_goal = has_move_after(link, "goal-old-price", random_reads);
  if (had_other_timing || had_easier_goal) link.mark_as_differing();
  link.replace_move("goal-old-price", "n=5,w=3,r=3,goal-old-price");
  link.replace_move("goal-survive", "n=4,goal-survive,w=3,r=2");
}

void migrate_quorum_tasks(StoredLink& link) {
  // One goal's first write was over at once, and during another, a change of N kept the crashes.
  if (link.has_move("goal-old-price") || has_move_after(link, "goal-survive", "n"))
    link.mark_as_differing();
  TrackedQuorum quorum{link};
  link.rewrite_moves([&quorum](const Move& move) {
    quorum.follow(move);
    if (move.is("goal-read-back")) return quorum.moves_to_start_over();
    if (move.is("goal-old-price"))
      return phrase({quorum.moves_to_start_over(), ",simulate-write,", move.command});
    if (move.is("goal-survive")) {
      quorum.w.set(quorum.n.text());
      quorum.r.set("1");
      return phrase({quorum.moves_to_start_over(), ",", move.command});
    }
    return move.is("leave-goal") ? std::string{} : move.command;
  });
  link.retire("goal-old-price,goal-survive");
  // This puzzle offered at most seven replicas. An attempt at it has the same verdict with nine on offer.
  if (link.has("task=survive") && link.has_run()) link.set("largest-n", "9");
}

}  // namespace microsims::migration
