#pragma once
// An in-memory image, and pixel rectangles.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <vector>

namespace microsims {

/// Half-open: `right` and `bottom` are exclusive.
struct PixelBox {
  int left = 0, top = 0, right = 0, bottom = 0;

  bool empty() const { return left >= right || top >= bottom; }
  /// Neither box may be empty.
  bool overlaps(const PixelBox& other) const {
    return left < other.right && other.left < right && top < other.bottom && other.top < bottom;
  }
  bool operator==(const PixelBox&) const = default;
};

inline PixelBox intersect_boxes(const PixelBox& a, const PixelBox& b) {
  return {std::max(a.left, b.left), std::max(a.top, b.top), std::min(a.right, b.right),
          std::min(a.bottom, b.bottom)};
}

/// Opaque RGBA pixels, row by row from the top.
struct Bitmap {
  int width = 0, height = 0;
  std::vector<std::uint32_t> pixels;

  std::uint32_t* row(int y) { return &pixels[static_cast<std::size_t>(y) * width]; }
};

}  // namespace microsims
