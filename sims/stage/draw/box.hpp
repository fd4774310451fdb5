#pragma once
// A rectangle, in CSS pixels on a canvas or in units on a board.

#include <imgui.h>

#include <algorithm>

namespace microsims {

struct Box {
  float x = 0, y = 0, width = 0, height = 0;

  /// A box of the given size, centered on `middle`.
  static Box around(ImVec2 middle, float w, float h) {
    return {middle.x - w / 2, middle.y - h / 2, w, h};
  }

  float right() const { return x + width; }
  float bottom() const { return y + height; }
  ImVec2 center() const { return {x + width / 2, y + height / 2}; }
  ImVec2 top_left() const { return {x, y}; }
  ImVec2 bottom_right() const { return {right(), bottom()}; }
  ImVec2 top_middle() const { return {x + width / 2, y}; }
  ImVec2 bottom_middle() const { return {x + width / 2, bottom()}; }
  ImVec2 left_middle() const { return {x, y + height / 2}; }
  ImVec2 right_middle() const { return {right(), y + height / 2}; }
  /// A horizontally centered box, at most `max_width` wide and at least `margin` from each side.
  Box middle(float max_width, float margin = 0) const {
    const float w = std::min(width - 2 * margin, max_width);
    return {x + (width - w) / 2, y, w, height};
  }
  /// This box with each side moved inward by the given distance, or outward if it is negative.
  Box inset_by(float by) const { return {x + by, y + by, width - 2 * by, height - 2 * by}; }
  bool overlaps(const Box& other) const {
    return x < other.right() && other.x < right() && y < other.bottom() && other.y < bottom();
  }
  bool contains(ImVec2 at) const {
    return at.x >= x && at.x < right() && at.y >= y && at.y < bottom();
  }
};

}  // namespace microsims
