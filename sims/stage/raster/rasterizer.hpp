#pragma once
// A software rasterizer for Dear ImGui's draw list that redraws only what has changed. The image is
// divided into tiles, and each is redrawn under the primitives that came or went since the last frame.
//
//   Rasterizer rasterizer;
//   for (const PixelBox& box : rasterizer.draw(context, options)) show(rasterizer.picture(), box);
//
// It supports only what Canvas emits: each triangle has one color, with an alpha that either varies
// per vertex or comes from the font atlas, and there are no draw callbacks.

#include <vector>

#include "stage/raster/frame_diff.hpp"
#include "stage/scene/scene.hpp"

namespace microsims {

class Rasterizer {
 public:
  static constexpr int tile = 16;  // the width and height of a tile, in pixels

  /// Updates the image from the context's draw list. Returns the tiles that it painted in, as
  /// nonoverlapping rectangles.
  const std::vector<PixelBox>& draw(const DrawContext& context, const RenderOptions& options);

  Bitmap& picture() { return picture_; }

 private:
  void mark_changed(const PixelBox& box);
  void collect_spans();
  void add_tiles_around(const PixelBox& span);

  Bitmap picture_;
  ImU32 background_ = 0;
  int columns_ = 0;  // the number of tiles per row
  FrameDiff diff_;
  std::vector<PixelBox> changed_in_tile_;  // for each tile; all zero between frames
  std::vector<PixelBox> changed_spans_;  // the pixels to repaint, each box within one row of tiles
  std::vector<PixelBox> changed_boxes_;  // the whole tiles around them, in fewer boxes
  // The index in changed_spans_ at which each row of tiles starts, followed by the total number of
  // spans.
  std::vector<std::size_t> row_offsets_;
};

}  // namespace microsims
