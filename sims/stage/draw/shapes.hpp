#pragma once
// The lines and signs that charts and diagrams use. Scenes use the cast instead.

#include <optional>
#include <string_view>

#include "stage/draw/canvas.hpp"

namespace microsims {

/// A straight path.
struct LineSegment {
  ImVec2 from, to;
  /// The point that is the fraction `share` (0 to 1) of the way along the path.
  ImVec2 at(float share) const {
    return {from.x + (to.x - from.x) * share, from.y + (to.y - from.y) * share};
  }
};
/// The distance from a point to a line segment.
float distance(ImVec2 point, ImVec2 from, ImVec2 to);

void draw_dashes(const Canvas& canvas, const LineSegment& segment, ImU32 color,
                 float thickness = 1.5f, float dash_length = 6);

void draw_cross(const Canvas& canvas, ImVec2 center, float radius, ImU32 color);
void draw_check_mark(const Canvas& canvas, ImVec2 center, float radius, ImU32 color);

}  // namespace microsims
