#include "answers.hpp"

namespace distributed::workload {

Verdict take_answer(Workload workload, Operation& operation, const Body& answer) {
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
  std::string name;
  if (operation.kind == Operation::echo) name = "echo";
  if (operation.kind == Operation::generate) name = "id";
  if (operation.kind == Operation::read) {
    name = workload == Workload::broadcast ? "messages" : "value";
  }
  std::string_view result = name.empty() ? "" : answer.member(name);
  // Maelstrom's schema accepts null in place of a list.
  if (workload == Workload::broadcast && result == "null") result = "[]";
  if (!name.empty() &&
      (result.empty() || (workload == Workload::broadcast && !result.starts_with('[')) ||
       (workload == Workload::g_counter && !whole_number(result)))) {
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
