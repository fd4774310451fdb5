#pragma once
// Glyphs for the characters that our subset of Inter lacks, such as Chinese.

#include <imgui.h>

#include <cstdint>

#include "stage/font/fonts.hpp"

namespace microsims {

/// Draws a character that the font lacks into `cell`, a blank bitmap of `width` by `height` bytes.
/// `em` is the font size in pixels. The glyph must be stretched horizontally by width / height, and
/// its baseline starts at 1/4 of the width and 3/4 of the height. Returns the advance (the distance
/// to the next character) in pixels, or a negative number if it draws nothing.
using GlyphSource = float (*)(unsigned character, float em, bool bold, std::uint8_t* cell,
                              int width, int height);
/// Draws the characters that the font lacks. In a web page, it calls the browser. If it is null, a
/// missing character is drawn as a box one em wide.
extern GlyphSource fallback_glyph_source;

/// Makes the font that was last added to the atlas turn to fallback_glyph_source. `oversampling` is
/// the number of atlas pixels per device pixel, horizontally: 1 or 2.
void add_missing_letters(ImFontAtlas& atlas, Weight weight, int oversampling);

}  // namespace microsims
