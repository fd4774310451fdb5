#pragma once
// An antialiased glyph rasterizer, which computes how much of each pixel an outline covers.

#include <cstdint>
#include <vector>

#include "stage/font/outline.hpp"

namespace microsims {

/// The transform from font units to pixels: a scale in pixels per font unit, and an offset in
/// pixels to the right and up.
struct GlyphPlacement {
  float scale_x = 1, scale_y = 1;
  float shift_x = 0, shift_y = 0;
};

/// A glyph's bitmap. It spans the bounding box of the outline and its control points, and is stored
/// row by row from the top.
struct Coverage {
  int left = 0, top = 0;  // the offset from the glyph's origin, with y pointing down
  int width = 0, height = 0;
  std::vector<std::uint8_t> pixels;  // from 0 (uncovered) to 255 (fully covered)
};

/// Computes a glyph's bounding box, leaving `pixels` empty.
Coverage glyph_bounds(const Outline& outline, const GlyphPlacement& placement);

/// Computes how much of each pixel the outline covers. The result is exact for straight lines, and
/// curves are flattened to within 0.01 pixels.
Coverage rasterize(const Outline& outline, const GlyphPlacement& placement);

/// Smooths a glyph that was rasterized at twice the horizontal resolution, by averaging each pixel
/// with the one to its left. The result is one pixel wider.
void box_filter(Coverage& bitmap);

}  // namespace microsims
