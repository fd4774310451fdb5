#include "split_brain_scenario/experiments.hpp"

#include "stage/draw/view.hpp"

namespace microsims::split_brain {

namespace {

Text acknowledged_writes(const PolicyResult& result) {
  const bool has_b = result.b == Fate::confirmed;
  if (result.a == Fate::confirmed) return has_b ? texts::answer_both : texts::answer_only_a;
  return has_b ? texts::answer_only_b : texts::answer_none;
}

}  // namespace

void compare_policies(const Canvas& canvas, const Box&, const SplitBrainScenario& model) {
  if (!model.settings().sides().splits()) {
    canvas.answer().lines = {texts::all_beside_node_1};
    return;
  }
  Table table{{{texts::column_policy},
               {texts::column_leaders},
               {texts::column_writes},
               {texts::column_lost},
               {texts::column_failover}}};
  std::vector<std::string> safe;
  for (std::size_t rule = 0; rule < model.comparison().size(); ++rule) {
    const PolicyResult& result = model.comparison()[rule];
    const Text policy = texts::promotions[rule].label;
    if (result.leaders == 1) safe.emplace_back(policy);
    // An election after the partition has healed is not a failover.
    const bool failed_over = result.elected_after != not_yet && result.b == Fate::confirmed;
    table.push_back({{policy},
                     {phrase({result.leaders}), result.leaders == 1 ? Tone::good : Tone::bad},
                     {acknowledged_writes(result)},
                     {phrase({result.lost}), result.lost == 0 ? Tone::good : Tone::bad},
                     {failed_over ? tenths_text(result.elected_after) : "–"}});
  }
  canvas.answer() = {
      {fill(texts::rules_finding, {{"rules", list_of(safe)}, {"count", safe.size()}}),
       about_sides(texts::network_split, model.settings().sides()), texts::table_bully,
       texts::table_timing},
      std::move(table)};
}

}  // namespace microsims::split_brain
