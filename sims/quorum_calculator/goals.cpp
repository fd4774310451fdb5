// The figure's goals: the specified experiment, and two of the story's tasks.

#include "quorum_calculator/goals.hpp"

#include "quorum_calculator/model/model.hpp"

namespace microsims::quorum_sim {
namespace {

using namespace tasks;

// Wins with the sizes that the last read and its write really used.
Status won_by_quorums(Text reason, const Outcome& outcome) {
  const Request& read = *outcome.last_read;
  return won(reason, {{"w", read.waited_for}, {"r", read.needed}, {"n", outcome.quorum.n}});
}

Status read_back_goal(const QuorumCalculator& model) {
  const Outcome& outcome = model.outcome();
  if (outcome.write != Progress::succeeded) return {};
  if (!outcome.has_current_read()) return note(texts::goal_now_read);
  if (outcome.sale->is_stale) return miss(texts::goal_missed_write);
  // The panel's verdict is about the next write, so the reason must say which W it means.
  if (outcome.awaits_next_write) {
    return won(outcome.must_overlap ? texts::goal_overlapped_earlier : texts::goal_lucky_earlier,
               {{"earlier", outcome.acknowledged_w}, {"w", outcome.quorum.w}});
  }
  return won_by_quorums(outcome.must_overlap ? texts::goal_overlapped : texts::goal_unguaranteed,
                        outcome);
}

}  // namespace

const tasks::Goals& goals() {
  static const tasks::Goals all{
      .experiment = {.id = "goal-read-back",
                     .title = texts::goal_read_back,
                     .task = texts::goal_read_back_aim,
                     .judge = [](const QuorumCalculator& model) { return read_back_goal(model); },
                     .first_move = "simulate-write"},
      .tasks = {"survive", "rewind"}};
  return all;
}

}  // namespace microsims::quorum_sim
