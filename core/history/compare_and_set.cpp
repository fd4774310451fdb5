#include "compare_and_set.hpp"

#include <algorithm>
#include <bit>
#include <span>
#include <utility>

#include "../internal/history/registers.hpp"
#include "../internal/lists.hpp"
#include "../order/stable_sort.hpp"

namespace distributed::history {
namespace {

bool stores(const CasOperation& operation) {
  return operation.kind == CasOperation::write || operation.kind == CasOperation::cas;
}

bool is_certain(const CasOperation& operation) {
  return !operation.optional && operation.answer != CasOperation::unanswered;
}

// A weaker history in which only the results of the operations in `kept` are known.
CasHistory relying_on(const CasHistory& history, std::span<const std::size_t> kept) {
  CasHistory weaker = history;
  for (CasOperation& operation : weaker) {
    if (!is_certain(operation)) continue;
    operation.optional = true;
    if (stores(operation)) operation.kind = CasOperation::write;
  }
  for (const std::size_t i : kept) weaker[i] = history[i];
  return weaker;
}

}  // namespace

Verdict decide_linearizable(const CasHistory& history, std::size_t limit) {
  SearchProblem problem;
  std::vector<Access> accesses;
  problem.entries.reserve(history.size());
  accesses.reserve(history.size());
  for (std::size_t i = 0; i < history.size(); ++i) {
    const CasOperation& operation = history[i];
    check_times(i, operation.call, operation.answer);
    if (!stores(operation) && !is_certain(operation)) continue;
    accesses.push_back(
        {problem.entries.size(), operation.kind, 0, operation.from, operation.value});
    problem.entries.push_back({operation.call, operation.answer, !is_certain(operation)});
  }
  return search_registers(std::move(problem), accesses, limit);
}

std::vector<std::size_t> contradicting(const CasHistory& history, std::size_t limit) {
  if (decide_linearizable(history, limit).answer != Verdict::no) return {};
  const auto contradict = [&](std::span<const std::size_t> some) {
    // Limit each search, so that a hard one does not use up the whole budget.
    const Verdict verdict = decide_linearizable(relying_on(history, some), limit / 4);
    limit -= verdict.states;
    return verdict.answer == Verdict::no;
  };

  const auto has_result = [&](std::size_t i) { return is_certain(history[i]); };
  std::vector<std::size_t> kept = indexes_where<std::size_t>(history.size(), has_result);
  stable_sort(kept,
              [&](std::size_t a, std::size_t b) { return history[a].answer < history[b].answer; });
  for (std::size_t too_few = 0; too_few + 1 < kept.size();) {
    const std::size_t middle = (too_few + kept.size()) / 2;
    if (contradict({kept.data(), middle})) {
      kept.resize(middle);
    } else {
      too_few = middle;
    }
  }
  // Try removing blocks of operations, oldest first, and halve the block size after each pass.
  for (std::size_t block = std::bit_floor(kept.size()); block > 0; block /= 2) {
    for (std::size_t begin = 0; begin + 1 < kept.size();) {
      const std::size_t end = std::min(begin + block, kept.size() - 1);
      std::vector<std::size_t> fewer = kept;
      fewer.erase(fewer.begin() + static_cast<std::ptrdiff_t>(begin),
                  fewer.begin() + static_cast<std::ptrdiff_t>(end));
      if (contradict(fewer)) {
        kept = std::move(fewer);
      } else {
        begin = end;
      }
    }
  }
  stable_sort(kept);
  return kept;
}

}  // namespace distributed::history
