#pragma once
// The runs and the theory as curves, for the chart and for the summary's table.

#include <string>

#include "gossip_protocol_spread/model/outcome.hpp"

namespace microsims::gossip_sim {

/// The number of informed nodes at the end of each round, starting with round `from`.
struct Curve {
  std::string name{};
  std::vector<double> informed;
  std::uint32_t from = 0;
  std::uint32_t fanout = 0;  // 0 unless this run stands for it, which gives it a color and a marker
  std::optional<std::uint32_t> converged_in{};
  bool is_current = false;
  bool is_expected = false;
};

/// This run, the ones to compare it with, and the theory, as far as there are any.
std::vector<Curve> curves_of(const Outcome& outcome);
std::vector<Curve> curves_by_fanout(const Outcome& outcome);

/// An expected curve never quite gets to the last node, so the chart ends it this far below.
constexpr double level_gap = 0.02;
/// Cuts an expected curve off in the round in which it reaches `level`.
std::vector<double> until_level(std::vector<double> curve, double level);
/// The round after which a curve never gains more than half as much as at its steepest, provided
/// that most nodes knew by then, but not all.
std::optional<std::size_t> flattens_after(const std::vector<int>& informed);

}  // namespace microsims::gossip_sim
