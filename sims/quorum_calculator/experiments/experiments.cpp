#include "quorum_calculator/experiments/experiments.hpp"

#include <algorithm>

#include "quorum/availability.hpp"
#include "quorum/staleness.hpp"
#include "quorum_calculator/narrator/narrator.hpp"
#include "stage/diagrams/charts.hpp"
#include "stage/diagrams/colors.hpp"

namespace microsims::quorum_sim {

void draw_staleness(const Canvas& canvas, const Box& box, const QuorumCalculator& model) {
  const auto& [n, w, r] = model.quorum();
  const Theme& theme = canvas.theme();
  std::vector<Bar> bars;
  for (int size = 1; size <= n; ++size) {
    bars.push_back({number_text(size), 100 * distributed::stale_read_probability({n, w, size}),
                    size == r ? theme.red : mixed(theme.red, theme.plain, 0.6f), size == r});
  }
  const std::string share = value_text(find_metric(model.metrics(), "staleReadProbability"));
  canvas.answer().lines = {
      fill(model.quorum().consistent() ? texts::none_misses : texts::miss_by_counting,
           {{"w", w}, {"r", r}, {"share", share}})};
  const std::string axis = fill(texts::read_quorum_axis, {{"n", n}, {"w", w}});
  draw_bar_chart(canvas, box.middle(640),
                 {.bars = bars,
                  .decimals = 1,
                  .max_bar_width = 72,
                  .min_y_max = 50,
                  .y_name = texts::stale_percent,
                  .x_name = axis});
}

void draw_freshness(const Canvas& canvas, const Box& box, const QuorumCalculator& model) {
  const std::vector<Metric> waits = model.waits();
  canvas.answer().lines = {fill(texts::trials, {{"sentence", freshness_finding(model)}}),
                           metrics_as_sentences(pick(waits, {"slowReads", "slowWrites"}))};
  const double end = std::max(1.0, *find_metric(waits, "freshAfter").value * 1.1);
  const auto fresh = [&](double t) { return 100 * model.wars().fresh_probability(t); };
  draw_line_chart(canvas, box,
                  {.series = {{"", curve(0, end, 60, fresh), canvas.theme().blue}},
                   .x_max = static_cast<float>(end),
                   .y_max = 100,
                   .x_name = texts::ms_after_write,
                   .y_name = texts::fresh_percent});
}

void draw_availability(const Canvas& canvas, const Box& box, const QuorumCalculator& model) {
  const auto metrics = model.metrics();
  const Metric& writes = find_metric(metrics, "writeAvailability");
  const Metric& reads = find_metric(metrics, "readAvailability");
  const double up = model.settings().uptime();
  canvas.answer().lines = {fill(
      texts::availability_finding,
      {{"share", percent_text(up)}, {"writes", value_text(writes)}, {"reads", value_text(reads)}})};
  LineChart lines{.series = {},
                  .x_max = 100,
                  .y_max = 100,
                  .x_name = texts::up_percent,
                  .y_name = texts::availability_percent};
  const auto add = [&](std::string_view name, const Metric& now, const Hue& hue,
                       auto availability) {
    const auto percent = [&](double uptime) {
      return 100 * availability(model.quorum(), uptime / 100);
    };
    lines.series.push_back({name, curve(0, 100, 100, percent), hue, &now == &reads});
    lines.series.push_back({"", curve(100 * up, 100 * up, 1, percent), hue, false, true});
  };
  const auto& [n, w, r] = model.quorum();
  const std::string write_name = phrase({"W = ", w});
  const std::string read_name = phrase({"R = ", r});
  add(write_name, writes, canvas.theme().orange, distributed::write_availability);
  add(read_name, reads, canvas.theme().blue, distributed::read_availability);
  draw_line_chart(canvas, box, lines);
}

void show_outage(const Canvas& canvas, const Box&, const QuorumCalculator& model) {
  const distributed::QuorumKind kind = model.settings().quorum_kind;
  const bool is_sloppy = kind == distributed::QuorumKind::sloppy;
  canvas.answer() = {{is_sloppy ? texts::sloppy_finding : texts::strict_finding},
                     outage_table(kind)};
}

}  // namespace microsims::quorum_sim
