#include "stage/raster/pieces.hpp"

#include <cfloat>
#include <cstring>

#include "stage/draw/hash.hpp"

namespace microsims {
namespace {

std::uint64_t bits_of(const ImVec2& point) {
  std::uint64_t bits = 0;
  std::memcpy(&bits, &point, sizeof bits);
  return bits;
}

std::uint64_t hash_of(const ImDrawVert& vertex) {
  return bits_of(vertex.pos) ^ bits_of(vertex.uv) * 0xff51afd7ed558ccdu ^
         std::uint64_t{vertex.col} * 0xc4ceb9fe1a85ec53u;
}

unsigned lowest_index(const ImDrawIdx* triangle) {
  return std::min(std::min(triangle[0], triangle[1]), triangle[2]);
}

unsigned highest_index(const ImDrawIdx* triangle) {
  return std::max(std::max(triangle[0], triangle[1]), triangle[2]);
}

unsigned packed_indices(unsigned a, unsigned b, unsigned c) {
  return (a << 20) + (b << 10) + c;
}

}  // namespace

PrimitiveReader::PrimitiveReader(const DrawContext& context, const ImDrawCmd& command,
                                 const PixelBox& picture)
    : vertices_(context.draw_list().VtxBuffer.Data,
                static_cast<std::size_t>(context.draw_list().VtxBuffer.Size)),
      indices_(context.draw_list().IdxBuffer.Data),
      next_(indices_ + command.IdxOffset),
      end_(next_ + command.ElemCount),
      texture_(command.TexRef._TexData),
      pixel_ratio_(context.pixel_ratio()),
      clip_(intersect_boxes(picture, box_between({command.ClipRect.x, command.ClipRect.y},
                                                 {command.ClipRect.z, command.ClipRect.w}))),
      seed_(bits_of({pixel_ratio_, 0})) {
  if (is_done()) return;  // an empty command may have no texture
  // In another texture, the same coordinates can belong to a different glyph.
  for (const int value : {texture_->UniqueID, clip_.left, clip_.top, clip_.right, clip_.bottom})
    seed_ = hash_combine(seed_, value);
}

Primitive PrimitiveReader::take() {
  Primitive primitive;
  if (is_at_rectangle()) {
    const ImVec2 from = vertices_[next_[0]].uv;
    const ImVec2 to = vertices_[next_[2]].uv;
    const bool is_plain = from.x == to.x && from.y == to.y;  // ImGui fills with one white texel
    primitive = {.triangle_count = 2,
                 .vertex_count = 4,
                 .kind = is_plain ? Primitive::Kind::plain : Primitive::Kind::textured};
  } else {
    primitive = next_triangles();
  }
  if (const PixelBox box = box_of_next(primitive); !box.empty()) {
    primitive.hash = hash_of_next(primitive);
    primitive.left = static_cast<std::int16_t>(box.left);
    primitive.top = static_cast<std::int16_t>(box.top);
    primitive.right = static_cast<std::int16_t>(box.right);
    primitive.bottom = static_cast<std::int16_t>(box.bottom);
  }
  move_past(primitive);
  return primitive;
}

bool PrimitiveReader::take_if_same(Primitive& earlier) {
  const bool can_be_next =
      earlier.kind == Primitive::Kind::triangles ? has_room_for(earlier) : is_at_rectangle();
  if (!can_be_next || hash_of_next(earlier) != earlier.hash) return false;
  move_past(earlier);
  return true;
}

bool PrimitiveReader::has_room_for(const Primitive& primitive) const {
  return 3 * std::ptrdiff_t{primitive.triangle_count} <= end_ - next_ &&
         lowest_index(next_) + primitive.vertex_count <= vertices_.size();
}

void PrimitiveReader::move_past(Primitive& primitive) {
  primitive.first_index = static_cast<int>(next_ - indices_);
  primitive.texture = texture_;
  next_ += 3 * std::size_t{primitive.triangle_count};
}

// Whether the next two triangles form an axis-aligned rectangle, as ImGui emits for filled
// rectangles and for glyphs.
bool PrimitiveReader::is_at_rectangle() const {
  const ImDrawIdx first = next_[0];
  if (end_ - next_ < 6 || next_[1] != first + 1 || next_[2] != first + 2 || next_[3] != first ||
      next_[4] != first + 2 || next_[5] != first + 3) {
    return false;
  }
  const ImDrawVert* corner = &vertices_[first];
  return corner[0].pos.y == corner[1].pos.y && corner[1].pos.x == corner[2].pos.x &&
         corner[2].pos.y == corner[3].pos.y && corner[3].pos.x == corner[0].pos.x;
}

// Most triangles are slivers along an outline, which share their vertices. Taking a stretch of them
// together costs a fraction of taking each, and keeps a change to a long outline local.
Primitive PrimitiveReader::next_triangles() const {
  constexpr unsigned most_vertices = 16;
  const unsigned first = lowest_index(next_);
  unsigned last = highest_index(next_);
  if (last - first >= most_vertices) return {};
  const ImDrawIdx* triangle = next_ + 3;
  for (; triangle < end_; triangle += 3) {
    const bool is_adjacent = lowest_index(triangle) >= first && lowest_index(triangle) <= last;
    if (!is_adjacent || highest_index(triangle) - first >= most_vertices) break;
    last = std::max(last, highest_index(triangle));
  }
  return {.triangle_count = static_cast<std::uint16_t>((triangle - next_) / 3),
          .vertex_count = static_cast<std::uint8_t>(last - first + 1)};
}

// The hash doesn't depend on where in the draw list the primitive is.
inline std::uint64_t PrimitiveReader::hash_of_next(const Primitive& primitive) const {
  std::uint64_t hash = seed_;
  if (primitive.kind != Primitive::Kind::triangles) {  // two opposite corners decide a rectangle
    const ImDrawVert* corner = &vertices_[*next_];
    return hash_combine(hash_combine(hash, hash_of(corner[0])), hash_of(corner[2]));
  }
  if (primitive.vertex_count == 0) {
    for (const ImDrawIdx index : std::span{next_, 3})
      hash = hash_combine(hash, hash_of(vertices_[index]));
    return hash;
  }
  const unsigned first = lowest_index(next_);
  const unsigned origin = packed_indices(first, first, first);
  const ImDrawIdx* const end = next_ + 3 * std::size_t{primitive.triangle_count};
  for (const ImDrawIdx* triangle = next_; triangle != end; triangle += 3)
    hash =
        (hash + (packed_indices(triangle[0], triangle[1], triangle[2]) - origin)) * hash_multiplier;
  for (const ImDrawVert& vertex : vertices_.subspan(first, primitive.vertex_count))
    hash = hash_combine(hash, hash_of(vertex));
  return hash;
}

PixelBox PrimitiveReader::box_of_next(const Primitive& primitive) const {
  ImVec2 least{FLT_MAX, FLT_MAX};
  ImVec2 most{-FLT_MAX, -FLT_MAX};
  const bool are_far_apart = primitive.vertex_count == 0;
  const unsigned first = lowest_index(next_);
  for (unsigned i = 0; i < (are_far_apart ? 3u : primitive.vertex_count); ++i) {
    const ImVec2 at = vertices_[are_far_apart ? next_[i] : first + i].pos;
    least = {std::min(least.x, at.x), std::min(least.y, at.y)};
    most = {std::max(most.x, at.x), std::max(most.y, at.y)};
  }
  return intersect_boxes(clip_, box_between(least, most));
}

PixelBox PrimitiveReader::box_between(ImVec2 least, ImVec2 most) const {
  const auto pixel_at = [this](float length) {
    return first_pixel_at(to_subpixels(length, pixel_ratio_));
  };
  return {pixel_at(least.x), pixel_at(least.y), pixel_at(most.x), pixel_at(most.y)};
}

}  // namespace microsims
