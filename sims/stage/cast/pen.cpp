#include "stage/cast/pen.hpp"

#include <cmath>

#include "stage/cast/shape.hpp"

namespace microsims::cast {
namespace {

void add_arc(Route& route, Point center, float radius, float from, float to) {
  const int pieces = 2 + static_cast<int>(std::abs(to - from) * std::sqrt(radius + 2) * 1.1f);
  for (int i = 0; i <= pieces; ++i) {
    const float share = static_cast<float>(i) / static_cast<float>(pieces);
    route.add(polar(center, radius, from + (to - from) * share));
  }
}

Route outline_of(const Box& box, float radius) {
  const Box inner = box.inset_by(radius);
  Route outline;
  float angle = 0;
  for (const Point center : {Point{inner.right(), inner.bottom()}, Point{inner.x, inner.bottom()},
                             Point{inner.x, inner.y}, Point{inner.right(), inner.y}}) {
    add_arc(outline, center, radius, angle, angle + full_turn / 4);
    angle += full_turn / 4;
  }
  return outline;
}

}  // namespace

Route arc(Point center, float radius, float from, float to) {
  Route route;
  add_arc(route, center, radius, from, to);
  return route;
}

Route pie_slice(Point center, float radius, float share) {
  Route outline =
      arc(center, radius, -full_turn / 4, full_turn * (std::clamp(share, 0.f, 1.f) - 0.25f));
  if (share < 1) outline.add(center);
  return outline;
}

Pen::Scope Pen::place(Point at, float scale, float angle, bool is_mirrored) {
  const Point across = polar({}, scale, angle), down = across.normal();
  const float mirror = is_mirrored ? -1 : 1;
  State next = state_;
  next.origin = to_canvas(at);
  next.across = state_.across * (mirror * across.x) + state_.down * across.y;
  next.down = state_.across * (mirror * down.x) + state_.down * down.y;
  next.scale *= scale;
  return {*this, next};
}

Pen::Scope Pen::fade(float amount) {
  State next = state_;
  next.fade = std::max(next.fade, amount);
  return {*this, next};
}

// Keeping the alpha lets a faded shape still hide what is behind it.
ImU32 Pen::shade(ImU32 color) const {
  if (state_.fade <= 0) return color;
  return mixed(color, (theme().region & ~IM_COL32_A_MASK) | (color & IM_COL32_A_MASK), state_.fade);
}

DrawList::Shape Pen::begin_shape(ShapeKey key) const {
  return {canvas_.draw_list(), key.add(state_, theme().region)};
}

Point Pen::to_canvas(Point point) const {
  return state_.origin + state_.across * point.x + state_.down * point.y;
}

Box Pen::to_canvas(const Box& box) const {
  return Box::around(to_canvas(box.center()), box.width * scale(), box.height * scale());
}

Route Pen::to_canvas(const Route& route) const {
  Route placed;
  for (const Point point : route.points()) placed.add(to_canvas(point));
  return placed;
}

void Pen::disc(Point center, float radius, Paint paint) const {
  if (!paint.fill) return line(arc(center, radius, 0, full_turn), paint.stroke, paint.width);
  const float rim = paint.stroke ? paint.width / 2 : 0;
  if (paint.stroke) disc(center, radius + rim, {paint.stroke});
  fill_box(Box::around(center, 2 * (radius - rim), 2 * (radius - rim)), radius - rim, paint.fill);
}

void Pen::oval(Point center, float radius_x, float radius_y, ImU32 color) const {
  const DrawList::Shape shape =
      begin_shape(ShapeKey{"oval"}.add(center, radius_x, radius_y, color));
  if (shape.is_copied()) return;
  const Route circle = arc({}, radius_x, 0, full_turn);
  Route outline;
  for (const Point point : circle.points())
    outline.add(center + Point{point.x, point.y * radius_y / radius_x});
  polygon(outline, {color});
}

void Pen::box(const Box& box, float radius, Paint paint) const {
  const DrawList::Shape shape = begin_shape(ShapeKey{"box"}.add(box, radius, paint));
  if (shape.is_copied()) return;
  if (!paint.fill) return polygon(outline_of(box, radius), paint);
  // A border of whole pixels is equally thick on every side.
  const float pixel = canvas_.fonts().scale / scale();
  const float rim = paint.stroke ? std::max(std::round(paint.width / pixel), 1.f) * pixel / 2 : 0;
  if (paint.stroke) fill_box(box.inset_by(-rim), radius + rim, paint.stroke);
  fill_box(box.inset_by(rim), radius - rim, paint.fill);
}

// The atlas's discs take far fewer triangles than a polygon, but can't be enlarged or turned.
void Pen::fill_box(const Box& box, float radius, ImU32 color) const {
  if (box.width <= 0 || box.height <= 0) return;
  radius = std::clamp(radius, 0.f, std::min(box.width, box.height) / 2);
  const bool is_disc = std::max(box.width, box.height) <= 2 * radius + 0.01f;
  const Fonts& fonts = canvas_.fonts();
  const Box placed = to_canvas(box);
  if (radius * scale() > fonts.discs.back().radius * fonts.scale ||
      (!is_disc && state_.across.y != 0)) {
    const DrawList::Shape shape = begin_shape(ShapeKey{"large box"}.add(box, radius, color));
    if (!shape.is_copied()) polygon(outline_of(box, radius), {color});
    return;
  }
  if (is_disc) return canvas_.disc(placed.center(), radius * scale(), shade(color));
  // Straight edges aren't antialiased, so put them on whole pixels, where the corners meet them.
  const auto snapped = [&](float length) { return std::round(length / fonts.scale) * fonts.scale; };
  const float x = snapped(placed.x), y = snapped(placed.y);
  canvas_.rounded({x, y, snapped(placed.right()) - x, snapped(placed.bottom()) - y}, shade(color),
                  radius * scale());
}

void Pen::polygon(const Route& outline, Paint paint) const {
  const DrawList::Shape shape =
      begin_shape(ShapeKey{"polygon"}.add_each(outline.points()).add(paint));
  if (shape.is_copied()) return;
  if (paint.fill) fill_polygon(canvas_.draw_list(), to_canvas(outline).points(), shade(paint.fill));
  if (!paint.stroke) return;
  Route loop = outline;
  loop.add(outline.at(0));
  line(loop, paint.stroke, paint.width);
}

// Dear ImGui miters its joins, so the line is split at each sharp corner, which gets a disc like the
// ends do.
void Pen::line(const Route& route, ImU32 color, float width) const {
  const DrawList::Shape shape =
      begin_shape(ShapeKey{"line"}.add_each(route.points()).add(color, width));
  if (shape.is_copied()) return;
  const Route placed = to_canvas(route);
  const std::span<const Point> points = placed.points();
  const float thickness = std::max(width * scale(), 1.f);
  const bool is_opaque = (color & IM_COL32_A_MASK) == IM_COL32_A_MASK;
  ImDrawList& list = canvas_.draw_list();
  for (std::size_t i = 0; i < points.size(); ++i) {
    list.PathLineTo(points[i]);
    if (i > 0 && i + 1 < points.size()) {
      const Point in = (points[i] - points[i - 1]).unit(), out = (points[i + 1] - points[i]).unit();
      if (in.x * out.x + in.y * out.y > 0.7f) continue;
    }
    list.PathStroke(shade(color), 0, thickness);
    if (is_opaque) canvas_.disc(points[i], thickness / 2, shade(color));
    list.PathLineTo(points[i]);
  }
  list.PathClear();
}

void Pen::dashes(const Route& route, ImU32 color, float width, float dash, float gap) const {
  const DrawList::Shape shape =
      begin_shape(ShapeKey{"dashes"}.add_each(route.points()).add(color, width, dash, gap));
  if (shape.is_copied()) return;
  const float length = route.length();
  const int count = static_cast<int>((length + gap) / (dash + gap));
  for (int i = 0; i < count; ++i) {
    const float start = static_cast<float>(i) * (dash + gap);
    line({route.at(start / length), route.at((start + dash) / length)}, color, width);
  }
}

void Pen::dashed_box(const Box& box, ImU32 color, float width) const {
  const Point corner = box.top_left();
  dashes({corner, {box.right(), box.y}, box.bottom_right(), {box.x, box.bottom()}, corner}, color,
         width, 2 * width, 3 * width);
}

void Pen::path(const char* svg, Paint paint) const {
  const DrawList::Shape shape =
      begin_shape(ShapeKey{"path"}.add_each(std::string_view{svg}).add(paint));
  if (shape.is_copied()) return;
  while (*svg != 0) {
    const Contour contour = take_contour(svg);
    contour.is_closed ? polygon(contour.route, paint)
                      : line(contour.route, paint.stroke, paint.width);
  }
}

}  // namespace microsims::cast
