#pragma once
// Weights may be in any unit, but sums, products and floats of huge or tiny ones overflow or vanish.

#include <algorithm>
#include <cmath>
#include <numeric>
#include <utility>
#include <vector>

namespace distributed {

/// The same ratios, with the greatest weight from 0.5 up to 1. The factor is a power of two, so
/// results that were in range don't change by a single bit.
inline std::vector<double> scaled_weights(std::vector<double> weights) {
  if (weights.empty()) return weights;
  int exponent = 0;
  std::frexp(*std::max_element(weights.begin(), weights.end()), &exponent);
  for (double& weight : weights) weight = std::ldexp(weight, -exponent);
  return weights;
}

/// Each weight's fraction of their sum, or all 0 if that is 0.
inline std::vector<double> fractions_of(std::vector<double> weights) {
  weights = scaled_weights(std::move(weights));
  const double total = std::accumulate(weights.begin(), weights.end(), 0.0);
  for (double& weight : weights) weight = total > 0 ? weight / total : 0;
  return weights;
}

}  // namespace distributed
