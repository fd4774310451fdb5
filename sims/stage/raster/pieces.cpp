#include "stage/raster/pieces.hpp"

#include <cstring>

namespace microsims {
namespace {

std::uint64_t bits_of(const ImVec2& point) {
  std::uint64_t bits = 0;
  std::memcpy(&bits, &point, sizeof bits);
  return bits;
}

// A vertex, reduced to what its primitives' hashes and bounding boxes need.
struct PlacedVertex {
  std::uint64_t hash;
  int x, y;  // the first pixel whose center is at or after the vertex
};

PixelBox box_between(const PlacedVertex& a, const PlacedVertex& b) {
  return {std::min(a.x, b.x), std::min(a.y, b.y), std::max(a.x, b.x), std::max(a.y, b.y)};
}

bool is_same_point(ImVec2 a, ImVec2 b) {
  return a.x == b.x && a.y == b.y;
}

// Whether the next two triangles form an axis-aligned rectangle, as ImGui emits for filled
// rectangles and for glyphs.
bool is_rectangle(const ImDrawIdx* index, const ImDrawVert* vertices) {
  const ImDrawIdx first = index[0];
  if (index[1] != first + 1 || index[2] != first + 2 || index[3] != first ||
      index[4] != first + 2 || index[5] != first + 3) {
    return false;
  }
  const ImDrawVert* corner = vertices + first;
  return corner[0].pos.y == corner[1].pos.y && corner[1].pos.x == corner[2].pos.x &&
         corner[2].pos.y == corner[3].pos.y && corner[3].pos.x == corner[0].pos.x;
}

class PrimitiveSplitter {
 public:
  PrimitiveSplitter(const DrawContext& context, std::vector<Primitive>& primitives)
      : draw_list_(context.draw_list()),
        vertices_(draw_list_.VtxBuffer.Data),
        white_uv_(context.draw_list()._Data->TexUvWhitePixel),
        pixel_ratio_(context.pixel_ratio()),
        corners_(static_cast<std::size_t>(draw_list_.VtxBuffer.Size)),
        primitives_(primitives) {
    // Up to six triangles share a vertex, so each is converted only once.
    const ImDrawVert* vertex = vertices_;
    for (PlacedVertex& corner : corners_) {
      corner = {bits_of(vertex->pos) ^ bits_of(vertex->uv) * 0xff51afd7ed558ccdu ^
                    std::uint64_t{vertex->col} * 0xc4ceb9fe1a85ec53u,
                pixel_at(vertex->pos.x), pixel_at(vertex->pos.y)};
      ++vertex;
    }
  }

  void split_command(const ImDrawCmd& command, const PixelBox& picture) {
    const ImVec4& clip = command.ClipRect;
    clip_ = intersect_boxes(
        picture, {pixel_at(clip.x), pixel_at(clip.y), pixel_at(clip.z), pixel_at(clip.w)});
    // The only callback is fill_clip_rect (see draw/canvas.hpp), whose data is the fill color.
    if (command.UserCallback) {
      ImU32 color = 0;
      std::memcpy(&color, &command.UserCallbackData, sizeof color);
      return add(clip_, Primitive::Kind::plain, color, color);
    }
    const ImDrawIdx* index = draw_list_.IdxBuffer.Data + command.IdxOffset;
    const ImDrawIdx* const end = index + command.ElemCount;
    while (index < end) {
      const bool is_box = end - index >= 6 && is_rectangle(index, vertices_);
      is_box ? add_box(*index) : add_triangle(index);
      index += is_box ? 6 : 3;
    }
  }

 private:
  int pixel_at(float length) const { return first_pixel_at(to_subpixels(length, pixel_ratio_)); }

  void add_box(ImDrawIdx first) {
    const PlacedVertex &from = corners_[first], &to = corners_[first + 2];
    const bool is_plain = is_same_point(vertices_[first].uv, white_uv_) &&
                          is_same_point(vertices_[first + 2].uv, white_uv_);
    add(box_between(from, to), is_plain ? Primitive::Kind::plain : Primitive::Kind::textured,
        is_plain ? vertices_[first].col : first, hash_combine(hash_combine(1, from.hash), to.hash));
  }

  void add_triangle(const ImDrawIdx* index) {
    const PlacedVertex &a = corners_[index[0]], &b = corners_[index[1]], &c = corners_[index[2]];
    const PixelBox ab = box_between(a, b);
    add({std::min(ab.left, c.x), std::min(ab.top, c.y), std::max(ab.right, c.x),
         std::max(ab.bottom, c.y)},
        Primitive::Kind::triangle, static_cast<std::uint32_t>(index - draw_list_.IdxBuffer.Data),
        hash_combine(hash_combine(hash_combine(2, a.hash), b.hash), c.hash));
  }

  void add(PixelBox box, Primitive::Kind kind, std::uint32_t payload, std::uint64_t hash) {
    box = intersect_boxes(box, clip_);
    if (box.empty()) return;
    const auto to_int16 = [](int pixel) { return static_cast<std::int16_t>(pixel); };
    Primitive primitive{hash,
                        to_int16(box.left),
                        to_int16(box.top),
                        to_int16(box.right),
                        to_int16(box.bottom),
                        payload,
                        kind};
    std::uint64_t packed_box = 0;
    std::memcpy(&packed_box, &primitive.left, sizeof packed_box);
    primitive.hash = hash_combine(hash, packed_box);
    primitives_.push_back(primitive);
  }

  const ImDrawList& draw_list_;
  const ImDrawVert* vertices_;
  ImVec2 white_uv_;  // the texture coordinates that ImGui uses for solid fills
  float pixel_ratio_;
  std::vector<PlacedVertex> corners_;  // one per vertex
  PixelBox clip_;
  std::vector<Primitive>& primitives_;
};

}  // namespace

void split_into_primitives(const DrawContext& context, const PixelBox& picture,
                           std::vector<Primitive>& primitives) {
  primitives.clear();
  PrimitiveSplitter splitter{context, primitives};
  for (const ImDrawCmd& command : context.draw_list().CmdBuffer)
    splitter.split_command(command, picture);
}

}  // namespace microsims
