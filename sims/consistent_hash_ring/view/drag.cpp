// Dragging a node to a position on the ring.

#include <algorithm>
#include <cmath>
#include <map>

#include "consistent_hash_ring/view/ring.hpp"
#include "stage/cast/movable.hpp"

namespace microsims::ring_sim {

using namespace cast;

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

OtherToken token_after(double from, std::span<const OtherToken> tokens) {
  return *std::min_element(tokens.begin(), tokens.end(), [from](const auto& a, const auto& b) {
    return clockwise(from, a.degrees) < clockwise(from, b.degrees);
  });
}

// The destinations for a tap or the keyboard, with their names: the middle of each gap that follows a labeled
// key. With 10,000 keys, what counts is which arc is split, so they are the middles of the arcs.
std::map<int, std::string> spots_among(std::span<const OtherToken> tokens,
                                       std::span<const Key> keys) {
  std::map<int, std::string> spots;
  const auto add_spot_after = [&](double from, Text name, const std::string& start) {
    const OtherToken next = token_after(from, tokens);
    double gap = clockwise(from, next.degrees);
    for (const Key& key : keys) gap = std::min(gap, clockwise(from, Ring::degrees(key.point)));
    const int degrees = snapped(from + gap / 2);
    if (clockwise(from, degrees) > gap - 1) return;  // no token fits
    spots[degrees] = fill(name, {{"angle", phrase({degrees % 360, "°"})},
                                 {"key", start},
                                 {"node", node_label(next.node)},
                                 {"before", start},
                                 {"after", node_label(next.node)}});
  };
  for (std::size_t i = 0; i < keys.size(); ++i)
    add_spot_after(Ring::degrees(keys[i].point), texts::after_key, key_label(i));
  if (!keys.empty()) return spots;
  for (const auto& [from, node] : tokens)
    add_spot_after(from, texts::between_nodes, node_label(node));
  return spots;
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
                        .label = fill(token.index == 0 ? texts::node_name : texts::node_second,
                                      {{"node", node_label(token.node)}}),
                        .box = dial.face(token.at),
                        .spots = {},
                        .command_at = [&](ImVec2 at) -> std::optional<Command> {
                          const auto degrees = degrees_at(at);
                          if (!degrees) return std::nullopt;
                          return Command{id, static_cast<double>(*degrees)};
                        },
                        .why_not_there = texts::drop_on_ring};
  std::span<const Key> keys;
  if (!model.counts_sample() && model.outcome().has_named_keys()) keys = model.outcome().keys;
  TokenDrag drag;
  for (const auto& [degrees, name] : spots_among(others, keys)) {
    if (degrees == current) continue;
    drag.spots.push_back(degrees);
    const Point at = dial.at(static_cast<float>(degrees) * full_turn / 360, dial.radius);
    object.spots.push_back({Box::around(at, 0.9f * dial.token, 0.9f * dial.token),
                            {{id, static_cast<double>(degrees)}, name}});
  }
  const touch::Move move = draw_movable(board, std::move(object), [](const touch::Move&) {});
  token.at = token.at + move.offset;
  if (move.spot) drag.degrees = drag.spots[*move.spot];
  if (move.is_dragged) drag.degrees = degrees_at(token.at);
  if (move.is_hovered || move.is_lifted) token.at.y -= 0.1f * dial.token;
  token.is_movable = true;
  token.is_lifted = move.is_lifted;
  token.is_dragged = move.is_dragged;
  return drag;
}

}  // namespace microsims::ring_sim
