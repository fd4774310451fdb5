// The story: the learner is the network. Each fix leaves a smaller gap for a second charge.

#include "retries_and_idempotency/story.hpp"

#include "retries_and_idempotency/model/model.hpp"

namespace microsims::retries_sim {
namespace {

using tasks::doomed, tasks::lost, tasks::note, tasks::won;

tasks::Status retry_goal(const tasks::Attempt& attempt, const Retries& shop) {
  if (shop.count(Operation::charge) > 1)
    return won(texts::retry_result, {{"total", Retries::dollars(shop.total())}});
  if (shop.is_over()) return lost(texts::retry_paid);
  if (attempt.count("retried") == 0) return {};
  if (shop.total() == 0) return note(texts::retry_nothing_yet);
  const bool has_retried_since =
      shop.checkout().writes().back().attempt + 1 < shop.checkout().attempts().size();
  return has_retried_since ? note(texts::retry_again) : tasks::Status{};
}

tasks::Status give_up_goal(const tasks::Attempt&, const Retries& shop) {
  if (!shop.is_over()) return {};
  if (shop.status() != Status::unknown) return lost(texts::give_up_paid);
  return shop.total() > 0 ? won(texts::give_up_result) : lost(texts::give_up_unpaid);
}

tasks::Status key_goal(const tasks::Attempt& attempt, const Retries& shop) {
  if (attempt.count("replayed") == 0) return {};
  if (shop.status() == Status::paid) return won(texts::key_result);
  const bool is_replying =
      shop.status() && shop.checkout().attempts().back().was_replayed && !shop.awaits_timeout();
  return is_replying ? note(texts::key_found) : tasks::Status{};
}

// While a message waits, the clock stands still, so the server can't restart by itself.
tasks::Status crash_note(const Retries& shop, Text otherwise) {
  const bool stays_down = shop.waiting_message() && !shop.is_server_up();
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
  if (shop.is_over()) return lost(texts::profit_none, {{"total", Retries::dollars(shop.total())}});
  return was_too_early(attempt, "discard", "refunding") ? doomed(texts::profit_early)
                                                        : tasks::Status{};
}

tasks::Status overlap_goal(const tasks::Attempt& attempt, const Retries& shop) {
  if (shop.total() < 0) return won(texts::overlap_result);
  if (attempt.count("discard") > 0) return doomed(texts::overlap_dropped);
  if (was_too_early(attempt, "hold", "sold-out")) return doomed(texts::overlap_early);
  const bool is_refunded =
      shop.count(Operation::refund) > 0 && !shop.has_write(Write::Progress::running);
  return is_refunded ? doomed(texts::overlap_committed) : tasks::Status{};
}

}  // namespace

const tasks::Story& story() {
  using tasks::goal;
  constexpr std::string_view charge_the_card = "deliver ... deliver ...";
  static const tasks::Story all{
      .steps = {{.texts = texts::tasks::retry(),
                 .controls = "deliver,discard",
                 .goal = goal<retry_goal>,
                 .solution = "deliver ... +900 discard ... +900 deliver ..."},
                {.texts = texts::tasks::give_up(),
                 .settings = "retry=false",
                 .controls = "deliver,discard",
                 .correct = 3,
                 .goal = goal<give_up_goal>,
                 .solution = "deliver ... +900 discard ..."},
                {.texts = texts::tasks::key(),
                 .settings = "dedupe=key",
                 .start = "deliver ... discard ...",
                 .controls = "deliver,discard",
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
                   .start = charge_the_card,
                   .controls = "deliver,discard",
                   .goal = goal<profit_goal>,
                   .solution = "deliver ... deliver ... deliver ... +900 "
                               "discard ... +900 deliver ...",
                   .budget = {"discard", 1},
                   .depth = 8},
                  {.texts = texts::tasks::overlap(),
                   .settings = "dedupe=key-in-transaction&item=sold-out&unique-key=false",
                   .start = charge_the_card,
                   .controls = "deliver,discard,hold",
                   .goal = goal<overlap_goal>,
                   .solution = "deliver ... deliver ... +900 hold ... +900 "
                               "deliver ... +900 deliver ...",
                   .budget = {"discard,hold", 1},
                   .depth = 8}},
      .recap = {texts::recap_rule, texts::recap_trade_off, texts::recap_fine_print,
                texts::recap_real_systems, texts::recap_question, texts::recap_answer},
      .unrelated_controls = "loss-rate,crash-rate"};
  return all;
}

}  // namespace microsims::retries_sim
