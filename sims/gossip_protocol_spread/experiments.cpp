#include "gossip_protocol_spread/experiments.hpp"

#include <algorithm>
#include <cmath>

#include "gossip_protocol_spread/model/curves.hpp"
#include "stage/diagrams/charts.hpp"

namespace microsims::gossip_sim {
namespace {

using distributed::gossip::all_exchanges, distributed::gossip::expected_curve;

// The mean-field curve, up to the round in which less than half a node is still uninformed.
std::vector<double> expected_spread(const Settings& settings, Exchange exchange,
                                    std::uint32_t nodes) {
  constexpr std::uint32_t max_rounds = 200;
  return until_level(expected_curve(exchange, nodes, settings.fanout, settings.loss(), max_rounds),
                     nodes - 0.5);
}

void draw_phi(const Canvas& canvas, const Box& box, const GossipProtocolSpread& model,
              bool normal) {
  const Theme& theme = canvas.theme();
  const auto& suspicion = model.measurements().suspicion();
  const auto threshold = static_cast<float>(model.settings().threshold);
  const float last = normal ? 20 : static_cast<float>(distributed::failure::Suspicion::last_sample);
  const float top = std::max(11.f, threshold + 2);
  const Metric silence = find_metric(model.silences(), normal ? "normal" : "exponential");
  canvas.answer().lines = {
      fill(texts::suspected,
           {{"down", model.settings().down_number}, {"silence", value_text(silence)}}),
      normal ? std::string{texts::law_normal.view()}
             : fill(texts::law_exponential, {{"silence", expected_text(silence)},
                                             {"mean", number_text(suspicion.counted_mean, 2)}})};
  std::vector<ImVec2> beats;
  for (const double at : suspicion.heartbeats) beats.push_back({static_cast<float>(at), 0});
  const auto& course = normal ? suspicion.normal : suspicion.exponential;
  const auto suspected = static_cast<float>(course.last_heartbeat + *silence.value);
  std::vector<ImVec2> phi = points_of(course.phi, 1, 0, static_cast<float>(course.every));
  const auto out =
      std::find_if(phi.begin(), phi.end(), [&](ImVec2 at) { return at.y > top || at.x >= last; });
  if (out != phi.end()) phi.erase(out + 1, phi.end());
  draw_line_chart(
      canvas, box,
      {.series = {{texts::threshold_line, {{0, threshold}, {last, threshold}}, theme.red, true},
                  {texts::phi_series, phi, theme.blue},
                  {texts::heartbeats, beats, theme.green, false, true},
                  {"", {{suspected, threshold}}, theme.red, false, true}},
       .x_max = last,
       .y_max = top,
       .x_name = texts::seconds,
       .y_name = texts::phi_axis});
}

}  // namespace

void draw_scaling(Canvas& canvas, const Box& box, const GossipProtocolSpread& model) {
  const Settings& settings = model.settings();
  BarChart chart{.bars = {},
                 .max_bar_width = 72,
                 .y_name = texts::rounds_until_all,
                 .x_name = texts::scaling_x};
  for (std::uint32_t nodes = 10; nodes <= 1'000'000; nodes *= 10) {
    const std::size_t rounds = expected_spread(settings, settings.exchange, nodes).size() - 1;
    std::string label = phrase({nodes});
    if (nodes >= 1000) label = with_count(texts::scaling_thousands, nodes / 1000);
    if (nodes == 1'000'000) label = texts::scaling_million.view();
    chart.bars.push_back({label, static_cast<double>(rounds), canvas.theme().orange});
  }
  const double per_step = (chart.bars.back().value - chart.bars.front().value) /
                          static_cast<double>(chart.bars.size() - 1);
  canvas.answer().lines = {
      fill(texts::scaling_finding, {{"rounds", std::lround(per_step)}}),
      fill(texts::scaling_values, {{"ten", std::lround(chart.bars[0].value)},
                                   {"hundred", std::lround(chart.bars[1].value)},
                                   {"thousand", std::lround(chart.bars[2].value)}}),
      fill(texts::scaling_settings, {{"style", label_of(settings.exchange)},
                                     {"fanout", settings.fanout},
                                     {"loss", settings.loss_percent}})};
  draw_bar_chart(canvas, box, chart);
}

void draw_styles(Canvas& canvas, const Box& box, const GossipProtocolSpread& model) {
  const Theme& theme = canvas.theme();
  const Hue* hues[] = {&theme.orange, &theme.blue, &theme.green};  // indexed by Exchange
  const std::uint32_t live = model.settings().live();
  Answer& answer = canvas.answer();
  answer.lines = {texts::costs_finding,
                  fill(texts::costs_settings, {{"nodes", model.settings().nodes},
                                               {"fanout", model.settings().fanout},
                                               {"loss", model.settings().loss_percent}})};
  if (model.measurements().runs() > 0) {
    append(answer.lines.back(),
           {" ", with_count(texts::costs_measured, model.measurements().runs()), " ",
            texts::replies_uncounted});
    answer.table = {{{texts::exchange}, {texts::fact_rounds}, {texts::fact_mean_messages}}};
  }
  LineChart chart{.series = {},
                  .y_max = static_cast<float>(model.settings().nodes),
                  .x_name = texts::fact_round,
                  .y_name = texts::axis_informed_short,
                  .min_x_step = 1};
  for (const Exchange exchange : all_exchanges) {
    const auto index = static_cast<std::size_t>(exchange);
    const Text name = label_of(exchange);
    chart.series.push_back({name, points_of(expected_spread(model.settings(), exchange, live)),
                            *hues[index], false, true});
    chart.x_max = std::max(chart.x_max, chart.series.back().points.back().x);
    if (model.measurements().runs() == 0) continue;
    const std::vector<Metric> costs = model.costs(exchange);
    answer.table.push_back({{name},
                            {number_text(costs[0].value.value_or(0), 1)},
                            {number_text(costs[1].value.value_or(0), 0)}});
  }
  draw_line_chart(canvas, box, chart);
}

void draw_distribution(Canvas& canvas, const Box& box, const GossipProtocolSpread& model) {
  const std::uint32_t count = model.measurements().runs();
  const std::vector<std::uint32_t> runs =
      model.measurements().trials().tally(model.settings().exchange, count).rounds;
  const auto& analytic = model.outcome().theory.complete;
  if (const Metric mean = model.costs(model.settings().exchange).front(); mean.value) {
    canvas.answer().lines.push_back(
        fill(mean.expected ? texts::mean_predicted : texts::mean_rounds,
             {{"mean", number_text(*mean.value, 2)},
              {"predicted", number_text(mean.expected.value_or(0), 2)}}));
  }
  canvas.answer().lines.push_back(count == 0
                                      ? std::string{canvas.call_to_action(texts::press_for_runs)}
                                      : with_count(texts::rounds_in_runs, count));
  if (count == 0 && analytic.empty()) return;
  const auto probability = [&](std::size_t round) {
    if (round >= analytic.size()) return 0.0;
    return analytic[round] - (round > 0 ? analytic[round - 1] : 0);
  };
  // Leave out the rounds that hardly ever occur.
  std::size_t first = 0, last = std::max<std::size_t>(runs.empty() ? 1 : runs.size() - 1, 4);
  while (last + 1 < analytic.size() && analytic[last] < 0.995) ++last;
  while (first + 4 < last && first < runs.size() && runs[first] == 0 &&
         probability(first) < 0.002) {
    ++first;
  }
  BarChart chart{.bars = {},
                 .max_bar_width = 40,
                 .min_y_max = 5,
                 .y_name = texts::share_of_runs,
                 .x_name = texts::rounds_until_all,
                 .expected_label = analytic.empty() ? "" : texts::predicted};
  for (std::size_t round = first; round <= last; ++round) {
    const double share = round < runs.size() ? runs[round] / std::max(1.0, double(count)) : 0;
    Bar bar{.label = phrase({round}), .value = 100 * share, .hue = canvas.theme().blue};
    if (count == 0) bar.value_label = "–";
    if (!analytic.empty()) bar.expected = 100 * probability(round);
    chart.bars.push_back(std::move(bar));
  }
  draw_bar_chart(canvas, box, chart);
}

void draw_normal_phi(Canvas& canvas, const Box& box, const GossipProtocolSpread& model) {
  draw_phi(canvas, box, model, true);
}

void draw_exponential_phi(Canvas& canvas, const Box& box, const GossipProtocolSpread& model) {
  draw_phi(canvas, box, model, false);
}

}  // namespace microsims::gossip_sim
