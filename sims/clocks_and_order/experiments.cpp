#include "clocks_and_order/experiments.hpp"

#include <algorithm>
#include <utility>

#include "clocks/stamp_study.hpp"
#include "clocks_and_order/text_lists.hpp"
#include "random/generator.hpp"
#include "replication/commit_wait.hpp"
#include "stage/diagrams/charts.hpp"
#include "stage/model/words.hpp"

namespace microsims::clocks_sim {

namespace texts = clocks_and_order_texts;

namespace {

using distributed::replication::misordered, distributed::replication::misordered_by_law;

Cell failure_rate(double share) {
  if (share == 0) return {texts::study_never, Tone::good};
  return {percent_text(share), Tone::bad};
}

}  // namespace

void compare_clocks(const Canvas& canvas, const Box&, const ClocksAndOrder&) {
  Table table{{{texts::stamp}, {texts::study_column_reversed}, {texts::study_column_lost}}};
  const Text* name = texts::clock_names;
  for (const distributed::StampStudy& study : ClocksAndOrder::studies()) {
    table.push_back({{*name++}, failure_rate(study.reversed), failure_rate(study.lost)});
  }
  canvas.answer() = {{texts::study_finding,
                      fill(texts::study_words, {{"time", ms_text(ClocksAndOrder::study_skew)}})},
                     std::move(table)};
}

void draw_gap_chart(const Canvas& canvas, const Box& box, const ClocksAndOrder& model) {
  const int skew = model.skew();
  distributed::Generator rng{1};
  const auto analytic = [&](double gap) {
    return skew == 0 ? 0 : 100 * misordered_by_law(skew / 2.0, gap);
  };
  const auto run = [&](double gap) {
    return skew == 0 ? 0 : 100 * misordered(skew / 2.0, gap, 2000, rng);
  };
  const auto longest = static_cast<float>(std::max(skew, 10)) * 1.2f;
  const auto series =
      expected_and_measured(canvas.theme(), texts::by_law, curve(0, longest, 60, analytic),
                            texts::simulated, curve(0, longest, 12, run));
  canvas.answer().lines = {skew == 0 ? std::string{texts::gap_no_skew}
                                     : fill(texts::gap_words, {{"time", ms_text(skew)}})};
  draw_line_chart(canvas, box, {series, longest, 50, texts::gap_x, texts::gap_y});
}

}  // namespace microsims::clocks_sim
