#include "consistent_hash_ring/view_drag.hpp"

#include <cmath>

#include "consistent_hash_ring/texts.hpp"
#include "stage/cast/movable.hpp"

namespace microsims::ring_scene {

using namespace cast;
namespace texts = consistent_hash_ring_texts;

namespace {

using distributed::Ring;

constexpr int snap = Placements::step;

// The nearest angle that a token can have, from 10 to 360.
int snapped(double degrees) {
  return (static_cast<int>(std::lround(degrees / snap)) * snap + 720 - snap) % 360 + snap;
}

double clockwise(double from, double to) {
  return to > from ? to - from : to - from + 360;
}

// The angles of the tokens that are drawn as nodes, other than the one that is being dragged.
std::vector<double> other_tokens(const ConsistentHashRing& ring, NodeId node, unsigned token) {
  std::vector<double> angles;
  for (const distributed::Node& other : ring.nodes()) {
    for (unsigned i = 0; i < (ring.vnodes() == 2 ? 2U : 1U); ++i) {
      if (other.id != node || i != token) angles.push_back(Ring::degrees(ring.home_of(other, i)));
    }
  }
  return angles;
}

// Halfway from a key to whatever comes next, if a token fits there.
std::optional<int> spot_after(const ConsistentHashRing& ring, std::size_t key,
                              std::span<const double> tokens) {
  const double from = Ring::degrees(ring.keys()[key].point);
  double gap = 360;
  for (const double token : tokens) gap = std::min(gap, clockwise(from, token));
  for (const auto& other : ring.keys())
    gap = std::min(gap, clockwise(from, Ring::degrees(other.point)));
  const int degrees = snapped(from + gap / 2);
  return clockwise(from, degrees) <= gap - 1 ? std::optional{degrees} : std::nullopt;
}

}  // namespace

TokenDrag drag_token(Board& board, const ConsistentHashRing& ring, const Dial& dial, NodeId node,
                     unsigned token, Point home) {
  const std::string id = placement_id(node, token);
  const double current = ring.controls().find(id)->number();
  const std::vector<double> others = other_tokens(ring, node, token);
  const auto degrees_at = [&](Point at) -> std::optional<int> {
    const Point way = at - dial.center;
    if (way.length() < 0.55f * dial.radius || way.length() > dial.orbit() + 2 * dial.token)
      return std::nullopt;
    const double angle = std::atan2(double{way.x}, double{-way.y}) * 360 / full_turn;
    int degrees = snapped(angle);
    // Step off another token, to the side that the pointer is on.
    const int side = std::remainder(angle - degrees, 360) < 0 ? -snap : snap;
    for (const double other : others) {
      if (std::abs(std::remainder(other - degrees, 360)) < 1) degrees = snapped(degrees + side);
    }
    return degrees == current ? std::nullopt : std::optional{degrees};
  };

  touch::Movable object{.id = id,
                        .label = fill(token == 0 ? texts::node_name : texts::node_second,
                                      {{"node", node_label(node)}}),
                        .box = dial.face(home),
                        .spots = {},
                        .command_at = [&](ImVec2 at) -> std::optional<Command> {
                          const auto degrees = degrees_at(at);
                          if (!degrees) return std::nullopt;
                          return Command{id, static_cast<double>(*degrees)};
                        },
                        .why_not_there = texts::drop_on_ring};
  std::vector<int> spots;
  for (std::size_t key = 0; key < ring.keys().size(); ++key) {
    const auto degrees = spot_after(ring, key, others);
    if (!degrees || *degrees == current) continue;
    spots.push_back(*degrees);
    const Point at = dial.at(static_cast<float>(*degrees) * full_turn / 360, dial.radius);
    object.spots.push_back({Box::around(at, 0.9f * dial.token, 0.9f * dial.token),
                            {{id, static_cast<double>(*degrees)},
                             fill(texts::after_key, {{"angle", phrase({*degrees % 360, "°"})},
                                                     {"key", key_label(key)}})}});
  }
  const touch::Move move = draw_movable(board, std::move(object), [](const touch::Move&) {});
  const Point at = home + move.offset;
  return {at - Point{0, move.is_hovered || move.is_lifted ? 0.1f * dial.token : 0}, move.is_lifted,
          move.is_dragged ? degrees_at(at)
          : move.spot     ? std::optional{spots[*move.spot]}
                          : std::nullopt};
}

}  // namespace microsims::ring_scene
