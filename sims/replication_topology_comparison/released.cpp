#include "replication_topology_comparison/model/model.hpp"

namespace microsims {

void ReplicationTopologyComparison::declare_released_writes() {
  namespace texts = replication_topology_comparison_texts;
  using Self = ReplicationTopologyComparison;
  race_button("concurrent-writes", texts::concurrent_writes, [](Self& self) {
    self.topology_ = Topology::multi_leader;
    self.protocol_.write_concurrently(self.topology_);
  }).shown(Shown::never);
  const auto why_busy = [this] { return full() ? full_run : texts::still_busy; };
  write_button("write-quorum-at-node-1", texts::write_quorum_at_first,
               [](Self& self) { self.protocol_.write_nearby(Topology::leaderless, 0); })
      .when([this] { return !full() && (trial_ || !protocol_.moving(Topology::leaderless)); },
            why_busy)
      .shown(Shown::never);
  write_button("write-leaders-at-node-1", texts::write_leaders_at_first,
               [](Self& self) {
                 self.protocol_.write_nearby(Topology::single_leader, 0);
                 self.protocol_.write_nearby(Topology::multi_leader, 0);
               })
      .when([this] { return !full() && (trial_ || !protocol_.moving(Topology::single_leader)); },
            why_busy)
      .shown(Shown::never);
}

}  // namespace microsims
