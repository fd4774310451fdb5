#pragma once
// The resources for drawing a frame: Dear ImGui's draw list, and the fonts at the frame's pixel
// ratio.
//
//   DrawContext context;
//   context.set_pixel_ratio(pixel_ratio);
//   context.begin(size);
//   Canvas canvas{region, theme, context.fonts(), context.draw_list(), ...};  // CSS pixels
//   ...
//   screen.show(context, options);

#include <imgui.h>
#include <imgui_internal.h>

#include "stage/draw/canvas.hpp"

namespace microsims {

class DrawContext {
 public:
  DrawContext();
  DrawContext(const DrawContext&) = delete;
  DrawContext& operator=(const DrawContext&) = delete;

  /// Sets the number of device pixels per CSS pixel. Returns true if it rebuilt the font atlas,
  /// as it does whenever the ratio has changed.
  bool set_pixel_ratio(float pixel_ratio);
  float pixel_ratio() const { return pixel_ratio_; }

  /// Starts a frame of the given size in CSS pixels.
  void begin(ImVec2 size);

  const Fonts& fonts() const { return fonts_; }
  ImFontAtlas& atlas() { return atlas_; }
  DrawList& draw_list() { return draw_list_; }
  const DrawList& draw_list() const { return draw_list_; }

 private:
  ImDrawListSharedData shared_;  // comes first because the atlas's destructor writes to it
  ImFontAtlas atlas_;
  Fonts fonts_;
  DrawList draw_list_{&shared_};
  float pixel_ratio_ = 0;
  int frame_count_ = 0;
};

}  // namespace microsims
