#include "gossip_protocol_spread/model/curves.hpp"

#include <algorithm>

#include "gossip_protocol_spread/model/names.hpp"

namespace microsims::gossip_sim {

namespace {

// A finished run's curve ends in the round in which it reached every node.
Curve curve_of(std::string name, const History& history, std::uint32_t live) {
  Curve curve{.name = std::move(name), .informed = {history.begin(), history.end()}};
  if (history.back() < live) return curve;
  curve.converged_in = rounds_until(live, history);
  curve.informed.resize(*curve.converged_in + 1);
  return curve;
}

std::string fanout_name(std::uint32_t fanout) {
  return fill(texts::with_fanout, {{"fanout", fanout}});
}

Curve current_curve(const Outcome& outcome, std::string name) {
  Curve curve = curve_of(std::move(name), outcome.spread.history(), outcome.settings.live());
  curve.converged_in = outcome.converged_in();  // not until the last message has arrived
  if (curve.converged_in) curve.informed.resize(*curve.converged_in + 1);
  curve.informed.back() = outcome.shown_informed();
  curve.is_current = true;
  curve.peak = outcome.peak();
  return curve;
}

// Between runs, the theory follows the settings.
std::optional<Curve> expected_band(const Outcome& outcome) {
  if (outcome.settings.is_flood) return std::nullopt;
  if (!outcome.has_started || outcome.has_untried_settings()) {
    return Curve{.name = fill(texts::expected_with, {{"fanout", outcome.settings.fanout}}),
                 .informed = until_level(outcome.theory.expected, outcome.settings.live()),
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
  if (outcome.has_noticed() && !outcome.run_fanout)
    all.insert(all.begin(), current_curve(outcome, texts::this_run));
  for (Curve& curve : all)
    curve.misses_terms = outcome.misses_terms(curve.informed.size() - 1, curve.peak);
  // These goals draw their terms in the chart, which is enough to compare with.
  if (outcome.has_goal_settings()) return all;
  // The theory waits for a run, so that it can't spoil a prediction, and makes way for a third.
  if ((all.empty() && !outcome.has_started) || all.size() > 2) return all;
  if (auto band = expected_band(outcome)) all.push_back(std::move(*band));
  return all;
}

std::vector<Curve> curves_by_fanout(const Outcome& outcome) {
  std::vector<Curve> all;
  for (std::uint32_t fanout = 1; fanout <= outcome.results.by_fanout.size(); ++fanout) {
    const bool is_current = fanout == outcome.run_fanout && outcome.has_noticed();
    if (!is_current && outcome.results.with_fanout(fanout).empty()) continue;
    all.push_back(is_current ? current_curve(outcome, fanout_name(fanout))
                             : curve_of(fanout_name(fanout), outcome.results.with_fanout(fanout),
                                        outcome.settings.live()));
    all.back().fanout = fanout;
    if (!is_current) all.back().peak = outcome.results.peak_with(fanout);
  }
  return all;
}

std::vector<double> until_level(std::vector<double> curve, std::uint32_t live) {
  const double limit = live - 0.02;
  const auto there = std::find_if(curve.begin(), curve.end(), [&](double y) { return y >= limit; });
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
