#pragma once
// Dear ImGui's list of a frame's triangles. Most of a moving scene holds still, so a shape that the
// previous frame had too can copy its triangles instead of working them out again.
//
//   const DrawList::Shape shape{list, ShapeKey{"gear"}.add(center, radius, color)};
//   if (shape.is_copied()) return;
//   ...  // add the gear's triangles

#include <imgui.h>

#include <cstdint>
#include <type_traits>
#include <vector>

namespace microsims {

/// Identifies a shape by a hash of everything that decides its triangles.
class ShapeKey {
 public:
  /// `kind` is a string literal, which keeps different shapes with the same numbers apart.
  explicit ShapeKey(const char* kind) : hash_(reinterpret_cast<std::uintptr_t>(kind)) {}

  /// Adds values that have no padding and hold no pointer to anything that changes.
  template <typename... Values>
  ShapeKey& add(const Values&... values) {
    static_assert((std::is_trivially_copyable_v<Values> && ...));
    (add_bytes(&values, sizeof values), ...);
    return *this;
  }
  /// Adds the elements of a span or a string_view.
  ShapeKey& add_each(const auto& elements) {
    add_bytes(elements.data(), elements.size() * sizeof(*elements.data()));
    return *this;
  }

  std::uint64_t hash() const { return hash_; }

 private:
  void add_bytes(const void* bytes, std::size_t count);

  std::uint64_t hash_;
};

class DrawList : public ImDrawList {
  // Where a shape's triangles are in a frame's buffers.
  struct Stretch {
    std::uint64_t key;
    int first_vertex, vertex_count;
    int first_index, index_count;
  };

 public:
  explicit DrawList(ImDrawListSharedData* shared) : ImDrawList(shared) {}

  /// Empties the list, and makes what it held the previous frame.
  void begin_frame();
  /// Keeps the next frame from copying anything, as it must if the fonts have changed.
  void forget_shapes() { shapes_.clear(); }

  /// The triangles that are added during this object's life. Drawing them may have no other effect,
  /// because it is skipped when they can be copied.
  class [[nodiscard]] Shape {
   public:
    Shape(DrawList& list, const ShapeKey& key);
    Shape(const Shape&) = delete;
    Shape& operator=(const Shape&) = delete;
    ~Shape();

    /// Whether the triangles are in the list already.
    bool is_copied() const { return is_copied_; }

   private:
    DrawList& list_;
    bool is_part_;  // of a larger shape, which is copied as a whole
    bool is_copied_ = false;
  };

 private:
  bool copy_from_previous_frame(std::uint64_t key);

  std::vector<Stretch> shapes_;
  std::vector<Stretch> previous_shapes_;
  std::size_t next_previous_ = 0;  // frames draw their shapes in much the same order
  ImVector<ImDrawVert> previous_vertices_;
  ImVector<ImDrawIdx> previous_indices_;
  bool is_in_shape_ = false;
};

}  // namespace microsims
