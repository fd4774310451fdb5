#include "read_replica_load/view_experiments.hpp"

#include <algorithm>
#include <cmath>

#include "read_replica_load/texts.hpp"
#include "stage/diagrams/axis.hpp"
#include "stage/diagrams/charts.hpp"
#include "stage/diagrams/metrics.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::replica_experiments {

namespace texts = read_replica_load_texts;

namespace {

std::string measuring_progress(const ReadReplicaLoad& model) {
  const auto measured = model.test().measured() / 1'000'000;
  if (model.test().drains()) return texts::old_line_drains;
  if (model.nothing_measured() && !model.test().under_load()) return texts::not_measured;
  return measured == 0 ? texts::warming_up : fill(texts::measured, {{"seconds", measured}});
}

std::string latency_number(double ms) {
  return number_text(ms, ms < 10 ? 1 : 0);
}

std::string scaling_finding(const ReadReplicaLoad& model, int replicas) {
  using distributed::queueing::Readers;
  const Readers readers = model.options().readers;
  if (replicas == 0) return fill(texts::scaling_alone, {{"rate", ReadReplicaLoad::service_rate}});
  if (readers == Readers::leader) return texts::only_leader_reads;
  const std::string finding =
      fill(texts::scaling_finding,
           {{"count", replicas}, {"times", number_text(model.speedup(replicas), 1)}});
  return readers == Readers::replicas ? phrase({finding, " ", texts::scaling_first}) : finding;
}

std::string routing_finding(const std::vector<ReadReplicaLoad::Trial>& trials) {
  const auto [best, worst] = std::minmax_element(
      trials.begin(), trials.end(), [](const auto& a, const auto& b) { return a.mean < b.mean; });
  const std::string low = latency_number(best->mean), high = latency_number(worst->mean);
  if (low == high) return fill(texts::routing_tie, {{"low", low}});
  std::vector<std::string> fastest;
  for (int routing = 0; routing < ReadReplicaLoad::routings; ++routing) {
    if (latency_number(trials[static_cast<std::size_t>(routing)].mean) == low)
      fastest.emplace_back(ReadReplicaLoad::routing_label(routing));
  }
  return fill(texts::routing_finding, {{"best", list_of(fastest)}, {"low", low}, {"high", high}});
}

}  // namespace

void draw_measurements(const Canvas& canvas, const Box&, const ReadReplicaLoad& model) {
  canvas.answer() = {
      {measuring_progress(model)},
      table_of({.title = "", .metrics = model.table(), .expected_label = texts::predicted})};
}

void draw_scaling(const Canvas& canvas, const Box& box, const ReadReplicaLoad& model) {
  // The user predicts what comes next, so later capacities stay hidden.
  const int known = model.nodes() - 1;
  auto& lines = canvas.answer().lines;
  lines = {scaling_finding(model, known)};
  if (model.guess()) lines.push_back(model.describe_guess());
  if (known == ReadReplicaLoad::max_replicas) {
    lines.push_back(model.describe_limit());
  } else if (!model.guess()) {
    lines.emplace_back(canvas.call_to_action(texts::scaling_invitation));
  }
  std::vector<Bar> bars;
  for (int replicas = 0; replicas <= ReadReplicaLoad::max_replicas; ++replicas) {
    Bar bar{.label = phrase({replicas}),
            .value = 0,
            .hue = canvas.theme().green,
            .strong = replicas == known};
    if (replicas <= known) {
      bar.value = model.peak_rate(replicas);
    } else {
      bar.value_label = "?";
      bar.tip = texts::peak_unknown;
    }
    bars.push_back(bar);
  }
  draw_bar_chart(canvas, box,
                 {.bars = bars, .y_name = texts::scaling_y, .x_name = texts::replicas});
}

void draw_routings(const Canvas& canvas, const Box& box, const ReadReplicaLoad& model) {
  const auto& trials = model.trials();
  canvas.answer().lines = {trials.empty()
                               ? std::string{canvas.call_to_action(texts::routing_invitation)}
                               : routing_finding(trials),
                           texts::routing_words};
  std::vector<Bar> bars;
  for (int routing = 0; routing < ReadReplicaLoad::routings; ++routing) {
    Bar bar{.label = ReadReplicaLoad::routing_label(routing),
            .value = 0,
            .hue = canvas.theme().teal,
            .strong = routing == static_cast<int>(model.options().routing),
            .value_label = "?"};
    if (!trials.empty()) {
      const auto& [mean, p99] = trials[static_cast<std::size_t>(routing)];
      bar.value = std::round(10 * mean) / 10;  // so that equal labels get equal bars
      bar.value_label = fill(texts::ms_value, {{"time", latency_number(mean)}});
      bar.tip = fill(
          texts::trial_told,
          {{"routing", bar.label}, {"mean", latency_number(mean)}, {"most", latency_number(p99)}});
    }
    bars.push_back(bar);
  }
  draw_bar_rows(canvas, box, bars);
}

void draw_retries(const Canvas& canvas, const Box& box, const ReadReplicaLoad& model) {
  const bool retries = model.options().retries.attempts > 1;
  canvas.answer().lines = {model.troubled_by(ReadReplicaLoad::Trouble::storm) ? texts::storm_finding
                           : retries                                          ? texts::retries_on
                                                                              : texts::retries_off};
  if (!model.nothing_measured())
    canvas.answer().lines.push_back(model.describe_metrics({"failedShare"}));
  // Dips from earlier settings would look like storms.
  const auto seconds = model.recent_seconds();
  Series attempts{texts::seconds_sent, {}, canvas.theme().purple, true};
  Series answered{texts::seconds_answered, {}, canvas.theme().green};
  float highest = 1000;
  for (const auto& [sent, answers] : seconds) {
    const auto x = static_cast<float>(attempts.points.size() + 1);
    attempts.points.push_back({x, sent});
    answered.points.push_back({x, answers});
    highest = std::max({highest, sent, answers});
  }
  draw_line_chart(canvas, box,
                  {.series = {attempts, answered},
                   .x_max = std::max(10.f, static_cast<float>(seconds.size())),
                   .y_max = std::max(highest * 1.1f, tick_step(highest * 1.1f, 2)),
                   .x_name = texts::seconds_x,
                   .y_name = texts::rate,
                   .min_x_step = 1});
}

}  // namespace microsims::replica_experiments
