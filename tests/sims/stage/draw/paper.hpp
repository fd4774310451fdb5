#pragma once
// A canvas without a window: a font whose letters are all the same, a draw list that nobody renders.
//
//   Paper paper{400, 600};
//   draw_legend(paper.canvas(), box, entries);
//   paper.click({20, 20}, [&](Canvas& canvas) { touch::tap(canvas, ...); });

#include <imgui.h>
#include <imgui_internal.h>

#include <algorithm>
#include <string>
#include <vector>

#include "stage/draw/canvas.hpp"

namespace microsims {

class Paper {
 public:
  explicit Paper(float width = 700, float height = 600) : width_(width), height_(height) {
    loader_.FontBakedLoadGlyph = load_glyph;
    ImFontConfig config;
    config.FontLoader = &loader_;
    atlas_.TexDesiredFormat = ImTextureFormat_Alpha8;
    ImFont* const font = atlas_.AddFont(&config);
    fonts_.small = fonts_.small_strong = fonts_.medium = fonts_.medium_strong = {font, 13 * 1.21f};
    fonts_.body = fonts_.strong = {font, 16 * 1.21f};
    fonts_.atlas = &atlas_;
    for (std::size_t i = 0; i < fonts_.discs.size(); ++i) {
      fonts_.discs[i].radius = 4 * static_cast<float>(i * i + 1);
    }
    shared_.TexUvWhitePixel = atlas_.TexUvWhitePixel;
    shared_.TexUvLines = atlas_.TexUvLines;
    shared_.CurveTessellationTol = 1.25f;
    shared_.SetCircleTessellationMaxError(0.3f);
    shared_.ClipRectFullscreen = {0, 0, width, height};
    shared_.InitialFlags = ImDrawListFlags_AntiAliasedLines;
    begin();
  }

  /// A new frame, with nothing on it.
  Canvas canvas(bool reduced_motion = false) {
    begin();
    return {{0, 0, width_, height_}, light_theme(), fonts_, draw_list_, tweens, pointer,
            message_highlight,       reduced_motion};
  }

  /// Presses and lets go at a place, and draws a frame for each; what was asked for by it.
  template <typename Draw>
  std::vector<Command> click(ImVec2 at, Draw draw) {
    std::vector<Command> all;
    pointer.move(at);
    const auto frame = [&] {
      pointer.begin_frame();
      message_highlight.begin_frame();
      Canvas page = canvas();
      draw(page);
      for (Command& command : page.take_commands()) all.push_back(std::move(command));
    };
    frame();
    pointer.press();
    frame();
    pointer.release();
    frame();
    frame();
    return all;
  }

  /// How much was drawn in this frame.
  int vertices() const { return draw_list_.VtxBuffer.Size; }
  /// How much of it in a color.
  int vertices(ImU32 color) const {
    return static_cast<int>(
        std::count_if(draw_list_.VtxBuffer.begin(), draw_list_.VtxBuffer.end(),
                      [&](const ImDrawVert& vertex) { return vertex.col == color; }));
  }
  /// The smallest box around all that was drawn in a color.
  Box extent(ImU32 color) const {
    ImVec2 low{1e6f, 1e6f}, high{-1e6f, -1e6f};
    for (const ImDrawVert& vertex : draw_list_.VtxBuffer) {
      if (vertex.col != color) continue;
      low = {std::min(low.x, vertex.pos.x), std::min(low.y, vertex.pos.y)};
      high = {std::max(high.x, vertex.pos.x), std::max(high.y, vertex.pos.y)};
    }
    return {low.x, low.y, high.x - low.x, high.y - low.y};
  }

  Pointer pointer;
  Tweens tweens;
  MessageHighlight message_highlight;

 private:
  void begin() {
    draw_list_.begin_frame();
    draw_list_.PushTexture(atlas_.TexRef);
    draw_list_.PushClipRect({0, 0}, {width_, height_});
  }

  // About as wide as Inter's letters are on average.
  static bool load_glyph(ImFontAtlas*, ImFontConfig*, ImFontBaked* baked, void*, ImWchar,
                         ImFontGlyph* glyph, float*) {
    glyph->X1 = baked->Size * 0.4f;
    glyph->Y1 = baked->Size * 0.8f;
    glyph->AdvanceX = baked->Size * 0.45f;
    glyph->Visible = true;
    return true;
  }

  float width_, height_;
  ImFontLoader loader_;
  ImFontAtlas atlas_;
  ImDrawListSharedData shared_;
  DrawList draw_list_{&shared_};
  Fonts fonts_;
};

}  // namespace microsims
