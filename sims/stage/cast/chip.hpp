#pragma once
// The cast's buttons. A chip is one labeled action, and hangs on the thing that it affects. A chip is
// left out if its control isn't offered, and is grayed out if the control is disabled. In a figure,
// a thing's chips stay hidden until the reader taps or focuses it, or the hand points at one of them.
// They leave with the next move.
//
//   hang_chips(board, client, {{{texts::write, {{"send-write"}}, Color::write}}, Side::right});

#include <string>
#include <vector>

#include "stage/cast/board.hpp"

namespace microsims::cast {

struct Chip {
  std::string text{};
  /// If its label is empty, the text is also the accessible name.
  touch::Action action{};
  Color color = Color::idle;
};

struct Chips {
  std::vector<Chip> all{};
  Side side = Side::below;
  float reach = 0;  // lengthens the string
  /// Whether tapping the thing does what its only chip does.
  bool is_owner_tappable = true;
};

/// The width and height of a chip with this text.
Point chip_size(const Board& board, std::string_view text);

/// The chip that crashes a node if it `is_up`, and otherwise restarts it.
Chip crash_chip(Command command, bool is_up, std::string_view node);

/// The `reach` for the chip of a row's member. If the row is too tight for a Restart chip on each,
/// every other chip hangs lower.
float stagger(const Board& board, float pitch, int index);

/// Whether these chips, which hang on one thing, are drawn in this frame.
bool shows_chips(const Board& board, const Chips& chips);

/// Hangs chips on one side of a piece that has been drawn.
void hang_chips(Board& board, const Box& owner, const Chips& chips);

/// Draws a chip that hangs on nothing, such as an answer to a question on the board. A figure doesn't
/// hide it. Returns its bounds, even if it isn't offered.
Box draw_chip(Board& board, const Anchor& at, const Chip& chip);

/// Like draw_chip(), for a command that needs an answer first, such as an amount. A tap gives no command
/// and returns true. The view then draws its question, with an ordinary chip that gives the command.
bool draw_asking_chip(Board& board, const Anchor& at, const Chip& chip);

/// Draws minus and plus chips for a slider control, `gap` apart for its number to fit between them.
/// Each press moves it by `step`, or by the control's own step if that is 0. Returns whether the
/// control is offered.
bool draw_stepper(Board& board, Point at, std::string_view control, Color color = Color::idle,
                  float gap = 0, double step = 0);

}  // namespace microsims::cast
