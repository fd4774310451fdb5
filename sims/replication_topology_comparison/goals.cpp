// The figure's goals: compare the topologies, lose an acknowledged write, and then keep one.

#include "replication_topology_comparison/goals.hpp"

#include "replication_topology_comparison/narrator/trial_words.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::topology_sim {
namespace {

namespace texts = replication_topology_comparison_texts;
using tasks::Attempt;
using tasks::Status;

// The tests send writes through every topology, so they are enough.
Status compare_goal(const Attempt&, const ReplicationTopologyComparison& model) {
  std::size_t untested = 0;
  for (const TrialKind row : all_trials) untested += !model.has_tested(row);
  if (untested == 0) return tasks::won(texts::goal_compared);
  std::vector<std::string> unwritten;
  for (const Topology topology : all_topologies) {
    if (model.clusters().deposits(topology).empty()) unwritten.push_back(title_of(topology));
  }
  if (untested < all_trials.size() || unwritten.empty())
    return tasks::note(texts::goal_untested, {{"count", untested}});
  if (unwritten.size() == all_topologies.size()) return {};
  return tasks::note(texts::goal_unwritten, {{"names", list_of(unwritten)}});
}

const TrialResult& single_leader_result(const ReplicationTopologyComparison& model) {
  return model.results(TrialKind::latency)->front();
}

Status lose_goal(const Attempt&, const ReplicationTopologyComparison& model) {
  if (model.drill() == Drill::none) return tasks::note(texts::goal_elsewhere);
  const Clusters& clusters = model.clusters();
  const std::size_t copies = clusters.copies_needed(Topology::single_leader);
  if (single_leader_result(model).ending == TrialResult::lost)
    return tasks::won(copies == 1 ? texts::goal_lost_alone : texts::goal_lost_with_copy);
  if (model.drill() == Drill::over) return tasks::lost(texts::goal_copies_went_out);
  if (copies >= Clusters::majority) return tasks::miss(texts::goal_cannot_lose);
  if (!clusters.has_had_crash() || clusters.is_failover_pending()) return {};
  return tasks::miss(clusters.has_live_leader(Topology::single_leader) ? texts::goal_leader_has_it
                                                                       : texts::goal_still_on_disk);
}

Status survive_goal(const Attempt&, const ReplicationTopologyComparison& model) {
  if (model.drill() == Drill::none || model.drill() == Drill::over)
    return tasks::note(texts::goal_elsewhere);
  const TrialResult& result = single_leader_result(model);
  if (result.ending == TrialResult::lost)
    return tasks::miss(texts::goal_too_few_copies, {{"mode", replication_label(model.rules())}});
  if (model.drill() == Drill::held)
    return model.clusters().has_had_crash() ? tasks::note(texts::goal_too_many_crashes) : Status{};
  if (result.ending == TrialResult::pending) return tasks::note(texts::goal_next_write);
  if (result.ending == TrialResult::no_leader) return tasks::lost(texts::goal_too_many_crashes);
  if (result.is_blocked()) return tasks::miss(texts::goal_blocked);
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
