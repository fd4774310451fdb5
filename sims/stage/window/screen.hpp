#pragma once
// The output device for frames: the canvases of a web page, or a desktop window.

#include <memory>

#include "stage/scene/scene.hpp"

namespace microsims {

class Screen {
 public:
  virtual ~Screen() = default;

  struct Size {
    ImVec2 size;        // in CSS pixels; the width is 0 if the pane is hidden
    float pixel_ratio;  // device pixels per CSS pixel
  };
  virtual Size size(Pane pane) const = 0;

  /// Displays the triangles in `context`, which were drawn with these options. Returns whether
  /// any pixel changed.
  virtual bool show(Pane pane, DrawContext& context, const RenderOptions& options) = 0;
};

/// The page's canvases, drawn by our own rasterizer.
std::unique_ptr<Screen> page_canvases();

}  // namespace microsims
