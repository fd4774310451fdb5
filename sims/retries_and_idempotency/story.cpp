// The story: the learner is the network. Each fix leaves a smaller gap for a second charge.

#include "retries_and_idempotency/model.hpp"
#include "retries_and_idempotency/staging.hpp"

namespace microsims::retries_sim {
namespace {

using tasks::lost, tasks::note, tasks::won;

bool is_over(const Retries& shop) {
  return shop.status() && shop.status() != Status::waiting;
}

tasks::Status retry_goal(const tasks::Attempt& attempt, const Retries& shop) {
  if (shop.count(Operation::charge) > 1)
    return won(texts::retry_result, {{"total", Retries::dollars(shop.total())}});
  if (is_over(shop)) return lost(texts::retry_paid);
  if (attempt.count("retried") == 0) return {};
  return note(shop.total() == 0 ? texts::retry_nothing_yet : texts::retry_again);
}

tasks::Status give_up_goal(const tasks::Attempt&, const Retries& shop) {
  if (!is_over(shop)) return {};
  if (shop.status() != Status::unknown) return lost(texts::give_up_paid);
  return shop.total() > 0 ? won(texts::give_up_result) : lost(texts::give_up_unpaid);
}

tasks::Status key_goal(const tasks::Attempt& attempt, const Retries& shop) {
  if (attempt.count("replayed") == 0) return {};
  return shop.status() == Status::paid ? won(texts::key_result) : note(texts::key_found);
}

// While a message waits, the clock stands still, so the server can't restart by itself.
tasks::Status crash_note(const Retries& shop, Text otherwise) {
  const bool stays_down =
      shop.waiting_message() != 0 && !shop.checkout().up(retries::payment_server);
  return note(stays_down ? texts::down_again : otherwise);
}

tasks::Status crash_goal(const tasks::Attempt& attempt, const Retries& shop) {
  if (shop.count(Operation::charge) > 1) return won(texts::crash_result);
  if (attempt.count("key-stored") > 0) return lost(texts::crash_too_late);
  return attempt.count("interrupted") > 0 ? crash_note(shop, texts::crash_no_key) : tasks::Status{};
}

tasks::Status atomic_goal(const tasks::Attempt& attempt, const Retries& shop) {
  if (attempt.count("interrupted") == 0)
    return attempt.count("key-stored") > 0 ? lost(texts::atomic_too_late) : tasks::Status{};
  return shop.outcome() == Outcome::rolled_back ? won(texts::atomic_result)
                                                : crash_note(shop, texts::atomic_rolled_back);
}

tasks::Status saga_goal(const tasks::Attempt&, const Retries& shop) {
  return shop.outcome() == Outcome::refunded ? won(texts::saga_result) : tasks::Status{};
}

// Whether the learner used this fault before the first such event.
bool was_too_early(const tasks::Attempt& attempt, std::string_view fault, std::string_view event) {
  for (const Mark& mark : attempt.marks) {
    if (mark.id == fault || mark.id == event) return mark.id == fault;
  }
  return false;
}

tasks::Status profit_goal(const tasks::Attempt& attempt, const Retries& shop) {
  if (shop.total() < 0) return won(texts::profit_result);
  if (is_over(shop)) return lost(texts::profit_none, {{"total", Retries::dollars(shop.total())}});
  return was_too_early(attempt, "discard", "refunding") ? lost(texts::profit_early)
                                                        : tasks::Status{};
}

tasks::Status overlap_goal(const tasks::Attempt& attempt, const Retries& shop) {
  if (shop.total() < 0) return won(texts::overlap_result);
  if (attempt.count("discard") > 0) return lost(texts::overlap_dropped);
  if (was_too_early(attempt, "hold", "sold-out")) return lost(texts::overlap_early);
  const bool is_refunded =
      shop.count(Operation::refund) > 0 && !shop.has_write(Write::Progress::running);
  return is_refunded ? lost(texts::overlap_committed) : tasks::Status{};
}

}  // namespace

const tasks::Story& retries_story() {
  using tasks::goal;
  constexpr Staging by_hand = show(Layout::checkout, Part::first_request);
  static const tasks::Story story{
      .steps = {{.texts = texts::tasks::retry(),
                 .controls = "deliver,discard",
                 .shows = by_hand,
                 .goal = goal<retry_goal>,
                 .solution = "deliver ... +900 discard ... +900 deliver ..."},
                {.texts = texts::tasks::give_up(),
                 .settings = "retry=false",
                 .controls = "deliver,discard",
                 .shows = by_hand,
                 .correct = 3,
                 .goal = goal<give_up_goal>,
                 .solution = "deliver ... +900 discard ..."},
                {.texts = texts::tasks::key(),
                 .settings = "dedupe=key",
                 .start = "deliver ... discard ...",
                 .controls = "deliver,discard",
                 .shows = by_hand,
                 .correct = 1,
                 .goal = goal<key_goal>,
                 .solution = "deliver ... +900 deliver ..."},
                {.texts = texts::tasks::crash(),
                 .settings = "dedupe=key&pause-write=true",
                 .start = "deliver ...",
                 .controls = "server,deliver",
                 .hides_hand = true,
                 .goal = goal<crash_goal>,
                 .solution = "server=false ... +900 deliver ..."},
                {.texts = texts::tasks::atomic(),
                 .settings = "dedupe=key-in-transaction&pause-write=true",
                 .start = "deliver ...",
                 .controls = "server,deliver",
                 .hides_hand = true,
                 .goal = goal<atomic_goal>,
                 .solution = "server=false ... +900 deliver ... +900 deliver ..."},
                {.texts = texts::tasks::saga(),
                 .settings = "dedupe=key-in-transaction&item=sold-out",
                 .correct = 2,
                 .goal = goal<saga_goal>,
                 .solution = "pay ..."}},
      .puzzles = {{.texts = texts::tasks::profit(),
                   .settings = "item=sold-out",
                   .controls = "deliver,discard",
                   .shows = by_hand,
                   .goal = goal<profit_goal>,
                   .solution = "deliver ... deliver ... deliver ... deliver ... deliver ... +900 "
                               "discard ... +900 deliver ...",
                   .budget = {"discard", 1},
                   .depth = 8},
                  {.texts = texts::tasks::overlap(),
                   .settings = "dedupe=key-in-transaction&item=sold-out&unique-key=false",
                   .former_settings = "dedupe=key-in-transaction&unique-key=false",
                   .controls = "deliver,discard,hold",
                   .shows = by_hand,
                   .goal = goal<overlap_goal>,
                   .solution = "deliver ... deliver ... deliver ... deliver ... +900 hold ... +900 "
                               "deliver ... +900 deliver ...",
                   .budget = {"discard,hold", 1},
                   .depth = 8}},
      .recap = {texts::recap_rule, texts::recap_trade_off, texts::recap_fine_print,
                texts::recap_real_systems, texts::recap_question, texts::recap_answer},
      .unrelated_controls = "loss-rate,crash-rate"};
  return story;
}

}  // namespace microsims::retries_sim
