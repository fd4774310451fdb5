#pragma once
// Flat fills and round strokes, in a coordinate system that can be moved, scaled and turned. The cast
// is drawn with these, and so is a sim's own prop.
//
//   const Pen::Scope placed = pen.place({300, 200}, 0.7f);
//   pen.path("M-12 -14L12 -14L9 16L-9 16Z", {white, ink, 1.6f});

#include <span>

#include "stage/cast/layout.hpp"
#include "stage/draw/canvas.hpp"

namespace microsims::cast {

/// Converts 0xrrggbb.
constexpr ImU32 rgb(unsigned hex, unsigned alpha = 255) {
  return IM_COL32(hex >> 16, hex >> 8 & 255, hex & 255, alpha);
}
/// These two are the same in both themes, for artwork and for print on paper.
constexpr ImU32 ink = rgb(0x16202e), white = rgb(0xffffff);

/// A color of 0 leaves out the fill or the stroke.
struct Paint {
  ImU32 fill = 0, stroke = 0;
  float width = 2;
};

class Pen {
  struct State {
    Point origin, across{1, 0}, down{0, 1};
    float scale = 1, fade = 0;
    Box piece{};
  };

 public:
  explicit Pen(Canvas& canvas) : canvas_(canvas) {}

  Canvas& canvas() const { return canvas_; }
  const Theme& theme() const { return canvas_.theme(); }

  /// Restores the pen when it goes out of scope.
  class [[nodiscard]] Scope {
   public:
    Scope(Pen& pen, const State& next) : pen_(pen), before_(pen.state_) { pen.state_ = next; }
    Scope(const Scope&) = delete;
    Scope& operator=(const Scope&) = delete;
    ~Scope() { pen_.state_ = before_; }

   private:
    Pen& pen_;
    State before_;
  };
  /// Moves the origin to `at`, then scales, turns clockwise and mirrors. Text only moves.
  Scope place(Point at, float scale = 1, float angle = 0, bool is_mirrored = false);
  /// Fades colors toward the background, by an `amount` from 0 to 1.
  Scope fade(float amount);

  void disc(Point center, float radius, Paint paint) const;
  void oval(Point center, float radius_x, float radius_y, ImU32 color) const;
  void box(const Box& box, float radius, Paint paint) const;
  void polygon(const Route& outline, Paint paint) const;
  void line(const Route& route, ImU32 color, float width) const;
  /// A `dash` of 0 gives dots.
  void dashes(const Route& route, ImU32 color, float width, float dash, float gap) const;
  /// The outline of something that is missing.
  void dashed_box(const Box& box, ImU32 color, float width) const;
  /// See take_contour() for what the path may contain.
  void path(const char* svg, Paint paint) const;

  /// Begins a shape that may be copied from the previous frame. See draw/draw_list.hpp. The key needs
  /// all that the shape depends on, except for the pen's own place and fade.
  DrawList::Shape begin_shape(ShapeKey key) const;

  /// CSS pixels per unit.
  float scale() const { return state_.scale; }
  Point to_canvas(Point point) const;
  Box to_canvas(const Box& box) const;

 protected:
  ImU32 shade(ImU32 color) const;

  Canvas& canvas_;
  State state_;

 private:
  Route to_canvas(const Route& route) const;
  void fill_box(const Box& box, float radius, ImU32 color) const;
};

/// Part of a circle, clockwise between two angles. See polar().
Route arc(Point center, float radius, float from, float to);
/// The outline of a `share` (0 to 1) of a disc, clockwise from the top.
Route pie_slice(Point center, float radius, float share);

}  // namespace microsims::cast
