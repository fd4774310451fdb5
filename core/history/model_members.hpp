#pragma once
// The members of a model, which checker.hpp describes. A member that has one of these names but the
// wrong signature is a compile error, because ignoring it could change the verdict.

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "../traits/declares.hpp"
#include "verdict.hpp"

namespace distributed::history {

template <typename Model>
struct Call;

namespace model_members {

DISTRIBUTED_DECLARES(next_states);
DISTRIBUTED_DECLARES(initial);
DISTRIBUTED_DECLARES(key);
DISTRIBUTED_DECLARES(is_read_only);
DISTRIBUTED_DECLARES(hash);
DISTRIBUTED_DECLARES(describe);
DISTRIBUTED_DECLARES(search);

template <typename Model>
using In = const typename Model::Input&;
template <typename Model>
using Out = const typename Model::Output*;

// A pointer converts to bool, so a function that takes its output as a bool would compile, and get
// the wrong value. Each `{true}` below rules that out.
// clang-format off
template <typename Model>
concept has_step =
    requires(Model& model, typename Model::State& state, In<Model> input, Out<Model> output) {
      { model.step(state, input, output) } -> std::same_as<bool>;
      requires !requires { model.step(std::move(state), input, output); };  // it would get a copy
      requires !requires { model.step(state, input, {true}); };
    };

template <typename Model>
concept has_next_states =
    requires(Model& model, const typename Model::State& state, In<Model> input, Out<Model> output) {
      { model.next_states(state, input, output) } -> std::same_as<std::vector<typename Model::State>>;
      requires !requires { model.next_states(state, input, {true}); };
    };

template <typename Model>
concept has_initial = requires(Model& model) {
  { model.initial() } -> std::convertible_to<typename Model::State>;
};

template <typename Model>
concept has_key = requires(Model& model, In<Model> input) { model.key(input) < model.key(input); };

template <typename Model>
concept has_is_read_only = requires(Model& model, In<Model> input, Out<Model> output) {
  { model.is_read_only(input, output) } -> std::convertible_to<bool>;
  requires !requires { model.is_read_only(input, {true}); };
};

template <typename Model>
concept has_hash = requires(Model& model, const typename Model::State& state) {
  static_cast<std::size_t>(model.hash(state));
};

template <typename Model>
concept has_describe = requires(Model& model, In<Model> input, Out<Model> output) {
  { model.describe(input, output) } -> std::convertible_to<std::string>;
  requires !requires { model.describe(input, {true}); };
};

template <typename Model>
concept has_search =
    requires(Model& model, std::span<const Call<std::remove_const_t<Model>>* const> calls) {
      { model.search(calls, std::size_t{}) } -> std::convertible_to<Verdict>;
    };

// The test of a non-const model finds the templates and overloads of a final class.
#define DISTRIBUTED_MISDECLARES(name) \
  template <typename Model>           \
  concept misdeclares_##name = !has_##name<const Model> && (declares_##name<Model> || has_##name<Model>)
// clang-format on
DISTRIBUTED_MISDECLARES(next_states);
DISTRIBUTED_MISDECLARES(initial);
DISTRIBUTED_MISDECLARES(key);
DISTRIBUTED_MISDECLARES(is_read_only);
DISTRIBUTED_MISDECLARES(hash);
DISTRIBUTED_MISDECLARES(describe);
DISTRIBUTED_MISDECLARES(search);
#undef DISTRIBUTED_MISDECLARES

template <typename Model>
constexpr void check() {
  static_assert(
      has_step<const Model> || declares_next_states<Model> || has_next_states<const Model>,
      "A model needs a public `bool step(State&, const Input&, const Output*) const`");
  static_assert(!misdeclares_next_states<Model>,
                "A model's `next_states` must be a public `std::vector<State> "
                "next_states(const State&, const Input&, const Output*) const`");
  static_assert(!(has_step<const Model> && has_next_states<const Model>),
                "A model has either `step` or `next_states`, because one of them would be ignored");
  static_assert(!misdeclares_initial<Model>,
                "A model's `initial` must be a public `State initial() const`");
  static_assert(!misdeclares_key<Model>,
                "A model's `key` must be a public `Key key(const Input&) const`, and keys need <");
  static_assert(!misdeclares_is_read_only<Model>,
                "A model's `is_read_only` must be a public "
                "`bool is_read_only(const Input&, const Output*) const`");
  static_assert(!misdeclares_hash<Model>,
                "A model's `hash` must be a public `std::uint64_t hash(const State&) const`");
  static_assert(!misdeclares_describe<Model>,
                "A model's `describe` must be a public "
                "`std::string describe(const Input&, const Output*) const`");
  static_assert(!misdeclares_search<Model>,
                "A model's `search` must be a public "
                "`Verdict search(CallList<Model>, std::size_t limit) const`");
}

}  // namespace model_members
}  // namespace distributed::history
