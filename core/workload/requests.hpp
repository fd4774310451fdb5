#pragma once
// What the clients of each workload send, and how they read an answer.
//
//   Requests requests(Workload::g_counter, Generator{42});
//   Operation operation{.kind = Operation::add};
//   const Body request = requests.make(operation);
//   const Verdict verdict = requests.take_answer(operation, Body::of("add_ok"));

#include <cstdint>

#include "../random/generator.hpp"
#include "run.hpp"

namespace distributed::workload {

class Requests {
 public:
  Requests(Workload workload, Generator rng) : workload_(workload), rng_(rng) {}

  /// Chooses the operation's arguments, and returns its request, without `msg_id`. No value is
  /// echoed, broadcast or written twice, so each answer shows where its value came from.
  Body make(Operation& operation);

  /// Sets the operation's outcome. If the answer is malformed, the outcome is unknown and the
  /// returned verdict says what is wrong.
  Verdict take_answer(Operation& operation, const Body& answer);

 private:
  Workload workload_;
  Generator rng_;
  std::uint32_t values_ = 0;
  std::string last_seen_ = "0";  // the last register value that any client saw
};

/// Whether the operation's error code reveals the register's state: that it is empty, or that it
/// doesn't hold the value that a cas expected.
bool tells_of_register(const Operation& operation);

}  // namespace distributed::workload
