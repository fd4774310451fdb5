#include "replication/retries.hpp"

#include <algorithm>

namespace distributed::replication {

void Retries::add(std::uint32_t id) {
  if (due_.size() <= id) due_.resize(std::size_t{id} + 1, simulation::never);
  pending_.insert(std::lower_bound(pending_.begin(), pending_.end(), id), id);
}

void Retries::finish(std::uint32_t id) {
  if (!is_pending(id)) return;
  pending_.erase(std::lower_bound(pending_.begin(), pending_.end(), id));
  due_[id] = simulation::never;
}

bool Retries::is_pending(std::uint32_t id) const {
  return std::binary_search(pending_.begin(), pending_.end(), id);
}

bool Retries::take_due(std::uint32_t id, simulation::Time now) {
  // An unknown id has no timer. One that is overdue counts, or a pause would end the retries.
  if (id >= due_.size() || due_[id] > now) return false;
  due_[id] = simulation::never;
  return true;
}

}  // namespace distributed::replication
