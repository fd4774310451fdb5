#pragma once
// A software rasterizer for Dear ImGui's draw list that redraws only what has changed. The image is
// divided into tiles, and a tile is redrawn when the hash of the primitives that touch it changes.
//
//   Rasterizer rasterizer;
//   for (const PixelBox& box : rasterizer.draw(context, options)) show(rasterizer.picture(), box);
//
// It supports only what Canvas emits: each triangle has one color, with an alpha that either varies
// per vertex or comes from the font atlas, and there are no draw callbacks.

#include <vector>

#include "stage/raster/pieces.hpp"
#include "stage/scene/scene.hpp"

namespace microsims {

class Rasterizer {
 public:
  static constexpr int tile = 16;  // the width and height of a tile, in pixels

  /// Updates the image from the context's draw list. Returns the areas that it repainted, as
  /// nonoverlapping rectangles.
  const std::vector<PixelBox>& draw(const DrawContext& context, const RenderOptions& options);

  Bitmap& picture() { return picture_; }

 private:
  void hash_tiles(ImU32 background);
  void find_changes();

  Bitmap picture_;
  int columns_ = 0;  // the number of tiles per row
  std::vector<Primitive> primitives_;
  // Each tile's hash in this frame and in the previous one.
  std::vector<std::uint64_t> hashes_, previous_hashes_;
  std::vector<PixelBox> changed_boxes_;  // the changed area, with spans merged vertically
  std::vector<PixelBox> changed_spans_;  // the changed area, as horizontal spans one tile high
  // The index in changed_spans_ at which each row of tiles starts, followed by the total number of
  // spans.
  std::vector<std::size_t> row_offsets_;
};

}  // namespace microsims
