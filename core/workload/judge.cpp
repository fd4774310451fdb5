#include "judge.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "../order/stable_sort.hpp"
#include "answers.hpp"
#include "checkers.hpp"
#include "plan.hpp"
#include "text/error.hpp"

namespace distributed::workload {
namespace {

// Explains why the operation at index `place` didn't succeed or, if `never`, why no operation of
// its kind did.
Verdict explain(const Run& run, std::size_t place, bool never) {
  const Operation& operation = run.operations[place];
  const auto is_alike = [&](std::size_t other) {
    return run.operations[other].kind == operation.kind;
  };
  for (const Verdict& remark : run.remarks) {
    const bool fits =
        remark.kind == Verdict::not_a_reply
            ? operation.answer == 0
            : std::any_of(remark.operations.begin(), remark.operations.end(), is_alike);
    if (fits) return remark;
  }
  if (never) {
    // Report the last attempt, because no fault excuses its failure.
    for (place = run.operations.size() - 1; !is_alike(place);) --place;
  }
  Verdict verdict = unserved(run, place);
  if (verdict.kind == Verdict::only_errors && !never) verdict.kind = Verdict::refused_echo;
  return verdict;
}

// A no_answer verdict for the first scheduled request that was never answered, not even late.
// Returns ok for lin-kv, and for a run with any fault or any lost, delayed or duplicated message.
Verdict first_silence(const Run& run) {
  if (run.settings.workload == Workload::lin_kv || !run.faults.empty()) return {};
  std::map<std::uint32_t, std::int64_t> answered;  // each client's highest in_reply_to
  for (const Message& message : run.messages) {
    if (message.lost() || message.slow_since > 0 || message.copy_of != 0) return {};
    if (!run.is_client(message.to)) continue;
    std::int64_t& highest = answered[message.client];
    highest = std::max(highest, message.body.number("in_reply_to").value_or(0));
  }
  for (std::size_t i = 0; i < run.operations.size(); ++i) {
    const Operation& operation = run.operations[i];
    // The run does not wait for late answers to final operations.
    if (operation.answer != 0 || operation.final) continue;
    if (run.message(operation.request).body.number("msg_id") == answered[operation.client]) {
      continue;
    }
    return shown_by(operation, {.kind = Verdict::no_answer, .operations = {i}});
  }
  return {};
}

// Each kind of request must succeed at least once, and every echo unless it is excused.
Verdict judge_successes(const Run& run) {
  std::array<bool, Operation::cas + 1> succeeded{};
  for (const Operation& operation : run.operations) {
    if (operation.outcome == Operation::ok) succeeded[operation.kind] = true;
  }
  for (std::size_t i = 0; i < run.operations.size(); ++i) {
    const Operation& operation = run.operations[i];
    const bool never = !succeeded[operation.kind];
    const bool must_succeed = operation.kind == Operation::echo && !operation.excused;
    if (never || (must_succeed && operation.outcome != Operation::ok)) {
      return explain(run, i, never);
    }
  }
  return {};
}

std::vector<std::size_t> restarts_during(const Run& run, const Verdict& verdict) {
  std::vector<std::size_t> restarts;
  for (std::size_t i = 0; i < run.faults.size(); ++i) {
    const Fault& fault = run.faults[i];
    if (fault.kind != Fault::restart || fault.from > verdict.at) continue;
    const auto called_before = [&](std::size_t place) {
      return run.operations[place].called_at <= fault.from;
    };
    const auto at_its_node = [&](std::size_t place) {
      return verdict.kind != Verdict::duplicate_id ||
             std::count(fault.nodes.begin(), fault.nodes.end(), run.operations[place].node) > 0;
    };
    const std::vector<std::size_t>& places = verdict.operations;
    if (std::any_of(places.begin(), places.end(), called_before) &&
        std::any_of(places.begin(), places.end(), at_its_node)) {
      restarts.push_back(i);
    }
  }
  return restarts;
}

// Until the final reads, a broadcast may still be in flight.
bool is_premature(const Run& run, const Verdict& wrong) {
  return wrong.kind == Verdict::never_read ||
         (wrong.kind == Verdict::lost_message && !run.operations[wrong.operations[1]].final);
}

void check_up_to_limit(Run& run) {
  Verdict wrong = check_answers(run).failure;
  if (!wrong.passed() && !is_premature(run, wrong)) run.verdict = std::move(wrong);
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

Verdict no_recovery(const Run& run, std::size_t place) {
  Verdict verdict =
      shown_by(run.operations[place], {.kind = Verdict::no_recovery, .operations = {place}});
  verdict.at = run.ended_at;
  return verdict;
}

// Fails a cluster in which no node served its last read, echo or ID. The other final operations
// are retries, which may have come before it died.
Verdict check_survival(const Run& run) {
  Verdict verdict;
  for (std::size_t i = 0; i < run.operations.size(); ++i) {
    const Operation& operation = run.operations[i];
    if (!operation.final || operation.kind != final_kind(run.settings.workload)) continue;
    if (was_served(operation)) return {};
    verdict = no_recovery(run, i);
  }
  return verdict;
}

Verdict weigh(const Run& run, const Verdict& wrong, std::optional<std::size_t> overdue) {
  const auto any_operation = [&](auto test) {
    return std::any_of(run.operations.begin(), run.operations.end(), test);
  };
  Verdict missing = missing_answer(run);
  if (!missing.passed() && missing.kind < Verdict::no_answer) return missing;
  if (!wrong.passed() && !is_premature(run, wrong)) return wrong;
  if (overdue && (any_operation(was_served) || !run.faults.empty())) {
    return no_recovery(run, *overdue);
  }
  if (!missing.passed()) return missing;
  if (Verdict dead = check_survival(run); !dead.passed()) return dead;
  const bool broadcasts = any_operation(
      [](const Operation& operation) { return operation.kind == Operation::broadcast; });
  return broadcasts ? wrong : Verdict{};
}

void check_operations(const Run& run, const std::vector<std::size_t>& places) {
  for (const std::size_t place : places) {
    if (place >= run.operations.size()) throw_out_of_range("Run: there is no operation ", place);
  }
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
    counts.push_back(message.cause != 0 ? counts.at(static_cast<std::size_t>(message.cause - 1))
                                        : 2 * message.sent_at <= 3 * run.settings.duration);
    messages += counts.back() && !run.is_client(message.from) && !run.is_client(message.to);
  }
  return messages / static_cast<double>(requests);
}

}  // namespace

Verdict unserved(const Run& run, std::size_t place) {
  const Operation& operation = run.operations.at(place);
  return shown_by(operation, {.kind = operation.code ? Verdict::only_errors : Verdict::no_answer,
                              .operations = {place},
                              .value = operation.code ? std::to_string(*operation.code) : ""});
}

void judge(Run& run, std::optional<std::size_t> overdue) {
  // Before anything changes.
  if (overdue) check_operations(run, {*overdue});
  check_operations(run, run.verdict.operations);
  for (const Verdict& remark : run.remarks) check_operations(run, remark.operations);

  if (run.verdict.passed()) {
    const Findings findings = check_answers(run);
    for (const Verdict& remark : {findings.remark, first_silence(run)}) {
      if (!remark.passed()) run.remarks.push_back(remark);
    }
    stable_sort(run.remarks, [](const Verdict& a, const Verdict& b) { return a.at < b.at; });
    run.verdict = weigh(run, findings.failure, overdue);
    std::erase_if(run.remarks,
                  [&](const Verdict& remark) { return remark.kind == run.verdict.kind; });
  } else {
    run.remarks.clear();
    if (hit_limit(run.verdict)) check_up_to_limit(run);
  }
  if (run.verdict.passed()) run.verdict.at = run.ended_at;
  run.verdict.restarts = restarts_during(run, run.verdict);
}

bool hit_limit(const Verdict& verdict) {
  return verdict.kind == Verdict::too_much_work ||
         (verdict.kind >= Verdict::too_much_memory && verdict.kind <= Verdict::too_many_bytes);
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
