#include "gossip_protocol_spread/model/curves.hpp"

#include <algorithm>

#include "gossip_protocol_spread/model/names.hpp"

namespace microsims::gossip_sim {

namespace {

Curve current_curve(const Outcome& outcome) {
  const History& history = outcome.spread.history();
  Curve curve{.name = texts::this_run,
              .informed = {history.begin(), history.end()},
              .converged_in = outcome.converged_in(),
              .is_current = true};
  if (curve.converged_in) curve.informed.resize(*curve.converged_in + 1);
  curve.informed.back() = outcome.shown_informed();
  return curve;
}

// Between runs, the theory follows the settings.
std::optional<Curve> expected_band(const Outcome& outcome) {
  if (outcome.settings.is_flood) return std::nullopt;
  if (!outcome.has_started || outcome.has_untried_settings()) {
    return Curve{
        .name = fill(texts::expected_with, {{"fanout", outcome.settings.fanout}}),
        .informed = until_level(outcome.theory.expected, outcome.settings.live() - level_gap),
        .is_expected = true};
  }
  if (outcome.expected.size() <= 1) return std::nullopt;
  return Curve{.name = texts::predicted,
               .informed = outcome.expected,
               .from = outcome.expected_from,
               .is_expected = true};
}

}  // namespace

std::vector<Curve> curves_of(const Outcome& outcome) {
  std::vector<Curve> all = curves_by_fanout(outcome);
  if (outcome.has_noticed() && !outcome.run_fanout) all.insert(all.begin(), current_curve(outcome));
  // The theory waits for a run, so that it can't spoil a prediction, and makes way for a third.
  if ((all.empty() && !outcome.has_started) || all.size() > 2) return all;
  if (auto band = expected_band(outcome)) all.push_back(std::move(*band));
  return all;
}

std::vector<Curve> curves_by_fanout(const Outcome& outcome) {
  std::vector<Curve> all;
  for (std::uint32_t fanout = 1; fanout <= highest_fanout; ++fanout) {
    if (fanout == outcome.run_fanout && outcome.has_noticed()) {
      all.push_back(current_curve(outcome));
    } else if (outcome.results.contains(fanout)) {
      const History& run = outcome.results.at(fanout);
      all.push_back({.informed = {run.begin(), run.end()}, .converged_in = run.size() - 1});
    } else {
      continue;
    }
    all.back().name = fill(texts::with_fanout, {{"fanout", fanout}});
    all.back().fanout = fanout;
  }
  return all;
}

std::vector<double> until_level(std::vector<double> curve, double level) {
  const auto there = std::find_if(curve.begin(), curve.end(), [&](double y) { return y >= level; });
  if (there != curve.end()) curve.erase(there + 1, curve.end());
  return curve;
}

std::optional<std::size_t> flattens_after(const std::vector<int>& informed) {
  int steepest = 0;
  std::size_t bend = 0;
  for (std::size_t round = 1; round < informed.size(); ++round) {
    const int gain = informed[round] - informed[round - 1];
    steepest = std::max(steepest, gain);
    if (2 * gain > steepest) bend = round;
  }
  if (informed[bend] == informed.back() || 2 * informed[bend] < informed.back())
    return std::nullopt;
  return bend;
}

}  // namespace microsims::gossip_sim
