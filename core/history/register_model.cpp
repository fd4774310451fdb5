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

std::optional<Verdict> decide_reads_and_writes(CallList<RegisterModel> calls) {
  const auto is_cas = [](const auto* call) { return call->input.kind == RegisterModel::cas; };
  if (std::any_of(calls.begin(), calls.end(), is_cas)) return std::nullopt;
  std::vector<ValueAccess<std::int64_t>> accesses;
  accesses.reserve(calls.size());
  for (const Call<RegisterModel>* call : calls) {
    const bool is_write = call->input.kind == RegisterModel::write;
    if (!is_write && !call->result()) continue;
    accesses.push_back(
        {is_write ? call->input.value : call->output, is_write, call->call, call->answer});
  }
  return decide_by_zones(std::move(accesses));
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
  if (const std::optional<Verdict> verdict = decide_reads_and_writes(calls)) return *verdict;
  CasHistory history;
  history.reserve(calls.size());
  for (const Call<RegisterModel>* call : calls) history.push_back(cas_operation_of(*call));
  return decide_linearizable(history, limit);
}

}  // namespace distributed::history
