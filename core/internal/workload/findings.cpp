#include "findings.hpp"

#include <algorithm>
#include <array>
#include <map>

#include "../../history/compare_and_set.hpp"
#include "../../workload/checkers.hpp"
#include "../../workload/judge.hpp"
#include "../../workload/requests.hpp"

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

}  // namespace

// Knossos, Maelstrom's linearizability checker, drops failed operations and lets a read of null
// match any value.
bool knossos_ignores(const Operation& operation) {
  return operation.outcome == Operation::failed || operation.result == "null";
}

Verdict check_key(const Run& run, std::uint32_t key, bool strict) {
  using history::CasOperation;
  std::map<std::string_view, std::size_t> numbers{{"", 0}, {"null", 0}};
  const auto number = [&](std::string_view json) {
    return static_cast<std::int64_t>(numbers.emplace(json, numbers.size()).first->second);
  };
  history::CasHistory history;
  std::vector<std::size_t> places;
  for (std::size_t i = 0; i < run.operations.size(); ++i) {
    const Operation& operation = run.operations[i];
    if (operation.key != key) continue;
    if (operation.outcome == Operation::failed && !tells_of_register(operation)) continue;
    if (!strict && knossos_ignores(operation)) continue;
    const bool reads = operation.kind == Operation::read;
    places.push_back(i);
    history.push_back({.kind = reads                                    ? CasOperation::read
                               : operation.kind == Operation::write     ? CasOperation::write
                               : operation.outcome == Operation::failed ? CasOperation::refused
                                                                        : CasOperation::cas,
                       .from = number(operation.from),
                       .value = number(reads ? operation.result : operation.argument),
                       .call = operation.called_at});
    if (operation.outcome != Operation::unknown) history.back().answer = operation.ended_at;
  }
  const auto answer = history::decide_linearizable(history).answer;
  if (answer == history::Verdict::yes) return {};
  if (answer == history::Verdict::undecided) {
    return {.kind = Verdict::undecided, .at = run.ended_at};
  }
  Verdict verdict{.kind = Verdict::not_linearizable};
  for (const std::size_t i : history::contradicting(history)) {
    verdict.operations.push_back(places[i]);
    const Operation& operation = run.operations[places[i]];
    if (operation.answer > verdict.message) verdict = shown_by(operation, verdict);
  }
  return verdict;
}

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
      return verdict.kind != Verdict::duplicate_id || run.operations[place].node == fault.nodes[0];
    };
    const std::vector<std::size_t>& places = verdict.operations;
    if (std::any_of(places.begin(), places.end(), called_before) &&
        std::any_of(places.begin(), places.end(), at_its_node)) {
      restarts.push_back(i);
    }
  }
  return restarts;
}

}  // namespace distributed::workload
