#include "stage/raster/rasterizer.hpp"

#include <cmath>
#include <utility>

#include "stage/raster/blend.hpp"
#include "stage/raster/painting.hpp"

namespace microsims {
namespace {

int tile_at(int pixel) {
  return static_cast<int>(static_cast<unsigned>(pixel) / Rasterizer::tile);
}

// The bounding box of both. `a` may be all zero, which stands for nothing.
PixelBox unite_boxes(const PixelBox& a, const PixelBox& b) {
  if (a.right == 0) return b;
  return {std::min(a.left, b.left), std::min(a.top, b.top), std::max(a.right, b.right),
          std::max(a.bottom, b.bottom)};
}

// The pixels of the tiles from the column `first` to the column `last` in one row.
PixelBox box_of_tiles(int row, int first, int last) {
  constexpr int tile = Rasterizer::tile;
  return {first * tile, row * tile, (last + 1) * tile, (row + 1) * tile};
}

}  // namespace

const std::vector<PixelBox>& Rasterizer::draw(const DrawContext& context,
                                              const RenderOptions& options) {
  const auto to_pixels = [&](float length) {
    return static_cast<int>(std::lround(length * context.pixel_ratio()));
  };
  const PixelBox bounds{0, 0, to_pixels(options.size.x), to_pixels(options.size.y)};
  const bool is_resized = bounds.right != picture_.width || bounds.bottom != picture_.height;
  if (is_resized) {
    picture_ = {bounds.right, bounds.bottom,
                std::vector<std::uint32_t>(static_cast<std::size_t>(bounds.right) * bounds.bottom)};
    columns_ = (bounds.right + tile - 1) / tile;
    changed_in_tile_.resize(static_cast<std::size_t>(columns_) *
                            ((bounds.bottom + tile - 1) / tile));
  }
  diff_.update(context, bounds);
  if (is_resized || options.theme().region != background_) {
    background_ = options.theme().region;
    if (!bounds.empty()) mark_changed(bounds);
  } else {
    // A piece that moves is usually drawn as an outline, followed by smaller parts inside it.
    PixelBox marked;
    for (const PixelBox& difference : diff_.differences()) {
      if (intersect_boxes(marked, difference) == difference) continue;
      mark_changed(difference);
      marked = difference;
    }
  }
  collect_spans();
  if (changed_spans_.empty()) return changed_boxes_;

  for (const PixelBox& span : changed_spans_) fill_box(picture_, span, background_);
  for (const Primitive& primitive : diff_.primitives()) {
    // Clip to the changed spans in the rows of tiles that the primitive touches.
    const PixelBox* span = changed_spans_.data() + row_offsets_[tile_at(primitive.top)];
    const PixelBox* end = changed_spans_.data() + row_offsets_[tile_at(primitive.bottom - 1) + 1];
    while (span != end && !span->overlaps(primitive.box())) ++span;
    if (span != end) paint(context, primitive, picture_, {span, end});
  }
  return changed_boxes_;
}

void Rasterizer::mark_changed(const PixelBox& box) {
  for (int row = tile_at(box.top); row <= tile_at(box.bottom - 1); ++row) {
    for (int column = tile_at(box.left); column <= tile_at(box.right - 1); ++column) {
      PixelBox& changed = changed_in_tile_[row * columns_ + column];
      changed = unite_boxes(changed, intersect_boxes(box, box_of_tiles(row, column, column)));
    }
  }
}

// Merges the changes of adjacent tiles in a row into one span.
void Rasterizer::collect_spans() {
  changed_boxes_.clear();
  changed_spans_.clear();
  row_offsets_.clear();
  for (auto changed = changed_in_tile_.begin(); changed != changed_in_tile_.end();) {
    row_offsets_.push_back(changed_spans_.size());
    for (const auto row_end = changed + columns_; changed != row_end;) {
      if (changed->right == 0) {
        ++changed;
        continue;
      }
      PixelBox span;
      for (; changed != row_end && changed->right != 0; ++changed)
        span = unite_boxes(span, std::exchange(*changed, {}));
      changed_spans_.push_back(span);
      add_tiles_around(span);
    }
  }
  row_offsets_.push_back(changed_spans_.size());
}

// Each box costs the page a call, so this extends the box above if it has the same columns.
void Rasterizer::add_tiles_around(const PixelBox& span) {
  const PixelBox box =
      intersect_boxes(box_of_tiles(tile_at(span.top), tile_at(span.left), tile_at(span.right - 1)),
                      {0, 0, picture_.width, picture_.height});
  for (PixelBox& above : changed_boxes_) {
    if (above.bottom != box.top || above.left != box.left || above.right != box.right) continue;
    above.bottom = box.bottom;
    return;
  }
  changed_boxes_.push_back(box);
}

}  // namespace microsims
