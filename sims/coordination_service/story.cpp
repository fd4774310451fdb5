// The story: the learner plays the workers, and freezes them at the worst moments.

#include "coordination_service/story.hpp"

#include "coordination_service/model/model.hpp"
#include "coordination_service/staging.hpp"

namespace microsims {

namespace texts = coordination_service_texts;

namespace {

using lock_scene::Layout, lock_scene::Part;
using tasks::Attempt, tasks::doomed, tasks::lost, tasks::note, tasks::Status, tasks::won;

constexpr NodeId a = 0, b = 1;

Status turns_goal(const Attempt&, const CoordinationService& locks) {
  if (locks.has_written(a) && locks.has_written(b))
    return won(texts::turns_result, {{"total", locks.invoice()}});
  const auto holder = locks.service().about_to_write();
  if (!holder) return {};
  const NodeId other = *holder == a ? b : a;
  return note(locks.service().worker(other).wants ? texts::turns_waiting : texts::turns_holding,
              {{"worker", locks.name(*holder)}, {"total", locks.invoice()}});
}

Status pause_goal(const Attempt&, const CoordinationService& locks) {
  if (locks.has_written(a)) return lost(texts::pause_finished);
  if (locks.service().believers() > 1) return won(texts::pause_result);
  return locks.service().worker(a).paused ? note(texts::pause_waiting) : Status{};
}

Status overwrite_goal(const Attempt& attempt, const CoordinationService& locks) {
  if (attempt.count("overwritten") > 0)
    return won(texts::overwrite_result, {{"total", locks.invoice()}});
  if (locks.has_written(a)) return lost(texts::overwrite_too_soon);
  return locks.has_written(b) ? note(texts::overwrite_written) : Status{};
}

Status fence_goal(const Attempt& attempt, const CoordinationService& locks) {
  if (locks.lost_updates() > 0) return lost(texts::fence_unchecked);
  if (attempt.count("refused") == 0 || locks.grants().size() < 2) return {};
  if (!locks.has_written(a)) return note(texts::fence_rejected);
  return won(texts::fence_result,
             {{"newer", locks.grants()[1].token}, {"old", locks.grants()[0].token}});
}

Status servers_goal(const Attempt& attempt, const CoordinationService& locks) {
  if (attempt.count("granted") > 0) return lost(texts::servers_granted);
  const bool is_stuck = !locks.service().has_majority() && locks.service().worker(a).wants;
  return is_stuck ? won(texts::servers_result) : Status{};
}

// Whether every holder but the first has read the first item, or will.
bool is_first_item_safe(const CoordinationService& locks) {
  return locks.stored() && (locks.grants().size() == 1 || locks.grants()[1].source_write >= 0);
}

Status twice_goal(const Attempt&, const CoordinationService& locks) {
  if (locks.lost_updates() >= 2) return won(texts::twice_result);
  if (locks.lost_updates() == 1) {
    const auto& latest = locks.grants().back();
    if (latest.source_write >= 0 && locks.is_lost(static_cast<std::size_t>(latest.source_write)))
      return doomed(texts::twice_swap, {{"worker", locks.name(latest.worker)}});
    return lost(texts::twice_only_one);
  }
  if (is_first_item_safe(locks)) return doomed(texts::twice_in_order);
  if (locks.paused_worker() || !locks.stored() || locks.moving()) return {};
  return lost(texts::twice_too_soon);
}

Status unfenced_goal(const Attempt& attempt, const CoordinationService& locks) {
  if (attempt.count("refused") > 0) return lost(texts::unfenced_rejected);
  if (attempt.count("pause-b") > 0 && locks.grants().front().worker == b)
    return doomed(texts::unfenced_paused_b);
  if (locks.lost_updates() > 0) return won(texts::unfenced_result);
  if (is_first_item_safe(locks)) return doomed(texts::unfenced_in_order);
  return locks.stored() && locks.paused_worker() ? doomed(texts::unfenced_overtaken) : Status{};
}

}  // namespace

const tasks::Story& coordination_service_story() {
  using tasks::goal;
  static const tasks::Story story{
      .steps = {{.texts = texts::tasks::turns(),
                 .controls = "lock-a,lock-b,write-a,write-b",
                 .shows = show(Layout::two_workers),
                 .goal = goal<turns_goal>,
                 .solution = "lock-a ... lock-b ... +1200 write-a ... +1200 write-b ..."},
                {.texts = texts::tasks::pause(),
                 .start = "lock-a ... lock-b ...",
                 .controls = "write-a,pause-a,resume-a",
                 .shows = show(Layout::two_workers, Part::lease),
                 .correct = 3,
                 .goal = goal<pause_goal>,
                 .solution = "pause-a ..."},
                {.texts = texts::tasks::overwrite(),
                 .start = "lock-a ... lock-b ... pause-a ...",
                 .controls = "resume-a,write-b",
                 .shows = show(Layout::two_workers, Part::lease),
                 .hides_hand = true,
                 .goal = goal<overwrite_goal>,
                 .solution = "write-b ... +900 resume-a ..."},
                {.texts = texts::tasks::fence(),
                 .start = "lock-a ... lock-b ... pause-a ... write-b ...",
                 .controls = "check-token,resume-a,write-a",
                 .shows = show(Layout::two_workers, Part::lease, Part::tokens),
                 .correct = 3,
                 .goal = goal<fence_goal>,
                 .solution = "check-token=true +900 resume-a ... +1500 write-a ..."},
                {.texts = texts::tasks::servers(),
                 .controls = "server-*,lock-a",
                 .shows = show(Layout::two_workers),
                 .hides_hand = true,
                 .goal = goal<servers_goal>,
                 .solution = "server-1=false +900 server-2=false +900 lock-a ..."}},
      .puzzles = {{.texts = texts::tasks::twice(),
                   .controls = "lock-*,write-*,pause-a,pause-b,pause-c,resume-a,resume-b,resume-c",
                   .shows = show(Layout::three_workers, Part::lease),
                   .goal = goal<twice_goal>,
                   .solution = "lock-a ... pause-a ... lock-b ... write-b ... lock-c ... write-c "
                               "... resume-a ...",
                   .budget = {"pause-*", 1},
                   .depth = 8},
                  {.texts = texts::tasks::unfenced(),
                   .settings = "check-token=true",
                   .controls = "lock-a,lock-b,write-a,write-b,pause-a,pause-b,resume-a,resume-b",
                   .shows = show(Layout::two_workers, Part::lease),
                   .goal = goal<unfenced_goal>,
                   .solution =
                       "lock-a ... pause-a ... lock-b ... +900 resume-a ... +900 write-b ...",
                   .budget = {"pause-*", 1},
                   .depth = 8}},
      .recap = {texts::recap_rule, texts::recap_trade_off, texts::recap_fine_print,
                texts::recap_real_systems, texts::recap_question, texts::recap_answer},
      .unrelated_controls = "tested-lease"};
  return story;
}

}  // namespace microsims
