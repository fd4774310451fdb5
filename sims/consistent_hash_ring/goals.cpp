// The figure's goals: the specified experiment, and two of the story's tasks.

#include "consistent_hash_ring/goals.hpp"

#include "consistent_hash_ring/model/model.hpp"

namespace microsims::ring_sim {
namespace {

using namespace tasks;

Status join_goal(const ConsistentHashRing& model) {
  const Outcome& outcome = model.outcome();
  if (outcome.is_migrating()) return {};
  const bool has_joined = outcome.change.kind == Kind::joined;
  if (const auto [moved, all] = model.turnover(); has_joined && moved > 0) {
    return won(model.settings().has_limit() ? texts::goal_join_won_in_limits : texts::goal_join_won,
               {{"kept", all - moved}, {"all", all}});
  }
  if (!model.can_add()) return note(texts::goal_join_full);
  return has_joined ? note(texts::goal_join_empty) : Status{};
}

}  // namespace

const tasks::Goals& goals() {
  static const tasks::Goals all{
      .experiment = {.id = "goal-join",
                     .title = texts::goal_join,
                     .task = texts::goal_join_aim,
                     .judge = [](const ConsistentHashRing& model) { return join_goal(model); },
                     .first_move = "add-node"},
      .tasks = {"balance", "count-replicas"}};
  return all;
}

}  // namespace microsims::ring_sim
