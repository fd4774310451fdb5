#include "split_brain_scenario/experiments.hpp"

#include "split_brain_scenario/narrator/summary.hpp"

namespace microsims::split_brain {

namespace {

std::string acknowledged_writes(const PolicyResult& result) {
  const bool has_a = result.a == Fate::confirmed;
  const bool has_b = result.b == Fate::confirmed;
  if (has_a == has_b) return has_a ? texts::answer_both : texts::answer_none;
  return fill(texts::answer_only, {{"client", has_a ? texts::ann : texts::ben}});
}

}  // namespace

void compare_policies(const Canvas& canvas, const Box&, const SplitBrainScenario& model) {
  canvas.answer().lines = {finding_of(model)};
  if (!model.settings().sides().splits()) return;
  Table table{{{texts::column_policy},
               {texts::column_leaders},
               {texts::column_writes},
               {texts::column_lost},
               {texts::column_failover}}};
  for (std::size_t rule = 0; rule < policy_count; ++rule) {
    const PolicyResult& result = model.comparison()[rule];
    // An election after the partition has healed is not a failover.
    const bool failed_over = result.elected_after != not_yet && result.b == Fate::confirmed;
    table.push_back({{texts::promotions[rule].label},
                     {phrase({result.leaders}), result.leaders == 1 ? Tone::good : Tone::bad},
                     {acknowledged_writes(result)},
                     {phrase({result.lost}), result.lost == 0 ? Tone::good : Tone::bad},
                     {failed_over ? tenths_text(result.elected_after) : "–"}});
  }
  canvas.answer() = {
      {finding_of(model), about_sides(texts::network_split, model.settings().sides()),
       texts::table_bully, texts::table_timing},
      std::move(table)};
}

}  // namespace microsims::split_brain
