// The Split-Brain Scenario: what happens to a bank account when a partition leaves two leaders?

#include "split_brain_scenario/experiments.hpp"
#include "split_brain_scenario/goals.hpp"
#include "split_brain_scenario/narrator/narrator.hpp"
#include "split_brain_scenario/staging.hpp"
#include "split_brain_scenario/story.hpp"
#include "split_brain_scenario/view/view.hpp"

namespace microsims {
namespace {

using namespace split_brain;

constexpr Question questions[] = {
    {.id = "rules", .words = texts::ask_rules, .answer = draw_with_model<compare_policies>}};

constexpr Named moments[] = {{"elected", texts::moment_elected},
                             {"powered-off", texts::moment_fenced},
                             {"conflict", texts::moment_conflict},
                             {"write-lost", texts::moment_lost}};

}  // namespace

extern const Sim split_brain_scenario;
const Sim split_brain_scenario = sim_of<SplitBrainScenario, SceneView>(
    {.id = "split-brain-scenario",
     .title = texts::title,
     .texts = texts::all_texts,
     .step = 0.5,
     .narrator = narrator,
     .only_first = "partition,heal,reset",
     .questions = questions,
     .tasks = story,
     .moments = moments,
     .has_board = true,
     .shows = show(Layout::specified, Part::client_a, Part::client_b),
     .is_specified = true,
     .goals = goals});

}  // namespace microsims
