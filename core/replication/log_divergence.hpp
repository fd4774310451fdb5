#pragma once
// Where two logs diverge, and whether one continues the other or they contradict each other.
//
//   std::vector<int> a{1, 2, 3}, b{1, 2}, c{1, 4};
//   common_length(a, b);     // 2
//   contradict(a, b);        // false: b is a prefix of a
//   contradict(a, c);        // true: they differ after the first entry
//   merged<int>({&a, &c}, std::less{});     // 1, 2, 3, 4: the common prefix, then the rest sorted
//
// A replica whose log only lags behind catches up by itself; logs that contradict each other need a
// decision about what survives (M. Kleppmann, "Designing Data-Intensive Applications", O'Reilly,
// 2017, chapter 5, "Detecting concurrent writes").

#include <algorithm>
#include <cstddef>
#include <vector>

#include "../order/stable_sort.hpp"

namespace distributed::replication {

/// The length of the two logs' common prefix.
template <typename Entry>
std::size_t common_length(const std::vector<Entry>& a, const std::vector<Entry>& b) {
  std::size_t length = 0;
  while (length < a.size() && length < b.size() && a[length] == b[length]) ++length;
  return length;
}

/// Whether the logs have diverged, so that neither is a prefix of the other.
template <typename Entry>
bool contradict(const std::vector<Entry>& a, const std::vector<Entry>& b) {
  const std::size_t common = common_length(a, b);
  return common < a.size() && common < b.size();
}

/// The length of the prefix common to all logs. `logs` must not be empty (not checked).
template <typename Entry>
std::size_t common_length(const std::vector<const std::vector<Entry>*>& logs) {
  std::size_t length = logs.front()->size();
  for (const auto* log : logs) length = (std::min)(length, common_length(*logs.front(), *log));
  return length;
}

/// The common prefix, followed by the remaining entries of all logs, without duplicates and stably
/// sorted by `earlier`. `logs` must not be empty (not checked).
template <typename Entry, typename Earlier>
std::vector<Entry> merged(const std::vector<const std::vector<Entry>*>& logs, Earlier earlier) {
  const std::size_t common = common_length(logs);
  std::vector<Entry> entries;
  for (const auto* log : logs) {
    for (std::size_t index = common; index < log->size(); ++index) {
      const Entry& entry = (*log)[index];
      if (std::find(entries.begin(), entries.end(), entry) == entries.end()) {
        entries.push_back(entry);
      }
    }
  }
  stable_sort(entries, earlier);
  const std::vector<Entry>& any = *logs.front();
  entries.insert(entries.begin(), any.begin(), any.begin() + static_cast<std::ptrdiff_t>(common));
  return entries;
}

}  // namespace distributed::replication
