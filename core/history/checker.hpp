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
// If an operation can lead to several states, give the model this instead of step():
//
//   std::vector<State> next_states(const State&, const Input&, const Output*) const
//
// It returns every possible state, or none if that output is impossible. You also need it if the
// next state depends on the output and the operation can time out, as when a pool hands out any slot.
//
// A model may also have any of these const members. A wrong signature is a compile error.
//
//   initial()                     the first state, if that isn't State{}
//   key(input)                    operations with different keys are independent, so each key is
//                                 checked alone and has its own State; keys need <
//   is_read_only(input, output)   true if the operation never changes the state, which speeds up
//                                 histories with concurrent reads; unused with next_states()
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

/// Combines the verdicts of search(calls, limit) for each key.
template <typename Model, typename Search>
Verdict decide_each_key(const Model& model, const Calls<Model>& history, std::size_t limit,
                        Search search) {
  const auto parts = split_by_key(model, history);
  std::vector<CallList<Model>> open(parts.begin(), parts.end());
  std::size_t states = 0;

  // Every key gets a short search and then an equal share, so that a hard one can't hide another's
  // violation. If these counted toward the limit, the first key could leave nothing for the rest.
  const auto short_search = [&](CallList<Model> calls) {
    return (std::min)(64 * calls.size(), limit / 4);
  };
  for (const bool is_short : {true, false}) {
    if (open.size() < 2) break;
    const std::size_t share = limit / 4 / open.size();
    std::vector<CallList<Model>> hard;
    for (const CallList<Model> calls : open) {
      Verdict verdict;
      if (is_short || share > short_search(calls))
        verdict = search(calls, is_short ? short_search(calls) : share);
      states += verdict.states;
      if (verdict.answer == Verdict::no) return {Verdict::no, (std::min)(states, limit)};
      if (verdict.answer == Verdict::undecided) hard.push_back(calls);
    }
    open = std::move(hard);
  }

  std::size_t left = limit;
  for (const CallList<Model> calls : open) {
    const Verdict verdict = search(calls, left);
    if (verdict.answer == Verdict::undecided) return {Verdict::undecided, limit};
    states += verdict.states;
    left -= (std::min)(left, verdict.states);
    if (verdict.answer == Verdict::no) return {Verdict::no, (std::min)(states, limit)};
  }
  return {Verdict::yes, (std::min)(states, limit)};
}

/// Whether the history is linearizable. Answers `undecided` after `limit` states, or sooner if the
/// states are large. With several keys, a short search of each comes on top. Throws
/// std::invalid_argument if an operation is answered before its call.
template <typename Model>
Verdict decide_linearizable(const Model& model, const Calls<Model>& history,
                            std::size_t limit = most_states) {
  model_members::check<Model>();
  for (std::size_t i = 0; i < history.size(); ++i) {
    check_times(i, history[i].call, history[i].answer);
  }
  return decide_each_key(model, history, limit,
                         [&](CallList<Model> calls, std::size_t most) -> Verdict {
                           if constexpr (model_members::has_search<const Model>) {
                             return model.search(calls, most);
                           } else {
                             return search_steps(model, calls, most);
                           }
                         });
}

namespace checker_detail {

/// The calls that had been made when the one at by_answer[position] was answered, in that order.
/// Those after `position` were pending then.
template <typename Model>
Calls<Model> calls_until(const Calls<Model>& history, const std::vector<std::size_t>& by_answer,
                         std::size_t position) {
  Calls<Model> so_far;
  for (const std::size_t index : by_answer) {
    if (history[index].call <= history[by_answer[position]].answer)
      so_far.push_back(history[index]);
  }
  return so_far;
}

/// Whether some order fits if each call after `position` is either left out, or takes effect at
/// any time with the output that it got later.
template <typename Model>
bool fits_with_later_outputs(const Model& model, const Calls<Model>& so_far, std::size_t position,
                             std::size_t limit) {
  // Other models know every state that a call without an output can lead to.
  if constexpr (model_members::has_next_states<const Model> ||
                model_members::has_search<const Model>) {
    return false;
  } else {
    const auto is_answered = [](const Call<Model>& call) { return call.result() != nullptr; };
    if (std::none_of(so_far.data() + position + 1, so_far.data() + so_far.size(), is_answered))
      return false;
    const auto search = [&](CallList<Model> calls, std::size_t most) {
      SearchProblem problem = problem_of(model, calls);
      for (std::size_t i = 0; i < calls.size(); ++i) {
        if (calls[i] <= &so_far[position]) continue;
        problem.entries[i].answer = unanswered;
        problem.entries[i].is_optional = true;
      }
      ModelMachine<Model> machine{model, calls};
      return search_order(problem, machine, most);
    };
    return decide_each_key(model, so_far, limit, search).answer == Verdict::yes;
  }
}

}  // namespace checker_detail

/// The index of the operation with the first answer that can't be linearized, or none if the
/// history is linearizable. Throws Undecided if that is undecided. Finding the operation takes
/// log n more searches; if one of those is undecided, the result may be a later operation.
template <typename Model>
std::optional<std::size_t> first_violation(const Model& model, const Calls<Model>& history,
                                           std::size_t limit = most_states) {
  using checker_detail::calls_until, checker_detail::fits_with_later_outputs;
  if (decide_linearizable(model, history, limit).is_yes()) return std::nullopt;
  const std::vector<std::size_t> by_answer = sorted_places(
      history.size(),
      [&](std::size_t a, std::size_t b) { return history[a].answer < history[b].answer; });
  // Positions in by_answer. The history up to the answer at `last` is not linearizable.
  std::size_t last = history.size() - 1;
  while (last > 0 && !history[by_answer[last]].result()) --last;
  const auto first_from = [last](std::size_t low, const auto& is_violated) {
    for (std::size_t high = last; low < high;) {
      const std::size_t middle = low + (high - low) / 2;
      if (is_violated(middle)) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  };
  const auto fails_with_timeouts = [&](std::size_t position) {
    Calls<Model> so_far = calls_until(history, by_answer, position);
    for (std::size_t i = position + 1; i < so_far.size(); ++i) so_far[i].answer = unanswered;
    return decide_linearizable(model, so_far, limit).answer == Verdict::no;
  };
  const auto is_innocent = [&](std::size_t position) {
    return fits_with_later_outputs(model, calls_until(history, by_answer, position), position,
                                   limit);
  };

  // Without a pending call's output, step() may pick another state than the real one, and a correct
  // answer would get the blame. That is rare, so it's checked once before it's checked every time.
  const std::size_t suspect = first_from(0, fails_with_timeouts);
  if (suspect == last || !is_innocent(suspect)) return by_answer[suspect];
  return by_answer[first_from(suspect + 1, [&](std::size_t position) {
    return fails_with_timeouts(position) && !is_innocent(position);
  })];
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
  const Call<Model>* const culprit = &history.at(index);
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
