#include "quorum_calculator/experiments/experiments.hpp"

#include <algorithm>

#include "quorum/availability.hpp"
#include "quorum/staleness.hpp"
#include "quorum_calculator/experiments/sloppy_quorum.hpp"
#include "quorum_calculator/narrator/narrator.hpp"
#include "quorum_calculator/texts.hpp"
#include "stage/cast/cast.hpp"
#include "stage/diagrams/charts.hpp"
#include "stage/diagrams/colors.hpp"

namespace microsims::quorum_sim {

namespace texts = quorum_calculator_texts;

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
           {{"w", w}, {"r", r}, {"share", share}}),
      texts::presets};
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
                           metrics_as_sentences(pick(waits, {"slowReads", "slowWrites"})),
                           metrics_as_sentences(pick(waits, {"halfOfReads", "halfOfWrites"}))};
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
  const auto all_up = [count = n](double uptime) {
    return 100 * distributed::at_least_up_probability(count, count, uptime / 100);
  };
  lines.series.push_back({texts::all_replicas, curve(0, 100, 100, all_up), canvas.theme().plain});
  const std::string write_name = fill(texts::writes, {{"count", w}}),
                    read_name = fill(texts::reads, {{"count", r}});
  add(write_name, writes, canvas.theme().orange, distributed::write_availability);
  add(read_name, reads, canvas.theme().blue, distributed::read_availability);
  draw_line_chart(canvas, box, lines);
}

namespace {

cast::Tile result_tile(const OutageStage& stage, bool is_write) {
  const Text words = !stage.succeeded ? texts::office_failed
                     : is_write       ? texts::acknowledged
                     : stage.is_stale ? texts::outcome_stale
                                      : texts::outcome_fresh;
  const bool is_bad = !stage.succeeded || stage.is_stale;
  return {fill(words, {{"price", price_of(stage.version)}}),
          is_bad ? cast::Color::bad : cast::Color::good};
}

}  // namespace

void draw_outage(Canvas& canvas, const Box& box, const QuorumCalculator& model) {
  using cast::Color;
  cast::Board board{canvas, model};
  const Theme& theme = canvas.theme();
  const bool is_sloppy = model.settings().quorum_kind == distributed::QuorumKind::sloppy;
  canvas.answer().lines = {is_sloppy ? texts::sloppy_finding : texts::strict_finding};
  const Text titles[] = {texts::sloppy_write, texts::sloppy_read,
                         is_sloppy ? texts::sloppy_handoff : texts::strict_handoff};
  const Text short_titles[] = {texts::short_write, texts::short_read,
                               is_sloppy ? texts::short_handoff : texts::short_retry};

  // A wide figure has the outcomes in a column of their own, and a narrow one under the titles.
  constexpr float heading_height = 22;
  const Box figure = box.middle(760);
  const bool has_outcome_column = figure.width >= 620;
  const float titles_width = has_outcome_column ? 220 : 112;
  const float outcomes_width = has_outcome_column ? 120 : 0;
  const float pitch = (figure.width - titles_width - outcomes_width) / 5.2f;
  const float row_height = std::min(96.f, (figure.height - heading_height) / 3);
  const float radius = std::min({pitch / 2 - 5, row_height / 2 - 5, 28.f});
  const auto column_x = [&](float node) {
    return figure.x + titles_width +
           pitch * (node + (node < OutageStage::home_replicas ? 0.5f : 0.7f));
  };
  canvas.muted_text({figure.x, figure.y + 8}, texts::sloppy_settings, Align::left,
                    titles_width + 12);
  canvas.muted_text({column_x(1), figure.y + 8}, texts::home_replicas, Align::center);
  canvas.muted_text({column_x(3.5f), figure.y + 8}, texts::stand_ins, Align::center);

  const auto stages = play_outage(model.settings().quorum_kind);
  for (std::size_t row = 0; row < stages.size(); ++row) {
    const float top = figure.y + heading_height + row_height * static_cast<float>(row),
                y = top + row_height / 2;
    canvas.rounded({figure.x, top, figure.width, 1}, theme.track, 0);
    for (int i = 0; i < OutageStage::node_count; ++i) {
      const OutageStage::Node& node = stages[row].nodes[i];
      draw_server(board, {.at = {column_x(static_cast<float>(i)), y - 0.12f * radius},
                          .radius = 0.9f * radius,
                          .number = node.version > 0 ? price_of(node.version) : "",
                          .color = !node.took_part ? Color::idle
                                   : row == 0      ? Color::write
                                                   : Color::read,
                          .health = node.is_up ? cast::Health::up : cast::Health::down,
                          .group = phrase({row, " ", i, " "})});
    }
    const cast::Tile outcome = result_tile(stages[row], row == 0);
    if (has_outcome_column) {
      canvas.text({figure.x, y}, titles[row],
                  {TextSize::medium_strong, 0, Align::left, titles_width});
      draw_label(board,
                 cast::inside({figure.x, top, figure.width, row_height}, cast::Side::right, 0),
                 outcome.words, outcome.color);
    } else {
      canvas.text({figure.x, y - 8}, short_titles[row],
                  {TextSize::small, 0, Align::left, titles_width});
      canvas.text(
          {figure.x, y + 8}, outcome.words,
          {TextSize::small_strong, board.hue(outcome.color).text, Align::left, titles_width});
    }
  }
}

}  // namespace microsims::quorum_sim
