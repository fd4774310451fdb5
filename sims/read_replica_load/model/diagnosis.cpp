// What is going wrong, and when playback speeds up.

#include "read_replica_load/model/model.hpp"
#include "read_replica_load/texts.hpp"

namespace microsims {

namespace texts = read_replica_load_texts;

Text ReadReplicaLoad::diagnosis() const {
  if (troubled_by(Trouble::storm)) return texts::stamp_storm;
  if (nothing_measured() || test_.drains()) return {};
  if (test_.trouble() != Trouble::none) {
    if (is_saturated(0)) return texts::stamp_leader;
    if (is_lagging()) return texts::stamp_throttled;
    int full = 0;
    for (std::uint32_t node = 1; node <= options_.replicas; ++node) full += is_saturated(node);
    if (full > 0) return full > 1 ? texts::stamp_replicas : texts::stamp_one_replica;
  }
  return test_.tally().stale_share() > 0.5 ? texts::stamp_stale : Text{};
}

bool ReadReplicaLoad::serves_stale_reads() const {
  return diagnosis().view() == texts::stamp_stale.view();
}

// Shortens the wait to see whether a change ends an overload.
double ReadReplicaLoad::time_scale() const {
  if (test_.drains()) return 3;
  return test_.trouble() == Trouble::storm && test_.elapsed() < first_measurement ? 2 : 1;
}

}  // namespace microsims
