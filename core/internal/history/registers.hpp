#pragma once
// Registers with read, write and compare-and-set, as a state machine for the search. Every checker
// of registers uses it. They all hold 0 at first.

#include <cstddef>
#include <cstdint>
#include <vector>

#include "../../history/compare_and_set.hpp"
#include "../../history/search.hpp"

namespace distributed::history {

/// What an operation does to one register. The last two members are those of CasOperation.
struct Access {
  std::size_t operation;
  CasOperation::Kind kind;
  std::uint32_t key;
  std::int64_t from;
  std::int64_t value;
};

/// Like search_order(). The problem needs only times, `is_optional` and dependencies between
/// operations. `accesses` is sorted by operation, and only a read may have more than one.
Verdict search_registers(SearchProblem problem, const std::vector<Access>& accesses,
                         std::size_t limit, std::vector<std::size_t>* order = nullptr);

}  // namespace distributed::history
