#include "consistent_hash_ring/view/drag.hpp"

#include <algorithm>
#include <array>
#include <cmath>

#include "consistent_hash_ring/texts.hpp"
#include "stage/cast/movable.hpp"

namespace microsims::ring_sim {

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

struct OtherToken {
  double degrees;
  NodeId node;
};

// The tokens that are drawn as nodes, other than the one that is being dragged.
std::vector<OtherToken> other_tokens(const ConsistentHashRing& model, NodeId node, unsigned token) {
  std::vector<OtherToken> tokens;
  for (const distributed::Node& other : model.nodes()) {
    for (unsigned i = 0; i < (model.settings().vnodes == 2 ? 2U : 1U); ++i) {
      if (other.id != node || i != token)
        tokens.push_back({Ring::degrees(model.home_of(other, i)), other.id});
    }
  }
  return tokens;
}

OtherToken token_after(double from, std::span<const OtherToken> tokens) {
  return *std::min_element(tokens.begin(), tokens.end(), [from](const auto& a, const auto& b) {
    return clockwise(from, a.degrees) < clockwise(from, b.degrees);
  });
}

// The destinations for a tap or the keyboard, as a name for each angle from 0° that is one.
using SpotNames = std::array<std::string, 360 / snap>;

// The middle of a gap, if a token fits there.
std::optional<int> halfway(double from, double gap) {
  const int degrees = snapped(from + gap / 2);
  return clockwise(from, degrees) <= gap - 1 ? std::optional{degrees % 360} : std::nullopt;
}

SpotNames spots_after_keys(const ConsistentHashRing& model, std::span<const OtherToken> tokens) {
  SpotNames spots;
  for (std::size_t key = 0; key < model.outcome().keys.size(); ++key) {
    const double from = Ring::degrees(model.outcome().keys[key].point);
    const OtherToken next = token_after(from, tokens);
    double gap = clockwise(from, next.degrees);
    for (const auto& other : model.outcome().keys)
      gap = std::min(gap, clockwise(from, Ring::degrees(other.point)));
    if (const auto degrees = halfway(from, gap)) {
      spots[*degrees / snap] = fill(texts::after_key, {{"angle", phrase({*degrees, "°"})},
                                                       {"key", key_label(key)},
                                                       {"node", node_label(next.node)}});
    }
  }
  return spots;
}

// With 10,000 keys, what counts is which arc is split, whether or not it has a labeled key.
SpotNames spots_between(std::span<const OtherToken> tokens) {
  SpotNames spots;
  for (const auto& [from, node] : tokens) {
    const OtherToken next = token_after(from, tokens);
    if (const auto degrees = halfway(from, clockwise(from, next.degrees))) {
      spots[*degrees / snap] = fill(texts::between_nodes, {{"angle", phrase({*degrees, "°"})},
                                                           {"before", node_label(node)},
                                                           {"after", node_label(next.node)}});
    }
  }
  return spots;
}

}  // namespace

TokenDrag drag_token(Board& board, const ConsistentHashRing& model, const Dial& dial, NodeId node,
                     unsigned token, Point home) {
  const std::string id = placement_id(node, token);
  const double current = model.controls().find(id)->number();
  const std::vector<OtherToken> others = other_tokens(model, node, token);
  const auto degrees_at = [&](Point at) -> std::optional<int> {
    const Point way = at - dial.center;
    if (way.length() < 0.55f * dial.radius || way.length() > dial.orbit() + 2 * dial.token)
      return std::nullopt;
    const double angle = std::atan2(double{way.x}, double{-way.y}) * 360 / full_turn;
    int degrees = snapped(angle);
    // Step off another token, to the side that the pointer is on.
    const int side = std::remainder(angle - degrees, 360) < 0 ? -snap : snap;
    for (const OtherToken& other : others) {
      if (std::abs(std::remainder(other.degrees - degrees, 360)) < 1)
        degrees = snapped(degrees + side);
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
  const bool has_few_keys = !model.counts_sample() && model.outcome().has_named_keys();
  const SpotNames names = has_few_keys ? spots_after_keys(model, others) : spots_between(others);
  std::vector<int> spots;
  for (int degrees = snap; degrees <= 360; degrees += snap) {
    const std::string& name = names[degrees % 360 / snap];
    if (name.empty() || degrees == current) continue;
    spots.push_back(degrees);
    const Point at = dial.at(static_cast<float>(degrees) * full_turn / 360, dial.radius);
    object.spots.push_back({Box::around(at, 0.9f * dial.token, 0.9f * dial.token),
                            {{id, static_cast<double>(degrees)}, name}});
  }
  const touch::Move move = draw_movable(board, std::move(object), [](const touch::Move&) {});
  const Point at = home + move.offset;
  const float lift = move.is_hovered || move.is_lifted ? 0.1f * dial.token : 0;
  TokenDrag drag{.at = at - Point{0, lift},
                 .is_lifted = move.is_lifted,
                 .is_dragged = move.is_dragged,
                 .degrees = {},
                 .spots = spots};
  if (move.spot) drag.degrees = spots[*move.spot];
  if (move.is_dragged) drag.degrees = degrees_at(at);
  return drag;
}

}  // namespace microsims::ring_sim
