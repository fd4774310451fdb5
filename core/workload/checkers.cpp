#include "checkers.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "../history/compare_and_set.hpp"
#include "../order/stable_sort.hpp"
#include "answers.hpp"

namespace distributed::workload {
namespace {

// The operations of one kind that succeeded, in the order of their answers.
std::vector<std::size_t> confirmed(const Run& run, Operation::Kind kind) {
  std::vector<std::size_t> places;
  for (std::size_t i = 0; i < run.operations.size(); ++i) {
    const Operation& operation = run.operations[i];
    if (operation.kind == kind && operation.outcome == Operation::ok) places.push_back(i);
  }
  stable_sort(places, [&](std::size_t a, std::size_t b) {
    return run.operations[a].answer < run.operations[b].answer;
  });
  return places;
}

Verdict check_echo(const Run& run) {
  for (const std::size_t i : confirmed(run, Operation::echo)) {
    const Operation& echo = run.operations[i];
    if (echo.result == echo.argument) continue;
    return shown_by(echo, {.kind = Verdict::wrong_echo,
                           .operations = {i},
                           .value = echo.result,
                           .expected = echo.argument});
  }
  return {};
}

Verdict check_ids(const Run& run) {
  std::map<std::string_view, std::size_t> given;
  for (const std::size_t i : confirmed(run, Operation::generate)) {
    const Operation& generate = run.operations[i];
    const std::size_t first = given.emplace(generate.result, i).first->second;
    if (first == i) continue;
    return shown_by(
        generate,
        {.kind = Verdict::duplicate_id, .operations = {first, i}, .value = generate.result});
  }
  return {};
}

// What the reads say about each broadcast.
struct Spread {
  struct OfMessage {
    std::size_t broadcast = 0;
    Time known_at = simulation::never;  // when it was acknowledged or first read
    // When the last read that lacked the message, and the last read that returned it, were called.
    Time last_absent = -1;
    Time last_present = -1;
    std::size_t last_miss = 0;                // index of the read called at `last_absent`
    std::optional<std::size_t> final_miss{};  // the first final read that lacks it

    // Only the read that was called last counts, whichever node it asked.
    bool stable() const { return last_present > last_absent; }
    bool lost() const { return last_absent > last_present && last_absent > known_at; }
  };
  std::vector<OfMessage> messages;
  Verdict invented;
};

Spread spread_of(const Run& run) {
  Spread spread;
  std::map<std::string_view, std::size_t> sent;
  for (std::size_t i = 0; i < run.operations.size(); ++i) {
    const Operation& operation = run.operations[i];
    if (operation.kind != Operation::broadcast) continue;
    sent.emplace(operation.argument, spread.messages.size());
    spread.messages.push_back(
        {i, operation.outcome == Operation::ok ? operation.ended_at : simulation::never});
  }
  for (const std::size_t i : confirmed(run, Operation::read)) {
    const Operation& read = run.operations[i];
    std::vector<bool> present(spread.messages.size());
    for (const auto item : json_items(read.result).value_or(std::vector<std::string_view>{})) {
      const auto found = sent.find(item);
      if (found != sent.end() &&
          run.operations[spread.messages[found->second].broadcast].called_at <= read.ended_at) {
        present[found->second] = true;
      } else if (spread.invented.passed()) {
        spread.invented = shown_by(
            read,
            {.kind = Verdict::invented_message, .operations = {i}, .value = std::string(item)});
      }
    }
    for (std::size_t m = 0; m < present.size(); ++m) {
      Spread::OfMessage& message = spread.messages[m];
      if (run.operations[message.broadcast].called_at > read.ended_at) continue;
      if (!present[m] && read.called_at > message.last_absent) message.last_miss = i;
      Time& last = present[m] ? message.last_present : message.last_absent;
      last = std::max(last, read.called_at);
      if (present[m]) message.known_at = std::min(message.known_at, read.ended_at);
      if (!present[m] && read.final && !message.final_miss) message.final_miss = i;
    }
  }
  return spread;
}

// With `lost`, reports the earliest read that lacks a lost message. Without it, reports the
// earliest final read that lacks a message that the last read returned.
Verdict first_miss(const Run& run, const Spread& spread, bool lost) {
  Verdict first;
  for (const Spread::OfMessage& message : spread.messages) {
    if (lost ? !message.lost() : !message.final_miss || !message.stable()) continue;
    const std::size_t read = message.final_miss.value_or(message.last_miss);
    if (!first.passed() && first.at <= run.operations[read].ended_at) continue;
    first = shown_by(run.operations[read], {.kind = Verdict::lost_message,
                                            .operations = {message.broadcast, read},
                                            .value = run.operations[message.broadcast].argument});
  }
  return first;
}

Findings check_broadcast(const Run& run) {
  const Spread spread = spread_of(run);
  Findings findings{first_miss(run, spread, true), spread.invented};
  if (!findings.failure.passed()) return findings;
  if (findings.remark.passed()) findings.remark = first_miss(run, spread, false);
  if (std::none_of(spread.messages.begin(), spread.messages.end(),
                   [](const Spread::OfMessage& message) { return message.stable(); })) {
    findings.failure = {.kind = Verdict::never_read, .at = run.ended_at};
  }
  return findings;
}

Verdict check_counter(const Run& run) {
  Verdict verdict{.kind = Verdict::wrong_sum, .operations = {0}};
  std::int64_t certain = 0;
  std::set<std::int64_t> possible{0};  // the sum of each subset of the unknown adds
  for (std::size_t i = 0; i < run.operations.size(); ++i) {
    const Operation& add = run.operations[i];
    if (add.kind != Operation::add || add.outcome == Operation::failed) continue;
    const std::int64_t delta = whole_number(add.argument).value_or(0);
    verdict.operations.push_back(i);
    if (add.outcome == Operation::ok) {
      certain += delta;
      continue;
    }
    for (const std::int64_t sum : std::vector(possible.begin(), possible.end())) {
      possible.insert(sum + delta);
    }
  }
  verdict.least = certain + *possible.begin();
  verdict.most = certain + *possible.rbegin();
  for (const std::size_t i : confirmed(run, Operation::read)) {
    const Operation& read = run.operations[i];
    const auto sum = whole_number(read.result);
    if (!read.final || (sum && possible.contains(*sum - certain))) continue;
    verdict.operations[0] = i;
    verdict.value = read.result;
    return shown_by(read, verdict);
  }
  return {};
}

// Knossos, Maelstrom's linearizability checker, drops failed operations and lets a read of null
// match any value.
bool knossos_ignores(const Operation& operation) {
  return operation.outcome == Operation::failed || operation.result == "null";
}

// Whether errors 20 and 22 and reads of null must agree with the register's state too.
enum class Strictness : std::uint8_t { strict, as_knossos };

// Returns ok, not_linearizable or undecided.
Verdict check_key(const Run& run, std::uint32_t key, Strictness strictness) {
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
    if (strictness == Strictness::as_knossos && knossos_ignores(operation)) continue;
    const bool reads = operation.kind == Operation::read;
    places.push_back(i);
    auto kind = CasOperation::cas;
    if (reads) {
      kind = CasOperation::read;
    } else if (operation.kind == Operation::write) {
      kind = CasOperation::write;
    } else if (operation.outcome == Operation::failed) {
      kind = CasOperation::refused;
    }
    history.push_back({.kind = kind,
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

// Each key is checked alone, so one that is too hard to decide doesn't excuse another.
Findings check_register(const Run& run) {
  std::set<std::uint32_t> keys;
  for (const Operation& operation : run.operations) keys.insert(operation.key);
  Findings findings;
  for (const std::uint32_t key : keys) {
    Verdict verdict = check_key(run, key, Strictness::strict);
    if (verdict.kind == Verdict::undecided) {
      findings.remark = verdict;
      verdict = check_key(run, key, Strictness::as_knossos);  // has fewer operations to order
    }
    if (verdict.kind != Verdict::not_linearizable) continue;
    if (findings.failure.passed() || verdict.at < findings.failure.at) {
      findings.failure = std::move(verdict);
    }
  }
  return findings;
}

}  // namespace

Findings check_answers(const Run& run) {
  switch (run.settings.workload) {
    case Workload::echo:
      return {check_echo(run)};
    case Workload::unique_ids:
      return {check_ids(run)};
    case Workload::broadcast:
      return check_broadcast(run);
    case Workload::g_counter:
      return {check_counter(run)};
    default:
      return check_register(run);
  }
}

std::optional<NodeId> lagging_node(const Run& run) {
  if (run.settings.workload != Workload::broadcast) return std::nullopt;
  const Spread spread = spread_of(run);
  const Verdict lag = first_miss(run, spread, false);
  if (lag.passed() || !first_miss(run, spread, true).passed()) return std::nullopt;
  return lag.node;
}

std::vector<Time> stable_latencies(const Run& run) {
  std::vector<Time> latencies;
  for (const Spread::OfMessage& message : spread_of(run).messages) {
    if (message.stable())
      latencies.push_back(std::max<Time>(0, message.last_absent - message.known_at));
  }
  return latencies;
}

Verdict shown_by(const Operation& operation, Verdict verdict) {
  verdict.at = operation.ended_at;
  verdict.node = operation.node;
  verdict.message = operation.answer != 0 ? operation.answer : operation.request;
  return verdict;
}

}  // namespace distributed::workload
