#pragma once
// The parts of the cast that show a quantity or a state.

#include <string_view>

#include "stage/cast/board.hpp"

namespace microsims::cast {

/// `width` is that of its body, which carries the label, such as a fencing token.
Box draw_padlock(Board& board, const Anchor& at, float width, Color color, bool is_open = false,
                 std::string_view label = "");

/// A stopwatch whose face fills as `spent` goes from 0 to 1.
Box draw_timer(Board& board, const Anchor& at, float radius, float spent, Color color);

/// A bar that fills as `share` goes from 0 to 1, with its label and reading above it. The anchor places
/// the bar alone, and the bounds are the bar's.
Box draw_meter(Board& board, const Anchor& at, float width, float share, Color color,
               std::string_view label, std::string_view reading);

}  // namespace microsims::cast
