#include "stage/raster/rasterizer.hpp"

#include <cmath>

#include "stage/raster/blend.hpp"
#include "stage/raster/painting.hpp"

namespace microsims {

const std::vector<PixelBox>& Rasterizer::draw(const DrawContext& context,
                                              const RenderOptions& options) {
  const auto to_pixels = [&](float length) {
    return static_cast<int>(std::lround(length * context.pixel_ratio()));
  };
  const PixelBox bounds{0, 0, to_pixels(options.size.x), to_pixels(options.size.y)};
  if (bounds.right != picture_.width || bounds.bottom != picture_.height) {
    picture_ = {bounds.right, bounds.bottom,
                std::vector<std::uint32_t>(static_cast<std::size_t>(bounds.right) * bounds.bottom)};
    columns_ = (bounds.right + tile - 1) / tile;
    previous_hashes_.assign(
        static_cast<std::size_t>(columns_) * ((bounds.bottom + tile - 1) / tile), 0);
  }
  const ImU32 background = options.theme().region;
  split_into_primitives(context, bounds, primitives_);
  hash_tiles(background);
  find_changes();
  for (const PixelBox& changed_span : changed_spans_) fill_box(picture_, changed_span, background);
  for (const Primitive& primitive : primitives_) {
    // Clip to the changed spans in the rows of tiles that the primitive touches.
    const std::size_t first = row_offsets_[primitive.top / tile];
    const std::size_t end = row_offsets_[(primitive.bottom - 1) / tile + 1];
    const auto spans = std::span{changed_spans_}.subspan(first, end - first);
    const auto is_touched = [&](const PixelBox& span) {
      return span.left < primitive.right && primitive.left < span.right;
    };
    if (std::any_of(spans.begin(), spans.end(), is_touched))
      paint(context, primitive, picture_, spans);
  }
  return changed_boxes_;
}

void Rasterizer::hash_tiles(ImU32 background) {
  hashes_.assign(previous_hashes_.size(), background);
  for (const Primitive& primitive : primitives_) {
    for (int row = primitive.top / tile; row <= (primitive.bottom - 1) / tile; ++row) {
      for (int column = primitive.left / tile; column <= (primitive.right - 1) / tile; ++column) {
        std::uint64_t& hash = hashes_[row * columns_ + column];
        hash = hash_combine(hash, primitive.hash);
      }
    }
  }
}

// Finds the tiles that changed. Merges adjacent ones in a row into spans, then merges spans with
// the same left and right edges in consecutive rows into boxes.
void Rasterizer::find_changes() {
  changed_boxes_.clear();
  changed_spans_.clear();
  row_offsets_.clear();
  const auto tile_changed = [&](std::size_t tile_index) {
    return hashes_[tile_index] != previous_hashes_[tile_index];
  };
  for (int top = 0; top < picture_.height; top += tile) {
    row_offsets_.push_back(changed_spans_.size());
    const std::size_t row = static_cast<std::size_t>(top / tile) * columns_;
    for (int column = 0; column < columns_; ++column) {
      if (!tile_changed(row + column)) continue;
      const int first = column;
      while (column < columns_ && tile_changed(row + column)) ++column;
      const PixelBox box{first * tile, top, std::min(column * tile, picture_.width),
                         std::min(top + tile, picture_.height)};
      changed_spans_.push_back(box);
      const auto above =
          std::find_if(changed_boxes_.begin(), changed_boxes_.end(), [&](const PixelBox& other) {
            return other.bottom == box.top && other.left == box.left && other.right == box.right;
          });
      above == changed_boxes_.end() ? changed_boxes_.push_back(box)
                                    : void(above->bottom = box.bottom);
    }
  }
  row_offsets_.push_back(changed_spans_.size());
  previous_hashes_.swap(hashes_);
}

}  // namespace microsims
