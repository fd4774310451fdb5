#include "stage/cast/layout.hpp"

#include <cmath>

#include "stage/sine/page_sine.h"

namespace microsims::cast {

float Point::length() const {
  return std::sqrt(x * x + y * y);
}

Point Point::unit() const {
  const float size = length();
  return size > 0 ? *this * (1 / size) : Point{};
}

Point polar(Point center, float radius, float angle) {
  Point direction;
  page_sincosf(angle, &direction.y, &direction.x);
  return center + direction * radius;
}

Box cut_top(Box& box, float height) {
  box.y += height;
  box.height -= height;
  return {box.x, box.y - height, box.width, height};
}

Box cut_bottom(Box& box, float height) {
  box.height -= height;
  return {box.x, box.bottom(), box.width, height};
}

Box cut_left(Box& box, float width) {
  box.x += width;
  box.width -= width;
  return {box.x - width, box.y, width, box.height};
}

Box cut_right(Box& box, float width) {
  box.width -= width;
  return {box.right(), box.y, width, box.height};
}

Seats row(int count, Point center, float pitch) {
  return {{center.x - pitch * static_cast<float>(count - 1) / 2, center.y}, {pitch, 0}};
}

Seats column(int count, Point center, float pitch) {
  return {{center.x, center.y - pitch * static_cast<float>(count - 1) / 2}, {0, pitch}};
}

std::vector<Point> ring(int count, Point center, float radius) {
  std::vector<Point> places(static_cast<std::size_t>(count));
  for (int i = 0; i < count; ++i) {
    const float turns = static_cast<float>(i) / static_cast<float>(count) - 0.25f;
    places[i] = polar(center, radius, full_turn * turns);
  }
  return places;
}

Route::Route(std::initializer_list<Point> corners) {
  for (const Point corner : corners) add(corner);
}

void Route::add(Point corner) {
  // A frame builds hundreds of routes, and most of them then need only one allocation.
  constexpr std::size_t usual_corners = 32;
  if (points_.empty()) points_.reserve(usual_corners);
  if (points_.empty() || (corner - points_.back()).length() > 0.05f) points_.push_back(corner);
}

float Route::length() const {
  float sum = 0;
  for (std::size_t i = 1; i < points_.size(); ++i) sum += (points_[i] - points_[i - 1]).length();
  return sum;
}

Point Route::at(float share) const {
  float left = std::max(share, 0.f) * length();
  for (std::size_t i = 1; i < points_.size(); ++i) {
    const float leg = (points_[i] - points_[i - 1]).length();
    if (left <= leg) return between(points_[i - 1], points_[i], left / leg);
    left -= leg;
  }
  return points_.empty() ? Point{} : points_.back();
}

Route Route::reversed() const {
  Route back;
  for (std::size_t i = points_.size(); i-- > 0;) back.add(points_[i]);
  return back;
}

Route Route::trimmed(float start, float end) const {
  const float total = length();
  if (start + end >= total) return {at(0.5f)};
  Route rest{at(start / total)};
  float passed = 0;
  for (std::size_t i = 1; i < points_.size(); ++i) {
    passed += (points_[i] - points_[i - 1]).length();
    if (passed > start && passed < total - end) rest.add(points_[i]);
  }
  rest.add(at(1 - end / total));
  return rest;
}

Route Route::rounded(float radius) const {
  constexpr int pieces = 6;
  Route smooth;
  for (std::size_t i = 0; i < points_.size(); ++i) {
    const Point corner = points_[i];
    if (i == 0 || i + 1 == points_.size()) {
      smooth.add(corner);
      continue;
    }
    const Point back = points_[i - 1] - corner, on = points_[i + 1] - corner;
    const float reach = std::min(radius, std::min(back.length(), on.length()) / 2);
    const Point from = corner + back.unit() * reach, to = corner + on.unit() * reach;
    for (int piece = 0; piece <= pieces; ++piece) {
      const float share = static_cast<float>(piece) / pieces;
      smooth.add(between(between(from, corner, share), between(corner, to, share), share));
    }
  }
  return smooth;
}

Route via_height(Point from, Point to, float y) {
  return {from, {from.x, y}, {to.x, y}, to};
}

}  // namespace microsims::cast
