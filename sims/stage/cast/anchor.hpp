#pragma once
// Places a thing next to one that is already drawn, whatever its words make of its size.
//
//   const Box token = draw_server(board, {.at = seat, .radius = 50});
//   const Box label = draw_label(board, above(token), texts::in_both, Color::good);
//   draw_note(board, right_of(label), texts::why);

#include "stage/cast/layout.hpp"

namespace microsims::cast {

enum class Side { below, above, left, right };

/// Which edges line up along a side: the left or top ones, the centers, or the right or bottom ones.
enum class Flush { start = -1, center, end };

/// The usual distance between neighbors, in ems.
constexpr float usual_gap = 0.4f;

/// Where a thing goes. A plain point stands for its center.
class Anchor {
 public:
  constexpr Anchor(Point center) : at_(center) {}
  constexpr Anchor(ImVec2 center) : at_(center) {}
  constexpr Anchor(float x, float y) : at_(x, y) {}

  /// The bounds of a thing of this size.
  Box box_for(Point size, float em) const;
  /// Whether it is a plain point.
  bool is_point() const { return way_.x == 0 && way_.y == 0; }
  Anchor operator+(Point offset) const;

  friend Anchor beside(const Box& box, Side side, float gap, Flush flush);
  friend Anchor inside(const Box& box, Side side, float gap, Flush flush);

 private:
  Point at_;
  Point way_{};  // where the thing extends from `at_`, as -1, 0 or 1 on each axis
  Point gap_{};  // in ems
};

/// The direction that leaves a box through this side.
Point outward(Side side);

/// Outside the box, `gap` ems from its side. A negative gap overlaps the box, as a stamp does.
Anchor beside(const Box& box, Side side, float gap = usual_gap, Flush flush = Flush::center);
/// Inside the box, `gap` ems from its side.
Anchor inside(const Box& box, Side side, float gap = usual_gap, Flush flush = Flush::center);

inline Anchor above(const Box& box, float gap = usual_gap, Flush flush = Flush::center) {
  return beside(box, Side::above, gap, flush);
}
inline Anchor below(const Box& box, float gap = usual_gap, Flush flush = Flush::center) {
  return beside(box, Side::below, gap, flush);
}
inline Anchor left_of(const Box& box, float gap = usual_gap, Flush flush = Flush::center) {
  return beside(box, Side::left, gap, flush);
}
inline Anchor right_of(const Box& box, float gap = usual_gap, Flush flush = Flush::center) {
  return beside(box, Side::right, gap, flush);
}

/// An anchor without its box, for a plan to store: `draw_stamp(board, plan.verdict(receipt), words)`.
struct Placement {
  Side side = Side::below;
  float gap = usual_gap;
  Flush flush = Flush::center;
  bool is_inside = false;

  Anchor operator()(const Box& box) const;
};

/// Swaps left and right within a box if it `is_flipped`, so that one plan serves both halves of a scene.
///
///   const Mirror side{board.bounds(), is_ben};
///   draw_log(board, {.top = side(plan.log)});
class Mirror {
 public:
  Mirror(const Box& within, bool is_flipped) : axis_(within.center().x), is_flipped_(is_flipped) {}

  /// 1 if the plan's right is to the right, and otherwise -1.
  float sign() const { return is_flipped_ ? -1 : 1; }
  Point operator()(Point point) const { return {axis_ + sign() * (point.x - axis_), point.y}; }
  Box operator()(const Box& box) const;
  Side operator()(Side side) const;
  Flush operator()(Flush flush) const;
  Placement operator()(Placement placement) const;

 private:
  float axis_;
  bool is_flipped_;
};

}  // namespace microsims::cast
