#pragma once
// Whether a history is linearizable with respect to a model, which is a sequential specification.
// models.hpp has a register, a key-value store and a queue. This one is a counter:
//
//   struct Counter {
//     using State = int;
//     using Input = int;    // the amount to add
//     using Output = int;   // the new total
//     bool step(State& total, const Input& amount, const Output* output) const {
//       total += amount;
//       return !output || *output == total;
//     }
//   };
//   const Calls<Counter> history{{.input = 2, .output = 2, .call = 0, .answer = 10},
//                                {.input = 3, .output = 3, .call = 20, .answer = 30}};
//   decide_linearizable(Counter{}, history).text();   // "no"
//   *first_violation(Counter{}, history);             // 1
//
// step() performs an operation, and returns whether it could have had that output. The output is
// null if the operation timed out, and step() must then allow whatever it might have been. A State
// needs ==. If an Input has == too, equal operations that timed out are cheaper to check.
//
// A model may also have any of these const members. A wrong signature is a compile error.
//
//   initial()                     the first state, if that isn't State{}
//   key(input)                    operations with different keys are independent, so each key is
//                                 checked alone and has its own State; keys need <
//   is_read_only(input, output)   true if the operation never changes the state, which speeds up
//                                 histories with concurrent reads
//   hash(state)                   needed unless the State has a std::hash, is a struct of integers
//                                 without padding, or is a container or pair of such types
//   describe(input, output)       the operation as a std::string, for explain_violation()
//   search(calls, limit)          runs search.hpp with a StateMachine that knows the whole history
//
// Sources: M. P. Herlihy and J. M. Wing, "Linearizability: A Correctness Condition for Concurrent
// Objects", ACM TOPLAS 12(3), 1990; A. Horn and D. Kroening, "Faster Linearizability Checking via
// P-Compositionality", FORTE 2015, for keys. The interface follows A. Athalye's Porcupine.

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

#include "../order/stable_sort.hpp"
#include "../text/phrase.hpp"
#include "model_members.hpp"
#include "model_search.hpp"

namespace distributed::history {

/// A history, in any order. Call is in model_search.hpp.
template <typename Model>
using Calls = std::vector<Call<Model>>;

/// The calls of each key, in the order of the history.
template <typename Model>
std::vector<std::vector<const Call<Model>*>> split_by_key(const Model& model,
                                                          const Calls<Model>& history) {
  std::vector<std::vector<const Call<Model>*>> parts;
  if constexpr (requires { model.key(history[0].input); }) {
    std::map<std::decay_t<decltype(model.key(history[0].input))>, std::size_t> numbers;
    for (const Call<Model>& call : history) {
      const auto [found, is_new] = numbers.try_emplace(model.key(call.input), parts.size());
      if (is_new) parts.emplace_back();
      parts[found->second].push_back(&call);
    }
  } else {
    parts.emplace_back().reserve(history.size());
    for (const Call<Model>& call : history) parts[0].push_back(&call);
  }
  return parts;
}

/// Whether the history is linearizable. Answers `undecided` after `limit` states, or sooner if the
/// states are large. Throws std::invalid_argument if an operation is answered before its call.
template <typename Model>
Verdict decide_linearizable(const Model& model, const Calls<Model>& history,
                            std::size_t limit = most_states) {
  model_members::check<Model>();
  for (std::size_t i = 0; i < history.size(); ++i) {
    check_times(i, history[i].call, history[i].answer);
  }
  std::size_t states = 0;
  const auto search = [&](CallList<Model> calls, std::size_t most) {
    Verdict verdict;
    if constexpr (requires { model.search(calls, most); }) {
      verdict = model.search(calls, most);
    } else {
      verdict = search_steps(model, calls, most);
    }
    states += verdict.states;
    return verdict.answer;
  };

  // Every key gets a short search first, so that a hard one can't hide another's plain violation.
  const auto parts = split_by_key(model, history);
  std::vector<CallList<Model>> hard;
  for (const auto& calls : parts) {
    const std::size_t few = parts.size() == 1 ? limit : 64 * calls.size();
    const Verdict::Answer answer = search(calls, (std::min)(few, limit - states));
    if (answer == Verdict::no) return {Verdict::no, states};
    if (answer == Verdict::undecided) hard.emplace_back(calls);
  }
  for (const CallList<Model> calls : hard) {
    if (states == limit) return {Verdict::undecided, states};
    const Verdict::Answer answer = search(calls, limit - states);
    if (answer != Verdict::yes) return {answer, states};
  }
  return {Verdict::yes, states};
}

/// The index of the operation with the first answer that can't be linearized, or none if the
/// history is linearizable. Throws Undecided if that is undecided. Finding the operation
/// takes log n more searches; if one of those is undecided, the result may be a later operation.
template <typename Model>
std::optional<std::size_t> first_violation(const Model& model, const Calls<Model>& history,
                                           std::size_t limit = most_states) {
  if (decide_linearizable(model, history, limit).is_yes()) return std::nullopt;
  const std::vector<std::size_t> by_answer = sorted_places(
      history.size(),
      [&](std::size_t a, std::size_t b) { return history[a].answer < history[b].answer; });
  // Positions in by_answer. The history up to the answer at `last` is not linearizable.
  std::size_t first = 0;
  std::size_t last = history.size() - 1;
  while (last > 0 && !history[by_answer[last]].result()) --last;
  while (first < last) {
    const std::size_t middle = first + (last - first) / 2;
    Calls<Model> so_far;
    for (std::size_t position = 0; position < history.size(); ++position) {
      const Call<Model>& call = history[by_answer[position]];
      if (call.call > history[by_answer[middle]].answer) continue;
      so_far.push_back(call);
      if (position > middle) so_far.back().answer = unanswered;
    }
    if (decide_linearizable(model, so_far, limit).answer == Verdict::no) {
      last = middle;
    } else {
      first = middle + 1;
    }
  }
  return by_answer[last];
}

/// The model's description of an operation, or else its index in the history.
template <typename Model>
std::string operation_text(const Model& model, std::size_t index,
                           const typename Model::Input& input,
                           const typename Model::Output* output) {
  if constexpr (model_members::has_describe<const Model>) {
    return model.describe(input, output);
  } else {
    return phrase({"operation ", index});
  }
}

/// Says that no order explains the operation at `index`, and lists the last calls on its key. Each
/// is shown as name(its index), and each of their times as time(that time).
template <typename Model, typename NameText, typename TimeText>
std::string violation_text(const Model& model, const Calls<Model>& history, std::size_t index,
                           NameText name, TimeText time) {
  const Call<Model>* const culprit = &history[index];
  std::vector<const Call<Model>*> shown;
  for (auto& calls : split_by_key(model, history)) {
    if (std::find(calls.begin(), calls.end(), culprit) != calls.end()) shown = std::move(calls);
  }
  std::erase_if(shown, [&](const Call<Model>* call) { return call->call > culprit->answer; });
  stable_sort(shown, [](const auto* a, const auto* b) { return a->call < b->call; });

  constexpr std::size_t most_shown = 20;
  const std::size_t hidden = shown.size() - (std::min)(shown.size(), most_shown);
  std::string text = phrase({"no order of the operations explains ", name(index), ":"});
  if (hidden > 0) text += "\n    ...";
  for (std::size_t i = 0; i < shown.size(); ++i) {
    const Call<Model>* const call = shown[i];
    if (i < hidden && call != culprit) continue;
    const auto place = static_cast<std::size_t>(call - history.data());
    append(text, {"\n    ", name(place), ", called at ", time(call->call)});
    text += call->result() ? " and answered at " + time(call->answer) : " and never answered";
  }
  return text;
}

/// first_violation() in words, followed by the last calls on its key, one on each line.
template <typename Model>
std::optional<std::string> explain_violation(const Model& model, const Calls<Model>& history,
                                             std::size_t limit = most_states) {
  const std::optional<std::size_t> index = first_violation(model, history, limit);
  if (!index) return std::nullopt;
  const auto name = [&](std::size_t place) {
    return operation_text(model, place, history[place].input, history[place].result());
  };
  const auto time = [](std::int64_t at) { return phrase({at}); };
  return violation_text(model, history, *index, name, time);
}

}  // namespace distributed::history
