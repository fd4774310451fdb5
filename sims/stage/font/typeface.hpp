#pragma once
// Reads a two-weight font in the format that cmake/font/pack.mjs writes.

#include <array>
#include <cstdint>
#include <vector>

#include "stage/font/outline.hpp"

namespace microsims {

enum class Weight { regular, semibold };

struct Glyph {
  char16_t character = 0;
  std::array<float, 2> advances{};  // the advance width for each weight, in font units
  std::array<Outline, 2> outlines;  // by weight
};

struct Typeface {
  float units_per_em = 0;
  float ascender = 0, descender = 0;  // ascent and descent in font units, both positive
  std::vector<Glyph> glyphs;          // sorted by code point
};

/// Parses a font. The data comes from our own build, so it isn't validated.
Typeface read_typeface(const std::uint8_t* bytes);

}  // namespace microsims
