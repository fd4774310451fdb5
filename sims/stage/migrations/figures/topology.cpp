// What has changed in Replication Topology Comparison since its links were stored. See table.cpp.

#include <utility>

#include "stage/migrations/figures/figures.hpp"
#include "stage/migrations/rules.hpp"

namespace microsims::migration {

namespace {

// Two rows had switches that applied only to their own tests, and a crash acted on the test's run.
void migrate_scorecard(StoredLink& link) {
  const bool tests_latency = link.uses("test=latency,test-latency,dare");
  const bool tests_conflicts = link.uses("test=conflicts,test-conflicts");
  const bool has_test = tests_latency || tests_conflicts ||
                        link.uses("test=reads,test-reads,test=geography,test-geography");
  const bool has_changes = link.has_move(
      "node-*,replication,conflicts,w,r,write-to-all,hold-copies,regions,leader-waits,on-conflict");
  const bool had_other_test =
      has_test && (has_changes || link.has("leader-waits=yes,on-conflict=merge"));
  // Multi-Leader waited for no replica.
  const bool had_quicker_writes =
      link.uses("replication=s*") && link.uses("write-all,concurrent-all,topology=multi-leader");
  if (is_generated(link) && link.has_run() && (had_other_test || had_quicker_writes))
    link.mark_as_differing();
  if (tests_latency) {
    if (link.has("leader-waits=yes")) link.set("replication", "majority");
    link.replace_move("leader-waits=yes", "replication=majority");
    link.replace_move("leader-waits=no", "replication=asynchronous");
  }
  if (tests_conflicts) {
    if (link.has("on-conflict=merge")) link.set("conflicts", "merge");
    link.replace_move("on-conflict=merge", "conflicts=merge");
    link.replace_move("on-conflict=last-write-wins", "conflicts=last-write-wins");
  }
  forget(link, "leader-waits,on-conflict");
  link.replace_move("dare", "goal-lose");
}

// Turns the buttons that started and left goals into the ordinary moves that they amounted to.
class TopologyGoalMoves {
 public:
  explicit TopologyGoalMoves(const StoredLink& link)
      : replication_(link, "replication", "asynchronous"),
        write_to_all_(link, "write-to-all", "false"),
        is_fresh_(!link.has("node-*=false,cable-cut=true") &&
                  (!link.has("test") || link.has("test=none"))) {}

  std::string rewrite(const Move& move) {
    replication_.follow(move);
    write_to_all_.follow(move);
    is_fresh_ = is_fresh_ && move.is("topology,goal-compare");
    if (move.is("crash-two")) return "node-1=false,node-2=false";
    if (!move.is("goal-*,leave-goal")) return move.command;
    const bool was_in_crash_goal =
        std::exchange(is_in_crash_goal_, move.is("goal-lose,goal-survive"));
    if (is_in_crash_goal_) return held_write(move);
    if (was_in_crash_goal) return "test=none,hold-copies=false";
    return move.is("goal-compare") && !is_fresh_ ? fresh_start() : "";
  }

 private:
  // The second and third goals sent Single-Leader a write, and held its copies.
  std::string held_write(const Move& move) const {
    const bool chose_async =
        move.is("goal-lose") && is_listed(replication_.text(), "majority,synchronous");
    return phrase({"test=none,topology=single-leader,",
                   chose_async ? "replication=asynchronous," : "",
                   "hold-copies=true,simulate-write,", move.command});
  }

  // The first goal began with new databases, as a change of any setting does.
  std::string fresh_start() const {
    return is_listed(write_to_all_.text(), "true,1")
               ? "test=none,write-to-all=false,write-to-all=true"
               : "test=none,write-to-all=true,write-to-all=false";
  }

  Tracked replication_;
  Tracked write_to_all_;
  bool is_fresh_;  // whether nothing has happened to the databases yet
  bool is_in_crash_goal_ = false;
};

}  // namespace

void migrate_topology(StoredLink& link) {
  const bool has_crash = link.uses("node-*=false");
  const bool skipped_no_nodes = fix_switch(link, "skip-down-nodes", "write-to-all");
  const bool had_no_retries = fix_switch(link, "clients-retry", "write-to-all");
  if ((skipped_no_nodes || had_no_retries) && has_crash && link.has_run()) {
    link.mark_as_differing();
    // A failover takes longer now, and these tasks wait for one.
    if (link.has("task=crash,task=outlive,task=ocean")) link.extend(28s);
  }
  // Clients now resend what was dropped.
  if (is_generated(link) && link.has_move("drop")) link.mark_as_differing();
  if (fix_setting(link, "link=40")) link.mark_as_differing();
  const bool had_regions = link.uses("regions=true");
  if (fix_setting(link, "between=120") && had_regions) link.mark_as_differing();
  if (fix_setting(link, "client-in-b=false") && had_regions) link.mark_as_differing();

  link.replace_move("concurrent-writes", "topology=multi-leader,ann-to-1,ben-to-3");
  if (link.has_move("write-quorum-at-node-1,write-leaders-at-node-1")) link.mark_as_differing();
  Tracked highlighted{link, "topology", "single-leader"};
  link.rewrite_moves([&](const Move& move) {
    highlighted.follow(move);
    const std::string back = phrase({"topology=", highlighted.text()});
    if (move.is("write-quorum-at-node-1")) return "topology=leaderless,ann-to-1," + back;
    if (move.is("write-leaders-at-node-1"))
      return "topology=single-leader,ann-to-1,topology=multi-leader,ann-to-1," + back;
    return move.command;
  });
  drop_questions(link, "leader,conflicts,distance");
  migrate_scorecard(link);
}

void migrate_topology_goals(StoredLink& link) {
  if (!is_generated(link) || !link.has_move("goal-lose,goal-survive")) return;
  // These goals chose Async. They also let the reader highlight any panel, and sent the second write sooner.
  if (link.uses("replication=s*,replication=majority")) {
    link.replace_move("goal-lose", "replication=asynchronous,goal-lose");
    link.replace_move("goal-survive", "replication=asynchronous,goal-survive");
  }
  const bool has_other_panel =
      link.has_move("topology") || link.has("topology=multi-*,topology=leaderless");
  if (has_other_panel || link.has_move("goal-survive,node-1=true,test-latency,test=latency"))
    link.mark_as_differing();
}

// Starting a goal was a move.
void migrate_topology_tasks(StoredLink& link) {
  // New databases draw other leaderless quorums, which only a fault can tell apart.
  const bool has_other_quorums =
      has_move_after(link, "goal-compare", "drop,delay,duplicate,node-*");
  if (has_other_quorums || link.has_move("goal-lose,goal-survive")) link.mark_as_differing();
  // The step had another start, and a node that came back kept its discarded writes while copies were held.
  const bool has_held_restart =
      link.uses("hold-copies=true") && has_move_after(link, "node-*=false", "node-*=true");
  if (is_generated(link) && link.has_run() && (link.has("task=crash") || has_held_restart))
    link.mark_as_differing();
  TopologyGoalMoves goal_moves{link};
  link.rewrite_moves([&goal_moves](const Move& move) { return goal_moves.rewrite(move); });
  link.retire("goal-lose,goal-survive");
}

}  // namespace microsims::migration
