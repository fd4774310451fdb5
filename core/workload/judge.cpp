#include "judge.hpp"

#include <algorithm>

#include "../internal/workload/findings.hpp"
#include "../order/stable_sort.hpp"
#include "checkers.hpp"

namespace distributed::workload {
namespace {

// Picks the more informative failure: a malformed answer, then a wrong one, then a missing one.
Verdict more_informative(const Verdict& of_successes, const Verdict& of_answers) {
  if (of_successes.passed()) return of_answers;
  const bool is_wrong = !of_answers.passed() && of_answers.kind < Verdict::never_read;
  return is_wrong && of_successes.kind >= Verdict::no_answer ? of_answers : of_successes;
}

std::vector<Time> delays_of(const Run& run) {
  if (run.settings.workload == Workload::broadcast) return stable_latencies(run);
  std::vector<Time> delays;
  for (const Operation& operation : run.operations) {
    if (operation.answer != 0) delays.push_back(operation.ended_at - operation.called_at);
  }
  return delays;
}

double messages_per_request(const Run& run) {
  const auto requests = std::count_if(run.operations.begin(), run.operations.end(),
                                      [](const Operation& operation) { return !operation.final; });
  if (requests == 0) return 0;
  // A message counts if the first message in its chain of causes was sent by 1.5 * duration.
  std::vector<bool> counts;
  std::uint32_t messages = 0;
  for (const Message& message : run.messages) {
    counts.push_back(message.cause != 0 ? counts[static_cast<std::size_t>(message.cause - 1)]
                                        : 2 * message.sent_at <= 3 * run.settings.duration);
    messages += counts.back() && !run.is_client(message.from) && !run.is_client(message.to);
  }
  return messages / static_cast<double>(requests);
}

}  // namespace

Verdict unserved(const Run& run, std::size_t place) {
  const Operation& operation = run.operations[place];
  return shown_by(operation, {.kind = operation.code ? Verdict::only_errors : Verdict::no_answer,
                              .operations = {place},
                              .value = operation.code ? std::to_string(*operation.code) : ""});
}

void judge(Run& run) {
  if (!run.verdict.passed()) {
    run.remarks.clear();
  } else {
    const Findings findings = check_answers(run);
    for (const Verdict& remark : {findings.remark, first_silence(run)}) {
      if (!remark.passed()) run.remarks.push_back(remark);
    }
    stable_sort(run.remarks, [](const Verdict& a, const Verdict& b) { return a.at < b.at; });
    run.verdict = more_informative(judge_successes(run), findings.failure);
    std::erase_if(run.remarks,
                  [&](const Verdict& remark) { return remark.kind == run.verdict.kind; });
  }
  if (run.verdict.passed()) run.verdict.at = run.ended_at;
  run.verdict.restarts = restarts_during(run, run.verdict);
}

Figures measure(const Run& run) {
  Figures figures = run.figures;
  const auto count = [&](Operation::Outcome outcome) {
    return static_cast<std::uint32_t>(
        std::count_if(run.operations.begin(), run.operations.end(),
                      [&](const Operation& operation) { return operation.outcome == outcome; }));
  };
  figures.ok = count(Operation::ok);
  figures.failed = count(Operation::failed);
  figures.unknown = count(Operation::unknown);
  if (run.operations.empty()) return figures;
  figures.per_operation = figures.between_nodes / static_cast<double>(run.operations.size());
  figures.per_request = messages_per_request(run);
  std::vector<Time> delays = delays_of(run);
  if (delays.empty()) return figures;
  stable_sort(delays);
  figures.median = delays[delays.size() / 2];
  figures.slowest = delays.back();
  return figures;
}

}  // namespace distributed::workload
