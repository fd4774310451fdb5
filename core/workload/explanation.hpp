#pragma once
// Picks out the part of a failed run that explains the failure.
//
//   const Explanation explanation = explain_failure(run);
//   for (const Message& message : run.messages) draw(message, !explanation.includes(message.id));
//
// Nearly every message of a run happens before its failure in Lamport's sense, including each
// heartbeat, so happens-before alone selects too much. In order of priority, an explanation has:
//
//   1. the requests and answers that the verdict names, and the messages that directly led to them
//   2. the other scheduled requests and their answers
//   3. earlier messages that changed a node's recorded state, with their direct causes
//   4. the messages that the named requests caused, then other earlier messages, except for those
//      that repeat the previous message of their type on their link
//
// This is a heuristic. An explanation has at most `most_explaining` messages in all, and group 2 is
// left out if it would take up more than half of that.

#include <cstddef>
#include <vector>

#include "run.hpp"

namespace distributed::workload {

constexpr std::size_t most_explaining = 40;

struct Explanation {
  /// Where to start looking: when the last fault before the failure struck. Without faults, it is
  /// the failure itself, or the last request if the failure only shows after a long wait.
  Time cause_at = 0;
  std::vector<MessageId> messages{};  ///< ascending

  bool includes(MessageId message) const;
};

/// Empty for a run that passed. Throws std::out_of_range if the run refers to a node, an operation
/// or a message that it lacks.
Explanation explain_failure(const Run& run);

}  // namespace distributed::workload
