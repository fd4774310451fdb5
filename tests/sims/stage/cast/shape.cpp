#include "stage/cast/shape.hpp"

#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_floating_point.hpp>

#include "stage/cast/pen.hpp"
#include "stage/raster/rasterizer.hpp"

using namespace microsims;
using namespace microsims::cast;
using Catch::Matchers::WithinAbs;
using Catch::Matchers::WithinRel;

namespace {

// The area that a translucent fill covers. An overlap of its triangles would count too little, and a
// triangle outside the polygon too much.
double painted_area(std::span<const Point> outline) {
  DrawContext context;
  context.set_pixel_ratio(1);
  context.begin({200, 200});
  fill_polygon(context.draw_list(), outline, rgb(0, 128));
  Rasterizer rasterizer;
  rasterizer.draw(context, {.size = {200, 200}});
  double area = 0;
  for (const ImU32 pixel : rasterizer.picture().pixels) area += (255 - (pixel & 255)) / 128.0;
  return area;
}

}  // namespace

TEST_CASE("A filled polygon covers its own area, convex or not and in either direction", "[cast]") {
  const Route comb{{10, 10},   {190, 10}, {190, 190}, {150, 190}, {150, 50}, {110, 50},
                   {110, 190}, {70, 190}, {70, 50},   {50, 50},   {50, 190}, {10, 190}};
  const Route triangle{{20, 20}, {180, 20}, {100, 120}};
  for (const auto& [outline, area] : {std::pair{comb, 180 * 40 + 3 * 40 * 140}, {triangle, 8000}}) {
    CHECK_THAT(painted_area(outline.points()), WithinRel(1.0 * area, 0.01));
    CHECK_THAT(painted_area(outline.reversed().points()), WithinRel(1.0 * area, 0.01));
  }
}

TEST_CASE("A path is read one contour at a time", "[cast]") {
  const char* path = "M-1.5 2L4 2L4 -6ZM0 0Q7 14 14 0";
  const Contour first = take_contour(path), second = take_contour(path);
  CHECK((first.is_closed && !second.is_closed && *path == 0));
  CHECK_THAT(first.route.length(), WithinAbs(13.5, 1e-4));
  // The curve is the parabola y = 2x - x^2 / 7.
  REQUIRE(second.route.points().size() > 4);
  for (const Point point : second.route.points())
    CHECK_THAT(point.y, WithinAbs(2 * point.x - point.x * point.x / 7, 1e-3));
}
