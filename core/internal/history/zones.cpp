#include "zones.hpp"

namespace distributed::history {

// Pairs are enough: in any longer cycle, the group with the earliest answer and the one before it
// also have to precede each other.
bool can_order(std::vector<Zone> zones, std::int64_t initial_call) {
  std::sort(zones.begin(), zones.end(),
            [](const Zone& a, const Zone& b) { return a.first_answer < b.first_answer; });
  // At index i, the last call of the first i groups. The initial value precedes every group.
  std::vector<std::int64_t> last_calls{initial_call};
  last_calls.reserve(zones.size() + 1);
  for (auto zone = zones.begin(); zone != zones.end(); ++zone) {
    const auto precedes_it = [&](const Zone& other) {
      return other.first_answer < zone->last_call;
    };
    const auto predecessors =
        std::partition_point(zones.begin(), zone, precedes_it) - zones.begin();
    if (zone->first_answer < last_calls[static_cast<std::size_t>(predecessors)]) return false;
    last_calls.push_back(std::max(last_calls.back(), zone->last_call));
  }
  return true;
}

}  // namespace distributed::history
