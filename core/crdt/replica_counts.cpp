#include "crdt/replica_counts.hpp"

#include <algorithm>

namespace distributed {

std::uint64_t& ReplicaCounts::operator[](ReplicaId replica) {
  auto place = entries_.begin();
  while (place != entries_.end() && place->replica < replica) ++place;
  if (place != entries_.end() && place->replica == replica) return place->count;
  return entries_.insert(place, {replica, 0})->count;
}

std::uint64_t ReplicaCounts::at(ReplicaId replica) const {
  for (const Entry& entry : entries_) {
    if (entry.replica == replica) return entry.count;
  }
  return 0;
}

void ReplicaCounts::merge(const ReplicaCounts& other) {
  for (const Entry& entry : other.entries_) {
    std::uint64_t& own = (*this)[entry.replica];
    own = std::max(own, entry.count);
  }
}

}  // namespace distributed
