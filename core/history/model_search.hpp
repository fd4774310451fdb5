#pragma once
// Runs the search of search.hpp on a model of checker.hpp, which explains what a model is.

#include <algorithm>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <span>
#include <string_view>
#include <type_traits>
#include <unordered_map>
#include <utility>
#include <vector>

#include "search.hpp"

namespace distributed::history {

/// One operation of a history. It precedes another only if it was answered strictly before the
/// other was called. If it has no answer, its output is ignored, and it may have taken effect at
/// any time after its call, or never. Leave out operations that certainly had no effect.
template <typename Model>
struct Call {
  typename Model::Input input{};
  typename Model::Output output{};
  std::int64_t call = 0;
  std::int64_t answer = unanswered;

  /// Null if there was no answer.
  const typename Model::Output* result() const { return answer == unanswered ? nullptr : &output; }
};

/// The calls that one search orders.
template <typename Model>
using CallList = std::span<const Call<Model>* const>;

template <typename Value>
std::uint64_t hash_of(const Value& value) {
  if constexpr (requires { std::hash<Value>{}(value); }) {
    return mix_64(std::hash<Value>{}(value));
  } else if constexpr (requires { value.begin(), value.end(); }) {
    // Equal unordered containers may list their items in different orders.
    constexpr std::uint64_t factor = requires {
      typename Value::hasher;
    }
    ? 1 : 0x100000001b3;
    std::uint64_t hash = 1;
    for (const auto& item : value) hash = hash * factor + hash_of(item);
    return mix_64(hash);
  } else if constexpr (requires { value.first, value.second; }) {
    return mix_64(3 * hash_of(value.first) + hash_of(value.second));
  } else {
    static_assert(
        std::has_unique_object_representations_v<Value>,
        "This State needs a member `std::uint64_t hash(const State&) const` in its model");
    return std::hash<std::string_view>{}({reinterpret_cast<const char*>(&value), sizeof value});
  }
}

/// About how many words of memory a value takes.
template <typename Value>
std::uint64_t words_in(const Value& value) {
  std::uint64_t words = 1 + sizeof value / 8;
  if constexpr (std::is_convertible_v<Value, std::string_view>) {
    words += std::string_view{value}.size() / 8;
  } else if constexpr (requires { value.begin(), value.end(); }) {
    for (const auto& item : value) words += words_in(item);
  } else if constexpr (requires { value.first, value.second; }) {
    words = words_in(value.first) + words_in(value.second);
  }
  return words;
}

template <typename Model>
SearchProblem problem_of(const Model& model, CallList<Model> calls) {
  SearchProblem problem;
  problem.entries.reserve(calls.size());
  std::vector<std::size_t> families;  // the first unanswered call with each input
  for (std::size_t i = 0; i < calls.size(); ++i) {
    const Call<Model>& call = *calls[i];
    SearchProblem::Entry entry{call.call, call.answer, call.answer == unanswered};
    if constexpr (requires { model.is_read_only(call.input, call.result()); }) {
      entry.is_read_only = model.is_read_only(call.input, call.result());
    }
    if constexpr (std::equality_comparable<typename Model::Input>) {
      if (entry.is_optional) {
        constexpr std::size_t most_families = 256;  // keeps the time linear
        const auto twin = std::find_if(families.begin(), families.end(), [&](std::size_t first) {
          return calls[first]->input == call.input;
        });
        entry.twins = twin == families.end() ? i : *twin;
        if (entry.twins == i && families.size() < most_families) families.push_back(i);
      }
    }
    problem.entries.push_back(entry);
  }
  return problem;
}

/// Drives a model through its step(). It numbers the states, and keeps one copy of each.
template <typename Model>
class ModelMachine final : public StateMachine {
 public:
  ModelMachine(const Model& model, CallList<Model> calls)
      : model_(model), calls_(calls), numbers_(0, Hash{&model}) {
    if constexpr (requires { model.initial(); }) {
      enter(model.initial());
    } else {
      enter(State{});
    }
  }

  bool fits(std::size_t operation) override {
    State state = copy_of_state();
    return step(state, operation);
  }

  bool apply(std::size_t operation) override {
    State state = copy_of_state();
    if (!step(state, operation)) return false;
    enter(std::move(state));
    return true;
  }

  void undo(std::size_t /*operation*/) override { path_.pop_back(); }

  Fingerprint state() const override { return {path_.back()->second, path_.back()->second}; }

 private:
  using State = typename Model::State;
  struct Hash {
    const Model* model;
    std::size_t operator()(const State& state) const {
      if constexpr (requires { model->hash(state); }) {
        return static_cast<std::size_t>(model->hash(state));
      } else {
        return static_cast<std::size_t>(hash_of(state));
      }
    }
  };
  using Numbers = std::unordered_map<State, std::uint64_t, Hash>;

  State copy_of_state() {
    effort += words_in(path_.back()->first);
    return path_.back()->first;
  }

  bool step(State& state, std::size_t operation) const {
    return model_.step(state, calls_[operation]->input, calls_[operation]->result());
  }

  void enter(State state) {
    const auto [found, is_new] = numbers_.try_emplace(std::move(state), numbers_.size());
    path_.push_back(&*found);
    // Large states and a poor hash use up the limit sooner, which bounds both memory and time.
    constexpr std::uint64_t effort_per_word_kept = 64;
    if (is_new) effort += effort_per_word_kept * words_in(found->first);
    effort += numbers_.bucket_size(numbers_.bucket(found->first));
  }

  const Model& model_;
  CallList<Model> calls_;
  Numbers numbers_;
  std::vector<const typename Numbers::value_type*> path_;
};

template <typename Model>
Verdict search_steps(const Model& model, CallList<Model> calls, std::size_t limit) {
  ModelMachine<Model> machine{model, calls};
  return search_order(problem_of(model, calls), machine, limit);
}

}  // namespace distributed::history
