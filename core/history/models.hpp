#pragma once
// Models for checker.hpp: a register with compare-and-set, a key-value store and a FIFO queue.
//
//   const Calls<KeyValueModel> history{
//       {.input = {KeyValueModel::put, "x", "a"}, .call = 0, .answer = 10},
//       {.input = {KeyValueModel::append, "x", "b"}, .call = 20},   // timed out
//       {.input = {KeyValueModel::get, "x"}, .output = "ab", .call = 30, .answer = 40}};
//   decide_linearizable(KeyValueModel{}, history).text();   // "yes"
//
// step() defines each model. Its search() gives the same verdicts in fewer states, because it looks
// ahead at what the history's reads return. A register or key that has only reads and writes is
// always decided, in O(n log n) time, if the written values are distinct and not the initial one.

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <string_view>

#include "checker.hpp"

namespace distributed::history {

/// A register that holds 0 at first.
struct RegisterModel final {
  enum Kind : std::uint8_t { read, write, cas };
  struct Input {
    Kind kind = read;
    std::int64_t value = 0;  ///< what a write or a cas stores
    std::int64_t from = 0;   ///< what a cas expects
    bool operator==(const Input&) const = default;
  };
  /// What a read returned. For a cas, 1 if it succeeded and 0 if not. Ignored for a write.
  using Output = std::int64_t;
  using State = std::int64_t;

  static bool step(State& state, const Input& input, const Output* output);
  static std::string describe(const Input& input, const Output* output);
  static Verdict search(CallList<RegisterModel> calls, std::size_t limit);
};

/// A map from keys to strings, which are all empty at first.
struct KeyValueModel final {
  enum Kind : std::uint8_t { get, put, append };
  struct Input {
    Kind kind = get;
    std::string key{};
    std::string value{};  ///< what a put stores, or an append adds
    bool operator==(const Input&) const = default;
  };
  using Output = std::string;  ///< what a get returned; ignored otherwise
  using State = std::string;   ///< of one key

  static bool step(State& state, const Input& input, const Output* output);
  static std::string_view key(const Input& input) { return input.key; }
  static bool is_read_only(const Input& input, const Output*) { return input.kind == get; }
  static std::string describe(const Input& input, const Output* output);
  static Verdict search(CallList<KeyValueModel> calls, std::size_t limit);
};

/// A first-in, first-out queue that is empty at first. Use distinct values for long histories.
struct QueueModel final {
  enum Kind : std::uint8_t { enqueue, dequeue };
  struct Input {
    Kind kind = dequeue;
    std::int64_t value = 0;  ///< what an enqueue adds
    bool operator==(const Input&) const = default;
  };
  /// What a dequeue returned, or none if the queue was empty. Ignored for an enqueue.
  using Output = std::optional<std::int64_t>;
  using State = std::deque<std::int64_t>;

  static bool step(State& state, const Input& input, const Output* output);
  static bool is_read_only(const Input& input, const Output* output) {
    return input.kind == dequeue && output && !output->has_value();
  }
  static std::string describe(const Input& input, const Output* output);
  static Verdict search(CallList<QueueModel> calls, std::size_t limit);
};

}  // namespace distributed::history
