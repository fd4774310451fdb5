#pragma once
// The parts of the cast that say something and can't be touched. Each sizes itself to its words, wraps
// them at `width` if that isn't 0, stays on the board, and returns its bounds.

#include <string_view>

#include "stage/cast/board.hpp"

namespace microsims::cast {

enum class Icon { none, check, cross, alert, wait, snow, clock };

/// A check mark for `good`, a cross for `bad`, and otherwise none.
constexpr Icon verdict_icon(Color color) {
  return color == Color::good ? Icon::check : color == Color::bad ? Icon::cross : Icon::none;
}

/// The ground that the pieces in one place stand on.
void draw_ground(Board& board, const Box& box, float radius);

void draw_icon(Board& board, Icon icon, Point at, float radius, ImU32 color);
/// An icon on a disc, for the rim of another piece.
Box draw_badge(Board& board, Icon icon, const Anchor& at, float radius, Color color);

/// Board::text() in a color that has a meaning. With `Color::idle`, it keeps the color of `type`.
Box draw_text(Board& board, const Anchor& at, std::string_view words, Color color, Type type = {});
/// Crosses out text, given its bounds.
void strike_through(Board& board, const Box& words, ImU32 color);

/// Light, muted text beside the thing that it describes.
Box draw_note(Board& board, const Anchor& at, std::string_view words, Align align = Align::center,
              float width = 0);
/// Text that is left out if other text or a piece is in the way, so draw it last. It covers the wires
/// that pass behind it. Returns whether it was drawn.
bool draw_if_free(Board& board, const Anchor& at, std::string_view words, const Type& type);
/// A flat sign on the thing that it describes. Use it to say why something happened.
Box draw_label(Board& board, const Anchor& at, std::string_view words, Color color,
               float width = 0);
/// Looks like a label, but is only a name or a value, so a picture can have any number of them.
Box draw_tag(Board& board, const Anchor& at, std::string_view words, Color color, float width = 0);
/// The width and height that a label or a tag would take.
Point label_size(const Board& board, std::string_view words, float width = 0);
/// The verdict, which lands on the edge of the damaged thing. `Color::good` gives it a check mark.
Box draw_stamp(Board& board, const Anchor& at, std::string_view words, Color color = Color::bad,
               Size size = Size::label, float width = 0);
/// A program that sends requests.
Box draw_client(Board& board, const Anchor& at, std::string_view name);
/// Speech, with a tail that ends at `speaker`.
Box draw_bubble(Board& board, const Anchor& at, std::string_view words, Point speaker,
                float width = 0);

}  // namespace microsims::cast
