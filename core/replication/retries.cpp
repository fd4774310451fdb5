#include "replication/retries.hpp"

#include <algorithm>

namespace distributed::replication {

std::size_t Retries::place_of(std::uint32_t id) const {
  return static_cast<std::size_t>(std::lower_bound(pending_.begin(), pending_.end(), id) -
                                  pending_.begin());
}

void Retries::add(std::uint32_t id) {
  if (is_pending(id)) return;  // or one finish() wouldn't end it
  const auto place = static_cast<std::ptrdiff_t>(place_of(id));
  pending_.insert(pending_.begin() + place, id);
  due_.insert(due_.begin() + place, simulation::never);
}

void Retries::finish(std::uint32_t id) {
  if (!is_pending(id)) return;
  const auto place = static_cast<std::ptrdiff_t>(place_of(id));
  pending_.erase(pending_.begin() + place);
  due_.erase(due_.begin() + place);
}

bool Retries::is_pending(std::uint32_t id) const {
  return std::binary_search(pending_.begin(), pending_.end(), id);
}

bool Retries::take_due(std::uint32_t id, simulation::Time now) {
  if (!is_pending(id)) return false;
  simulation::Time& due = due_[place_of(id)];
  // A timer that is overdue counts, or a pause would end the retries.
  if (due > now || due == simulation::never) return false;
  due = simulation::never;
  return true;
}

}  // namespace distributed::replication
