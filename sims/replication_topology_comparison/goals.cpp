// The figure's goals: the specified experiment, and two of the story's tasks.

#include "replication_topology_comparison/goals.hpp"

#include "replication_topology_comparison/narrator/panel_words.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::topology_sim {
namespace {

namespace texts = replication_topology_comparison_texts;
using tasks::Status;

Status compare_goal(const ReplicationTopologyComparison& model) {
  std::vector<std::string> missing;
  for (const Topology topology : all_topologies) {
    if (!model.has_acknowledged(topology)) missing.push_back(title_of(topology));
  }
  if (missing.empty()) return tasks::won(texts::goal_compared);
  if (missing.size() == all_topologies.size()) return {};
  return tasks::note(texts::goal_unwritten, {{"names", list_of(missing)}});
}

}  // namespace

const tasks::Goals& goals() {
  static const tasks::Goals all{.experiment = {.id = "goal-compare",
                                               .title = texts::goal_compare,
                                               .task = texts::goal_compare_aim,
                                               .judge =
                                                   [](const ReplicationTopologyComparison& model) {
                                                     return compare_goal(model);
                                                   },
                                               .first_move = "simulate-write"},
                                .tasks = {"crash", "ocean"}};
  return all;
}

}  // namespace microsims::topology_sim
