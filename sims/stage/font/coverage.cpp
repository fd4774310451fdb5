#include "stage/font/coverage.hpp"

#include <algorithm>
#include <cmath>

namespace microsims {
namespace {

// Curves are flattened, that is, approximated by straight segments. This is the maximum distance
// between a curve and its segments, in pixels.
constexpr float flattening_tolerance = 0.01f;

// A signed-area accumulation buffer. The area to the right of a downward edge is inside, and to the
// right of an upward edge it is outside. So each edge only stores the change in coverage from the
// previous pixel, and a prefix sum along the row gives the coverage. Two extra columns absorb edges
// that end on the right border.
class CoverageAccumulator {
 public:
  CoverageAccumulator(int width, int height)
      : columns_(width + 2),
        height_(height),
        cells_(static_cast<std::size_t>(columns_) * static_cast<std::size_t>(height)) {}

  void add_line(OutlinePoint from, OutlinePoint to) {
    const float winding = from.y < to.y ? 1.f : -1.f;
    if (from.y > to.y) std::swap(from, to);
    const float slope = (to.x - from.x) / (to.y - from.y);
    for (int y = static_cast<int>(from.y); y < height_; ++y) {
      const float top = std::max(from.y, static_cast<float>(y));
      const float bottom = std::min(to.y, static_cast<float>(y + 1));
      if (top >= bottom) break;
      add_in_row(&cells_[y * columns_], from.x + (top - from.y) * slope,
                 from.x + (bottom - from.y) * slope, (bottom - top) * winding);
    }
  }

  void write_coverage(std::vector<std::uint8_t>& pixels) const {
    pixels.resize(static_cast<std::size_t>(columns_ - 2) * height_);
    std::uint8_t* pixel = pixels.data();
    for (int y = 0; y < height_; ++y) {
      float coverage = 0;
      for (int x = 0; x < columns_ - 2; ++x) {
        coverage += cells_[y * columns_ + x];
        *pixel++ = static_cast<std::uint8_t>(255 * std::min(std::abs(coverage), 1.f) + 0.5f);
      }
    }
  }

 private:
  // Adds the part of an edge within one row. A `signed_height` of 1 spans the whole row.
  static void add_in_row(float* row, float left, float right, float signed_height) {
    if (left > right) std::swap(left, right);
    int x = static_cast<int>(left);
    do {
      const float from = std::max(left, static_cast<float>(x));
      const float to = std::min(right, static_cast<float>(x + 1));
      const float height_in_pixel =
          right > left ? signed_height * (to - from) / (right - left) : signed_height;
      const float uncovered = (from + to) / 2 - static_cast<float>(x);
      row[x] += height_in_pixel * (1 - uncovered);
      row[x + 1] += height_in_pixel * uncovered;
    } while (static_cast<float>(++x) < right);
  }

  int columns_, height_;
  std::vector<float> cells_;
};

// The number of segments needed to flatten a curve. With n segments, the error is at most
// 0.75 * bend / n^2, where `bend` is the largest |p[i] - 2 p[i+1] + p[i+2]| of the curve's points.
int segment_count(const Curve& bezier) {
  float bend = 0;
  for (int i = 0; i < 2; ++i) {
    bend = std::max(bend, std::hypot(bezier[i].x - 2 * bezier[i + 1].x + bezier[i + 2].x,
                                     bezier[i].y - 2 * bezier[i + 1].y + bezier[i + 2].y));
  }
  return 1 + static_cast<int>(std::sqrt(bend * 0.75f / flattening_tolerance));
}

OutlinePoint point_on_bezier(const Curve& bezier, float t) {
  const float u = 1 - t;
  const float weights[] = {u * u * u, 3 * u * u * t, 3 * u * t * t, t * t * t};
  OutlinePoint point;
  for (int i = 0; i < 4; ++i) {
    point.x += weights[i] * bezier[i].x;
    point.y += weights[i] * bezier[i].y;
  }
  return point;
}

OutlinePoint font_units_to_pixels(const OutlinePoint& point, const GlyphPlacement& placement) {
  return {point.x * placement.scale_x + placement.shift_x,
          -point.y * placement.scale_y - placement.shift_y};
}

}  // namespace

Coverage glyph_bounds(const Outline& outline, const GlyphPlacement& placement) {
  Coverage bitmap;
  if (outline.empty()) return bitmap;
  OutlinePoint min_corner{1e9f, 1e9f}, max_corner{-1e9f, -1e9f};
  for (const Curve& bezier : outline) {
    for (const OutlinePoint& at : bezier) {
      const OutlinePoint point = font_units_to_pixels(at, placement);
      min_corner = {std::min(min_corner.x, point.x), std::min(min_corner.y, point.y)};
      max_corner = {std::max(max_corner.x, point.x), std::max(max_corner.y, point.y)};
    }
  }
  bitmap.left = static_cast<int>(std::floor(min_corner.x));
  bitmap.top = static_cast<int>(std::floor(min_corner.y));
  bitmap.width = static_cast<int>(std::ceil(max_corner.x)) - bitmap.left;
  bitmap.height = static_cast<int>(std::ceil(max_corner.y)) - bitmap.top;
  return bitmap;
}

Coverage rasterize(const Outline& outline, const GlyphPlacement& placement) {
  Coverage bitmap = glyph_bounds(outline, placement);
  const auto left = static_cast<float>(bitmap.left), top = static_cast<float>(bitmap.top);
  CoverageAccumulator accumulator{bitmap.width, bitmap.height};
  for (Curve bezier : outline) {
    for (OutlinePoint& point : bezier) {
      point = font_units_to_pixels(point, placement);
      point = {point.x - left, point.y - top};
    }
    const int count = segment_count(bezier);
    OutlinePoint from = bezier[0];
    for (int i = 1; i <= count; ++i) {
      const OutlinePoint to =
          i == count ? bezier[3]
                     : point_on_bezier(bezier, static_cast<float>(i) / static_cast<float>(count));
      accumulator.add_line(from, to);
      from = to;
    }
  }
  accumulator.write_coverage(bitmap.pixels);
  return bitmap;
}

void box_filter(Coverage& bitmap) {
  std::vector<std::uint8_t> blended;
  for (int y = 0; y < bitmap.height; ++y) {
    int previous = 0;
    for (int x = 0; x <= bitmap.width; ++x) {
      const int current = x < bitmap.width ? bitmap.pixels[y * bitmap.width + x] : 0;
      blended.push_back(static_cast<std::uint8_t>((current + previous) / 2));
      previous = current;
    }
  }
  bitmap.pixels = blended;
  ++bitmap.width;
}

}  // namespace microsims
