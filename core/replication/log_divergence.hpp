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
#include "../text/error.hpp"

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

/// The length of the prefix common to all logs. Throws std::invalid_argument if there is no log, or
/// one is null.
template <typename Entry>
std::size_t common_length(const std::vector<const std::vector<Entry>*>& logs) {
  if (logs.empty() || std::find(logs.begin(), logs.end(), nullptr) != logs.end()) {
    throw_invalid_argument("logs: there must be a log, and none may be null");
  }
  std::size_t length = logs.front()->size();
  for (const auto* log : logs) length = (std::min)(length, common_length(*logs.front(), *log));
  return length;
}

/// The common prefix, followed by the remaining entries of all logs, without duplicates and stably
/// sorted by `earlier`. Throws as common_length() does.
template <typename Entry, typename Earlier>
std::vector<Entry> merged(const std::vector<const std::vector<Entry>*>& logs, Earlier earlier) {
  const std::size_t common = common_length(logs);
  const auto end_of_prefix = static_cast<std::ptrdiff_t>(common);
  std::vector<Entry> rest;
  for (const auto* log : logs) rest.insert(rest.end(), log->begin() + end_of_prefix, log->end());
  stable_sort(rest, earlier);

  std::vector<Entry> entries(logs.front()->begin(), logs.front()->begin() + end_of_prefix);
  // Equal entries tie in the order, so a duplicate can only be among the latest ties.
  std::size_t first_tie = common;
  for (const Entry& entry : rest) {
    if (first_tie < entries.size() && earlier(entries[first_tie], entry))
      first_tie = entries.size();
    const auto ties = entries.begin() + static_cast<std::ptrdiff_t>(first_tie);
    if (std::find(ties, entries.end(), entry) == entries.end()) entries.push_back(entry);
  }
  return entries;
}

}  // namespace distributed::replication
