#include "replication/conflict.hpp"

#include "internal/lists.hpp"
#include "order/counter.hpp"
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
  if (contains(rivals, conflict.first)) return;
  rivals.push_back(conflict.first);
  conflicts_.push_back(conflict);
}

void CounterRange::admit(std::int64_t amount) {
  count_up(amount > 0 ? highest_ : lowest_, "counter: the sum of the amounts", amount);
}

}  // namespace distributed::replication
