#pragma once
// Divides a box into parts.

#include <vector>

#include "stage/draw/box.hpp"

namespace microsims {

/// `count` boxes of the same size, side by side, or one below the other, `gap` between them.
std::vector<Box> columns_or_stacked(const Box& box, int count, float gap, bool stacked);

}  // namespace microsims
