#include "stage/draw/draw_list.hpp"

#include <algorithm>
#include <cstring>
#include <span>
#include <utility>

#include "stage/draw/hash.hpp"

namespace microsims {

void ShapeKey::add_bytes(const void* bytes, std::size_t count) {
  const auto* next = static_cast<const unsigned char*>(bytes);
  std::uint64_t hash = hash_ + count;
  std::uint64_t word = 0;
  for (; count >= sizeof word; count -= sizeof word, next += sizeof word) {
    std::memcpy(&word, next, sizeof word);
    hash = hash_combine(hash, word);
  }
  std::uint64_t rest = 0;
  for (const unsigned char byte : std::span{next, count}) rest = rest << 8 | byte;
  hash_ = hash_combine(hash * hash_multiplier, rest);
}

void DrawList::begin_frame() {
  previous_shapes_.swap(shapes_);
  shapes_.clear();
  next_previous_ = 0;
  previous_vertices_.swap(VtxBuffer);
  previous_indices_.swap(IdxBuffer);
  _ResetForNewFrame();
}

bool DrawList::copy_from_previous_frame(std::uint64_t key) {
  // Searching all the rest for each new shape would take quadratic time when everything moves.
  constexpr std::size_t most_skipped = 64;
  const auto begin = previous_shapes_.begin();
  const auto end = begin + std::min(next_previous_ + most_skipped, previous_shapes_.size());
  auto shape = begin + next_previous_;
  while (shape != end && shape->key != key) ++shape;
  if (shape == end) return false;
  next_previous_ = shape - begin + 1;
  if (shape->index_count == 0) return true;

  const ImDrawIdx shift = _VtxCurrentIdx - shape->first_vertex;
  PrimReserve(shape->index_count, shape->vertex_count);
  const std::span indices{_IdxWritePtr, static_cast<std::size_t>(shape->index_count)};
  _VtxWritePtr =
      std::copy_n(&previous_vertices_[shape->first_vertex], shape->vertex_count, _VtxWritePtr);
  _IdxWritePtr =
      std::copy_n(&previous_indices_[shape->first_index], shape->index_count, _IdxWritePtr);
  _VtxCurrentIdx += shape->vertex_count;
  if (shift == 0) return true;
  for (ImDrawIdx& index : indices) index += shift;
  return true;
}

DrawList::Shape::Shape(DrawList& list, const ShapeKey& key)
    : list_(list), is_part_(std::exchange(list.is_in_shape_, true)) {
  if (is_part_) return;
  // When the atlas gets a new texture, its discs and glyphs move.
  const std::uint64_t hash = hash_combine(key.hash(), list._CmdHeader.TexRef._TexData->UniqueID);
  list.shapes_.push_back({hash, list.VtxBuffer.Size, 0, list.IdxBuffer.Size, 0});
  is_copied_ = list.copy_from_previous_frame(hash);
}

DrawList::Shape::~Shape() {
  if (is_part_) return;
  list_.is_in_shape_ = false;
  Stretch& stretch = list_.shapes_.back();
  stretch.vertex_count = list_.VtxBuffer.Size - stretch.first_vertex;
  stretch.index_count = list_.IdxBuffer.Size - stretch.first_index;
}

}  // namespace microsims
