#pragma once
// Reads the Messages tab as it is drawn in the real typeface.

#include <algorithm>

#include "stage/scene/scene.hpp"
#include "stage/scene/space_time.hpp"

namespace play {

/// Whether some text in the diagram contains these words.
inline bool messages_show(const microsims::Session& session, std::string_view words,
                          ImVec2 size = {688, 400}) {
  using namespace microsims;
  static DrawContext context;
  context.set_pixel_ratio(1);
  context.begin(size);
  Tweens tweens;
  Pointer pointer;
  MessageHighlight highlight;
  const Theme theme = light_theme();
  Canvas canvas{{0, 0, size.x, size.y},
                theme,
                context.fonts(),
                context.draw_list(),
                tweens,
                pointer,
                highlight,
                true};
  draw_space_time(canvas, session, canvas.region());
  return std::ranges::any_of(canvas.occupied_areas(), [words](const Canvas::OccupiedArea& area) {
    return area.words.find(words) != std::string::npos;
  });
}

}  // namespace play
