#include "consistent_hash_ring/staging.hpp"
#include "consistent_hash_ring/story.hpp"
#include "consistent_hash_ring/texts.hpp"
#include "consistent_hash_ring/view.hpp"
#include "consistent_hash_ring/view_experiments.hpp"

namespace microsims {

namespace texts = consistent_hash_ring_texts;

namespace {

constexpr Question questions[] = {
    {"methods", texts::ask_methods, "", draw_with_model<ring_experiments::draw_methods>, 160},
    {"evenness", texts::ask_evenness, "", draw_with_model<ring_experiments::draw_evenness>, 220},
    {"limit", texts::ask_limit, "bound", draw_with_model<ring_experiments::draw_limit>, 200, false},
    {"copies", texts::ask_copies, "", draw_with_model<ring_experiments::list_replicas>, 0, false}};

constexpr Named moments[] = {{"moved", texts::moment_moved}};

}  // namespace

extern const Sim consistent_hash_ring;
const Sim consistent_hash_ring = sim_of<ConsistentHashRing, ConsistentHashRingView>({
    .id = "consistent-hash-ring",
    .title = texts::title,
    .texts = texts::all_texts,
    .step = 0.5,
    .first = "add-node,reset,remove-node-1,remove-node-2,remove-node-3,remove-node-4,remove-node-5,"
             "remove-node-6,remove-node-7,remove-node-8",
    .first_screen_override = "add-node,remove-node,vnodes",
    .moved_from_experiments = "replicas,histogram",
    .settings = {.apply_from_now_on = "vnodes,replicas,bound", .change_view = "histogram"},
    .questions = questions,
    .tasks = consistent_hash_ring_story,
    .moments = moments,
    .has_board = true,
    .shows = show(ring_scene::Layout::specified),
    .is_specified = true,
});

}  // namespace microsims
