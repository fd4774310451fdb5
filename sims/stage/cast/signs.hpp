#pragma once
// The parts of the cast that say something and can't be touched. Each sizes itself to its words, wraps
// them at `width` if that isn't 0, stays on the board, and returns its bounds.

#include <string_view>

#include "stage/cast/board.hpp"

namespace microsims::cast {

enum class Icon { none, check, cross, alert, wait, snow, clock };

/// The ground that the pieces in one place stand on.
void draw_ground(Board& board, const Box& box, float radius);

void draw_icon(Board& board, Icon icon, Point at, float radius, ImU32 color);
/// An icon on a disc, for the rim of another piece.
void draw_badge(Board& board, Icon icon, Point at, float radius, Color color);

/// Light, muted text beside the thing that it describes.
Box draw_note(Board& board, const Anchor& at, std::string_view words, Align align = Align::center,
              float width = 0);
/// Text that is left out if other text or a piece is in the way, so draw it last. It covers the wires
/// that pass behind it. Returns whether it was drawn.
bool draw_if_free(Board& board, const Anchor& at, std::string_view words, const Type& type);
/// A flat tag on the thing that it describes. Use it to say why something happened.
Box draw_label(Board& board, const Anchor& at, std::string_view words, Color color,
               float width = 0);
/// The verdict, which lands on the edge of the damaged thing. `Color::good` gives it a check mark.
Box draw_stamp(Board& board, const Anchor& at, std::string_view words, Color color = Color::bad,
               Size size = Size::label, float width = 0);
/// A program that sends requests.
Box draw_client(Board& board, const Anchor& at, std::string_view name, std::string_view detail = "",
                float width = 0);
/// Speech, with a tail that ends at `speaker`.
Box draw_bubble(Board& board, const Anchor& at, std::string_view words, Point speaker,
                float width = 0);

}  // namespace microsims::cast
