#include "stage/cast/wire.hpp"

#include "stage/cast/signs.hpp"

namespace microsims::cast {
namespace {

constexpr float idle_width = 0.65f, corner_radius = 1.9f;  // in wire widths
constexpr float past_fade = 0.6f;

// Two stumps that have sprung apart by `open`, from 0 to 1, and a cross between them.
void draw_cut(Board& board, const Route& route, float share, float open) {
  const float width = wire_width(board), length = route.length(), gap = 3.4f * width * open;
  for (const Route& stump : {route.trimmed(0, (1 - share) * length + gap),
                             route.reversed().trimmed(0, share * length + gap)}) {
    draw_idle_wire(board, stump);
    const Point end = stump.at(1), across = (end - stump.at(0.98f)).unit().normal() * width;
    const Pen::Scope noun = board.as_noun(Color::bad);
    board.line({end + across, end - across}, board.hue(Color::bad).fill, 0.6f * width);
  }
  draw_badge(board, Icon::cross, route.at(share), 1.9f * width * open, Color::bad);
}

}  // namespace

float wire_width(const Board& board) {
  return board.pick(9.f, 5.f);
}

void draw_wire(Board& board, const Route& route, Color color, bool is_past) {
  const float width = wire_width(board), head = 2.4f * width;
  const ImU32 paint = color == Color::idle ? board.theme().rail : board.hue(color).fill;
  const Pen::Scope noun = board.as_noun(color);
  const Pen::Scope faint = board.fade(is_past ? past_fade : 0);
  const DrawList::Shape shape =
      board.begin_shape(ShapeKey{"wire"}.add_each(route.points()).add(paint, width));
  if (shape.is_copied()) return;
  const Route shaft = route.trimmed(0, head);
  const Point tip = route.at(1), base = shaft.at(1);
  const Point half = (tip - base).unit().normal() * (1.15f * width);
  board.line(shaft.rounded(corner_radius * width), paint, width);
  board.polygon({between(tip, base, 0.1f), base + half, base - half}, {paint, paint});
}

void draw_wire_segment(Board& board, const Route& route, Color color) {
  const float width = wire_width(board);
  const Pen::Scope noun = board.as_noun(color);
  board.line(route.rounded(corner_radius * width), board.hue(color).fill, width);
}

void draw_idle_wire(Board& board, const Route& route, bool is_dotted) {
  const float width = wire_width(board);
  const ImU32 paint = board.theme().rail;
  const Pen::Scope noun = board.as_noun(Color::idle);
  const DrawList::Shape shape = board.begin_shape(
      ShapeKey{"idle wire"}.add_each(route.points()).add(paint, width, is_dotted));
  if (shape.is_copied()) return;
  const Route smooth = route.rounded(corner_radius * width);
  is_dotted ? board.dashes(smooth, paint, idle_width * width, 0, 1.3f * width)
            : board.line(smooth, paint, idle_width * width);
}

void draw_wires(Board& board, std::span<const Wire> wires) {
  for (const Wire& wire : wires) {
    if (wire.color == Color::idle) draw_idle_wire(board, wire.route, wire.is_dotted);
  }
  for (const bool is_past : {true, false}) {
    for (const Wire& wire : wires) {
      if (wire.color != Color::idle && wire.is_past == is_past)
        draw_wire(board, wire.route, wire.color, is_past);
    }
  }
}

void draw_link(Board& board, const Link& link) {
  const Point handle = link.route.at(link.cut_at);
  std::vector<ImVec2> path;
  for (const Point point : link.route.points()) path.push_back(board.to_canvas(point));
  const touch::Feedback feedback =
      touch::link(board.canvas(), board.model(), path, board.to_canvas(handle), link.toggle,
                  link.is_cut, link.why_inert);
  const float width = wire_width(board);
  const Box spot = Box::around(handle, 3 * width, 3 * width);
  board.invite(link.toggle.command, spot);
  if (!board.offers(link.toggle.command)) board.explain_inert(spot, link.why_inert);

  const Point start = link.route.at(0), end = link.route.at(1);
  const std::string key = phrase(
      {"cut ", static_cast<int>(start.x + 3 * end.x), " ", static_cast<int>(start.y + 3 * end.y)});
  const float open = board.phase(key, link.is_cut || feedback.is_sliced);
  const Pen::Scope shaken = board.place(Point{feedback.offset} * (1 / board.scale()));
  if (feedback.is_hovered && board.allows(link.toggle.command))
    board.line(link.route.rounded(corner_radius * width), board.theme().board_edge, 2 * width);
  if (open > 0) return draw_cut(board, link.route, link.cut_at, open);
  link.flow == Color::idle ? draw_idle_wire(board, link.route)
                           : draw_wire(board, link.route, link.flow);
}

}  // namespace microsims::cast
