#include "consistency_levels/staging.hpp"
#include "consistency_levels/texts.hpp"
#include "consistency_levels/view.hpp"
#include "consistency_levels/view_experiments.hpp"

namespace microsims {
namespace {

namespace t = consistency_levels_texts;
namespace figures = consistency_experiments;

constexpr Question questions[] = {
    {"cost", t::ask_cost, "", draw_with_model<figures::draw_cost>, 216},
    {"ladder", t::ask_ladder, "", draw_with_model<figures::explain_guarantees>},
    {"history", t::ask_history, "is,is-not,take-history,operation,begins,reads",
     draw_with_model<figures::draw_draft>, 220, false},
    {"baseball", t::ask_baseball, "", draw_with_model<figures::draw_baseball>, 220},
    {"needs", t::ask_needs, "", draw_with_model<figures::explain_needs>, 0, false}};

constexpr Named moments[] = {{"level-broken", t::moment_violation},
                             {"began-anew", t::moment_new_level}};

std::array<Text, 3> things_to_try() {
  return {consistency_levels_texts::try_1, consistency_levels_texts::try_2,
          consistency_levels_texts::try_3};
}

}  // namespace

extern const Sim consistency_levels;
const Sim consistency_levels = sim_of<ConsistencyLevels, ConsistencyLevelsView>(
    {.id = "consistency-levels",
     .title = consistency_levels_texts::title,
     .texts = t::all_texts,
     .step = 0.5,
     .first = "write,node,read",
     .first_screen_override = "level,reset",
     .moved_from_experiments = "lag,second-register,cut",
     .settings = {.replay_moves = "level"},
     .unlisted = "node,write,read,lag,second-register,cut,hold",
     .questions = questions,
     .tasks = consistency_levels_story,
     .moments = moments,
     .has_board = true,
     .shows = levels_scene::all_guarantees,
     .things_to_try = things_to_try});

}  // namespace microsims
