#include "replication_topology_comparison/narrator/summary.hpp"

#include "replication_topology_comparison/narrator/trial_words.hpp"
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
  TopologyOutcome outcome = model.outcome(topology);
  if (model.trial()) {
    const ResultWords words = result_words(model, topology);
    outcome.headline = words.headline.in_full;
    outcome.detail = words.reason.in_full;
  }
  std::string text;
  const auto add = [&](Text sentence) {
    text = joined(text, fill(sentence, {{"topology", title_of(topology)},
                                        {"w", model.rules().w},
                                        {"numbers", list_of_numbers(leaders)},
                                        {"count", leaders.size()},
                                        {"headline", outcome.headline},
                                        {"detail", outcome.detail}}));
  };
  const Text leadership = leaders.empty() ? texts::nobody_leads : texts::who_leads;
  add(topology == Topology::leaderless ? texts::all_equal : leadership);
  if (!outcome.headline.empty() && !outcome.detail.empty()) add(texts::told_outcome);
  const auto figures = database.figures();
  if (figures && !figures->latency_ms) add(texts::told_no_answer_yet);
  return text;
}

SummaryTable scorecard_table(const ReplicationTopologyComparison& model) {
  SummaryTable table{texts::table_caption, {texts::table_criterion}};
  for (const Topology topology : all_topologies) table.headings.push_back(title_of(topology));
  for (const TrialKind kind : all_trials) {
    const texts::Score& score = texts::scores[static_cast<std::size_t>(kind)];
    auto& row = table.rows.emplace_back();
    row.push_back(score.label);
    for (std::size_t i = 0; i < all_topologies.size(); ++i) {
      const TrialResult result = model.results(kind).value_or(TrialResults{})[i];
      const std::string measured = cell_text(kind, result).in_full;
      row.push_back(model.is_in_drill(kind) ? measured : std::string{score.ratings[i]});
      if (measured.empty() || model.is_in_drill(kind)) continue;
      row.back() = fill(result.contradicts_rating ? texts::table_differs : texts::table_agrees,
                        {{"rating", score.ratings[i]}, {"result", measured}});
    }
  }
  return table;
}

}  // namespace

std::string crashes_in_words(const ReplicationTopologyComparison& model) {
  std::string text;
  for (const NodeId node : World::all) {
    if (!model.is_up(node)) text = joined(text, fill(texts::is_down, {{"node", node_name(node)}}));
  }
  return text;
}

SceneSummary scene_summary(const ReplicationTopologyComparison& model) {
  SceneSummary summary{.table = scorecard_table(model)};
  if (model.trial() && !model.trial()->is_drill())
    summary.items.push_back(texts::trial_tasks[static_cast<int>(model.trial()->kind)]);
  const std::string crashes = crashes_in_words(model);
  if (!crashes.empty()) summary.items.push_back(crashes);
  for (const Topology topology : all_topologies)
    summary.items.push_back(panel_summary(model, topology));
  summary.items.push_back(fill(texts::panels, {{"topology", title_of(model.topology())}}));
  return summary;
}

}  // namespace microsims::topology_sim
