#include "stage/cast/shape.hpp"

#include <imgui_internal.h>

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
  const auto count = static_cast<unsigned>(points.size());
  if (count < 3) return;
  float area = 0;
  bool turns[2] = {};  // whether it ever turns left, and whether it ever turns right
  for (unsigned i = 0; i < count; ++i) {
    const Point from = points[i], to = points[(i + 1) % count];
    area += turn_at(points[0], from, to);
    turns[turn_at(from, to, points[(i + 2) % count]) >= 0] = true;
  }
  const float winding = area < 0 ? -1 : 1;

  // Each corner gets an opaque vertex just inside the edge, and a transparent one just outside.
  const unsigned first = list._VtxCurrentIdx;
  list.PrimReserve(static_cast<int>(9 * count - 6), static_cast<int>(2 * count));
  const auto add_triangle = [&](unsigned a, unsigned b, unsigned c) {
    for (const unsigned vertex : {a, b, c}) list.PrimWriteIdx(first + vertex);
  };
  std::vector<unsigned> corners(count);
  for (unsigned i = 0; i < count; ++i) {
    const unsigned next = (i + 1) % count;
    const Point at = points[i];
    const Point way =
        ((at - points[(i + count - 1) % count]).unit() + (points[next] - at).unit()) * 0.5f;
    const float miter = 1 / std::max(way.x * way.x + way.y * way.y, 0.25f);
    const Point inward = way.normal() * (winding * miter * list._FringeScale / 2);
    list.PrimWriteVtx(at + inward, list._Data->TexUvWhitePixel, color);
    list.PrimWriteVtx(at - inward, list._Data->TexUvWhitePixel, color & ~IM_COL32_A_MASK);
    add_triangle(2 * next, 2 * i, 2 * i + 1);
    add_triangle(2 * i + 1, 2 * next + 1, 2 * next);
    corners[i] = i;
  }

  // Ear clipping: cut off a convex corner whose triangle contains no other corner. Skipping ahead
  // after each cut avoids a fan of slivers, which would each be as tall as the polygon.
  const bool is_convex = turns[0] != turns[1];
  for (unsigned at = 0, left = count, tries = 0; left > 2; ++at) {
    at %= left;
    const unsigned a = corners[(at + left - 1) % left], b = corners[at],
                   c = corners[(at + 1) % left];
    const auto side = [&](unsigned from, unsigned to, unsigned point) {
      return winding * turn_at(points[from], points[to], points[point]);
    };
    bool is_ear = side(a, b, c) >= 0;
    for (unsigned i = 0; is_ear && !is_convex && i < left; ++i) {
      const unsigned other = corners[i];
      is_ear = side(a, b, other) <= 0 || side(b, c, other) <= 0 || side(c, a, other) <= 0;
    }
    // Rounding can leave a polygon with no ear. Cutting any corner then still ends the loop.
    if (!is_ear && ++tries <= left) continue;
    add_triangle(2 * a, 2 * b, 2 * c);
    corners.erase(corners.begin() + at);
    --left;
    tries = 0;
  }
}

}  // namespace microsims::cast
