#pragma once
// Round numbers for chart axes.

namespace microsims {

/// A tick spacing of 1, 2 or 5 times a power of ten that divides `span` into about
/// `tick_count` steps.
float tick_step(float span, int tick_count);

}  // namespace microsims
