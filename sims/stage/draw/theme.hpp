#pragma once
// The light and dark themes of all sims: the colors of the drawing region and of the controls
// below it. The palette is colorblind-safe, and is based on M. Okabe and K. Ito, "Color Universal
// Design", 2008. All text has a contrast ratio of at least 4.5:1. The values are in
// sims/colors.json.

#include <imgui.h>

#include <array>

namespace microsims {

/// The variants of one color.
struct Hue {
  ImU32 fill;  // the inside of a shape
  ImU32 edge;  // the border of a shape
  ImU32 ink;   // text drawn on top of `fill`
  ImU32 text;  // text and lines drawn directly on the background
};

struct Theme {
  ImU32 region;               // the background of the drawing region
  ImU32 panel;                // the background of the controls
  ImU32 card, card_edge;      // the fill and border of boxes in the drawing region
  ImU32 text, text_soft;      // normal text, and muted secondary text
  ImU32 line;                 // connections, axes
  ImU32 track, hover, press;  // a slider's track, and a hovered or pressed control

  Hue plain;  // an idle node
  Hue orange, blue, green, red, gold, teal, purple;
  Hue accent;  // the primary button, the filled part of a slider

  // Boards and the cast (cast/board.hpp).
  ImU32 board, board_edge;  // the ground that pieces stand on
  ImU32 rail;               // an idle wire
  ImU32 paper;
  ImU32 cloth;                // a client, and dark clothes
  std::array<Hue, 9> pieces;  // in the order of cast::Color; `edge` is a piece's lower edge
};

const Theme& light_theme();
const Theme& dark_theme();
/// The high-contrast variant: all text has a contrast ratio of at least 7:1, and lines and card
/// borders take the color of the text.
Theme with_more_contrast(Theme theme);

/// Multiplies a color's alpha by `opacity` (0 to 1).
ImU32 faded(ImU32 color, float opacity);

/// Interpolates linearly between two colors. A `share` of 0 gives `from`.
ImU32 mixed(ImU32 from, ImU32 to, float share);

}  // namespace microsims
