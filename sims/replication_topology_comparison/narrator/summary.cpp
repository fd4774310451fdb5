#include "replication_topology_comparison/narrator/summary.hpp"

#include "replication_topology_comparison/narrator/panel_words.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::topology_sim {
namespace {

namespace texts = replication_topology_comparison_texts;

// Who leads, and what has become of the last write or the trial.
std::string panel_summary(const ReplicationTopologyComparison& model, Topology topology) {
  const Clusters::Database& database = model.clusters().of(topology);
  std::vector<int> leaders;
  for (const NodeId node : World::all) {
    if (database.role(node) == distributed::replication::Role::leader && model.is_up(node))
      leaders.push_back(static_cast<int>(node) + 1);
  }
  const PanelWords words = panel_words(model, topology);
  std::string text;
  const auto add = [&](Text sentence) {
    text = joined(text, fill(sentence, {{"topology", title_of(topology)},
                                        {"w", model.rules().w},
                                        {"numbers", list_of_numbers(leaders)},
                                        {"count", leaders.size()},
                                        {"headline", words.headline.in_full},
                                        {"detail", words.reason}}));
  };
  const Text leadership = leaders.empty() ? texts::nobody_leads : texts::who_leads;
  add(topology == Topology::leaderless ? texts::all_equal : leadership);
  if (!words.headline.in_full.empty())
    add(words.reason.empty() ? texts::told_headline : texts::told_outcome);
  const auto figures = database.figures();
  if (figures && !figures->latency_ms) add(texts::told_no_answer_yet);
  return text;
}

SummaryTable scorecard_table() {
  SummaryTable table{texts::table_caption, {texts::table_criterion}};
  for (const Topology topology : all_topologies) table.headings.push_back(title_of(topology));
  for (const auto& [id, label, ratings] : texts::scores)
    table.rows.push_back({label, ratings[0], ratings[1], ratings[2]});
  return table;
}

}  // namespace

std::string trial_question(const ReplicationTopologyComparison& model) {
  return fill(texts::trial_tasks[static_cast<int>(*model.trial())],
              {{"ann", texts::ann},
               {"ben", texts::ben},
               {"first", dollars_text(model.rules().amounts[0])},
               {"second", dollars_text(model.rules().amounts[1])}});
}

std::string crashes_in_words(const ReplicationTopologyComparison& model) {
  std::string text;
  for (const NodeId node : World::all) {
    if (!model.is_up(node)) text = joined(text, fill(texts::is_down, {{"node", node_name(node)}}));
  }
  return text;
}

SceneSummary scene_summary(const ReplicationTopologyComparison& model) {
  SceneSummary summary{.table = scorecard_table()};
  if (model.trial()) summary.items.push_back(trial_question(model));
  const std::string crashes = crashes_in_words(model);
  if (!crashes.empty()) summary.items.push_back(crashes);
  for (const Topology topology : all_topologies)
    summary.items.push_back(panel_summary(model, topology));
  summary.items.push_back(fill(texts::panels, {{"topology", title_of(model.topology())}}));
  return summary;
}

}  // namespace microsims::topology_sim
