#pragma once
// Alpha blending for rows of pixels. It uses only integer math, so every platform gets the same
// bytes.

#include <imgui.h>

#include "stage/raster/bitmap.hpp"

namespace microsims {

/// A value at the first pixel of a row and its increment per pixel, in 16.16 fixed point.
struct FixedRamp {
  int value, step;

  /// The same ramp, starting `pixels` further along.
  FixedRamp after(int pixels) const { return {value + pixels * step, step}; }
};

/// Rounds to 16.16 fixed point. Adding 4096 keeps the value positive, so the cast rounds down.
inline int to_fixed(double value) {
  return static_cast<int>((value + 4096) * 65536 + 0.5) - (4096 << 16);
}

/// Blends the color over at least one pixel of a row, using the color's alpha.
void fill_row(std::uint32_t* pixels, int count, ImU32 color);

/// Blends the color over the box using the color's alpha.
void fill_box(Bitmap& picture, const PixelBox& box, ImU32 color);

/// Blends the color over a row, with an alpha (0 to 255) that follows the ramp.
void blend_gradient_row(std::uint32_t* pixels, int count, ImU32 color, const FixedRamp& opacity);

/// Blends the color over a row, with its alpha multiplied by bilinear samples from the font atlas.
/// `column` and `row` are positions in the atlas, measured in texels (its pixels), in
/// 16.16 fixed point.
void blend_textured_row(std::uint32_t* pixels, int count, ImU32 color, const ImTextureData& atlas,
                        const FixedRamp& column, int row);

}  // namespace microsims
