// Replication Topology Comparison: the same requests in a single-leader, a multi-leader and a leaderless
// database from core. model/model.hpp shows how the parts fit together.

#include "replication_topology_comparison/experiments.hpp"
#include "replication_topology_comparison/goals.hpp"
#include "replication_topology_comparison/narrator/narrator.hpp"
#include "replication_topology_comparison/story.hpp"
#include "replication_topology_comparison/view/staging.hpp"
#include "replication_topology_comparison/view/view.hpp"

namespace microsims {
namespace {

namespace texts = replication_topology_comparison_texts;
using namespace topology_sim;

constexpr Question questions[] = {
    {.id = "scorecard", .words = texts::ask_scorecard, .answer = draw_with_model<explain_ratings>},
    {.id = "quorum", .words = texts::ask_quorum, .answer = draw_with_model<explain_quorums>}};

constexpr Named moments[] = {{"elected", texts::moment_failover},
                             {"conflict", texts::moment_conflict},
                             {"lost", texts::moment_lost},
                             {"settled", texts::moment_resolved}};

class ComparisonView : public ViewOf<ReplicationTopologyComparison> {
  void draw(Canvas& canvas, const Box& area, const ReplicationTopologyComparison& model) override {
    using topology_scene::Layout;
    cast::Board board{canvas, area, model};
    if (board.has_layout(Layout::bank)) return topology_scene::draw_bank(board, model);
    if (board.has_layout(Layout::race)) return topology_scene::draw_race(board, model);
    topology_scene::draw_comparison(board, model);
  }
};

}  // namespace

extern const Sim replication_topology_comparison;
const Sim replication_topology_comparison = sim_of<ReplicationTopologyComparison, ComparisonView>(
    {.id = "replication-topology-comparison",
     .title = texts::title,
     .texts = texts::all_texts,
     .step = 0.15,
     .narrator = narrator,
     .only_first = "topology,simulate-write,reset",
     .has_controls_on_top = true,
     .questions = questions,
     .tasks = replication_topology_comparison_story,
     .moments = moments,
     .has_board = true,
     .shows = show(topology_scene::Layout::compared),
     .is_specified = true,
     .goals = goals});

}  // namespace microsims
