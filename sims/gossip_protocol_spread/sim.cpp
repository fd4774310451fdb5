// Gossip Protocol Spread: how many rounds does it take for every node to hear that one has crashed?

#include "gossip_protocol_spread/experiments.hpp"
#include "gossip_protocol_spread/goals.hpp"
#include "gossip_protocol_spread/narrator/narrator.hpp"
#include "gossip_protocol_spread/staging.hpp"
#include "gossip_protocol_spread/story.hpp"
#include "gossip_protocol_spread/view/view.hpp"

namespace microsims {
namespace {

using namespace gossip_sim;

constexpr Question questions[] = {{.id = "costs",
                                   .words = texts::ask_costs,
                                   .answer = draw_with_model<draw_styles>,
                                   .chart_height = 220},
                                  {.id = "scaling",
                                   .words = texts::ask_scaling,
                                   .answer = draw_with_model<draw_scaling>,
                                   .chart_height = 220},
                                  {.id = "phi-normal",
                                   .words = texts::ask_normal,
                                   .answer = draw_with_model<draw_normal_phi>,
                                   .chart_height = 220},
                                  {.id = "rounds",
                                   .words = texts::ask_rounds,
                                   .answer = draw_with_model<draw_distribution>,
                                   .chart_height = 220},
                                  {.id = "phi-exponential",
                                   .words = texts::ask_exponential,
                                   .answer = draw_with_model<draw_exponential_phi>,
                                   .chart_height = 220}};

constexpr Named moments[] = {{"noticed", texts::moment_noticed},
                             {"all", texts::moment_converged},
                             {"broadcast-sent", texts::moment_broadcast}};

}  // namespace

extern const Sim gossip_protocol_spread;
const Sim gossip_protocol_spread = sim_of<GossipProtocolSpread, GossipProtocolSpreadView>(
    {.id = "gossip-protocol-spread",
     .title = texts::title,
     .texts = texts::all_texts,
     .step = 0.25,
     .narrator = narrator,
     .only_first = "start,fanout,reset",
     .only_first_in_scene = "down-node",
     .has_messages_tab = false,
     .questions = questions,
     .tasks = story,
     .moments = moments,
     // With seed 1, fanouts of 1 and 2 both happen to converge in round 5.
     .default_seed = 183,
     .has_board = true,
     .shows = show(Layout::simulation, Part::details),
     .is_specified = true,
     .goals = goals});

}  // namespace microsims
