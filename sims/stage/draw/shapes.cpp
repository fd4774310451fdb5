#include "stage/draw/shapes.hpp"

#include <algorithm>
#include <cmath>

namespace microsims {
namespace {

ImVec2 translated(ImVec2 point, float x, float y) {
  return {point.x + x, point.y + y};
}

}  // namespace

float distance(ImVec2 point, ImVec2 from, ImVec2 to) {
  const float dx = to.x - from.x, dy = to.y - from.y;
  const float length_squared = dx * dx + dy * dy;
  const float along =
      ((point.x - from.x) * dx + (point.y - from.y) * dy) / std::max(length_squared, 1e-6f);
  const float fraction = std::clamp(along, 0.f, 1.f);
  return std::hypot(point.x - from.x - dx * fraction, point.y - from.y - dy * fraction);
}

void draw_dashes(const Canvas& canvas, const LineSegment& segment, ImU32 color, float thickness,
                 float dash_length) {
  const float length = std::hypot(segment.to.x - segment.from.x, segment.to.y - segment.from.y);
  // Count dashes and gaps together. An odd count makes the line start and end with a dash.
  const int piece_count = std::max(1, static_cast<int>(length / dash_length)) | 1;
  for (int i = 0; i < piece_count; i += 2) {
    const auto begin = static_cast<float>(i), total = static_cast<float>(piece_count);
    canvas.draw_list().AddLine(segment.at(begin / total), segment.at((begin + 1) / total), color,
                               thickness);
  }
}

void draw_cross(const Canvas& canvas, ImVec2 center, float radius, ImU32 color) {
  const float thickness = std::max(2.f, radius * 0.28f);
  canvas.draw_list().AddLine(translated(center, -radius, -radius),
                             translated(center, radius, radius), color, thickness);
  canvas.draw_list().AddLine(translated(center, radius, -radius),
                             translated(center, -radius, radius), color, thickness);
}

void draw_check_mark(const Canvas& canvas, ImVec2 center, float radius, ImU32 color) {
  const ImVec2 points[] = {translated(center, -radius, 0),
                           translated(center, -radius * 0.25f, radius * 0.7f),
                           translated(center, radius, -radius * 0.7f)};
  canvas.draw_list().AddPolyline(points, 3, color, 0, std::max(2.f, radius * 0.3f));
}

}  // namespace microsims
