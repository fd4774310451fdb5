// A flood's fixed links, and what the secret puzzle marks on them.

#include <algorithm>

#include "gossip_protocol_spread/staging.hpp"
#include "gossip_protocol_spread/view/parts.hpp"
#include "stage/draw/message_position.hpp"

namespace microsims::gossip_sim {
namespace {

using namespace cast;

constexpr float link_scale = 0.8f;

Route link_route(const Grid& grid, std::uint32_t from, std::uint32_t to) {
  const bool is_two_way = std::any_of(std::begin(links), std::end(links), [&](const Link& other) {
    return other.from == to && other.to == from;
  });
  return grid.link(from, to, is_two_way ? 0.62f : 0);
}

// Whether the news took this link on its way to the guarded node.
bool is_on_leak(const Outcome& outcome, const Link& link) {
  std::uint32_t node = guarded_node;
  while (const auto teller = outcome.teller_of(node)) {
    if (link.from == *teller && link.to == node) return true;
    node = *teller;
  }
  return false;
}

// One shape behind the nodes that never heard, so that the cuts are seen to be its only ways in.
void draw_sheltered_group(const Drawing& drawing) {
  const auto& [board, plan, grid, outcome] = drawing;
  const Pen::Scope faint = board.fade(0.78f);
  const ImU32 color = board.hue(Color::read).fill;
  const float radius = 1.4f * grid.radius() * board.entrance("sheltered");
  for (const Link& link : links) {
    if (outcome.knows(link.from) || outcome.knows(link.to)) continue;
    board.line({grid.token(link.from).center(), grid.token(link.to).center()}, color, 2 * radius);
    for (const std::uint32_t end : {link.from, link.to})
      board.disc(grid.token(end).center(), radius, {color});
  }
}

// Scissors say that a link can be cut. A phone's links are short, so there they keep to the tail.
void draw_scissors(Board& board, const Route& link) {
  const ImU32 color = board.theme().text_soft;
  const Point at = link.at(board.pick(0.4f, 0.7f * board.em() / link.length()));
  const Pen::Scope placed = board.place(at, board.pick(1.f, 0.85f) * board.em() / 20);
  board.disc({}, 12.5f, {board.theme().region, board.hue(Color::down).fill, 1.5f});
  for (const float side : {-1.f, 1.f}) {
    board.line({{-4.5f * side, -7}, {2.6f * side, 2.4f}}, color, 1.8f);
    board.disc({4 * side, 4.6f}, 2.5f, {0, color, 1.6f});
  }
}

void draw_fixed_link(const Drawing& drawing, Room& room, std::size_t index) {
  Board& board = drawing.board;
  const Outcome& outcome = drawing.outcome;
  const Link& link = links[index];
  const Route route = link_route(drawing.grid, link.from, link.to);
  const bool is_cut = outcome.is_cut(index);
  const bool has_leaked = board.shows(Part::secret) && outcome.knows(guarded_node);
  const bool is_leak = has_leaked && is_on_leak(outcome, link);
  Color flow = outcome.teller_of(link.to) == link.from ? Color::write : Color::down;
  if (has_leaked) flow = is_leak ? Color::bad : Color::down;
  const touch::Action toggle{{cut_id(link), !is_cut},
                             fill(is_cut ? texts::touch_repair : texts::touch_cut,
                                  {{"from", link.from + 1}, {"to", link.to + 1}})};
  const Pen::Scope faint = board.fade(has_leaked && !is_leak && !is_cut ? 0.35f : 0);
  at_scale(board, route, is_leak ? 1 : link_scale, [&](const Route& scaled) {
    draw_link(board, {scaled, is_cut, toggle, 0.5f, flow});
  });
  room.take(route);
  if (!is_cut) {
    if (board.shows(Part::secret) && outcome.spread.round() == 1 && board.allows(toggle.command))
      draw_scissors(board, route);
    return;
  }
  // The news got as far as the cut.
  if (outcome.shown(link.from) == NodeStatus::spread) {
    at_scale(board, route.trimmed(0, route.length() / 2), link_scale,
             [&](const Route& stump) { draw_wire_segment(board, stump, Color::write); });
  }
  const float size = 0.65f * board.em();
  draw_badge(board, Icon::cross, route.at(0.5f), size, Color::bad);
  room.take(Box::around(route.at(0.5f), 2 * size, 2 * size));
}

}  // namespace

void draw_fixed_links(const Drawing& drawing, Room& room) {
  const auto& [board, plan, grid, outcome] = drawing;
  if (board.shows(Part::secret) && outcome.is_over() && !outcome.knows(guarded_node))
    draw_sheltered_group(drawing);
  for (std::size_t i = 0; i < std::size(links); ++i) draw_fixed_link(drawing, room, i);
  if (board.canvas().reduced_motion()) return;
  for (const InFlight& one : outcome.in_flight) {
    const auto position = place_of(one.message, board.model().now());
    if (!position || one.message.kind != news_message || (one.lost && position->share > 0.5f))
      continue;
    const Route route = link_route(grid, static_cast<std::uint32_t>(one.message.from),
                                   static_cast<std::uint32_t>(one.message.to));
    draw_small_envelope(board, route.at(position->share), 1.5f * board.em(), Color::write);
  }
}

}  // namespace microsims::gossip_sim
