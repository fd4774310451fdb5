#include "gossip_protocol_spread/view/grid.hpp"

#include <algorithm>
#include <cmath>
#include <limits>

namespace microsims::gossip_sim {
namespace {

using cast::Point, cast::Route;

// How far each node is off the grid, in hundredths of its cell.
constexpr Point nudges[] = {{3, 3},  {-5, -3}, {5, -3}, {-3, -4}, {4, 3},  {-3, -2},
                            {6, -1}, {-1, 5},  {-4, 1}, {6, 1},   {-4, 4}, {-5, 1}};

float area_shared(const Box& one, const Box& other) {
  return std::max(0.f, std::min(one.right(), other.right()) - std::max(one.x, other.x)) *
         std::max(0.f, std::min(one.bottom(), other.bottom()) - std::max(one.y, other.y));
}

}  // namespace

// A cubic Bézier curve.
struct Grid::Curve {
  Point start, first, second, end;

  Point at(float share) const {
    const Point middle = between(first, second, share);
    return between(between(between(start, first, share), middle, share),
                   between(middle, between(second, end, share), share), share);
  }
  Route route() const {
    constexpr int pieces = 12;
    Route route;
    for (int i = 0; i <= pieces; ++i) route.add(at(static_cast<float>(i) / pieces));
    return route;
  }
};

void Grid::lay_out(const Box& field, float radius, const Settings& settings) {
  const std::uint32_t count = settings.nodes;
  if (count == size() && settings.down() == down_ && field.x == field_.x && field.y == field_.y &&
      field.width == field_.width && field.height == field_.height) {
    return;
  }
  field_ = field;
  down_ = settings.down();
  // Small clusters keep four columns, because the puzzles' fixed links are laid out for that grid.
  std::uint32_t columns = count <= 20 ? 5 : 6;
  if (count == specified_nodes) columns = 4;
  const std::uint32_t rows = (count + columns - 1) / columns;
  const float column_pitch = field.width / static_cast<float>(columns);
  row_pitch_ = field.height / static_cast<float>(rows);
  radius_ = count <= 12 ? radius : std::min(radius, 0.28f * std::min(column_pitch, row_pitch_));
  centers_.clear();
  for (std::uint32_t node = 0; node < count; ++node) {
    const std::uint32_t row = node / columns;
    const Point cell = Point{static_cast<float>(node % columns), static_cast<float>(row)} +
                       Point{0.5f, 0.5f} + nudges[node % std::size(nudges)] * 0.01f;
    centers_.emplace_back(field.x + column_pitch * cell.x, field.y + row_pitch_ * cell.y);
  }
  routes_.assign(std::size_t{count} * count, {});
}

Box Grid::token(std::uint32_t node) const {
  return {centers_[node].x - radius_, centers_[node].y - radius_, 2 * radius_, 2.24f * radius_};
}

// Tries a range of bends at each end, and takes the straightest route that stays clear.
const Route& Grid::route(std::uint32_t from, std::uint32_t to) {
  Route& known = routes_[from * centers_.size() + to];
  if (!known.points().empty()) return known;
  // Every route bows a little to its right, which keeps the two directions apart.
  constexpr float bow = 0.6f;
  constexpr float bends[] = {0, 1, -1, 2, -2, 3, -3, 4, -4, 5, -5, 6, -6};
  const float unit = 0.17f * row_pitch_;
  // Within a row, both may have to bend the same way, so the second keeps its distance.
  const Point opposite = from > to && std::abs(centers_[from].y - centers_[to].y) < row_pitch_ / 2
                             ? route(to, from).at(0.5f)
                             : Point{};
  Curve best{};
  float lowest = std::numeric_limits<float>::max();
  for (const float start : bends) {
    for (const float end : bends) {
      float cost = std::abs(start) + std::abs(end) + std::abs(start - end);
      if (cost >= lowest) continue;
      const Curve tried = curve(from, to, (start + bow) * unit, (end + bow) * unit);
      cost += collisions(tried, from, to) +
              ((tried.at(0.5f) - opposite).length() < 0.3f * radius_ ? 40.f : 0);
      if (cost >= lowest) continue;
      lowest = cost;
      best = tried;
    }
  }
  known = best.route();
  return known;
}

Route Grid::link(std::uint32_t from, std::uint32_t to, float bow) const {
  return curve(from, to, bow * radius_, bow * radius_).route();
}

// Each bend moves one control point sideways by that many units.
Grid::Curve Grid::curve(std::uint32_t from, std::uint32_t to, float start_bend,
                        float end_bend) const {
  const Point start = token(from).center(), end = token(to).center();
  const Point along = (end - start).unit();
  const float length = (end - start).length(), gap = 1.16f * radius_;
  // On a long route, control points near the ends let it turn before the first neighbor.
  const float lead = std::min(0.46f * length, std::max(1.5f * gap, 0.16f * length));
  const Point first = start + along * lead + along.normal() * start_bend;
  const Point second = end - along * lead + along.normal() * end_bend;
  return {start + (first - start).unit() * gap, first, second, end + (second - end).unit() * gap};
}

float Grid::collisions(const Curve& curve, std::uint32_t from, std::uint32_t to) const {
  constexpr int samples = 40;
  const Box label = Box::around(down_label(), 3.6f * radius_, radius_);
  float cost = 0;
  for (int i = 0; i <= samples; ++i) {
    const Point at = curve.at(static_cast<float>(i) / samples);
    cost += (field_.contains(at) ? 0 : 20.f) + (label.contains(at) ? 3.f : 0);
    for (std::uint32_t node = 0; node < size(); ++node) {
      const Point apart = (at - token(node).center()) * (1 / radius_);
      if (node == from || node == to || std::abs(apart.x) > 2 || std::abs(apart.y) > 2) continue;
      const float distance = apart.length();
      cost += 1000 * std::max(0.f, 1.2f - distance) + 20 * std::max(0.f, 1.5f - distance);
    }
  }
  return cost;
}

void Room::take(const Route& wire) {
  for (const float share :
       {0.02f, 0.1f, 0.2f, 0.3f, 0.4f, 0.5f, 0.6f, 0.7f, 0.8f, 0.9f, 0.95f, 0.98f, 1.f, 1.f, 1.f})
    wires_.push_back(wire.at(share));
}

float Room::covered_by(const Box& box) const {
  const bool is_inside = ground_.contains(box.top_left()) && ground_.contains(box.bottom_right());
  float area = is_inside ? 0 : box.width * box.height;
  for (const Taken& other : taken_) area += other.weight * area_shared(box, other.box);
  return area;
}

float Room::cost_of(const Box& box) const {
  // This loop is hot, and a size-optimized build doesn't inline iterators or Box::contains().
  const float right = box.right(), bottom = box.bottom();
  int wires = 0;
  for (const Point *at = wires_.data(), *const end = at + wires_.size(); at != end; ++at)
    wires += at->x >= box.x && at->x < right && at->y >= box.y && at->y < bottom;
  return (is_free(box) ? 0 : 100 + covered_by(box)) + static_cast<float>(wires);
}

}  // namespace microsims::gossip_sim
