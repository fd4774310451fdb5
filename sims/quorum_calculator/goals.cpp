// The figure's goals. Each is judged by the scene as it is now, so any route counts.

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

Status read_back_goal(const Attempt&, const QuorumCalculator& model) {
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

Status old_price_goal(const Attempt&, const QuorumCalculator& model) {
  const Outcome& outcome = model.outcome();
  const auto& [n, w, r] = outcome.quorum;
  if (outcome.has_current_read() && outcome.sale->is_stale) {
    if (!outcome.journal.is_read_picked) return note(texts::goal_pick_yourself);
    return won_by_quorums(w + r > n ? texts::goal_stale_earlier : texts::goal_stale, outcome);
  }
  if (outcome.write == Progress::waiting) return {};
  const bool can_miss = outcome.lagging >= r;
  const int left_out = outcome.up - w;  // by the next write
  const bool would_write_help = left_out >= r || (left_out > 0 && outcome.lagging == 0);
  if (!can_miss && would_write_help) return note(texts::goal_write_again);
  if (!outcome.has_current_read()) return {};
  const int version = outcome.last_read->confirmed;
  if (can_miss) return miss(texts::goal_pick_others, {{"price", price_of(outcome.sale->version)}});
  const auto holders =
      outcome.replicas_where([&](const Replica& each) { return each.version >= version; });
  return miss(texts::goal_cannot_miss,
              {{"count", holders.size()}, {"n", n}, {"r", r}, {"price", price_of(version)}});
}

Status survive_two_goal(const Attempt&, const QuorumCalculator& model) {
  const Outcome& outcome = model.outcome();
  const auto& [n, w, r] = outcome.quorum;
  const auto& write = outcome.last_write;
  if (outcome.down < goal_crashes) return write ? note(texts::goal_crash_first) : Status{};
  const bool has_tried_write = write && write->over && !write->is_earlier && write->needed == w;
  const bool blocks_write = has_tried_write && outcome.up < w;
  const bool blocks_read = outcome.read != Progress::none && outcome.up < r;
  if ((blocks_write || blocks_read) && outcome.down > goal_crashes)
    return miss(texts::goal_two_are_enough);
  if (blocks_write) return miss(texts::goal_no_writes, {{"w", w}, {"spare", n - w}});
  if (blocks_read) return miss(texts::goal_no_reads, {{"r", r}, {"spare", n - r}});
  if (!has_tried_write || !write->succeeded)
    return note(texts::goal_now_write, {{"down", outcome.down}});
  if (!outcome.has_current_read()) return note(texts::goal_now_read);
  if (outcome.quorum.consistent()) return won(texts::goal_survived, {{"up", outcome.up}});
  return n > 2 * goal_crashes ? miss(texts::goal_no_guarantee)
                              : miss(texts::goal_too_small, {{"n", n}});
}

}  // namespace

const tasks::Goals& goals() {
  static const tasks::Goals all{{
      {.task = texts::goal_read_back_aim, .judge = goal<read_back_goal>},
      {.task = texts::goal_old_price_aim, .judge = goal<old_price_goal>},
      {.task = texts::goal_survive_aim,
       .judge = goal<survive_two_goal>,
       .first_move = [](const QuorumCalculator&) { return std::string{"node-1-down=true"}; }},
  }};
  return all;
}

}  // namespace microsims::quorum_sim
