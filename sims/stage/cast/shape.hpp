#pragma once
// Turns the cast's artwork into triangles. Dear ImGui fills only convex polygons.

#include <span>
#include <vector>

#include "stage/cast/layout.hpp"

namespace microsims::cast {

/// One connected part of an SVG path, with its curves flattened.
struct Contour {
  Route route;
  bool is_closed = false;
};

/// Reads the next contour of an SVG path, and moves `path` past it. Paths are constants in our own
/// code, and may use only the absolute commands M, L, Q, C and Z.
Contour take_contour(const char*& path);

/// Fills a polygon that doesn't cross itself, with antialiased edges. The points are in CSS pixels.
void fill_polygon(ImDrawList& list, std::span<const Point> points, ImU32 color);

}  // namespace microsims::cast
