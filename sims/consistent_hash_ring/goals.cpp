// The figure's goals: add a node, balance the load by hand, and survive any loss with virtual nodes.

#include "consistent_hash_ring/goals.hpp"

#include "consistent_hash_ring/model/model.hpp"

namespace microsims::ring_sim {
namespace {

using namespace tasks;

Status join_goal(const Attempt&, const ConsistentHashRing& model) {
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

// Whether the last change took one node from the ring that the goal is about.
bool has_lost_one(const ConsistentHashRing& model) {
  return model.outcome().change.kind == Kind::left && model.nodes().size() == goal_nodes - 1;
}

Status wrong_size(const ConsistentHashRing& model) {
  return note(texts::goal_needs_six, {{"count", model.nodes().size()}});
}

Status balance_goal(const Attempt&, const ConsistentHashRing& model) {
  const Change& change = model.outcome().change;
  if (model.settings().has_limit()) return note(texts::goal_needs_no_limit);
  if (model.settings().vnodes > 1) return note(texts::goal_balance_by_hand);
  if (has_lost_one(model)) {
    if (!change.was_within_goal) return lost(texts::goal_balance_early);
    return won(texts::goal_balance_won,
               {{"node", node_label(change.neighbor)},
                {"count", number_text(model.sample().keys[change.neighbor], 0)}});
  }
  if (model.nodes().size() != goal_nodes) return wrong_size(model);
  return model.is_within_goal() ? note(texts::goal_balance_even) : Status{};
}

Status verdict_on_loss(const ConsistentHashRing& model) {
  const Change& change = model.outcome().change;
  const Sample& sample = model.sample();
  if (change.was_within_goal) {
    const bool has_two = model.settings().vnodes == 2;
    return won(has_two ? texts::goal_survive_won_with_two : texts::goal_survive_won);
  }
  if (!model.exceeds_goal(sample.busiest))
    return miss(texts::goal_survive_lucky, {{"node", node_label(change.worst_loss)}});
  return lost(texts::goal_survive_over,
              {{"node", node_label(sample.busiest)}, {"count", number_text(sample.most, 0)}});
}

Status any_loss_goal(const Attempt&, const ConsistentHashRing& model) {
  const int vnodes = model.settings().vnodes;
  if (model.settings().has_limit()) return note(texts::goal_needs_no_limit);
  if (has_lost_one(model)) return verdict_on_loss(model);
  if (model.nodes().size() != goal_nodes) return wrong_size(model);
  if (model.is_within_goal()) return note(texts::goal_survive_safe);
  if (vnodes == 1) return note(texts::goal_survive_one_arc);
  return vnodes > 2 ? note(texts::goal_survive_random) : Status{};
}

}  // namespace

const tasks::Goals& goals() {
  static const tasks::Goals all{
      {{.task = texts::goal_join_aim,
        .judge = goal<join_goal>,
        .first_move = [](const ConsistentHashRing&) { return std::string{"add-node"}; }},
       {.task = texts::goal_balance_aim,
        .judge = goal<balance_goal>,
        .first_move = [](const ConsistentHashRing&) { return std::string{"place-6=300"}; }},
       {.task = texts::goal_survive_aim, .judge = goal<any_loss_goal>}}};
  return all;
}

}  // namespace microsims::ring_sim
