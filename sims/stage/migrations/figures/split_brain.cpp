// What has changed in Split-Brain Scenario since its links were stored. See table.cpp.

#include <utility>

#include "stage/migrations/figures/figures.hpp"
#include "stage/migrations/rules.hpp"

namespace microsims::migration {
namespace {

// Follows a link's settings, to write what starting or leaving a goal did as ordinary moves.
class SplitBrainGoals {
 public:
  explicit SplitBrainGoals(const StoredLink& link)
      : now_{{link, "promotion", "timeout"}, {link, "nodes", "3"}, {link, "by-hand", "false"}},
        before_rivals_(now_),
        balance_(link, "balance", "600"),
        manual_balance_(link, "manual-balance", balance_.text()) {}

  std::string moves_for(const Move& move) {
    if (move.is("goal-rivals") || (move.is("clear-run") && is_in_rivals_))
      return start_rivals(move);
    if (move.is("goal-*") || (move.is("leave-goal") && is_in_rivals_)) return start_other(move);
    if (move.is("leave-goal")) return "";
    follow(move);
    return move.command;
  }

 private:
  struct Settings {
    Tracked promotion, nodes, by_hand;
  };

  void follow(const Move& move) {
    for (Tracked* setting :
         {&now_.promotion, &now_.nodes, &now_.by_hand, &balance_, &manual_balance_})
      setting->follow(move);
    if (move.is("balance,clear-run")) manual_balance_.set(balance_.text());
    if (move.is("partition,cut-*,write-*")) is_fresh_ = false;
    if (move.is("clear-run,balance,withdrawal,deposit,timeout,promotion,nodes,beside-*,by-hand"))
      is_fresh_ = true;
  }

  // Each new cluster draws its own latencies, so a goal that changed no setting must still make one.
  std::string start_over(const Settings& wanted) {
    std::string moves;
    const auto change = [&moves](std::string_view id, const Tracked& from, const Tracked& to) {
      if (from.text() != to.text()) append(moves, {id, "=", to.text(), ","});
    };
    change("promotion", now_.promotion, wanted.promotion);
    change("nodes", now_.nodes, wanted.nodes);
    change("by-hand", now_.by_hand, wanted.by_hand);
    if (moves.empty()) {
      moves = is_fresh_ ? "cut-2-3,clear-run," : "clear-run,";  // only a used run can be cleared
    } else {
      change("manual-balance", manual_balance_, balance_);
    }
    now_ = wanted;
    manual_balance_.set(balance_.text());
    is_fresh_ = true;
    return moves;
  }

  std::string start_rivals(const Move& move) {
    if (!std::exchange(is_in_rivals_, true)) before_rivals_ = now_;
    Settings wanted = now_;
    wanted.promotion.set("majority");
    wanted.nodes.set("5");
    wanted.by_hand.set("false");
    const std::string moves = start_over(wanted);
    is_fresh_ = false;
    return phrase({move.is("goal-rivals") ? "goal-rivals," : "", moves,
                   "cut-1-2,cut-2-3,cut-2-4,cut-2-5,cut-3-4,cut-3-5,cut-4-5"});
  }

  std::string start_other(const Move& move) {
    Settings wanted = std::exchange(is_in_rivals_, false) ? before_rivals_ : now_;
    if (move.is("goal-split") && wanted.promotion.text() != "bully")
      wanted.promotion.set("timeout");
    return phrase({move.is("goal-prevent") ? "goal-prevent," : "", start_over(wanted)});
  }

  Settings now_, before_rivals_;
  Tracked balance_, manual_balance_;
  bool is_fresh_ = true;
  bool is_in_rivals_ = false;
};

}  // namespace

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

// Starting a goal was a move, which began a new run. In the last goal, Node 2 had already lost an election.
void migrate_split_brain_tasks(StoredLink& link) {
  if (link.has_move("goal-rivals")) link.mark_as_differing();
  SplitBrainGoals goals{link};
  link.rewrite_moves([&goals](const Move& move) { return goals.moves_for(move); });
  link.retire("goal-prevent,goal-rivals");
}

}  // namespace microsims::migration
