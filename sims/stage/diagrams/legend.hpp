#pragma once
// A legend of symbols and labels, which wraps if it doesn't fit on one line.

#include <string>
#include <vector>

#include "stage/draw/canvas.hpp"

namespace microsims {

/// The symbol drawn before a label.
enum class Sign { disc, line, dashes, cross, square };

struct LegendEntry {
  Sign sign = Sign::disc;
  Hue hue;
  std::string words;  // the label
};

/// Arranges the entries in rows that are centered in the box, and returns each symbol's left middle.
/// The rows fit the box's width unless a single entry is too wide.
std::vector<ImVec2> lay_out_legend(const Canvas& canvas, const Box& box,
                                   const std::vector<LegendEntry>& entries);

void draw_legend(const Canvas& canvas, const Box& box, const std::vector<LegendEntry>& entries);

}  // namespace microsims
