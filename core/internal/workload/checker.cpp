#include "checker.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "../../order/stable_sort.hpp"
#include "../../workload/checkers.hpp"
#include "../../workload/judge.hpp"
#include "../../workload/requests.hpp"
#include "findings.hpp"
#include "scenario.hpp"

namespace distributed::workload {
namespace {

// Each key is checked alone, so one that is too hard to decide doesn't excuse another.
Findings check_every_key(const Run& run) {
  std::set<std::uint32_t> keys;
  for (const Operation& operation : run.operations) keys.insert(operation.key);
  Findings findings;
  for (const std::uint32_t key : keys) {
    Verdict verdict = check_key(run, key, true);
    if (verdict.kind == Verdict::undecided) {
      findings.remark = verdict;
      verdict = check_key(run, key, false);  // the lenient check has fewer operations to order
    }
    if (verdict.kind != Verdict::not_linearizable) continue;
    if (findings.failure.passed() || verdict.at < findings.failure.at) {
      findings.failure = std::move(verdict);
    }
  }
  return findings;
}

Findings wrong_answers(const Run& run) {
  return run.settings.workload == Workload::lin_kv ? check_every_key(run) : check_answers(run);
}

void check_up_to_limit(Run& run) {
  Verdict wrong = wrong_answers(run).failure;
  // Until the final reads, a broadcast may still be in flight.
  const bool is_premature =
      wrong.kind == Verdict::never_read ||
      (wrong.kind == Verdict::lost_message && !run.operations[wrong.operations[1]].final);
  if (!wrong.passed() && !is_premature) run.verdict = std::move(wrong);
}

// A read or a cas is retried only after a write has given it a value to find. If that write keeps
// failing, it is the one to blame.
Verdict missing_answer(const Run& run) {
  const Verdict missing = judge_successes(run);
  if (missing.kind != Verdict::no_answer && missing.kind != Verdict::only_errors) return missing;
  const Operation& last = run.operations.back();
  const bool is_stuck =
      last.final && last.kind == Operation::write && last.outcome != Operation::ok;
  return is_stuck ? unserved(run, run.operations.size() - 1) : missing;
}

Verdict weigh(const Run& run, const Verdict& wrong, std::optional<std::size_t> unrecovered) {
  const auto any_operation = [&](auto test) {
    return std::any_of(run.operations.begin(), run.operations.end(), test);
  };
  const Verdict missing = missing_answer(run);
  if (!missing.passed() && missing.kind < Verdict::no_answer) return missing;
  if (!wrong.passed() && wrong.kind != Verdict::never_read) return wrong;
  const bool has_worked = any_operation([](const Operation& operation) {
    return operation.outcome == Operation::ok || tells_of_register(operation);
  });
  if (unrecovered && (has_worked || !run.faults.empty())) {
    Verdict late = shown_by(run.operations[*unrecovered],
                            {.kind = Verdict::no_recovery, .operations = {*unrecovered}});
    late.at = run.ended_at;
    return late;
  }
  if (!missing.passed()) return missing;
  const bool broadcasts = any_operation(
      [](const Operation& operation) { return operation.kind == Operation::broadcast; });
  return broadcasts ? wrong : Verdict{};
}

}  // namespace

void check_run(Run& run, std::optional<std::size_t> unrecovered) {
  if (run.verdict.passed()) {
    const Findings findings = wrong_answers(run);
    for (const Verdict& remark : {findings.remark, first_silence(run)}) {
      if (!remark.passed()) run.remarks.push_back(remark);
    }
    stable_sort(run.remarks, [](const Verdict& a, const Verdict& b) { return a.at < b.at; });
    run.verdict = weigh(run, findings.failure, unrecovered);
    std::erase_if(run.remarks,
                  [&](const Verdict& remark) { return remark.kind == run.verdict.kind; });
  } else {
    run.remarks.clear();
    if (hit_limit(run.verdict)) check_up_to_limit(run);
  }
  if (run.verdict.passed()) run.verdict.at = run.ended_at;
  run.verdict.restarts = restarts_during(run, run.verdict);
}

}  // namespace distributed::workload
