#include "replication/conflict.hpp"

#include <algorithm>
#include <limits>

#include "text/error.hpp"

namespace distributed::replication {

std::string describe(const VersionVector& clock) {
  std::string text;
  for (const auto& [writer, count] : clock.counters()) {
    append(text, {text.empty() ? "" : " ", writer, ":", count});
  }
  return phrase({"[", text, "]"});
}

void ConflictLog::add(const Conflict& conflict) {
  if (conflict.second == 0) throw_out_of_range("ConflictLog: writes are numbered from 1");
  if (rivals_.size() < conflict.second) rivals_.resize(conflict.second);
  std::vector<std::uint32_t>& rivals = rivals_[conflict.second - 1];
  if (std::find(rivals.begin(), rivals.end(), conflict.first) != rivals.end()) return;
  rivals.push_back(conflict.first);
  conflicts_.push_back(conflict);
}

void CounterRange::admit(std::int64_t amount) {
  using Limits = std::numeric_limits<std::int64_t>;
  const bool fits =
      amount > 0 ? highest_ <= Limits::max() - amount : lowest_ >= Limits::min() - amount;
  if (!fits) throw_out_of_range("counter: adding ", amount, " could overflow 64 bits");
  (amount > 0 ? highest_ : lowest_) += amount;
}

}  // namespace distributed::replication
