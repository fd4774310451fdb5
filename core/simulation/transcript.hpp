#pragma once
// A run in words: one line for each message, timer and fault.
//
//   raft.transcript().start();
//   raft.advance_to(milliseconds(160));
//   std::cout << raft.transcript().text();
//
//       152.4 ms  node 2's timer fires (token 0)
//       152.4 ms  node 2 sends m1 to node 0: request-vote
//       158.1 ms  node 0 receives m1 from node 2: request-vote
//
// A message is shown as describe(message) if its namespace has such a function, and otherwise as
// name_of(message.kind) or the number of its kind.

#include <cstdint>
#include <string>
#include <string_view>

#include "../text/phrase.hpp"
#include "trace.hpp"

namespace distributed::simulation {

/// "152.4 ms", or "never".
std::string time_text(Time time);

/// An enumerator's name_of(), or else its number.
template <typename Enum>
std::string enum_text(Enum value) {
  if constexpr (requires { std::string{name_of(value)}; }) {
    return std::string{name_of(value)};
  } else {
    return phrase({"#", static_cast<int>(value)});
  }
}

template <typename Message>
std::string message_text(const Message& message) {
  if constexpr (requires { std::string{describe(message)}; }) {
    return std::string{describe(message)};
  } else {
    return enum_text(message.kind);
  }
}

class Transcript {
 public:
  void start() { is_on_ = true; }
  bool is_on() const { return is_on_; }

  /// The lines so far, each with a newline.
  const std::string& text() const { return text_; }

  /// Adds a line of your own, such as a client's request or a fault.
  void add(Time at, std::string_view line) { insert(text_.size(), at, line); }

  /// The same, at the place where text() ended when its size was `place`.
  void insert(std::size_t place, Time at, std::string_view line);

  // Called by the engine.
  void add_message(Time at, Happening what, const Flight& flight, std::string_view contents);
  void add_timer(Time at, NodeId node, std::uint64_t token);
  void add_sync(Time at, NodeId node);

 private:
  std::string text_;
  bool is_on_ = false;
};

}  // namespace distributed::simulation
