// What has changed in Gossip Protocol Spread since its links were stored. See table.cpp.

#include <algorithm>
#include <array>
#include <optional>

#include "stage/migrations/figures/figures.hpp"
#include "stage/migrations/rules.hpp"

namespace microsims::migration {
namespace {

// Follows a link's moves through 0.13.0's goals, and says what each goal's button did in ordinary moves.
class GossipGoals {
 public:
  explicit GossipGoals(const StoredLink& link) {
    for (std::size_t i = 0; i < count; ++i)
      values_[i] = link.has(ids[i]) ? link.value_of(ids[i]) : defaults[i];
  }

  std::string rewrite(const Move& move) {
    if (!move.is("goal-*,leave-goal")) {
      follow(move);
      return move.command;
    }
    // A retired goal's button stays, so that the page names it.
    const bool is_retired = move.is("goal-scale,goal-stop");
    moves_ = is_retired ? move.command : "";
    const bool clears_run = readers_ || !move.is("leave-goal");
    const Values readers = readers_.value_or(values_);
    readers_ = is_retired ? std::optional{readers} : std::nullopt;
    change_to(is_retired ? for_goal(move, readers) : readers);
    if (clears_run && has_run_) make({"clear-run", {}});
    return moves_;
  }

 private:
  // The settings that a goal fixed, in an order in which they can be set.
  enum : std::uint8_t { exchange, nodes, down_node, loss, stops, drops, rumor, count };
  using Values = std::array<std::string, count>;
  static constexpr std::string_view ids[count] = {
      "exchange", "nodes", "down-node", "loss", "stop-at-convergence", "drop-budget", "rumor"};
  static constexpr std::string_view defaults[count] = {"push",  "12", "4",    "0",
                                                       "false", "0",  "false"};

  static unsigned long number(const std::string& value) {
    return std::strtoul(value.c_str(), nullptr, 10);
  }

  static Values for_goal(const Move& goal, const Values& readers) {
    Values fixed;
    std::copy(std::begin(defaults), std::end(defaults), fixed.begin());
    if (goal.is("goal-scale")) {
      fixed[nodes] = "1000";
      fixed[stops] = "true";
    } else {
      if (number(readers[nodes]) <= 24) fixed[nodes] = readers[nodes];
      fixed[loss] = readers[loss];
    }
    if (number(readers[down_node]) <= number(fixed[nodes])) fixed[down_node] = readers[down_node];
    return fixed;
  }

  void follow(const Move& move) {
    if (move.is("start,start-at-*,next-round,pick-*,broadcast")) has_run_ = true;
    const bool ends_flood = values_[rumor] == "true" &&
                            move.is("exchange,nodes,down-node,loss,fanout") &&
                            !move.is("exchange=push,nodes=12,down-node=4,loss=0,fanout=2");
    if (ends_flood) values_[rumor] = "false";
    if (ends_flood || move.is("clear-run")) has_run_ = false;
    for (std::size_t i = 0; i < count; ++i) {
      if (!move.is(ids[i]) || move.value() == values_[i]) continue;
      values_[i] = move.value();
      if (move.is("exchange,nodes,down-node,rumor")) has_run_ = false;
    }
    if (number(values_[down_node]) > number(values_[nodes])) values_[down_node] = values_[nodes];
  }

  void make(const Move& move) {
    append(moves_, {moves_.empty() ? "" : ",", move.command});
    follow(move);
  }

  void change_to(const Values& wanted) {
    for (std::size_t i = 0; i < count; ++i) {
      if (values_[i] != wanted[i]) make({phrase({ids[i], "=", wanted[i]}), {}});
    }
  }

  Values values_;
  std::optional<Values> readers_;  // set aside while a goal had its own
  bool has_run_ = false;
  std::string moves_;
};

}  // namespace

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

// Starting a goal was a move, and two tasks were easier to meet.
void migrate_gossip_tasks(StoredLink& link) {
  // The budget was 2,100 messages, which left room for a seventh push round.
  const auto pushes = std::count_if(link.moves().begin(), link.moves().end(),
                                    [](const Move& move) { return move.is("push-round"); });
  if (link.has("task=budget") && pushes > 6) link.mark_as_differing();
  // Any drop used to finish this step, however soon the news got through.
  if (link.has("task=stop") && link.has_move("drop")) link.mark_as_differing();
  // That goal paused after round 2, and allowed crashes in clusters of up to 24.
  if (link.has_move("goal-stop")) link.mark_as_differing();
  // Unlike Reset, a goal's button left the cuts alone.
  if (has_move_after(link, "cut-*", "goal-spread")) link.mark_as_differing();
  GossipGoals goals{link};
  link.rewrite_moves([&goals](const Move& move) { return goals.rewrite(move); });
  link.retire("goal-scale,goal-stop");
}

}  // namespace microsims::migration
