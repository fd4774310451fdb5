// Declares the Split-Brain Scenario: its view, its experiments and its timeline moments.

#include "split_brain_scenario/staging.hpp"
#include "split_brain_scenario/story.hpp"
#include "split_brain_scenario/view.hpp"
#include "stage/draw/view.hpp"

namespace microsims {

namespace texts = split_brain_scenario_texts;

namespace {

Text acknowledged_writes(const Outcome& outcome) {
  const bool a = outcome.a == Fate::confirmed, b = outcome.b == Fate::confirmed;
  return a && b ? texts::answer_both
         : a    ? texts::answer_only_a
         : b    ? texts::answer_only_b
                : texts::answer_none;
}

void compare_policies(const Canvas& canvas, const Box&, const SplitBrainScenario& model) {
  if (!model.setup().splits()) {
    canvas.answer().lines = {texts::all_together};
    return;
  }
  Table table{{{texts::column_policy},
               {texts::column_leaders},
               {texts::column_writes},
               {texts::column_lost},
               {texts::column_failover}}};
  std::vector<std::string> safe;
  for (std::size_t rule = 0; rule < model.comparison().size(); ++rule) {
    const Outcome& outcome = model.comparison()[rule];
    const Text policy = texts::promotions[rule].label;
    if (outcome.leaders == 1) safe.emplace_back(policy);
    // An election after the partition has healed is not a failover.
    const bool failed_over = outcome.elected_after != not_yet && outcome.b == Fate::confirmed;
    table.push_back({{policy},
                     {phrase({outcome.leaders}), outcome.leaders == 1 ? Tone::good : Tone::bad},
                     {acknowledged_writes(outcome)},
                     {phrase({outcome.lost}), outcome.lost == 0 ? Tone::good : Tone::bad},
                     {failed_over ? tenths_text(outcome.elected_after) : "–"}});
  }
  canvas.answer() = {
      {fill(texts::rules_finding, {{"rules", list_of(safe)}, {"count", safe.size()}}),
       fill(texts::network_split, {{"here", names_of(model.setup().side(true))},
                                   {"there", names_of(model.setup().side(false))}}),
       texts::table_bully, texts::table_timing},
      std::move(table)};
}

void list_guarantees(const Canvas& canvas, const Box&, const SplitBrainScenario&) {
  Table table{{{texts::column_policy}, {texts::column_guarantee}}};
  for (std::size_t rule = 0; rule < std::size(texts::rules); ++rule) {
    table.push_back({{texts::promotions[rule].label}, {texts::rules[rule]}});
  }
  canvas.answer() = {{texts::promises_finding}, std::move(table)};
}

constexpr Question questions[] = {
    {"rules", texts::ask_rules, "compare-rules,nodes", draw_with_model<compare_policies>},
    {"promises", texts::ask_promises, "", draw_with_model<list_guarantees>, 0, false}};

constexpr Named moments[] = {{"elected", texts::moment_elected},
                             {"powered-off", texts::moment_fenced},
                             {"conflict", texts::moment_conflict},
                             {"write-lost", texts::moment_lost}};

}  // namespace

extern const Sim split_brain_scenario;
const Sim split_brain_scenario = sim_of<SplitBrainScenario, split_brain::SceneView>(
    {.id = "split-brain-scenario",
     .title = texts::title,
     .texts = texts::all_texts,
     .step = 0.5,
     .first = "partition,heal,reset",
     .first_screen_override =
         "partition,heal,resolve-lww,resolve-manual,manual-balance,promotion,reset",
     .settings = {.reset_scene = "promotion,nodes,by-hand"},
     .unlisted = "compare-rules",
     .questions = questions,
     .tasks = split_brain_scenario_story,
     .moments = moments,
     .defaults = "retry-writes=true&replay-cuts=true",
     .has_board = true,
     .shows = show(split_brain::Layout::specified, split_brain::Part::client_a,
                   split_brain::Part::client_b),
     .is_specified = true});

}  // namespace microsims
