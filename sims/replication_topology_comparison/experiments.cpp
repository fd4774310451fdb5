#include "replication_topology_comparison/experiments.hpp"

#include "replication_topology_comparison/narrator/narrator.hpp"
#include "stage/model/words.hpp"

namespace microsims::topology_sim {

namespace texts = replication_topology_comparison_texts;

void explain_ratings(const Canvas& canvas, const Box&, const ReplicationTopologyComparison&) {
  auto& [lines, table] = canvas.answer();
  lines = {texts::scorecard_finding, texts::scorecard_links, texts::scorecard_failover};
  table = {{{""}}};
  for (const Topology topology : all_topologies) table[0].push_back({title_of(topology)});
  for (std::size_t row = 0; row < all_trials.size(); ++row) {
    const texts::Score& score = texts::scores[row];
    table.push_back({{score.label}});
    for (std::size_t i = 0; i < all_topologies.size(); ++i) {
      table.back().push_back(
          {fill(texts::score_said,
                {{"rating", score.ratings[i]}, {"reason", texts::rating_reasons[row][i]}})});
    }
  }
}

void explain_quorums(const Canvas& canvas, const Box&, const ReplicationTopologyComparison& model) {
  auto& [lines, table] = canvas.answer();
  lines = {explanation_of_quorums(model.rules())};
  table = {{{texts::write_quorum}, {texts::stale_if}}};
  for (std::size_t w = 1; w <= World::nodes; ++w) {
    const std::size_t missed = World::nodes - w;
    const std::string when =
        missed == 0 ? texts::stale_never : fill(texts::stale_if_at_most, {{"r", missed}});
    table.push_back({{std::to_string(w)}, {when}});
  }
}

}  // namespace microsims::topology_sim
