// The Consistent Hash Ring: which keys move when a node joins or leaves, and how virtual nodes even out the load.

#include "consistent_hash_ring/experiments.hpp"
#include "consistent_hash_ring/goals.hpp"
#include "consistent_hash_ring/narrator/narrator.hpp"
#include "consistent_hash_ring/staging.hpp"
#include "consistent_hash_ring/story.hpp"
#include "consistent_hash_ring/view/view.hpp"

namespace microsims {

namespace {

using namespace ring_sim;

constexpr Question questions[] = {{.id = "methods",
                                   .words = texts::ask_methods,
                                   .answer = draw_with_model<draw_methods>,
                                   .chart_height = 160},
                                  {.id = "evenness",
                                   .words = texts::ask_evenness,
                                   .answer = draw_with_model<draw_evenness>,
                                   .chart_height = 220}};

constexpr Named moments[] = {{"moved", texts::moment_moved}};

}  // namespace

extern const Sim consistent_hash_ring;
const Sim consistent_hash_ring = sim_of<ConsistentHashRing, ConsistentHashRingView>({
    .id = "consistent-hash-ring",
    .title = texts::title,
    .texts = texts::all_texts,
    .step = 0.5,
    .narrator = narrator,
    .only_first = "add-node,reset",
    .only_first_in_scene = "remove-node-1,remove-node-2,remove-node-3,remove-node-4,"
                           "remove-node-5,remove-node-6,remove-node-7,remove-node-8",
    .questions = questions,
    .tasks = story,
    .moments = moments,
    .default_seed = 30689,  // with seed 1, every join and removal moves two keys
    .has_board = true,
    .shows = show(Layout::specified),
    .is_specified = true,
    .goals = goals,
});

}  // namespace microsims
