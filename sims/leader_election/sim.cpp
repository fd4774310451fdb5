// Leader Election: how does a cluster replace its leader without losing a committed write?

#include "leader_election/experiments.hpp"
#include "leader_election/narrator/narrator.hpp"
#include "leader_election/story/story.hpp"
#include "leader_election/texts.hpp"
#include "leader_election/view/view.hpp"

namespace microsims {
namespace {

namespace texts = leader_election_texts;
using namespace election_sim;

constexpr Question questions[] = {{.id = "failover",
                                   .words = texts::ask_failover,
                                   .answer = draw_with_model<draw_failover>,
                                   .chart_height = 220},
                                  {.id = "situations",
                                   .words = texts::ask_situations,
                                   .answer = draw_with_model<draw_flapping>,
                                   .chart_height = 180},
                                  {.id = "cuts",
                                   .words = texts::ask_cuts,
                                   .answer = draw_with_model<compare_partitions>,
                                   .is_listed = false},
                                  {.id = "failed-elections",
                                   .words = texts::ask_elections,
                                   .answer = draw_with_model<explain_failed_elections>,
                                   .is_listed = false},
                                  {.id = "price",
                                   .words = texts::ask_price,
                                   .answer = draw_with_model<draw_bully_cost>,
                                   .chart_height = 220,
                                   .is_listed = false},
                                  {.id = "promises",
                                   .words = texts::ask_promises,
                                   .answer = draw_with_model<explain_promises>,
                                   .is_listed = false}};

constexpr Named moments[] = {{"elected", texts::moment_elected},
                             {"deposed", texts::moment_deposed},
                             {"given-up", texts::moment_discarded}};

std::array<Text, 3> things_to_try() {
  return {leader_election_texts::try_1, leader_election_texts::try_2, leader_election_texts::try_3};
}

}  // namespace

extern const Sim leader_election;
const Sim leader_election = sim_of<LeaderElection, election_scene::SceneView>(
    {.id = "leader-election",
     .title = leader_election_texts::title,
     .texts = leader_election_texts::all_texts,
     .step = 0.5,
     .narrator = narrator,
     .only_first = "crash-leader,restart,reset",
     .questions = questions,
     .tasks = leader_election_story,
     .moments = moments,
     .default_seed = 1367,  // seed 1 splits the vote twice after a partition
     .has_board = true,
     .shows = show(election_scene::Layout::with_logs),
     .things_to_try = things_to_try,
     .things_to_try_need = "by-hand=false"});

}  // namespace microsims
