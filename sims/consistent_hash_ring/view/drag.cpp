// Dragging a node to a position on the ring, or onto another to swap the two.

#include <algorithm>
#include <cmath>
#include <map>

#include "consistent_hash_ring/view/ring.hpp"
#include "stage/cast/movable.hpp"

namespace microsims::ring_sim {

using namespace cast;

namespace {

using distributed::Ring;

// The nearest angle that a token can have, from `snap` to 360.
int snapped(double degrees, int snap) {
  return (static_cast<int>(std::lround(degrees / snap)) * snap + 720 - snap) % 360 + snap;
}

double clockwise(double from, double to) {
  return to > from ? to - from : to - from + 360;
}

struct OtherToken {
  double degrees;
  NodeId node;
};

OtherToken token_after(double from, std::span<const OtherToken> tokens) {
  return *std::min_element(tokens.begin(), tokens.end(), [from](const auto& a, const auto& b) {
    return clockwise(from, a.degrees) < clockwise(from, b.degrees);
  });
}

using Spots =
    std::map<int, std::string>;  // the destinations for a tap or the keyboard, with their names

std::string angle_name(int degrees) {
  return phrase({degrees % 360, "°"});
}

// The middle of each gap that follows a labeled key.
Spots spots_after_keys(const ConsistentHashRing& model, std::span<const OtherToken> tokens) {
  const std::vector<Key>& keys = model.outcome().keys;
  Spots spots;
  for (std::size_t i = 0; i < keys.size(); ++i) {
    const double from = Ring::degrees(keys[i].point);
    const OtherToken next = token_after(from, tokens);
    double gap = clockwise(from, next.degrees);
    for (const Key& key : keys) gap = std::min(gap, clockwise(from, Ring::degrees(key.point)));
    const int degrees = snapped(from + gap / 2, model.placement_step());
    if (clockwise(from, degrees) > gap - 1) continue;  // no token fits
    spots[degrees] = fill(texts::after_key, {{"angle", angle_name(degrees)},
                                             {"key", model.names().key(i)},
                                             {"node", model.names().node(next.node)}});
  }
  return spots;
}

// With thousands of keys, only the lengths of the arcs count, so the spots are like the hours on a clock.
Spots spots_around_ring(const ConsistentHashRing& model, std::span<const OtherToken> tokens) {
  Spots spots;
  for (int degrees = 30; degrees <= 360; degrees += 30) {
    const auto is_near = [degrees](const OtherToken& token) {
      return std::abs(std::remainder(token.degrees - degrees, 360)) < Placements::step;
    };
    if (std::any_of(tokens.begin(), tokens.end(), is_near)) continue;
    spots[degrees] =
        fill(texts::before_node, {{"angle", angle_name(degrees)},
                                  {"node", model.names().node(token_after(degrees, tokens).node)}});
  }
  return spots;
}

// Moves the token as the reader does.
touch::Move carry_token(Board& board, const Dial& dial, Token& token, touch::Movable object) {
  const touch::Move move = draw_movable(board, std::move(object), [](const touch::Move&) {});
  token.at = token.at + move.offset;
  if (move.is_hovered || move.is_lifted) token.at.y -= 0.1f * dial.token;
  token.is_movable = true;
  token.is_lifted = move.is_lifted;
  token.is_dragged = move.is_dragged;
  return move;
}

}  // namespace

TokenDrag drag_token(Board& board, const ConsistentHashRing& model, const Dial& dial, Token& token,
                     std::span<const Token> all) {
  const std::string id = placement_id(token.node, token.index);
  const double current = model.controls().find(id)->number();
  std::vector<OtherToken> others;
  for (const Token& other : all) {
    if (&other != &token && model.nodes().contains(other.node))
      others.push_back({Ring::degrees(other.hash), other.node});
  }
  const auto degrees_at = [&](Point at) -> std::optional<int> {
    const Point way = at - dial.center;
    if (way.length() < 0.55f * dial.radius || way.length() > dial.orbit() + 2 * dial.token)
      return std::nullopt;
    const double angle = std::atan2(double{way.x}, double{-way.y}) * 360 / full_turn;
    const int snap = model.placement_step();
    int degrees = snapped(angle, snap);
    // Step off another token, to the side that the pointer is on.
    const int side = std::remainder(angle - degrees, 360) < 0 ? -snap : snap;
    const auto is_there = [&](const OtherToken& other) {
      return std::abs(std::remainder(other.degrees - degrees, 360)) < 1;
    };
    while (std::any_of(others.begin(), others.end(), is_there))
      degrees = snapped(degrees + side, snap);
    return degrees == current ? std::nullopt : std::optional{degrees};
  };

  touch::Movable object{
      .id = id,
      .label = fill(token.index == 0 ? texts::node_name : texts::node_second,
                    {{"node", model.names().node(token.node)}}),
      .box = dial.face(token.at),
      .spots = {},
      .command_at = [&](ImVec2 at) -> std::optional<Command> {
        const auto degrees = degrees_at(at);
        if (!degrees) return std::nullopt;
        return Command{id, static_cast<double>(*degrees)};
      },
      .why_not_there = fill(texts::drop_on_ring, {{"step", model.placement_step()}})};
  const bool has_tags = !model.counts_sample() && model.outcome().has_named_keys();
  TokenDrag drag;
  for (const auto& [degrees, name] :
       has_tags ? spots_after_keys(model, others) : spots_around_ring(model, others)) {
    if (degrees == current) continue;
    drag.spots.push_back(degrees);
    const Point at = dial.at(static_cast<float>(degrees) * full_turn / 360, dial.radius);
    object.spots.push_back({Box::around(at, 0.9f * dial.token, 0.9f * dial.token),
                            {{id, static_cast<double>(degrees)}, name}});
  }
  const Point home = token.at;
  const touch::Move move = carry_token(board, dial, token, std::move(object));
  if (move.spot) drag.degrees = drag.spots[*move.spot];
  if (move.is_dragged) drag.degrees = degrees_at(home + move.offset);
  return drag;
}

void drag_to_swap(Board& board, const ConsistentHashRing& model, const Dial& dial, Token& token,
                  std::span<const Token> all) {
  const auto name_of = [&](const Token& each) {
    return fill(texts::second_at,
                {{"node", model.names().node(each.node)}, {"angle", degrees_text(each.hash)}});
  };
  touch::Movable object{.id = placement_id(token.node, 1),
                        .label = name_of(token),
                        .box = dial.face(token.at),
                        .spots = {},
                        .why_not_there = texts::drop_on_second};
  for (const Token& other : all) {
    if (other.index == 0 || other.node == token.node) continue;
    object.spots.push_back({dial.face(dial.at(other.angle, dial.orbit())),
                            {{swap_id(token.node, other.node), {}}, name_of(other)}});
  }
  carry_token(board, dial, token, std::move(object));
}

}  // namespace microsims::ring_sim
