#include "consistent_hash_ring/view_drag.hpp"

#include <cmath>

#include "consistent_hash_ring/texts.hpp"
#include "stage/diagrams/kit/touch.hpp"

namespace microsims {

namespace texts = consistent_hash_ring_texts;

namespace {

using distributed::Ring;

constexpr float radians_per_degree = 0.0174532925f;
constexpr int snap = Placements::step;

ImVec2 point_on(const Circle& ring, int degrees) {
  const float angle = static_cast<float>(degrees) * radians_per_degree;
  return {ring.center.x + std::sin(angle) * ring.radius,
          ring.center.y - std::cos(angle) * ring.radius};
}

ImVec2 nearest_point_on(const Circle& ring, ImVec2 at) {
  const float x = at.x - ring.center.x, y = at.y - ring.center.y;
  const float scale = ring.radius / std::hypot(x, y);
  return {ring.center.x + x * scale, ring.center.y + y * scale};
}

// The nearest angle that a token can have, from 10 to 360.
int snapped(double degrees) {
  return (static_cast<int>(std::lround(degrees / snap)) * snap + 720 - snap) % 360 + snap;
}

double clockwise(double from, double to) {
  return to > from ? to - from : to - from + 360;
}

// The angles of the tokens that are drawn as nodes, other than the one that is being dragged.
std::vector<double> other_tokens(const ConsistentHashRing& model, distributed::NodeId node,
                                 unsigned token) {
  std::vector<double> angles;
  for (const distributed::Node& other : model.nodes()) {
    for (unsigned i = 0; i < (model.vnodes() == 2 ? 2u : 1u); ++i) {
      if (other.id != node || i != token) angles.push_back(Ring::degrees(model.home_of(other, i)));
    }
  }
  return angles;
}

}  // namespace

TokenDrag drag_token(Canvas& canvas, const ConsistentHashRing& model, const Circle& ring,
                     distributed::NodeId node, unsigned token, const Box& box) {
  const std::string id = placement_id(node, token);
  const std::vector<double> others = other_tokens(model, node, token);
  const auto degrees_at = [&](ImVec2 at) -> std::optional<int> {
    const double x = at.x - ring.center.x, y = at.y - ring.center.y;
    if (std::hypot(x, y) < 0.45f * ring.radius) return std::nullopt;
    const double angle = std::atan2(x, -y) / radians_per_degree;
    const int degrees = snapped(angle);
    // Step off another token, to the side that the pointer is on.
    for (const double other : others) {
      if (std::abs(std::remainder(other - degrees, 360)) < 1)
        return snapped(degrees + (std::remainder(angle - degrees, 360) < 0 ? -snap : snap));
    }
    return degrees;
  };
  kit::Draggable object{
      id,
      fill(token == 0 ? texts::node_name : texts::node_second, {{"node", node_label(node)}}),
      box,
      {}};
  object.command_at = [&](ImVec2 at) -> std::optional<Command> {
    const auto degrees = degrees_at(at);
    // Putting a token back where it was isn't a move.
    if (!degrees || model.controls().find(id)->number() == *degrees) return std::nullopt;
    return Command{id, static_cast<double>(*degrees)};
  };
  const std::size_t keys =
      std::min<std::size_t>(model.keys().size(), ConsistentHashRing::max_named_keys);
  std::vector<int> spot_degrees;
  for (int degrees = snap; degrees <= 360; degrees += snap) {
    for (std::size_t i = 0; i < keys; ++i) {
      const double from = Ring::degrees(model.keys()[i].point);
      if (clockwise(from, degrees) > 60) continue;
      double gap = 360;
      for (const double other : others) gap = std::min(gap, clockwise(from, other));
      for (std::size_t j = 0; j < keys; ++j)
        gap = std::min(gap, clockwise(from, Ring::degrees(model.keys()[j].point)));
      if (snapped(from + gap / 2) != degrees || clockwise(from, degrees) > gap - 1) continue;
      spot_degrees.push_back(degrees);
      object.spots.push_back(
          {Box::around(point_on(ring, degrees), 0.9f * box.width, 0.9f * box.height),
           {{id, static_cast<double>(degrees)},
            fill(texts::after_key,
                 {{"angle", phrase({degrees % 360, "°"})}, {"key", key_label(i)}})}});
    }
  }
  const kit::Drag drag = kit::draggable(canvas, model, object);
  const std::optional<int> degrees = drag.is_dragged ? degrees_at(drag.at)
                                     : drag.spot     ? std::optional{spot_degrees[*drag.spot]}
                                                     : std::nullopt;
  return {drag.is_dragged && degrees ? nearest_point_on(ring, drag.at) : drag.at, drag.is_hovered,
          drag.is_lifted, degrees};
}

}  // namespace microsims
