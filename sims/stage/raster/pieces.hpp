#pragma once
// Splits Dear ImGui's draw list into primitives for the rasterizer.

#include <cstdint>
#include <vector>

#include "stage/draw/draw_context.hpp"
#include "stage/raster/bitmap.hpp"

namespace microsims {

/// One shape for the rasterizer to paint.
struct Primitive {
  /// A solid rectangle, a rectangle textured from the font atlas, or a few adjacent triangles.
  enum class Kind : std::uint8_t { plain, textured, triangles };

  std::uint64_t hash = 0;                                 // equal hashes mean identical pixels
  std::int16_t left = 0, top = 0, right = 0, bottom = 0;  // the bounding box in pixels
  /// Depends on `kind`: the color (plain), the offset of the first corner in the draw list's vertex
  /// buffer (textured), or the first triangle's offset in its index buffer (triangles).
  std::uint32_t payload;
  Kind kind;
  std::uint16_t triangle_count = 0;
  /// The atlas as it was when this was drawn. It gets a new texture whenever it fills up.
  const ImTextureData* texture = nullptr;

  PixelBox box() const { return {left, top, right, bottom}; }
};

/// Collects the frame's primitives that intersect `picture`, in back-to-front order.
void split_into_primitives(const DrawContext& context, const PixelBox& picture,
                           std::vector<Primitive>& primitives);

/// Combines a hash with a value.
inline std::uint64_t hash_combine(std::uint64_t hash, std::uint64_t value) {
  hash = (hash ^ value) * 0x9e3779b97f4a7c15u;
  return hash ^ hash >> 29;
}

/// The number of subpixels per pixel. Positions snap to subpixels, which absorbs small differences
/// between math libraries.
constexpr int subpixels = 256;
/// Converts CSS pixels to the nearest subpixel.
inline int to_subpixels(float length, float pixel_ratio) {
  constexpr int floor_bias = 1 << 30;  // keeps the value positive, so the cast rounds down
  return static_cast<int>(static_cast<double>(length) * pixel_ratio * subpixels +
                          (floor_bias + 0.5)) -
         floor_bias;
}

/// A pixel's center, in subpixels.
inline int center_of(int pixel) {
  return pixel * subpixels + subpixels / 2;
}

/// The first pixel whose center is at or after a subpixel position.
inline int first_pixel_at(int subpixel) {
  return (subpixel + subpixels / 2 - 1) >> 8;
}

}  // namespace microsims
