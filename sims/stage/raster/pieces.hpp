#pragma once
// Splits Dear ImGui's draw list into primitives for the rasterizer.

#include <cstdint>
#include <span>

#include "stage/draw/draw_context.hpp"
#include "stage/raster/bitmap.hpp"

namespace microsims {

/// One shape for the rasterizer to paint.
struct Primitive {
  /// A solid rectangle, a rectangle textured from the font atlas, or a few adjacent triangles.
  enum class Kind : std::uint8_t { plain, textured, triangles };

  std::uint64_t hash = 0;                                 // equal hashes mean identical pixels
  std::int16_t left = 0, top = 0, right = 0, bottom = 0;  // the bounding box in pixels
  int first_index = 0;  // where its triangles start in the draw list's index buffer
  std::uint16_t triangle_count = 1;
  /// Its triangles use only this many consecutive vertices. 0 for a single triangle whose vertices
  /// are far apart in the draw list.
  std::uint8_t vertex_count = 0;
  Kind kind = Kind::triangles;
  /// The atlas as it was when this was drawn. It gets a new texture whenever it fills up.
  const ImTextureData* texture = nullptr;

  PixelBox box() const { return {left, top, right, bottom}; }
};

/// Reads the primitives of one draw command, from back to front.
class PrimitiveReader {
 public:
  PrimitiveReader(const DrawContext& context, const ImDrawCmd& command, const PixelBox& picture);

  bool is_done() const { return next_ == end_; }
  /// Returns the next primitive. Its box is empty if it is out of sight.
  Primitive take();
  /// If a primitive of an earlier frame comes next, takes it and updates its `first_index`. That
  /// costs a fraction of take().
  bool take_if_same(Primitive& earlier);

 private:
  bool is_at_rectangle() const;
  bool has_room_for(const Primitive& primitive) const;
  Primitive next_triangles() const;
  std::uint64_t hash_of_next(const Primitive& primitive) const;
  PixelBox box_of_next(const Primitive& primitive) const;
  PixelBox box_between(ImVec2 least, ImVec2 most) const;
  void move_past(Primitive& primitive);

  std::span<const ImDrawVert> vertices_;
  const ImDrawIdx* indices_;  // the whole index buffer
  const ImDrawIdx* next_;
  const ImDrawIdx* end_;
  const ImTextureData* texture_;
  float pixel_ratio_;
  PixelBox clip_;
  std::uint64_t seed_;  // the hash of all that decides a primitive's pixels, besides its triangles
};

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
