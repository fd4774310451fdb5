// The sim's declaration and its experiments.

#include <algorithm>
#include <utility>

#include "clocks/stamp_study.hpp"
#include "clocks_and_order/model.hpp"
#include "clocks_and_order/staging.hpp"
#include "clocks_and_order/text_lists.hpp"
#include "clocks_and_order/view.hpp"
#include "random/generator.hpp"
#include "replication/commit_wait.hpp"
#include "stage/diagrams/charts.hpp"
#include "stage/draw/view.hpp"
#include "stage/model/words.hpp"

namespace microsims {

namespace texts = clocks_and_order_texts;

namespace {

using distributed::replication::misordered, distributed::replication::misordered_by_law;
using distributed::simulation::seconds, distributed::simulation::to_milliseconds;

void list_known_writes(const Canvas& canvas, const Box&, const ClocksAndOrder& model) {
  Table table{{{texts::node}, {texts::column_seen}, {texts::column_stored}}};
  for (NodeId node = 0; node < ClocksAndOrder::nodes; ++node) {
    const auto kept = model.copies().values(node, model.stamp());
    table.push_back(
        {{model.editor(node)},
         {phrase({model.copies().known(node).size()})},
         {kept.empty() ? std::string{texts::no_headline} : model.quoted_headlines(kept)}});
  }
  canvas.answer() = {{texts::messages_finding}, std::move(table)};
}

Cell failure_rate(double share) {
  if (share == 0) return {texts::study_never, Tone::good};
  return {percent_text(share), Tone::bad};
}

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

void draw_wait_chart(const Canvas& canvas, const Box& box, const ClocksAndOrder&) {
  const auto error = [](double at) {
    return to_milliseconds(distributed::BoundedClock{}.uncertainty(seconds(at)));
  };
  const auto wait = [&](double at) { return 2 * error(at); };
  const std::vector<Series> series{
      {texts::wait_error, curve(0, 90, 180, error), canvas.theme().purple},
      {texts::wait_wait, curve(0, 90, 180, wait), canvas.theme().gold}};
  canvas.answer().lines = {texts::wait_words};
  draw_line_chart(canvas, box, {series, 90, 15, texts::wait_x, texts::wait_y});
}

constexpr Question questions[] = {
    {"stamps", texts::ask_stamps, "", draw_with_model<compare_clocks>},
    {"gap", texts::ask_gap, "skew", draw_with_model<draw_gap_chart>, 220},
    {.id = "messages",
     .words = texts::ask_messages,
     .controls = "tell,to,send",
     .answer = draw_with_model<list_known_writes>,
     .is_listed = false},
    {.id = "wait",
     .words = texts::ask_wait,
     .answer = draw_with_model<draw_wait_chart>,
     .chart_height = 220,
     .is_listed = false}};

constexpr Named moments[] = {{"written", texts::moment_write}, {"later-lost", texts::moment_lost}};

std::array<Text, 3> things_to_try() {
  return {clocks_and_order_texts::try_1, clocks_and_order_texts::try_2,
          clocks_and_order_texts::try_3};
}

}  // namespace

extern const Sim clocks_and_order;
const Sim clocks_and_order = sim_of<ClocksAndOrder, ClocksView>(
    {.id = "clocks-and-order",
     .title = clocks_and_order_texts::title,
     .texts = clocks_and_order_texts::all_texts,
     .step = 0.4,
     .first = "node,write,stamp,reset",
     .first_screen_override = "stamp,skew,reset",
     .settings = {.replay_moves = "stamp,skew"},
     .unlisted = "node,write,diagram",
     .questions = questions,
     .tasks = clocks_and_order_story,
     .moments = moments,
     .has_board = true,
     .shows = show(clocks_sim::Layout::tracks, clocks_sim::Part::cleo),
     .things_to_try = things_to_try});

}  // namespace microsims
