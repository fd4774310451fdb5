#pragma once
// Records what the clients of a simulated protocol see, for the checker in checker.hpp.
//
//   Recorder<RegisterModel> history;
//   const std::size_t id = history.call({RegisterModel::write, 7}, client);   // when it is sent
//   history.answer(id, {});                                           // when the reply arrives
//   harness.at_rest("linearizable", [](auto& store) { return store.history.violation(); });
//
// It numbers calls and answers from [1], so events at the same simulated instant keep their order.
// If it is a protocol's public member `history`, the harness marks those numbers in transcripts. A
// call that is never answered counts as timed out.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "../text/error.hpp"
#include "checker.hpp"

namespace distributed::history {

/// The explanation of a violation, if there is one.
struct Violation : std::optional<std::string> {
  /// Any history without answers is linearizable, so the harness doesn't count it as a check.
  bool has_answers = false;
};

template <typename Model>
class Recorder {
 public:
  Recorder() = default;
  explicit Recorder(Model model) : model_(std::move(model)) {}

  /// Returns the call's id, which is its index in calls(). The client only appears in texts.
  std::size_t call(typename Model::Input input, std::optional<std::size_t> client = {}) {
    // This comes first because moving the caller's type can throw.
    calls_.push_back({.input = std::move(input), .call = clock() + 1});
    events_.push_back(calls_.size() - 1);
    clients_.push_back(client);
    return calls_.size() - 1;
  }

  /// Only a call's first answer counts. Throws std::out_of_range if there is no such call.
  void answer(std::size_t id, typename Model::Output output) {
    if (id >= calls_.size()) throw_out_of_range("Recorder: no call has the id ", id);
    if (calls_[id].result()) return;
    calls_[id].output = std::move(output);
    events_.push_back(id);
    calls_[id].answer = clock();
  }

  const Calls<Model>& calls() const { return calls_; }

  bool has_answers() const { return events_.size() > calls_.size(); }

  /// The number of the latest call or answer; 0 at first.
  std::int64_t clock() const { return static_cast<std::int64_t>(events_.size()); }

  /// The call or answer with this number, in words. Throws std::out_of_range if there is none.
  std::string event_text(std::int64_t number) const {
    if (number < 1 || number > clock()) throw_out_of_range("Recorder: there is no event ", number);
    const std::size_t id = events_[static_cast<std::size_t>(number - 1)];
    if (calls_[id].call == number) return phrase({mark(number), " call: ", name(id, nullptr)});
    return phrase(
        {mark(number), " answer to ", mark(calls_[id].call), ": ", name(id, calls_[id].result())});
  }

  /// Like explain_violation() of the calls so far. The harness reports its Undecided as a third
  /// result. A lower `limit` makes such runs end sooner.
  Violation violation(std::size_t limit = most_states) const {
    const std::optional<std::size_t> index = first_violation(model_, calls_, limit);
    if (!index) return {std::nullopt, has_answers()};
    const auto with_output = [&](std::size_t id) { return name(id, calls_[id].result()); };
    return {violation_text(model_, calls_, *index, with_output, mark), has_answers()};
  }

 private:
  static std::string mark(std::int64_t number) { return phrase({"[", number, "]"}); }

  std::string name(std::size_t id, const typename Model::Output* output) const {
    std::string text = operation_text(model_, id, calls_[id].input, output);
    if (const std::optional<std::size_t> client = clients_[id])
      append(text, {" by client ", *client});
    return text;
  }

  Model model_{};
  Calls<Model> calls_;
  std::vector<std::optional<std::size_t>> clients_;  // of each call
  std::vector<std::size_t> events_;                  // the id of each call and answer, in order
};

}  // namespace distributed::history
