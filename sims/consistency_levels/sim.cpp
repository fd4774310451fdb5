#include "consistency_levels/experiments/experiments.hpp"
#include "consistency_levels/narrator/narrator.hpp"
#include "consistency_levels/staging.hpp"
#include "consistency_levels/story.hpp"
#include "consistency_levels/texts.hpp"
#include "consistency_levels/view/view.hpp"

namespace microsims {
namespace {

namespace t = consistency_levels_texts;
namespace figures = consistency_experiments;

constexpr Question questions[] = {{.id = "cost",
                                   .words = t::ask_cost,
                                   .answer = draw_with_model<figures::draw_cost>,
                                   .chart_height = 216},
                                  {.id = "ladder",
                                   .words = t::ask_ladder,
                                   .answer = draw_with_model<figures::explain_guarantees>},
                                  {.id = "history",
                                   .words = t::ask_history,
                                   .answer = draw_with_model<figures::draw_draft>,
                                   .chart_height = 220,
                                   .is_listed = false},
                                  {.id = "baseball",
                                   .words = t::ask_baseball,
                                   .answer = draw_with_model<figures::draw_baseball>,
                                   .chart_height = 220},
                                  {.id = "needs",
                                   .words = t::ask_needs,
                                   .answer = draw_with_model<figures::explain_needs>,
                                   .is_listed = false}};

constexpr Named moments[] = {{"level-broken", t::moment_violation},
                             {"began-anew", t::moment_new_level}};

std::array<Text, 3> things_to_try() {
  return {consistency_levels_texts::try_1, consistency_levels_texts::try_2,
          consistency_levels_texts::try_3};
}

}  // namespace

extern const Sim consistency_levels;
const Sim consistency_levels =
    sim_of<ConsistencyLevels, ConsistencyLevelsView>({.id = "consistency-levels",
                                                      .title = consistency_levels_texts::title,
                                                      .texts = t::all_texts,
                                                      .step = 0.5,
                                                      .narrator = levels_sim::narrator,
                                                      .only_first = "write,node,read",
                                                      .questions = questions,
                                                      .tasks = consistency_levels_story,
                                                      .moments = moments,
                                                      .has_board = true,
                                                      .shows = levels_scene::all_guarantees,
                                                      .things_to_try = things_to_try});

}  // namespace microsims
