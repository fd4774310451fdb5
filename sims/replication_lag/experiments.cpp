#include "replication_lag/experiments.hpp"

#include <algorithm>
#include <cmath>

#include "replication/lag_course.hpp"
#include "replication_lag/model/model.hpp"
#include "replication_lag/narrator/captions.hpp"
#include "replication_lag/text_lists.hpp"
#include "stage/diagrams/charts.hpp"
#include "stage/draw/view.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

namespace microsims {
namespace {

using namespace distributed::replication;
namespace texts = replication_lag_texts;

void draw_lag_over_time(const Canvas& canvas, const Box& box, const ReplicationLag& model) {
  const Theme& theme = canvas.theme();
  canvas.answer().lines = {texts::course_words};
  constexpr int steps = 120;
  const ReplicaSet& set = model.set();
  const Time from = std::max(set.origin(), set.now() - distributed::simulation::milliseconds(600));
  const auto length = static_cast<float>(std::max(1.0, model.ms(set.now()) - model.ms(from)));
  const Hue hues[] = {theme.gold, theme.teal, theme.orange, theme.purple};
  std::string names[ReplicationLag::nodes];  // a Series only holds a view of its name
  LineChart chart{{}, length, 50, texts::course_x, texts::lag_y};
  for (NodeId node = ReplicationLag::nodes; node-- > 0;) {
    if (node == set.leader()) continue;
    const auto lags = lag_course(set.cluster(), node, from, set.now(), steps);
    const double most = *std::max_element(lags.begin(), lags.end());
    chart.y_max = std::max(chart.y_max, static_cast<float>(1100 * most));
    names[node] = model.name(node);
    chart.series.push_back({names[node], points_of(lags, 1000, 0, length / steps), hues[node]});
  }
  draw_line_chart(canvas, box, chart);
}

void draw_lag_by_load(const Canvas& canvas, const Box& box, const ReplicationLag& model) {
  const Theme& theme = canvas.theme();
  const auto load = model.set().settings().load();
  canvas.answer().lines = {texts::overload};
  if (model.study().steady) {
    canvas.answer().lines = {
        texts::load_finding,
        fill(texts::load_detail, {{"share", percent_text(utilisation(load))},
                                  {"time", ms_text(std::round(1000 * model.study().mean_lag))}})};
  }
  const auto analytic = [&](double percent) {
    return 1000 * distributed::mean_lag({percent / 100 * load.apply_rate, load.apply_rate});
  };
  Series measured{texts::load_measured, {}, theme.orange, false, true};
  for (const auto& [share, lag] : model.study().lags) {
    measured.points.push_back({static_cast<float>(100 * share), static_cast<float>(1000 * lag)});
  }
  LineChart chart{{}, 100, static_cast<float>(12 * analytic(0)), texts::load_x, texts::load_y};
  chart.series.push_back({texts::load_law, curve(0, 91, 60, analytic), theme.plain, true});
  chart.series.push_back(std::move(measured));
  const double used = 100 * utilisation(load);
  if (used < 91)
    chart.series.push_back(
        {texts::load_current, curve(used, used, 1, analytic), theme.blue, false, true});
  draw_line_chart(canvas, box, chart);
}

void draw_losses(const Canvas& canvas, const Box& box, const ReplicationLag& model) {
  const Theme& theme = canvas.theme();
  const LagStudy& study = model.study();
  const ReplicaSet::Settings& settings = model.set().settings();
  canvas.answer().lines = {
      fill(texts::losses_finding, {{"rate", settings.rate},
                                   {"time", ms_text(1000 * settings.way(0, 1))},
                                   {"expected", number_text(study.mean_loss_law, 1)}}),
      fill(texts::losses_method, {{"measured", number_text(study.mean_loss, 1)}})};
  BarChart chart;
  chart.expected_label = texts::losses_law;
  chart.y_name = texts::losses_y;
  chart.x_name = texts::losses_x;
  for (std::size_t lost = 0; lost < study.losses.size(); ++lost) {
    chart.bars.push_back({number_text(double(lost)), 100 * study.losses[lost],
                          lost == 0 ? theme.green : theme.red, false, 100 * study.loss_laws[lost]});
  }
  draw_bar_chart(canvas, box, chart);
}

void explain_remedies(const Canvas& canvas, const Box&, const ReplicationLag& model) {
  auto& [lines, table] = canvas.answer();
  const ReplicaSet::Settings& settings = model.set().settings();
  const std::string load =
      fill(texts::remedies_load, {{"rate", settings.rate}, {"time", ms_text(settings.apply_ms)}});
  lines = {texts::overload, load};
  if (!model.study().steady) return;
  const auto whole_percent = [](double share) {
    return share > 0 && share < 0.01 ? percent_text(share)
                                     : percent_text(std::round(100 * share) / 100);
  };
  lines = {fill(texts::remedies_title, {{"share", whole_percent(model.study().trials[0].missed)},
                                        {"time", ms_text(model.read_after_ms())}}),
           joined(load, texts::remedies_method)};
  if (settings.mode != ReplicationMode::asynchronous) lines.emplace_back(texts::study_ignores_mode);
  table = {{{texts::remedy}}};
  for (const Text head : texts::remedy_heads) table[0].push_back({head});
  const auto bad_share = [&](double share) {
    return Cell{whole_percent(share), share > 0 ? Tone::bad : Tone::good};
  };
  for (std::size_t remedy = 0; remedy < std::size(texts::remedy_names); ++remedy) {
    const SessionTrial& trial = model.study().trials[remedy];
    const bool is_pinned = static_cast<Remedy>(remedy) == Remedy::one_replica;
    table.push_back({{is_pinned ? texts::remedy_nearest : texts::remedy_names[remedy]},
                     bad_share(trial.missed),
                     bad_share(trial.backwards),
                     {whole_percent(trial.at_leader)},
                     {number_text(1000 * trial.mean_wait, 0)}});
  }
}

}  // namespace

constexpr std::array<Question, 4> replication_lag_questions{
    {{.id = "remedies", .words = texts::ask_remedies, .answer = draw_with_model<explain_remedies>},
     {.id = "losses",
      .words = texts::ask_losses,
      .answer = draw_with_model<draw_losses>,
      .chart_height = 220},
     {.id = "load",
      .words = texts::ask_load,
      .answer = draw_with_model<draw_lag_by_load>,
      .chart_height = 220},
     {.id = "course",
      .words = texts::ask_course,
      .answer = draw_with_model<draw_lag_over_time>,
      .chart_height = 220}}};

}  // namespace microsims
