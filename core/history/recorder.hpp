#pragma once
// Records what the clients of a simulated protocol see, for the checker in checker.hpp.
//
//   Recorder<RegisterModel> history;
//   const std::size_t id = history.call({RegisterModel::write, 7});   // when a client sends it
//   history.answer(id, {});                                           // when the reply arrives
//   harness.at_rest("linearizable", [](auto& store) { return store.history.violation(); });
//
// Its clock counts calls and answers, so events at the same simulated instant keep their order. A
// call that is never answered counts as timed out.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "../text/error.hpp"
#include "checker.hpp"

namespace distributed::history {

template <typename Model>
class Recorder {
 public:
  Recorder() = default;
  explicit Recorder(Model model) : model_(std::move(model)) {}

  /// Returns the call's id, which is its index in calls().
  std::size_t call(typename Model::Input input) {
    calls_.push_back({.input = std::move(input), .call = ++clock_});
    return calls_.size() - 1;
  }

  /// Only a call's first answer counts. Throws std::out_of_range if there is no such call.
  void answer(std::size_t id, typename Model::Output output) {
    if (id >= calls_.size()) throw_out_of_range("Recorder: no call has the id ", id);
    if (calls_[id].result()) return;
    calls_[id].output = std::move(output);
    calls_[id].answer = ++clock_;
  }

  const Calls<Model>& calls() const { return calls_; }

  /// explain_violation() of the calls so far.
  std::optional<std::string> violation() const { return explain_violation(model_, calls_); }

 private:
  Model model_{};
  Calls<Model> calls_;
  std::int64_t clock_ = 0;
};

}  // namespace distributed::history
