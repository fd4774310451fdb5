#include "queueing/read_ceiling.hpp"

#include <algorithm>

#include "internal/arguments.hpp"
#include "random/elementary.hpp"

namespace distributed {
namespace {

void check(const ReadScaling& load) {
  require_positive("read scaling: the capacity", load.capacity);
  require_share("read scaling: the share of reads", load.read_share);
}

}  // namespace

double read_ceiling(std::uint32_t nodes, double capacity, double writes) {
  require_nonnegative("read ceiling: the capacity", capacity);
  require_nonnegative("read ceiling: the rate of writes", writes);
  return nodes * std::max(0.0, capacity - writes);
}

double request_ceiling(const ReadScaling& load, std::uint32_t replicas) {
  check(load);
  const double reads = load.read_share, writes = 1 - reads;
  // With x requests per second, read fraction r and write fraction w, the n reading nodes saturate
  // at n (mu - w x) = r x, and the leader at w x = mu.
  const double readers = replicas + (load.leader_reads || replicas == 0 ? 1.0 : 0.0);
  const double cost = reads + readers * writes;
  double bound_by_readers = readers * load.capacity / cost;
  // The product can overflow although the result doesn't.
  if (bound_by_readers == infinity) bound_by_readers = readers / cost * load.capacity;
  // With no reads, the replicas only apply the leader's writes, so the two limits are equal.
  return writes > 0 ? std::min(bound_by_readers, load.capacity / writes) : bound_by_readers;
}

double speedup(const ReadScaling& load, std::uint32_t replicas) {
  check(load);
  return request_ceiling({1, load.read_share, load.leader_reads}, replicas);
}

double speedup_limit(const ReadScaling& load) {
  check(load);
  return load.read_share < 1 ? 1 / (1 - load.read_share) : infinity;
}

}  // namespace distributed
