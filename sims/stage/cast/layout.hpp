#pragma once
// The vocabulary for composing a board: cutting a box, rows, columns, rings and routed wires. All
// lengths are in board units.
//
//   Box rest = board.bounds();
//   const Box footer = cut_bottom(rest, 120);
//   const Seats servers = row(5, rest.center(), 180);
//   draw_wire(board, via_height(client, servers[2], 140).trimmed(0, radius), Color::write);

#include <initializer_list>
#include <span>
#include <vector>

#include "stage/draw/box.hpp"

namespace microsims::cast {

constexpr float full_turn = 6.28318531f;

struct Point {
  float x = 0, y = 0;

  constexpr Point() = default;
  constexpr Point(float across, float down) : x(across), y(down) {}
  constexpr Point(ImVec2 point) : x(point.x), y(point.y) {}
  constexpr operator ImVec2() const { return {x, y}; }

  constexpr Point operator+(Point other) const { return {x + other.x, y + other.y}; }
  constexpr Point operator-(Point other) const { return {x - other.x, y - other.y}; }
  constexpr Point operator*(float factor) const { return {x * factor, y * factor}; }
  constexpr Point scaled(Point factors) const { return {x * factors.x, y * factors.y}; }
  float length() const;
  /// The same direction with length 1, or zero if this is zero.
  Point unit() const;
  /// Turned a quarter turn, clockwise on screen.
  constexpr Point normal() const { return {-y, x}; }
};

constexpr Point between(Point from, Point to, float share) {
  return from + (to - from) * share;
}
/// The point at this distance from `center`. Angles are in radians, clockwise from three o'clock.
Point polar(Point center, float radius, float angle);

/// The bounds of a circle or, without a radius, a point that things can be anchored to.
inline Box box_around(Point center, float radius = 0) {
  return Box::around(center, 2 * radius, 2 * radius);
}

inline Box moved(const Box& box, Point by) {
  return {box.x + by.x, box.y + by.y, box.width, box.height};
}

/// Each of these removes a strip from one side of `box` and returns it.
Box cut_top(Box& box, float height);
Box cut_bottom(Box& box, float height);
Box cut_left(Box& box, float width);
Box cut_right(Box& box, float width);

/// Evenly spaced places along a line.
struct Seats {
  Point first, step;
  Point operator[](int index) const { return first + step * static_cast<float>(index); }
};
Seats row(int count, Point center, float pitch);
Seats column(int count, Point center, float pitch);
/// Evenly spaced places on a circle, clockwise from the top.
std::vector<Point> ring(int count, Point center, float radius);

/// The path of a wire, and of the envelopes on it.
class Route {
 public:
  Route() = default;
  Route(std::initializer_list<Point> corners);

  /// Extends the route. A point that it already ends at is ignored.
  void add(Point corner);
  std::span<const Point> points() const { return points_; }
  float length() const;
  /// The point that is `share` (0 to 1) of the way along it.
  Point at(float share) const;
  Route reversed() const;
  /// Shortened at both ends, usually by the radii of the pieces there.
  Route trimmed(float start, float end) const;
  /// With its corners replaced by curves.
  Route rounded(float radius) const;

 private:
  std::vector<Point> points_;
};

/// Goes vertically to the height `y`, along it, and vertically to `to`.
Route via_height(Point from, Point to, float y);

}  // namespace microsims::cast
