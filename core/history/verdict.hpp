#pragma once
// The result of a search for an order of operations. A search may take exponential time in the
// number of clients, so it stops at a limit on the states visited and answers `undecided`.
//
//   const Verdict verdict = decide_linearizable(history, 100'000);
//   verdict.answer == Verdict::undecided;      // neither yes nor no
//   verdict.text();                            // the answer in words, with the number of states

#include <cstddef>
#include <cstdint>
#include <stdexcept>
#include <string>

namespace distributed::history {

/// The default limit on the states that a search visits. Reaching it takes a few seconds and about
/// 100 MB of memory. A search whose states are unusually costly gives up after fewer.
constexpr std::size_t most_states = 2'000'000;

/// Thrown by a function that has to answer yes or no, if its search is undecided.
struct Undecided : std::runtime_error {
  using std::runtime_error::runtime_error;
};

struct Verdict {
  enum Answer : std::uint8_t { no, yes, undecided };

  Answer answer = undecided;
  std::size_t states = 0;  ///< how many states the search visited; its limit if it gave up

  /// Whether the answer is yes. Throws Undecided with text() if it is undecided.
  bool is_yes() const;
  /// The answer in words: "yes", "no" or, for example, "undecided after 2000000 states".
  std::string text() const;
};

}  // namespace distributed::history
