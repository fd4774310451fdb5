#pragma once
// The font for all sims: Inter, subset at build time to the characters they use (see
// cmake/fonts.cmake).

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "stage/font/atlas.hpp"
#include "stage/font/coverage.hpp"
#include "stage/font/faces.hpp"
#include "stage/font/typeface.hpp"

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

/// The glyph cache for all faces, where a face is the font at one size and weight. A face has no
/// glyphs until ensure_glyphs() adds them, because a page uses few of them.
class GlyphCache {
 public:
  /// Starts an empty cache. The atlas texture must be created before the first glyph.
  GlyphCache(ImFontAtlas& atlas, float pixel_ratio);

  /// `size` is the em size in CSS pixels.
  ImFont* add_face(Weight weight, float size);

  /// A face of about `size` CSS pixels, and no less than `least`, for text that is scaled with a board.
  /// It is made on first use.
  ImFont& sized_face(Weight weight, float size, float least);
  /// A face's em size in CSS pixels.
  float size_of(const ImFont& font) const;
  std::size_t face_count() const { return faces_.size(); }

  /// Adds any characters in `text` that the face lacks. Call this before measuring or drawing.
  void ensure_glyphs(ImFont& font, std::string_view text);

  /// The number of glyphs rasterized so far.
  int drawn() const { return rasterized_count_; }

 private:
  struct Face {
    std::size_t weight;  // a Weight, as an index
    GlyphPlacement placement;
    Atlas::Place next{};   // where add_glyph() puts this face's next glyph
    int shelf_height = 0;  // the height of the atlas shelf that `next` is on
  };

  ImFont& new_face(Weight weight, float line_height);
  Face& face_of(const ImFont& font);
  // Adds and rasterizes a character that the face lacks. Defined in missing_letters.cpp.
  void add_glyph(ImFont& font, char16_t character);
  std::optional<Atlas::Place> allocate_glyph_space(Face& face, int width, int height);

  ImFontAtlas& atlas_;
  Typeface typeface_;
  std::vector<Face> faces_;  // parallel to the atlas's fonts
  float pixel_ratio_;
  int oversampling_;  // atlas pixels per device pixel, horizontally: 1 or 2
  int rasterized_count_ = 0;
  // The number of atlas rows allocated and in use. Both are 0 until a glyph is added.
  int allocated_rows_ = 0, used_rows_ = 0;
};

/// Rebuilds the atlas for a pixel ratio (device pixels per CSS pixel), with all faces and the
/// textures that ImGui uses for lines and fills.
Fonts load_fonts(ImFontAtlas& atlas, float pixel_ratio);

}  // namespace microsims
