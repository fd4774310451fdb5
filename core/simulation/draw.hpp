#pragma once
// The random choices of a test in simulation/harness.hpp. Each has a name, so that a failure can
// show what was chosen.
//
//   RaftOptions options{.nodes = draw.number("nodes", 1u, 7u), .pre_vote = draw.flag("pre-vote")};
//   raft.write(draw.node("leader"));
//
// C++ evaluates a function's arguments in any order. For a seed to mean the same with every
// compiler, draw inside braces or in separate statements.

#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <type_traits>

#include "../random/generator.hpp"
#include "../text/number.hpp"
#include "latency.hpp"
#include "transcript.hpp"

namespace distributed::simulation {

class Draw {
 public:
  /// `nodes` bounds node(), and `serial` is what unique() returns.
  explicit Draw(std::uint64_t seed, std::size_t nodes = 1, std::int64_t serial = 1)
      : rng_(seed), nodes_(nodes), serial_(serial) {}

  /// From `low` to `high`, inclusive. Throws std::invalid_argument unless low <= high.
  template <typename Integer>
  Integer number(std::string_view name, Integer low, std::type_identity_t<Integer> high) {
    check_range(low <= high);
    const auto first = static_cast<std::uint64_t>(low);
    const auto value =
        static_cast<Integer>(first + up_to(static_cast<std::uint64_t>(high) - first));
    note(name, std::to_string(value));
    return value;
  }

  /// One of these numbers or enumerators. Throws std::invalid_argument if there is none.
  template <typename Value>
  Value one_of(std::string_view name, std::initializer_list<Value> values) {
    const Value value = values.begin()[index_below(values.size())];
    if constexpr (std::is_enum_v<Value>) {
      note(name, enum_text(value));
    } else {
      note(name, number_text(static_cast<double>(value), 6));
    }
    return value;
  }

  /// True half of the time.
  bool flag(std::string_view name);

  /// A server of the cluster, up or down.
  NodeId node(std::string_view name = "node");

  /// A duration from `low` to `high`, or one of these durations.
  Time time(std::string_view name, Time low, Time high);
  Time time(std::string_view name, std::initializer_list<Time> times);

  /// A constant latency, under which events tie, or one with jitter, under which messages overtake
  /// each other. It is at most `longest`, which must be positive.
  Latency latency(std::string_view name, Time longest);

  /// A positive number that no other step of the run gets, for a value to write.
  std::int64_t unique(std::string_view name = "value");

  /// A generator for the protocol, or for choices that needn't be shown.
  Generator rng() { return rng_.split(); }

  /// Shows something that you chose by other means.
  void note(std::string_view name, std::string_view value);

  /// The choices so far, as in "nodes 3, pre-vote on".
  const std::string& text() const { return text_; }

 private:
  static void check_range(bool has_values);
  std::uint64_t up_to(std::uint64_t most);
  std::int64_t between(std::int64_t low, std::int64_t high);
  std::size_t index_below(std::size_t count);

  Generator rng_;
  std::size_t nodes_;
  std::int64_t serial_;
  std::string text_;
};

}  // namespace distributed::simulation
