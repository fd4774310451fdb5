#include "requests.hpp"

#include <algorithm>
#include <utility>

#include "../random/distributions.hpp"

namespace distributed::workload {

Body Requests::make(Operation& operation) {
  Body body = Body::of(name_of(operation.kind));
  if (workload_ == Workload::lin_kv) body = body.with("key", 0);
  const auto with_argument = [&](std::string_view name, std::string json) {
    operation.argument = std::move(json);
    return body.with(name, operation.argument);
  };
  switch (operation.kind) {
    case Operation::echo:
      return with_argument("echo", "\"Please echo " + std::to_string(++values_) + '"');
    case Operation::broadcast:
      return with_argument("message", std::to_string(++values_));
    case Operation::add:
      return with_argument("delta", std::to_string(1 + uniform_below(rng_, 5)));
    case Operation::write:
      return with_argument("value", std::to_string(++values_));
    case Operation::cas:
      // Most cas requests expect the last value that a client saw, so they are likely to succeed.
      operation.from = operation.final || uniform_below(rng_, 4) > 0
                           ? last_seen_
                           : std::to_string(values_ - std::min(values_, uniform_below(rng_, 3)));
      body = body.with("from", operation.from);
      return with_argument("to", std::to_string(++values_));
    default:
      return body;
  }
}

Verdict Requests::take_answer(Operation& operation, const Body& answer) {
  if (answer.type() == "error") {
    operation.code = answer.number("code");
    if (!operation.code) return {.kind = Verdict::bad_member, .expected = "code"};
    operation.outcome = is_definite(*operation.code) ? Operation::failed : Operation::unknown;
    return {};
  }
  const std::string type = std::string(name_of(operation.kind)) + "_ok";
  if (answer.type() != type) {
    return {.kind = Verdict::wrong_type, .value = std::string(answer.type()), .expected = type};
  }
  const std::string name = operation.kind == Operation::echo       ? "echo"
                           : operation.kind == Operation::generate ? "id"
                           : operation.kind != Operation::read     ? ""
                           : workload_ == Workload::broadcast      ? "messages"
                                                                   : "value";
  std::string_view result = name.empty() ? "" : answer.member(name);
  // Maelstrom's schema accepts null in place of a list.
  if (workload_ == Workload::broadcast && result == "null") result = "[]";
  if (!name.empty() &&
      (result.empty() || (workload_ == Workload::broadcast && !result.starts_with('[')) ||
       (workload_ == Workload::g_counter && !whole_number(result)))) {
    return {.kind = Verdict::bad_member, .value = std::string(result), .expected = name};
  }
  for (const auto& [member, json] : answer.members) {
    if (member == "msg_id") {
      if (!whole_number(json))
        return {.kind = Verdict::bad_member, .value = json, .expected = member};
    } else if (member != "type" && member != "in_reply_to" && (name.empty() || member != name)) {
      return {.kind = Verdict::extra_member, .value = member};
    }
  }
  operation.result = result;
  operation.outcome = Operation::ok;
  const std::string& seen =
      operation.kind == Operation::read ? operation.result : operation.argument;
  if (whole_number(seen)) last_seen_ = seen;
  return {};
}

bool tells_of_register(const Operation& operation) {
  if (operation.kind == Operation::cas && operation.code == error_code::precondition_failed) {
    return true;
  }
  return (operation.kind == Operation::cas || operation.kind == Operation::read) &&
         operation.code == error_code::key_does_not_exist;
}

}  // namespace distributed::workload
