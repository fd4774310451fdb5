#include "read_replica_load/experiments.hpp"

#include <algorithm>
#include <cmath>

#include "read_replica_load/narrator.hpp"
#include "read_replica_load/texts.hpp"
#include "stage/diagrams/charts.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::replica_experiments {

namespace texts = read_replica_load_texts;

namespace {

constexpr double least_visible_share = 0.005;  // anything less rounds to 0%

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

std::vector<ImVec2> throughput_after_spike(ReadReplicaLoad::Clients clients) {
  std::vector<ImVec2> points;
  for (const auto& second : ReadReplicaLoad::spike_study(clients))
    points.emplace_back(static_cast<float>(points.size() + 1), second.answers);
  return points;
}

std::string routing_finding(const std::vector<ReadReplicaLoad::Trial>& trials) {
  const auto [best, worst] = std::minmax_element(
      trials.begin(), trials.end(), [](const auto& a, const auto& b) { return a.mean < b.mean; });
  if (best->errors >= least_visible_share) return texts::routing_overloaded;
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

void draw_scaling(const Canvas& canvas, const Box& box, const ReadReplicaLoad& model) {
  const int current = model.nodes() - 1;
  auto& lines = canvas.answer().lines;
  lines = {scaling_finding(model, current)};
  if (model.options().readers != distributed::queueing::Readers::leader)
    lines.push_back(replica_sim::describe_limit(model));
  if (model.has_slow_replica()) lines.emplace_back(texts::scaling_ignores_slow);
  std::vector<Bar> bars;
  for (int replicas = 0; replicas <= ReadReplicaLoad::max_replicas; ++replicas) {
    bars.push_back({.label = phrase({replicas}),
                    .value = model.peak_rate(replicas),
                    .hue = canvas.theme().green,
                    .strong = replicas == current});
  }
  draw_bar_chart(canvas, box,
                 {.bars = bars, .y_name = texts::scaling_y, .x_name = texts::replicas});
}

void draw_routings(const Canvas& canvas, const Box& box, const ReadReplicaLoad& model) {
  const auto& trials = model.routing_study();
  const bool has_errors = std::any_of(trials.begin(), trials.end(), [](const auto& trial) {
    return trial.errors >= least_visible_share;
  });
  canvas.answer().lines = {routing_finding(trials), texts::routing_words};
  std::vector<Bar> bars;
  for (int routing = 0; routing < ReadReplicaLoad::routings; ++routing) {
    const auto& [mean, p99, errors] = trials[static_cast<std::size_t>(routing)];
    Bar bar{.label = ReadReplicaLoad::routing_label(routing),
            .value = std::round(10 * mean) / 10,  // so that equal labels get equal bars
            .hue = canvas.theme().teal,
            .strong = routing == static_cast<int>(model.options().routing),
            .value_label = fill(texts::ms_value, {{"time", latency_number(mean)}})};
    if (has_errors)
      bar.value_label = fill(texts::latency_and_errors,
                             {{"time", bar.value_label}, {"share", percent_text(errors, 0)}});
    bar.tip = fill(
        texts::trial_told,
        {{"routing", bar.label}, {"mean", latency_number(mean)}, {"most", latency_number(p99)}});
    bars.push_back(bar);
  }
  draw_bar_rows(canvas, box, bars);
}

void draw_retries(const Canvas& canvas, const Box& box, const ReadReplicaLoad&) {
  static const auto waiting = throughput_after_spike(ReadReplicaLoad::Clients::wait);
  static const auto retrying = throughput_after_spike(ReadReplicaLoad::Clients::retry);
  canvas.answer().lines = {texts::storm_finding, texts::storm_method};
  draw_line_chart(canvas, box,
                  {.series = {{texts::without_retries, waiting, canvas.theme().green},
                              {texts::with_retries, retrying, canvas.theme().red, true}},
                   .x_max = waiting.back().x,
                   .y_max = 10'000,
                   .x_name = texts::seconds_x,
                   .y_name = texts::seconds_answered,
                   .min_x_step = 1});
}

}  // namespace microsims::replica_experiments
