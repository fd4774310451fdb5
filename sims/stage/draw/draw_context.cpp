#include "stage/draw/draw_context.hpp"

#include <cmath>

namespace microsims {

// This lets the atlas switch the draw list to a new texture when it grows in the middle of a frame.
DrawContext::DrawContext() {
  shared_.FontAtlas = &atlas_;
  ImFontAtlasAddDrawListSharedData(&atlas_, &shared_);
}

bool DrawContext::set_pixel_ratio(float pixel_ratio) {
  if (std::abs(pixel_ratio - pixel_ratio_) < 0.01f) return false;
  pixel_ratio_ = pixel_ratio;
  fonts_ = load_fonts(atlas_, pixel_ratio);
  draw_list_.forget_shapes();
  shared_.CurveTessellationTol = 1.25f;
  shared_.SetCircleTessellationMaxError(0.3f / pixel_ratio);
  shared_.InitialFlags = ImDrawListFlags_AntiAliasedLines | ImDrawListFlags_AntiAliasedLinesUseTex |
                         ImDrawListFlags_AntiAliasedFill;
  return true;
}

void DrawContext::begin(ImVec2 size) {
  // A full atlas evicts the font sizes that its last two frames didn't use, such as those left by
  // resizing a board. Panes take turns with one context, so each of the atlas's frames spans many
  // of ours. Otherwise the panes would keep evicting each other's glyphs.
  constexpr int frames_per_atlas_frame = 16;
  if (++frame_count_ % frames_per_atlas_frame == 0) {
    ImFontAtlasUpdateNewFrame(&atlas_, frame_count_ / frames_per_atlas_frame,
                              /*renderer_has_textures=*/true);
  }
  shared_.ClipRectFullscreen = {0, 0, size.x, size.y};
  draw_list_.begin_frame();
  // Make the antialiasing fringe one device pixel wide rather than one CSS pixel.
  draw_list_._FringeScale = 1 / pixel_ratio_;
  draw_list_.PushTexture(atlas_.TexRef);
  draw_list_.PushClipRectFullScreen();
}

}  // namespace microsims
