#pragma once
// Turns relative weights into whole numbers, if there are whole numbers in the same ratio.
//
//   relative_weights({1, 2, 3});                       // 1, 2, 3
//   relative_weights({0.1, 0.2, 0.30000000000000004}); // 1, 2, 3, despite the rounding error
//   relative_weights({600, 400});                      // 3, 2
//
// Partitioners that round weights to a number of points, entries or keys need this. Without it,
// floating-point error could round a quotient that should be an integer either way, and the same
// weights in a different unit could give a different result.

#include <vector>

#include "nodes.hpp"

namespace distributed {

/// The smallest whole numbers in the same ratio as the weights, to a relative error of 2^-50. If
/// that would take numbers above 2^24, returns the weights unchanged. Throws
/// std::invalid_argument unless the weights are positive and finite.
std::vector<double> relative_weights(std::vector<double> weights);

/// The same for nodes, in the order of their ids.
std::vector<double> relative_weights(const Nodes& nodes);

}  // namespace distributed
