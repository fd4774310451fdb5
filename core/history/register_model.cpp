#include "history/compare_and_set.hpp"
#include "history/models.hpp"
#include "internal/history/zones.hpp"

namespace distributed::history {
namespace {

CasOperation cas_operation_of(const Call<RegisterModel>& call) {
  CasOperation operation{CasOperation::write, call.input.from, call.input.value, call.call,
                         call.answer};
  if (call.input.kind == RegisterModel::read) {
    operation.kind = CasOperation::read;
    operation.value = call.output;
  } else if (call.input.kind == RegisterModel::cas) {
    const bool has_failed = call.result() && call.output == 0;
    operation.kind = has_failed ? CasOperation::refused : CasOperation::cas;
  }
  return operation;
}

}  // namespace

bool RegisterModel::step(State& state, const Input& input, const Output* output) {
  if (input.kind == read) return !output || *output == state;
  const bool succeeds = input.kind == write || state == input.from;
  if (succeeds) state = input.value;
  return input.kind == write || !output || (*output != 0) == succeeds;
}

std::string RegisterModel::describe(const Input& input, const Output* output) {
  if (input.kind == write) return phrase({"write(", input.value, ")"});
  if (input.kind == read) return output ? phrase({"read() = ", *output}) : "read()";
  std::string text = phrase({"cas(", input.from, ", ", input.value, ")"});
  if (output) text += *output != 0 ? " = true" : " = false";
  return text;
}

Verdict RegisterModel::search(CallList<RegisterModel> calls, std::size_t limit) {
  // Timeouts can keep the search from ever refuting a long history.
  if (const auto verdict = decide_by_zones<std::int64_t>(calls, read, write)) return *verdict;
  CasHistory history;
  history.reserve(calls.size());
  for (const Call<RegisterModel>* call : calls) history.push_back(cas_operation_of(*call));
  return decide_linearizable(history, limit);
}

}  // namespace distributed::history
