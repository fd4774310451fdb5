#include "coordination/hand_over.hpp"

#include <numeric>

#include "internal/arguments.hpp"
#include "random/distributions.hpp"

namespace distributed::coordination {

HandOver hand_over(std::uint32_t clients, Watch watch, Generator& rng) {
  require_between("lock: the number of clients", clients, 1, 10000);
  std::vector<std::uint32_t> waiting(clients);
  std::iota(waiting.begin(), waiting.end(), 0u);
  HandOver result;
  for (std::uint32_t next = 0; !waiting.empty();) {
    result.order.push_back(waiting[next]);
    waiting.erase(waiting.begin() + next);
    if (waiting.empty()) break;
    const auto left = static_cast<std::uint32_t>(waiting.size());
    result.notifications += watch == Watch::lock ? left : 1;
    // All clients' messages take equally long on average, so each is equally likely to be the
    // first.
    next = watch == Watch::lock ? uniform_below(rng, left) : 0;
  }
  return result;
}

}  // namespace distributed::coordination
