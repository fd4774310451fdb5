// The figure's goals: the specified experiment, and two of the story's tasks.

#include "gossip_protocol_spread/goals.hpp"

#include "gossip_protocol_spread/model/model.hpp"

namespace microsims::gossip_sim {
namespace {

using namespace tasks;

Status judge_spread(const GossipProtocolSpread& model) {
  const Outcome& outcome = model.outcome();
  // An automatic run gets its verdict once Start Gossip could replace it, and no later.
  return outcome.converged_in() && !outcome.is_ticking() ? won(texts::goal_spread_met) : Status{};
}

}  // namespace

const tasks::Goals& goals() {
  static const tasks::Goals all{
      .experiment = {.id = "goal-spread",
                     .title = texts::goal_spread,
                     .task = texts::goal_spread_aim,
                     .judge = [](const GossipProtocolSpread& model) { return judge_spread(model); },
                     .first_move = "start"},
      .tasks = {"secret", "budget"}};
  return all;
}

}  // namespace microsims::gossip_sim
