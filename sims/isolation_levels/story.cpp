// The story: the learner is the scheduler, and looks for an order of statements that breaks each rule.

#include "isolation_levels/story.hpp"

#include "isolation_levels/model/model.hpp"
#include "isolation_levels/narrator/labels.hpp"
#include "isolation_levels/staging.hpp"

namespace microsims::isolation_levels_sim {
namespace {

using tasks::doomed, tasks::lost, tasks::note, tasks::won;

tasks::Status outcome_of(const IsolationLevels& run, Text anomaly, Text no_anomaly) {
  if (run.shows_anomaly()) return won(anomaly, {{"outcome", outcome_text(run)}});
  return run.verdict() || run.is_serial() ? lost(no_anomaly) : tasks::Status{};
}

// At read committed, the only newer version that a read can miss is an uncommitted one.
tasks::Status dirty_read_note(const IsolationLevels& run) {
  const int last = static_cast<int>(run.database().log().size()) - 1;
  return last >= 0 && run.missed_newer_version(last) ? note(texts::dirty_read_prevented)
                                                     : tasks::Status{};
}

tasks::Status lost_goal(const tasks::Attempt& attempt, const IsolationLevels& run) {
  const tasks::Status outcome = outcome_of(run, texts::lost_result, texts::lost_serial);
  if (outcome.is_final()) return outcome;
  return attempt.count("waiting") > 0 ? note(texts::lost_waiting) : dirty_read_note(run);
}

tasks::Status raise_goal(const tasks::Attempt& attempt, const IsolationLevels& run) {
  if (attempt.count("aborted") == 0) return {};
  return won(texts::raise_result, {{"name", IsolationLevels::name(1 - run.first_writer())}});
}

tasks::Status report_goal(const tasks::Attempt&, const IsolationLevels& run) {
  const tasks::Status outcome = outcome_of(run, texts::report_result, texts::report_fine);
  if (outcome.is_final()) return outcome;
  if (run.schedule().lines(0)[1].phase != tx::LineState::Phase::done) return dirty_read_note(run);
  return run.outcome() == 1000 ? lost(texts::report_fine) : note(texts::report_finish);
}

tasks::Status snapshot_goal(const tasks::Attempt&, const IsolationLevels& run) {
  constexpr int after_transfer = 4;  // the first read and the transfer's three statements
  const int second_read = run.schedule().lines(0)[1].execution;
  if (second_read >= 0 && second_read < after_transfer) return lost(texts::report_fine);
  return run.verdict() && run.outcome() == 1000 ? won(texts::snapshot_result) : tasks::Status{};
}

tasks::Status doctors_goal(const tasks::Attempt&, const IsolationLevels& run) {
  return outcome_of(run, texts::doctors_result, texts::doctors_serial);
}

tasks::Status strict_goal(const tasks::Attempt& attempt, const IsolationLevels& run) {
  if (attempt.count("aborted") > 0) return won(texts::strict_result);
  return run.is_serial() ? lost(texts::doctors_serial) : tasks::Status{};
}

tasks::Status quiet_goal(const tasks::Attempt& attempt, const IsolationLevels& run) {
  const auto& log = run.database().log();
  if (!log.empty() && run.schedule().client_of(log.front().transaction) != 0)
    return lost(texts::quiet_order);
  if (attempt.count("waiting") > 0) return lost(texts::quiet_waited);
  if (run.first_writer() == 0) return doomed(texts::quiet_wrote_first);
  return run.verdict() && run.outcome() == 150 ? won(texts::quiet_result) : tasks::Status{};
}

tasks::Status queue_goal(const tasks::Attempt&, const IsolationLevels& run) {
  if (run.first_writer() == 1) return lost(texts::queue_order);
  const bool is_ann_on_call = run.database().committed_rows().front().value != 0;
  if (!is_ann_on_call) return lost(texts::queue_left);
  if (run.count_transactions(tx::Status::committed) == 2) return won(texts::queue_result);
  if (run.aborted_client()) return note(texts::queue_aborted);
  return run.schedule().attempt(0) > 1 ? note(texts::queue_retrying) : tasks::Status{};
}

}  // namespace

const tasks::Story& story() {
  using tasks::goal;
  constexpr std::string_view steps = "step-*", steps_and_retry = "step-*,retry";
  constexpr Staging with_snapshots = show(Layout::schedule, Part::snapshots);
  constexpr Staging with_order = show(Layout::schedule, Part::snapshots, Part::serial_order);
  constexpr std::string_view taking_turns =
      "step-1 ... step-2 ... step-1 ... step-2 ... step-1 ... step-2 ...";
  static const tasks::Story all{
      .steps = {{.texts = texts::tasks::lost(),
                 .controls = steps,
                 .goal = goal<lost_goal>,
                 .solution = taking_turns},
                {.texts = texts::tasks::raise(),
                 .settings = "level=repeatable-read",
                 .start = "step-1 ... step-2 ...",
                 .controls = steps_and_retry,
                 .correct = 2,
                 .goal = goal<raise_goal>,
                 .solution = "step-1 ... step-2 ... step-1 ..."},
                {.texts = texts::tasks::report(),
                 .settings = "scenario=read-skew",
                 .controls = steps,
                 .hides_hand = true,
                 .goal = goal<report_goal>,
                 .solution = "step-2 ... step-1 ... step-2 ... step-2 ... step-1 ... step-1 ..."},
                {.texts = texts::tasks::snapshot(),
                 .settings = "level=repeatable-read&scenario=read-skew",
                 .start = "step-1 ...",
                 .controls = steps,
                 .shows_once_won = parts(Part::snapshots),
                 .correct = 1,
                 .goal = goal<snapshot_goal>,
                 .solution = "step-2 ... step-2 ... step-2 ... step-1 ... step-1 ..."},
                {.texts = texts::tasks::doctors(),
                 .settings = "level=repeatable-read&scenario=write-skew",
                 .controls = steps,
                 .shows = with_snapshots,
                 .hides_hand = true,
                 .goal = goal<doctors_goal>,
                 .solution = taking_turns},
                {.texts = texts::tasks::strict(),
                 .settings = "level=serializable&scenario=write-skew",
                 .controls = steps_and_retry,
                 .shows = with_order,
                 .hides_hand = true,
                 .goal = goal<strict_goal>,
                 .solution = taking_turns}},
      .puzzles = {{.texts = texts::tasks::quiet(),
                   .controls = steps,
                   .goal = goal<quiet_goal>,
                   .solution = "step-1 ... step-2 ... step-2 ... step-2 ... step-1 ... step-1 ...",
                   .depth = 6},
                  {.texts = texts::tasks::queue(),
                   .settings = "level=serializable&scenario=write-skew",
                   .controls = steps_and_retry,
                   .shows = with_order,
                   .goal = goal<queue_goal>,
                   .solution = "step-1 ... step-1 ... step-2 ... step-2 ... step-2 ... step-1 ... "
                               "+900 retry +900 step-1 ... step-1 ...",
                   .depth = 9}},
      .recap = {texts::recap_rule, texts::recap_trade_off, texts::recap_fine_print,
                texts::recap_real_systems, texts::recap_question, texts::recap_answer}};
  return all;
}

}  // namespace microsims::isolation_levels_sim
