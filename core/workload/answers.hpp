#pragma once
// How a client reads the answer to its request.
//
//   Operation operation{.kind = Operation::add};
//   const Verdict verdict = take_answer(Workload::g_counter, operation, Body::of("add_ok"));

#include "run.hpp"

namespace distributed::workload {

/// Sets the operation's outcome. If the answer is malformed, the outcome is unknown and the
/// returned verdict says what is wrong.
Verdict take_answer(Workload workload, Operation& operation, const Body& answer);

/// Whether the operation's error code reveals the register's state: that it is empty, or that it
/// doesn't hold the value that a cas expected.
bool tells_of_register(const Operation& operation);

/// Whether the operation succeeded, or got one of those errors.
inline bool was_served(const Operation& operation) {
  return operation.outcome == Operation::ok || tells_of_register(operation);
}

}  // namespace distributed::workload
