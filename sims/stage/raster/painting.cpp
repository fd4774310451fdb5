#include "stage/raster/painting.hpp"

#include <utility>

#include "stage/raster/blend.hpp"

namespace microsims {
namespace {

// Maps the subpixel positions `from` and `to` linearly onto `from_texel` and `to_texel`. Returns
// the texel coordinate at the center of `first_pixel`, and the step per pixel.
FixedRamp texel_ramp(int from, int to, float from_texel, float to_texel, int first_pixel,
                     int last_pixel) {
  const double texels_per_subpixel = (static_cast<double>(to_texel) - from_texel) / (to - from);
  return {to_fixed(from_texel + (center_of(first_pixel) - from) * texels_per_subpixel - 0.5),
          last_pixel > first_pixel ? to_fixed(texels_per_subpixel * subpixels) : 0};
}

// Calls fill() with each nonempty intersection of the box and a clip rectangle.
template <typename Fill>
void for_each_clip(const PixelBox& box, std::span<const PixelBox> clips, Fill fill) {
  for (const PixelBox& clip : clips) {
    if (clip.overlaps(box)) fill(intersect_boxes(clip, box));
  }
}

void fill_textured_rect(const DrawContext& context, const Primitive& primitive,
                        const ImDrawVert* corner, Bitmap& picture,
                        std::span<const PixelBox> clips) {
  const ImDrawVert &from = corner[0], &to = corner[2];
  const ImTextureData& atlas = *primitive.texture;
  const auto atlas_width = static_cast<float>(atlas.Width),
             atlas_height = static_cast<float>(atlas.Height);
  const auto in_subpixels = [&](float position) {
    return to_subpixels(position, context.pixel_ratio());
  };
  const FixedRamp column_ramp =
      texel_ramp(in_subpixels(from.pos.x), in_subpixels(to.pos.x), from.uv.x * atlas_width,
                 to.uv.x * atlas_width, primitive.left, primitive.right - 1);
  const FixedRamp row_ramp =
      texel_ramp(in_subpixels(from.pos.y), in_subpixels(to.pos.y), from.uv.y * atlas_height,
                 to.uv.y * atlas_height, primitive.top, primitive.bottom - 1);
  for_each_clip(primitive.box(), clips, [&](const PixelBox& clipped) {
    for (int y = clipped.top; y < clipped.bottom; ++y) {
      blend_textured_row(picture.row(y) + clipped.left, clipped.right - clipped.left, from.col,
                         atlas, column_ramp.after(clipped.left - primitive.left),
                         row_ramp.after(y - primitive.top).value);
    }
  });
}

struct Corner {
  int x, y;      // in subpixels
  double value;  // what to interpolate: the font atlas column if textured, otherwise the alpha
};

// A triangle edge, from its upper corner to its lower one.
class TriangleEdge {
 public:
  TriangleEdge(const Corner& upper, const Corner& lower)
      : x_(static_cast<double>(upper.x) / subpixels),
        y_(upper.y),
        slope_((static_cast<double>(lower.x) - upper.x) / (lower.y - upper.y) / subpixels) {}

  // The first pixel whose center is to the right of the edge at `subpixel_y`. Adjacent triangles
  // get the same result for a shared edge, so no pixel is skipped or drawn twice.
  int crossing_column(int subpixel_y) const {
    constexpr int ceil_bias = 1 << 20;
    const double x = x_ + slope_ * (subpixel_y - y_);
    return ceil_bias - static_cast<int>(ceil_bias + 0.5 - x);  // rounded up
  }

 private:
  double x_;      // the upper corner's x, in pixels
  int y_;         // the upper corner's y, in subpixels
  double slope_;  // pixels of x per subpixel of y
};

// The pixels of one row that a triangle covers. `right` is exclusive.
struct Columns {
  int left, right;

  bool cover(const PixelBox& box) const { return left <= box.left && box.right <= right; }
};

void fill_triangle(const DrawContext& context, const Primitive& primitive, const ImDrawIdx* index,
                   Bitmap& picture, std::span<const PixelBox> clips) {
  const auto vertex = [&](int i) -> const ImDrawVert& {
    return context.draw_list().VtxBuffer[static_cast<int>(index[i])];
  };
  const ImTextureData& atlas = *primitive.texture;
  const ImVec2 uv = vertex(0).uv;
  const bool textured = uv.x != vertex(1).uv.x || uv.x != vertex(2).uv.x;
  const auto corner = [&](int i) -> Corner {
    const ImDrawVert& at = vertex(i);
    return {to_subpixels(at.pos.x, context.pixel_ratio()),
            to_subpixels(at.pos.y, context.pixel_ratio()),
            textured ? static_cast<double>(at.uv.x) * atlas.Width - 0.5
                     : static_cast<double>(at.col >> IM_COL32_A_SHIFT)};
  };
  Corner upper = corner(0), middle = corner(1), lower = corner(2);
  if (upper.y > middle.y) std::swap(upper, middle);
  if (middle.y > lower.y) std::swap(middle, lower);
  if (upper.y > middle.y) std::swap(upper, middle);

  const PixelBox box = intersect_boxes(
      primitive.box(),
      {first_pixel_at(std::min(std::min(upper.x, middle.x), lower.x)), first_pixel_at(upper.y),
       first_pixel_at(std::max(std::max(upper.x, middle.x), lower.x)), first_pixel_at(lower.y)});
  if (box.empty()) return;
  while (!clips.empty() && !clips.front().overlaps(box)) clips = clips.subspan(1);
  if (clips.empty()) return;

  // Work out how `value` changes per subpixel in x and y, to interpolate it between the corners.
  const double x1 = middle.x - upper.x, y1 = middle.y - upper.y, v1 = middle.value - upper.value;
  const double x2 = lower.x - upper.x, y2 = lower.y - upper.y, v2 = lower.value - upper.value;
  const double area = x1 * y2 - x2 * y1;
  if (area == 0) return;
  const double gradient_x = (v1 * y2 - v2 * y1) / area, gradient_y = (v2 * x1 - v1 * x2) / area;

  const int row = to_fixed(static_cast<double>(uv.y) * atlas.Height - 0.5);
  const TriangleEdge long_edge{upper, lower}, upper_edge{upper, middle}, lower_edge{middle, lower};
  const ImU32 color = vertex(0).col;
  const bool is_flat = !textured && v1 == 0 && v2 == 0;
  const auto columns_in = [&](int y) -> Columns {
    const int subpixel_y = center_of(y);
    const int one = long_edge.crossing_column(subpixel_y);
    const int other = (subpixel_y < middle.y ? upper_edge : lower_edge).crossing_column(subpixel_y);
    return {std::min(one, other), std::max(one, other)};
  };
  for_each_clip(box, clips, [&](const PixelBox& clipped) {
    // A large triangle covers most clip rectangles wholly or not at all, and its outline tells which.
    if (is_flat && clipped.bottom - clipped.top > 4) {
      const Columns first = columns_in(clipped.top);
      const Columns last = columns_in(clipped.bottom - 1);
      if (first.cover(clipped) && last.cover(clipped)) return fill_box(picture, clipped, color);
      const bool bends = center_of(clipped.top) < middle.y && middle.y < center_of(clipped.bottom);
      const bool is_beside = std::max(first.right, last.right) <= clipped.left ||
                             std::min(first.left, last.left) >= clipped.right;
      if (is_beside && !bends) return;
    }
    for (int y = clipped.top; y < clipped.bottom; ++y) {
      const Columns columns = columns_in(y);
      const int begin = std::max(columns.left, clipped.left);
      const int count = std::min(columns.right, clipped.right) - begin;
      if (count <= 0) continue;
      if (is_flat) {
        fill_row(picture.row(y) + begin, count, color);
        continue;
      }
      // The ramp starts where the triangle does, so that clipping can't change its rounding.
      const int left = std::max(columns.left, box.left);
      const int right = std::min(columns.right, box.right);
      const double value = upper.value + (center_of(left) - upper.x) * gradient_x +
                           (center_of(y) - upper.y) * gradient_y;
      const FixedRamp ramp =
          FixedRamp{to_fixed(value), right - left > 1 ? to_fixed(gradient_x * subpixels) : 0}.after(
              begin - left);
      if (textured) {
        blend_textured_row(picture.row(y) + begin, count, color, atlas, ramp, row);
      } else {
        blend_gradient_row(picture.row(y) + begin, count, color, ramp);
      }
    }
  });
}

}  // namespace

void paint(const DrawContext& context, const Primitive& primitive, Bitmap& picture,
           std::span<const PixelBox> clips) {
  const ImDrawIdx* index = &context.draw_list().IdxBuffer[primitive.first_index];
  const ImDrawVert* corner = &context.draw_list().VtxBuffer[static_cast<int>(*index)];
  switch (primitive.kind) {
    case Primitive::Kind::plain:
      return for_each_clip(primitive.box(), clips, [&](const PixelBox& clipped) {
        fill_box(picture, clipped, corner->col);
      });
    case Primitive::Kind::textured:
      return fill_textured_rect(context, primitive, corner, picture, clips);
    case Primitive::Kind::triangles:
      for (int i = 0; i < primitive.triangle_count; ++i, index += 3)
        fill_triangle(context, primitive, index, picture, clips);
  }
}

}  // namespace microsims
