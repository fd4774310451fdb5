// The figure's goals: write to each topology, and then make Single-Leader lose a write, and keep one.

#include "replication_topology_comparison/goals.hpp"

#include "replication_topology_comparison/narrator/panel_words.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::topology_sim {
namespace {

namespace texts = replication_topology_comparison_texts;
using tasks::Attempt;
using tasks::Status;

Status compare_goal(const Attempt&, const ReplicationTopologyComparison& model) {
  std::vector<std::string> missing;
  for (const Topology topology : all_topologies) {
    if (!model.has_acknowledged(topology)) missing.push_back(title_of(topology));
  }
  if (missing.empty()) return tasks::won(texts::goal_compared);
  if (missing.size() == all_topologies.size()) return {};
  return tasks::note(texts::goal_unwritten, {{"names", list_of(missing)}});
}

Status lose_goal(const Attempt&, const ReplicationTopologyComparison& model) {
  if (model.drill() == Drill::none) return tasks::note(texts::goal_elsewhere);
  const Clusters& clusters = model.clusters();
  const std::size_t copies = clusters.copies_needed(Topology::single_leader);
  if (model.drill() == Drill::lost)
    return tasks::won(copies == 1 ? texts::goal_lost_alone : texts::goal_lost_with_copy);
  if (copies >= Clusters::majority) return tasks::note(texts::goal_cannot_lose);
  if (!clusters.has_had_crash() || clusters.is_failover_pending()) return {};
  return tasks::miss(clusters.has_live_leader(Topology::single_leader) ? texts::goal_leader_has_it
                                                                       : texts::goal_still_on_disk);
}

Status survive_goal(const Attempt&, const ReplicationTopologyComparison& model) {
  if (model.drill() == Drill::none) return tasks::note(texts::goal_elsewhere);
  if (model.drill() == Drill::lost)
    return tasks::lost(texts::goal_too_few_copies, {{"mode", replication_label(model.rules())}});
  if (model.drill() == Drill::held) {
    const bool are_others_up = model.is_up(2) && model.is_up(3) && model.is_up(4);
    return are_others_up ? Status{} : tasks::miss(texts::goal_too_many_crashes);
  }
  const TrialResult result = model.results().front();
  if (result.ending == TrialResult::pending) return {};
  // Restarting nodes 1 and 2 would unblock it, but that isn't surviving without them.
  if (model.rules().replication == Replication::synchronous)
    return tasks::lost(texts::goal_blocked);
  if (result.is_blocked()) return tasks::miss(texts::goal_too_many_crashes);
  const Time round_trip = 2 * model.clusters().world().from_client(0);
  return tasks::won(texts::goal_survived, {{"time", duration_text(result.latency)},
                                           {"least", duration_text(round_trip)}});
}

}  // namespace

const tasks::Goals& goals() {
  using tasks::goal;
  static const tasks::Goals all{
      {{.task = texts::goal_compare_aim,
        .judge = goal<compare_goal>,
        .first_move =
            [](const ReplicationTopologyComparison&) { return std::string{"simulate-write"}; }},
       {.task = texts::goal_lose_aim, .judge = goal<lose_goal>},
       {.task = texts::goal_survive_aim, .judge = goal<survive_goal>, .action = "crash-two"}}};
  return all;
}

}  // namespace microsims::topology_sim
