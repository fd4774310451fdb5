#include "judge.hpp"

#include <algorithm>
#include <map>

#include "../history/compare_and_set.hpp"
#include "../order/stable_sort.hpp"
#include "requests.hpp"

namespace distributed::workload {
namespace {

using Places = std::vector<std::size_t>;

// The operations of one kind that succeeded, in the order of their answers.
Places confirmed(const Run& run, Operation::Kind kind) {
  Places places;
  for (std::size_t i = 0; i < run.operations.size(); ++i) {
    const Operation& operation = run.operations[i];
    if (operation.kind == kind && operation.outcome == Operation::ok) places.push_back(i);
  }
  stable_sort(places, [&](std::size_t a, std::size_t b) {
    return run.operations[a].answer < run.operations[b].answer;
  });
  return places;
}

Verdict shown_by(const Operation& operation, Verdict verdict) {
  verdict.at = operation.ended_at;
  verdict.node = operation.node;
  verdict.message = operation.answer != 0 ? operation.answer : operation.request;
  return verdict;
}

Verdict judge_echo(const Run& run) {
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

Verdict judge_ids(const Run& run) {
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
    Time known_at = simulation::never;  // confirmed, or read for the first time
    Time last_absent = -1;              // the calls of reads
    Time last_present = -1;
    std::optional<std::size_t> missed_by{};  // the first final read that lacks it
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
      Time& last = present[m] ? message.last_present : message.last_absent;
      last = std::max(last, read.called_at);
      if (present[m]) message.known_at = std::min(message.known_at, read.ended_at);
      if (!present[m] && read.final && !message.missed_by) message.missed_by = i;
    }
  }
  return spread;
}

Verdict judge_broadcast(const Run& run) {
  const Spread spread = spread_of(run);
  if (!spread.invented.passed()) return spread.invented;
  Verdict first;
  for (const Spread::OfMessage& message : spread.messages) {
    if (!message.missed_by || message.known_at == simulation::never) continue;
    const Operation& read = run.operations[*message.missed_by];
    if (!first.passed() && first.at <= read.ended_at) continue;
    first = shown_by(read, {.kind = Verdict::lost_message,
                            .operations = {message.broadcast, *message.missed_by},
                            .value = run.operations[message.broadcast].argument});
  }
  return first;
}

Verdict judge_counter(const Run& run) {
  Verdict verdict{.kind = Verdict::wrong_sum, .operations = {0}};
  std::vector<bool> possible{true};  // whether some of the unknown adds have this sum
  for (std::size_t i = 0; i < run.operations.size(); ++i) {
    const Operation& add = run.operations[i];
    if (add.kind != Operation::add || add.outcome == Operation::failed) continue;
    const std::int64_t delta = whole_number(add.argument).value_or(0);
    verdict.operations.push_back(i);
    verdict.most += delta;
    if (add.outcome == Operation::ok) {
      verdict.least += delta;
      continue;
    }
    const auto step = static_cast<std::size_t>(delta);
    possible.resize(possible.size() + step);
    for (std::size_t sum = possible.size(); sum-- > step;) {
      if (possible[sum - step]) possible[sum] = true;
    }
  }
  for (const std::size_t i : confirmed(run, Operation::read)) {
    const Operation& read = run.operations[i];
    const std::int64_t sum = whole_number(read.result).value_or(-1);
    if (!read.final || (sum >= verdict.least && sum <= verdict.most &&
                        possible[static_cast<std::size_t>(sum - verdict.least)])) {
      continue;
    }
    verdict.operations[0] = i;
    verdict.value = read.result;
    return shown_by(read, verdict);
  }
  return {};
}

Verdict judge_register(const Run& run) {
  using history::CasOperation;
  // Maelstrom, too, takes a read of null for a key that does not exist.
  std::map<std::string_view, std::size_t> numbers{{"", 0}, {"null", 0}};
  const auto number = [&](std::string_view json) {
    return static_cast<std::int64_t>(numbers.emplace(json, numbers.size()).first->second);
  };
  history::CasHistory history;
  Places places;
  for (std::size_t i = 0; i < run.operations.size(); ++i) {
    const Operation& operation = run.operations[i];
    if (operation.outcome == Operation::failed && !tells_of_register(operation)) continue;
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

Verdict judge_answers(const Run& run) {
  switch (run.settings.workload) {
    case Workload::echo:
      return judge_echo(run);
    case Workload::unique_ids:
      return judge_ids(run);
    case Workload::broadcast:
      return judge_broadcast(run);
    case Workload::g_counter:
      return judge_counter(run);
    default:
      return judge_register(run);
  }
}

// The first request that was never answered, not even late, although nothing went wrong.
Verdict judge_silence(const Run& run) {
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

Places restarts_during(const Run& run, const Verdict& verdict) {
  Places restarts;
  for (std::size_t i = 0; i < run.faults.size(); ++i) {
    const Fault& fault = run.faults[i];
    if (fault.kind != Fault::restart || fault.from > verdict.at) continue;
    const auto called_before = [&](std::size_t place) {
      return run.operations[place].called_at <= fault.from;
    };
    const auto at_its_node = [&](std::size_t place) {
      return verdict.kind != Verdict::duplicate_id || run.operations[place].node == fault.nodes[0];
    };
    const Places& places = verdict.operations;
    if (std::any_of(places.begin(), places.end(), called_before) &&
        std::any_of(places.begin(), places.end(), at_its_node)) {
      restarts.push_back(i);
    }
  }
  return restarts;
}

std::vector<Time> delays_of(const Run& run) {
  std::vector<Time> delays;
  if (run.settings.workload == Workload::broadcast) {
    for (const Spread::OfMessage& message : spread_of(run).messages) {
      if (message.last_present <= message.last_absent) continue;
      delays.push_back(std::max<Time>(0, message.last_absent - message.known_at));
    }
    return delays;
  }
  for (const Operation& operation : run.operations) {
    if (operation.answer != 0) delays.push_back(operation.ended_at - operation.called_at);
  }
  return delays;
}

}  // namespace

Verdict judge(const Run& run) {
  Verdict verdict = run.verdict;
  if (verdict.passed() || verdict.kind == Verdict::no_answer ||
      verdict.kind == Verdict::only_errors) {
    Verdict found = judge_answers(run);
    if (found.passed()) found = judge_silence(run);
    if (!found.passed()) verdict = std::move(found);
  }
  if (verdict.passed()) verdict.at = run.ended_at;
  verdict.restarts = restarts_during(run, verdict);
  return verdict;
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
  std::vector<Time> delays = delays_of(run);
  if (delays.empty()) return figures;
  stable_sort(delays);
  figures.median = delays[delays.size() / 2];
  figures.slowest = delays.back();
  return figures;
}

}  // namespace distributed::workload
