#include "stage/cast/shape.hpp"

#include <imgui_internal.h>

#include <numeric>
#include <utility>

namespace microsims::cast {
namespace {

float take_number(const char*& text) {
  while (*text == ' ') ++text;
  const bool is_negative = *text == '-';
  text += is_negative;
  float digits = 0, divisor = 0;
  for (; *text == '.' || (*text >= '0' && *text <= '9'); ++text) {
    if (*text == '.') {
      divisor = 1;
    } else {
      digits = 10 * digits + static_cast<float>(*text - '0');
      divisor *= 10;
    }
  }
  return (is_negative ? -digits : digits) / std::max(divisor, 1.f);
}

// Positive if the way from `a` through `b` to `c` turns clockwise on screen.
float turn_at(Point a, Point b, Point c) {
  return (b.x - a.x) * (c.y - b.y) - (b.y - a.y) * (c.x - b.x);
}

struct Turning {
  float winding;  // 1 if the polygon runs clockwise on screen, otherwise -1
  bool is_convex;
};

Turning turning_of(std::span<const Point> points) {
  float area = 0;
  for (std::size_t i = 2; i < points.size(); ++i)
    area += turn_at(points[0], points[i - 1], points[i]);
  std::size_t right_turns = 0;
  Point from = points[points.size() - 2];
  Point at = points.back();
  for (const Point to : points) {
    right_turns += turn_at(from, at, to) >= 0;
    from = at;
    at = to;
  }
  return {area < 0 ? -1.f : 1.f, right_turns == 0 || right_turns == points.size()};
}

// A polygon's corner i has the vertex 2i just inside the edge, and 2i + 1 just outside.
void write_triangle(ImDrawList& list, unsigned a, unsigned b, unsigned c) {
  const unsigned first = list._VtxCurrentIdx;
  ImDrawIdx* const indices = std::exchange(list._IdxWritePtr, list._IdxWritePtr + 3);
  indices[0] = first + a;
  indices[1] = first + b;
  indices[2] = first + c;
}

// Antialiases the edge with a strip that fades from the inner vertices to the outer ones.
void write_fringe(ImDrawList& list, std::span<const Point> points, float winding, ImU32 color) {
  const auto count = static_cast<unsigned>(points.size());
  const ImVec2 white_texel = list._Data->TexUvWhitePixel;
  Point in = (points.front() - points.back()).unit();
  for (unsigned i = 0; i < count; ++i) {
    const unsigned next = i + 1 < count ? i + 1 : 0;
    const Point at = points[i];
    const Point out = (points[next] - at).unit();
    const Point way = (in + out) * 0.5f;
    const float miter = 1 / std::max(way.x * way.x + way.y * way.y, 0.25f);
    const Point inward = way.normal() * (winding * miter * list._FringeScale / 2);
    *list._VtxWritePtr++ = {at + inward, white_texel, color};
    *list._VtxWritePtr++ = {at - inward, white_texel, color & ~IM_COL32_A_MASK};
    write_triangle(list, 2 * next, 2 * i, 2 * i + 1);
    write_triangle(list, 2 * i + 1, 2 * next + 1, 2 * next);
    in = out;
  }
}

// Ear clipping: cut off a convex corner whose triangle contains no other corner. Skipping ahead
// after each cut avoids a fan of slivers, which would each be as tall as the polygon.
void write_interior(ImDrawList& list, std::span<const Point> points, Turning turning) {
  const auto count = static_cast<unsigned>(points.size());
  std::vector<unsigned> after(count);  // links the corners that are left into a ring
  std::iota(after.begin(), after.end() - 1, 1);
  const auto is_ear = [&](unsigned first, unsigned second, unsigned third) {
    const Point a = points[first];
    const Point b = points[second];
    const Point c = points[third];
    const float winding = turning.winding;
    if (winding * turn_at(a, b, c) < 0) return false;
    if (turning.is_convex) return true;
    for (unsigned other = after[third]; other != first; other = after[other]) {
      const Point point = points[other];
      if (winding * turn_at(c, a, point) > 0 && winding * turn_at(a, b, point) > 0 &&
          winding * turn_at(b, c, point) > 0)
        return false;
    }
    return true;
  };
  unsigned a = count - 1;
  unsigned tries = 0;
  for (unsigned left = count; left > 2; a = after[a]) {
    const unsigned b = after[a];
    const unsigned c = after[b];
    // Rounding can leave a polygon with no ear. Cutting any corner then still ends the loop.
    if (!is_ear(a, b, c) && ++tries <= left) continue;
    write_triangle(list, 2 * a, 2 * b, 2 * c);
    after[a] = c;
    --left;
    tries = 0;
  }
}

}  // namespace

Contour take_contour(const char*& path) {
  constexpr int curve_pieces = 7;
  Contour contour;
  Point points[4];
  do {
    const char command = *path++;
    const int degree = command == 'Z' ? 0 : command == 'C' ? 3 : command == 'Q' ? 2 : 1;
    for (int i = 1; i <= degree; ++i) {
      points[i].x = take_number(path);
      points[i].y = take_number(path);
    }
    // De Casteljau's algorithm.
    for (int piece = 1; degree > 1 && piece < curve_pieces; ++piece) {
      Point rest[] = {points[0], points[1], points[2], points[3]};
      for (int level = degree; level > 0; --level) {
        for (int i = 0; i < level; ++i)
          rest[i] = between(rest[i], rest[i + 1], static_cast<float>(piece) / curve_pieces);
      }
      contour.route.add(rest[0]);
    }
    points[0] = points[degree];
    contour.route.add(points[0]);
    contour.is_closed = command == 'Z';
  } while (*path != 0 && *path != 'M');
  return contour;
}

void fill_polygon(ImDrawList& list, std::span<const Point> points, ImU32 color) {
  if (points.size() > 1 && (points.front() - points.back()).length() < 0.01f)
    points = points.first(points.size() - 1);
  const auto count = static_cast<int>(points.size());
  if (count < 3) return;
  const Turning turning = turning_of(points);
  list.PrimReserve(9 * count - 6, 2 * count);
  write_fringe(list, points, turning.winding, color);
  write_interior(list, points, turning);
  list._VtxCurrentIdx += 2 * count;
}

}  // namespace microsims::cast
