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

#include "model_members.hpp"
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
    // With several possible states, a read rules some out, so it can't go as soon as it fits.
    if constexpr (model_members::has_is_read_only<const Model> &&
                  !model_members::has_next_states<const Model>) {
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

/// Numbers states from 0, and keeps one copy of each.
template <typename State, typename Hash>
class StateTable {
 public:
  explicit StateTable(Hash hash = {}) : numbers_(0, hash) {}

  /// The state and its number, which stay where they are for as long as the table exists.
  using Entry = std::pair<const State, std::size_t>;

  const Entry* enter(State state, std::uint64_t& effort) {
    const auto [found, is_new] = numbers_.try_emplace(std::move(state), numbers_.size());
    // Large states and a poor hash use up the limit sooner, which bounds both memory and time.
    constexpr std::uint64_t effort_per_word_kept = 64;
    if (is_new) effort += effort_per_word_kept * words_in(found->first);
    effort += numbers_.bucket_size(numbers_.bucket(found->first));
    return &*found;
  }

 private:
  std::unordered_map<State, std::size_t, Hash> numbers_;
};

template <typename Model>
struct StateHash {
  const Model* model;
  std::size_t operator()(const typename Model::State& state) const {
    if constexpr (requires { model->hash(state); }) {
      return static_cast<std::size_t>(model->hash(state));
    } else {
      return static_cast<std::size_t>(hash_of(state));
    }
  }
};

template <typename Model>
typename Model::State initial_state(const Model& model) {
  if constexpr (requires { model.initial(); }) {
    return model.initial();
  } else {
    return typename Model::State{};
  }
}

/// Drives a model through its step().
template <typename Model>
class ModelMachine final : public StateMachine {
 public:
  ModelMachine(const Model& model, CallList<Model> calls)
      : model_(model), calls_(calls), states_(StateHash<Model>{&model}) {
    path_.push_back(states_.enter(initial_state(model), effort));
  }

  bool fits(std::size_t operation) override {
    State state = copy_of_state();
    return step(state, operation);
  }

  bool apply(std::size_t operation) override {
    State state = copy_of_state();
    if (!step(state, operation)) return false;
    path_.push_back(states_.enter(std::move(state), effort));
    return true;
  }

  void undo(std::size_t /*operation*/) override { path_.pop_back(); }

  Fingerprint state() const override { return {path_.back()->second, path_.back()->second}; }

 private:
  using State = typename Model::State;
  using Table = StateTable<State, StateHash<Model>>;

  State copy_of_state() {
    effort += words_in(path_.back()->first);
    return path_.back()->first;
  }

  bool step(State& state, std::size_t operation) const {
    return model_.step(state, calls_[operation]->input, calls_[operation]->result());
  }

  const Model& model_;
  CallList<Model> calls_;
  Table states_;
  std::vector<const typename Table::Entry*> path_;
};

/// Drives a model through its next_states(). The machine's state is the set of all states that the
/// model could be in, so the search needn't branch on them.
template <typename Model>
class BranchingMachine final : public StateMachine {
 public:
  BranchingMachine(const Model& model, CallList<Model> calls)
      : model_(model), calls_(calls), states_(StateHash<Model>{&model}) {
    path_.push_back(sets_.enter({number_of(initial_state(model))}, effort));
  }

  bool fits(std::size_t operation) override { return !set_after(operation).empty(); }

  bool apply(std::size_t operation) override {
    Set set = set_after(operation);
    if (set.empty()) return false;
    path_.push_back(sets_.enter(std::move(set), effort));
    return true;
  }

  void undo(std::size_t /*operation*/) override { path_.pop_back(); }

  Fingerprint state() const override { return {path_.back()->second, path_.back()->second}; }

 private:
  using State = typename Model::State;
  using Set = std::vector<std::size_t>;
  struct SetHash {
    std::size_t operator()(const Set& set) const { return static_cast<std::size_t>(hash_of(set)); }
  };

  std::size_t number_of(State state) {
    const auto* entry = states_.enter(std::move(state), effort);
    if (entry->second == by_number_.size()) by_number_.push_back(&entry->first);
    return entry->second;
  }

  Set set_after(std::size_t operation) {
    const Call<Model>& call = *calls_[operation];
    Set set;
    for (const std::size_t number : path_.back()->first) {
      const State& state = *by_number_[number];
      effort += words_in(state);
      for (State& next : model_.next_states(state, call.input, call.result())) {
        effort += words_in(next);
        set.push_back(number_of(std::move(next)));
      }
    }
    // Equal sets need equal numbers, or the search would explore them again.
    std::sort(set.begin(), set.end());
    set.erase(std::unique(set.begin(), set.end()), set.end());
    return set;
  }

  const Model& model_;
  CallList<Model> calls_;
  StateTable<State, StateHash<Model>> states_;
  std::vector<const State*> by_number_;
  StateTable<Set, SetHash> sets_;
  std::vector<const typename StateTable<Set, SetHash>::Entry*> path_;
};

/// Searches with the model's step() or next_states().
template <typename Model>
Verdict search_steps(const Model& model, CallList<Model> calls, std::size_t limit) {
  using Machine = std::conditional_t<model_members::has_next_states<const Model>,
                                     BranchingMachine<Model>, ModelMachine<Model>>;
  Machine machine{model, calls};
  return search_order(problem_of(model, calls), machine, limit);
}

}  // namespace distributed::history
