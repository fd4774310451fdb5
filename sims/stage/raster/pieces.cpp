#include "stage/raster/pieces.hpp"

#include <cfloat>
#include <cstring>

namespace microsims {
namespace {

std::uint64_t bits_of(const ImVec2& point) {
  std::uint64_t bits = 0;
  std::memcpy(&bits, &point, sizeof bits);
  return bits;
}

// The hash and the bounding box of some vertices.
struct Extent {
  std::uint64_t hash = 0;
  ImVec2 least{FLT_MAX, FLT_MAX}, most{-FLT_MAX, -FLT_MAX};

  void add(const ImDrawVert& vertex) {
    hash = hash_combine(hash, bits_of(vertex.pos) ^ bits_of(vertex.uv) * 0xff51afd7ed558ccdu ^
                                  std::uint64_t{vertex.col} * 0xc4ceb9fe1a85ec53u);
    least = {std::min(least.x, vertex.pos.x), std::min(least.y, vertex.pos.y)};
    most = {std::max(most.x, vertex.pos.x), std::max(most.y, vertex.pos.y)};
  }
};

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
        pixel_ratio_(context.pixel_ratio()),
        primitives_(primitives) {}

  void split_command(const ImDrawCmd& command, const PixelBox& picture) {
    const ImVec4& clip = command.ClipRect;
    clip_ = intersect_boxes(picture, box_between({clip.x, clip.y}, {clip.z, clip.w}));
    texture_ = command.TexRef._TexData;
    const ImDrawIdx* index = draw_list_.IdxBuffer.Data + command.IdxOffset;
    const ImDrawIdx* const end = index + command.ElemCount;
    while (index < end) {
      const bool is_box = end - index >= 6 && is_rectangle(index, vertices_);
      index = is_box ? add_box(index) : add_triangles(index, end);
    }
  }

 private:
  int pixel_at(float length) const { return first_pixel_at(to_subpixels(length, pixel_ratio_)); }

  PixelBox box_between(ImVec2 least, ImVec2 most) const {
    return {pixel_at(least.x), pixel_at(least.y), pixel_at(most.x), pixel_at(most.y)};
  }

  // These two return the first index that they didn't use.
  const ImDrawIdx* add_box(const ImDrawIdx* index) {
    const ImDrawVert &from = vertices_[index[0]], &to = vertices_[index[2]];
    Extent extent;
    extent.add(from);
    extent.add(to);
    const bool is_plain = is_same_point(from.uv, to.uv);  // ImGui fills with one white texel
    add(extent, {.payload = is_plain ? from.col : index[0],
                 .kind = is_plain ? Primitive::Kind::plain : Primitive::Kind::textured});
    return index + 6;
  }

  // Most triangles are slivers along an outline, which share their vertices. Taking a stretch of
  // them together costs a fraction of taking each, and keeps a change to a long outline local.
  const ImDrawIdx* add_triangles(const ImDrawIdx* const begin, const ImDrawIdx* const end) {
    constexpr unsigned most_vertices = 16;
    const auto lowest = [](const ImDrawIdx* at) { return std::min(std::min(at[0], at[1]), at[2]); };
    const auto highest = [](const ImDrawIdx* at) {
      return std::max(std::max(at[0], at[1]), at[2]);
    };
    const unsigned first = lowest(begin);
    unsigned last = highest(begin);
    const ImDrawIdx* index = begin + 3;
    Extent extent;
    if (last - first < most_vertices) {
      for (; index < end; index += 3) {
        const bool is_adjacent = lowest(index) >= first && lowest(index) <= last;
        if (!is_adjacent || highest(index) - first >= most_vertices) break;
        last = std::max(last, highest(index));
      }
      for (unsigned i = first; i <= last; ++i) extent.add(vertices_[i]);
      for (const ImDrawIdx* at = begin; at < index; ++at)
        extent.hash = extent.hash * 31 + *at - first;
    } else {
      for (const ImDrawIdx* at = begin; at < index; ++at) extent.add(vertices_[*at]);
    }
    add(extent, {.payload = static_cast<std::uint32_t>(begin - draw_list_.IdxBuffer.Data),
                 .kind = Primitive::Kind::triangles,
                 .triangle_count = static_cast<std::uint16_t>((index - begin) / 3)});
    return index;
  }

  void add(const Extent& extent, Primitive primitive) {
    const PixelBox box = intersect_boxes(clip_, box_between(extent.least, extent.most));
    if (box.empty()) return;
    primitive.left = static_cast<std::int16_t>(box.left);
    primitive.top = static_cast<std::int16_t>(box.top);
    primitive.right = static_cast<std::int16_t>(box.right);
    primitive.bottom = static_cast<std::int16_t>(box.bottom);
    std::uint64_t packed_box = 0;
    std::memcpy(&packed_box, &primitive.left, sizeof packed_box);
    // In another texture, the same coordinates can belong to a different glyph.
    primitive.hash = hash_combine(extent.hash + texture_->UniqueID, packed_box);
    primitive.texture = texture_;
    primitives_.push_back(primitive);
  }

  const ImDrawList& draw_list_;
  const ImDrawVert* vertices_;
  float pixel_ratio_;
  PixelBox clip_;
  const ImTextureData* texture_ = nullptr;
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
