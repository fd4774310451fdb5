// The status line of the Simulation view, which is about the highlighted topology.

#include "replication_topology_comparison/model.hpp"
#include "stage/model/words.hpp"

namespace microsims {

namespace texts = replication_topology_comparison_texts;

Hint ReplicationTopologyComparison::hint() const {
  if (full()) return {.news = full_run, .control = "reset"};
  return {.news = status(), .control = "simulate-write"};
}

std::string ReplicationTopologyComparison::status() const {
  const std::vector<Mark>& marks = record_.marks();
  if (!marks.empty() && is_listed(marks.back().id, rejection_ids))
    return fill(texts::full_stop, {{"sentence", marks.back().words}});
  if (topology_ == Topology::single_leader && protocol_.is_failover_pending())
    return texts::leader_missing;
  if (protocol_.moving(topology_)) return texts::write_goes;
  if (protocol_.is_cable_cut()) return texts::cable_is_cut;
  switch (outcome(topology_).kind) {
    case TopologyOutcome::conflict:
      return texts::decide;
    case TopologyOutcome::lost:
      if (topology_ != Topology::single_leader) return texts::conflict_lost;
      return outcome(Topology::multi_leader).kind == TopologyOutcome::stranded &&
                     outcome(Topology::leaderless).kind == TopologyOutcome::replicated
                 ? texts::three_fates
                 : texts::lost_for_good;
    case TopologyOutcome::overwritten:
      return texts::conflict_lost;
    case TopologyOutcome::merged:
      return texts::conflict_merged_news;
    case TopologyOutcome::resolved:
      return texts::conflict_kept;
    case TopologyOutcome::stranded:
      return texts::write_is_stranded;
    default:
      break;
  }
  if (protocol_.has_held_copies(topology_)) return texts::copies_wait;
  const Text title = title_of(topology_);
  if (protocol_.deposits(topology_).empty()) {
    return fill(texts::status_idle,
                {{"description", texts::descriptions[static_cast<std::size_t>(topology_)]},
                 {"topology", title}});
  }
  const Fact latency = find_fact(measured(topology_), "clientLatencyMs");
  if (latency.value)
    return fill(texts::one_answered, {{"topology", title}, {"time", value_text(latency)}});
  const bool went_to_w =
      topology_ == Topology::leaderless && protocol_.leaderless().targets().size() == rules_.w;
  return went_to_w && rules_.w < World::nodes ? texts::missed_quorum : texts::client_gets_no_answer;
}

}  // namespace microsims
