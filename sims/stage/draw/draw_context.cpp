#include "stage/draw/draw_context.hpp"

#include <cmath>

#include "stage/font/fonts.hpp"

namespace microsims {

bool DrawContext::set_pixel_ratio(float pixel_ratio) {
  // Resizing a board leaves faces of every size behind, so start over once there are many.
  constexpr std::size_t most_faces = 40;
  if (std::abs(pixel_ratio - pixel_ratio_) < 0.01f &&
      fonts_.glyph_cache->face_count() <= most_faces)
    return false;
  pixel_ratio_ = pixel_ratio;
  fonts_ = load_fonts(atlas_, pixel_ratio);
  shared_.TexUvWhitePixel = atlas_.TexUvWhitePixel;
  shared_.TexUvLines = atlas_.TexUvLines;
  shared_.Font = atlas_.Fonts[0];
  shared_.FontSize = atlas_.Fonts[0]->FontSize;
  shared_.CurveTessellationTol = 1.25f;
  shared_.SetCircleTessellationMaxError(0.3f / pixel_ratio);
  shared_.InitialFlags = ImDrawListFlags_AntiAliasedLines | ImDrawListFlags_AntiAliasedLinesUseTex |
                         ImDrawListFlags_AntiAliasedFill;
  return true;
}

void DrawContext::begin(ImVec2 size) {
  shared_.ClipRectFullscreen = {0, 0, size.x, size.y};
  draw_list_._ResetForNewFrame();
  // Make the antialiasing fringe one device pixel wide rather than one CSS pixel.
  draw_list_._FringeScale = 1 / pixel_ratio_;
  draw_list_.PushTextureID(atlas_.TexID);
  draw_list_.PushClipRectFullScreen();
}

}  // namespace microsims
