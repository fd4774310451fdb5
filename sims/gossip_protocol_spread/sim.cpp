#include "gossip_protocol_spread/staging.hpp"
#include "gossip_protocol_spread/story.hpp"
#include "gossip_protocol_spread/view.hpp"
#include "gossip_protocol_spread/view_experiments.hpp"

namespace microsims {
namespace {

namespace texts = gossip_protocol_spread_texts;
namespace figures = gossip_figures;

constexpr Question questions[] = {
    {"costs", texts::ask_costs, "compare-styles", draw_with_model<figures::draw_styles>, 220},
    {"scaling", texts::ask_scaling, "", draw_with_model<figures::draw_scaling>, 220},
    {"phi-normal", texts::ask_normal, "threshold", draw_with_model<figures::draw_normal_phi>, 220},
    {"rounds", texts::ask_rounds, "run-many", draw_with_model<figures::draw_distribution>, 220,
     false},
    {"phi-exponential", texts::ask_exponential, "", draw_with_model<figures::draw_exponential_phi>,
     220, false},
    {"rumors", texts::ask_rumors, "", draw_with_model<figures::draw_rumors>, 220, false},
    {"anti-entropy", texts::ask_repair, "", draw_with_model<figures::draw_repair>, 220, false}};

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
     .first = "start,fanout,reset,down-node,trace",
     .first_screen_override = "fanout,start,next-round,reset",
     .moved_from_experiments = "exchange,nodes,loss",
     .settings = {.apply_from_now_on = "fanout,auto,loss", .reset_scene = "exchange,nodes,rumor"},
     .unlisted = "diagram",
     .questions = questions,
     .tasks = gossip_protocol_spread_story,
     .moments = moments,
     .defaults = "next-round-pauses=true&start-restarts=true",
     // With seed 1, fanouts of 1 and 2 both happen to converge in round 5.
     .default_seed = 183,
     .has_board = true,
     .shows = show(gossip_scene::Layout::simulation, gossip_scene::Part::details),
     .is_specified = true});

}  // namespace microsims
