// CAP and PACELC: what does a replicated bank account give up during a partition, and without one?

#include "cap_theorem/experiments.hpp"
#include "cap_theorem/narrator.hpp"
#include "cap_theorem/staging.hpp"
#include "cap_theorem/story.hpp"
#include "cap_theorem/texts.hpp"
#include "cap_theorem/view.hpp"

namespace microsims {
namespace {

namespace t = cap_theorem_texts;
using cap_scene::Layout, cap_scene::Part;

constexpr Question questions[] = {{.id = "else",
                                   .words = t::ask_else,
                                   .answer = draw_with_model<cap_experiments::draw_trade_off>,
                                   .chart_height = 180},
                                  {.id = "cuts",
                                   .words = t::ask_cuts,
                                   .answer = draw_with_model<cap_experiments::explain_partitions>},
                                  {.id = "systems",
                                   .words = t::ask_systems,
                                   .answer = draw_with_model<cap_experiments::explain_systems>},
                                  {.id = "commit-wait",
                                   .words = t::ask_commit_wait,
                                   .answer = draw_with_model<cap_experiments::draw_commit_wait>,
                                   .chart_height = 220}};

constexpr Named moments[] = {{"refused", t::moment_error},
                             {"waits", t::moment_waiting},
                             {"old-value", t::moment_stale},
                             {"overwritten", t::moment_lost},
                             {"kept-both", t::moment_merged}};

std::array<Text, 3> things_to_try() {
  return {cap_theorem_texts::try_1, cap_theorem_texts::try_2, cap_theorem_texts::try_3};
}

}  // namespace

extern const Sim cap_theorem;
const Sim cap_theorem =
    sim_of<CapTheorem, cap_scene::BankView>({.id = "cap-theorem",
                                             .title = cap_theorem_texts::title,
                                             .texts = cap_theorem_texts::all_texts,
                                             .step = 0.5,
                                             .narrator = cap_sim::narrator,
                                             .only_first = "cut,heal",
                                             .only_first_in_scene = "write-a,read-b",
                                             .questions = questions,
                                             .tasks = cap_theorem_story,
                                             .moments = moments,
                                             .has_board = true,
                                             .shows = show(Layout::bank, Part::latency),
                                             .things_to_try = things_to_try});

}  // namespace microsims
