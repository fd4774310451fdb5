#include "stage/cast/movable.hpp"

namespace microsims::cast {
namespace {

void circle_spot(Board& board, const Box& box, Color color, bool is_hovered) {
  const float radius = std::max(box.width, box.height) / 2 + 0.3f * board.em();
  const Route outline = arc(box.center(), radius, 0, full_turn);
  const float width = 0.2f * board.em();
  if (is_hovered) return board.line(outline, board.hue(color).text, 1.5f * width);
  board.dashes(outline, board.hue(color).text, width, 1.5f * width, 2.5f * width);
}

}  // namespace

touch::Move draw_movable(Board& board, touch::Movable object,
                         const std::function<void(const touch::Move&)>& draw, Color color) {
  const Box home = object.box;
  const std::vector<touch::Spot> spots = object.spots;
  object.box = board.to_canvas(home);
  for (touch::Spot& spot : object.spots) spot.box = board.to_canvas(spot.box);
  if (object.command_at) {
    object.command_at = [&board, in_units = std::move(object.command_at)](ImVec2 at) {
      return in_units((Point{at} - board.to_canvas(Point{})) * (1 / board.scale()));
    };
  }
  touch::Move move = touch::movable(board.canvas(), board.model(), object);
  move.offset = Point{move.offset} * (1 / board.scale());

  bool is_offered = false;
  for (std::size_t i = 0; i < spots.size(); ++i) {
    const Command& command = spots[i].action.command;
    const auto& hand = board.canvas().hand;
    // A continuous drag can give any value of its control.
    board.invite(object.command_at && hand && hand->id == command.id ? *hand : command, home);
    is_offered |= board.offers(command);
    if (move.is_lifted && board.allows(command))
      circle_spot(board, spots[i].box, color, move.spot == i);
  }
  if (!is_offered) board.explain_inert(home);

  const float lift = !move.is_dragged && (move.is_hovered || move.is_lifted) ? 0.15f : 0;
  const Pen::Scope placed = board.place(Point{move.offset} - Point{0, lift * board.em()});
  draw(move);
  return move;
}

}  // namespace microsims::cast
