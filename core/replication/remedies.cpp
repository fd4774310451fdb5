#include "replication/remedies.hpp"

#include <algorithm>

#include "hash/mix.hpp"
#include "internal/arguments.hpp"
#include "random/distributions.hpp"
#include "random/elementary.hpp"
#include "replication/retries.hpp"
#include "text/error.hpp"

namespace distributed::replication {

void Session::wrote(std::uint32_t write, Time now) {
  written_ = std::max(written_, write);
  window_ends_ = deadline(now, window_);
}

void Session::saw(std::uint32_t write) {
  read_ = std::max(read_, write);
}

Session::Plan Session::next_read(NodeId leader, std::span<const NodeId> candidates, Generator& rng,
                                 Time now) const {
  if (candidates.empty()) throw_invalid_argument("session: there is no node to read from");
  const auto count = static_cast<std::uint32_t>(candidates.size());
  switch (remedy_) {
    case Remedy::leader:
      return {leader, 0};
    case Remedy::leader_after_write:
      if (now < window_ends_) return {leader, 0};
      break;
    case Remedy::wait_for_position:
      return {candidates[uniform_below(rng, count)], newest()};
    case Remedy::one_replica:
      return {candidates[mix_64(number_ + std::uint64_t{1}) % count], 0};
    case Remedy::none:
      break;
  }
  return {candidates[uniform_below(rng, count)], 0};
}

double leader_read_share(double writes_per_second, double window_seconds) {
  require_nonnegative("session: the rate of writes", writes_per_second);
  require_nonnegative("session: the window", window_seconds);
  return -portable_expm1(-writes_per_second * window_seconds);
}

double mean_position_wait(const ApplyLoad& load, double seconds) {
  return lag_exceeds_probability(load, seconds) * mean_lag(load);
}

}  // namespace distributed::replication
