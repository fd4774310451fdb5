#pragma once
// Renders a session as a single image without a window: title, status line, scene, a summary of the
// settings, and any open panels. Nothing is hovered, and all animations are at their targets.

#include "stage/raster/bitmap.hpp"
#include "stage/session/session.hpp"

namespace microsims {

/// The options for render_still().
struct Still {
  int width = 700;        // in CSS pixels; the height fits the content
  float pixel_ratio = 1;  // image pixels per CSS pixel
  bool dark = false;
  bool for_print = false;      // see RenderOptions
  int scene_height = 0;        // in CSS pixels; 0 for the default
  std::string_view caption{};  // replaces the status line
  bool shows_chips = false;    // see Scene::shows_chips
  /// Gives a figure its tallest board, and leaves out the hidden settings that nobody has changed.
  bool fills_frame = false;
};

Bitmap render_still(const Session& session, const Still& still);

/// The height of that image in CSS pixels, without the cost of painting it.
float still_height(const Session& session, const Still& still);

}  // namespace microsims
