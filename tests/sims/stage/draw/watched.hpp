#pragma once
// One pane of a session in the real typeface, with a pointer over it.

#include "stage/scene/scene.hpp"

namespace microsims {

struct Watched {
  explicit Watched(const Session& session, Pane shown = scene_pane) : scene(session), pane(shown) {
    context.set_pixel_ratio(1);
    frame();
  }

  std::vector<Command> frame(float seconds = 0) {
    scene.begin_frame(seconds);
    context.begin(options.size);
    return scene.draw(pane, {0, 0, options.size.x, options.size.y}, options, context);
  }
  HoverInfo point(ImVec2 at) {
    scene.pointer(pane).move(at);
    frame();
    return scene.hover_info();
  }
  std::vector<Command> click(ImVec2 at) {
    point(at);
    scene.pointer(pane).press();
    frame();
    scene.pointer(pane).release();
    const std::vector<Command> asked = frame();
    frame();
    return asked;
  }
  HitResult hit_test(std::size_t place, std::string_view control = "") {
    return scene.hit_test(pane, options, context, control, place);
  }

  Scene scene;
  Pane pane;
  RenderOptions options{{700, 320}};
  DrawContext context;
};

/// The words, messages and pieces of the scene in the order of drawing, and where they are.
inline std::vector<Canvas::OccupiedArea> drawn_in_scene(const Session& session, ImVec2 size,
                                                        bool shows_chips = false) {
  static DrawContext context;
  Scene scene{session};
  scene.shows_chips = shows_chips;
  context.set_pixel_ratio(1);
  context.begin(size);
  scene.draw(scene_pane, {0, 0, size.x, size.y}, {.size = size}, context);
  return scene.occupied_areas();
}

/// The same without a board's pieces.
inline std::vector<Canvas::OccupiedArea> taken_in_scene(const Session& session, ImVec2 size) {
  std::vector<Canvas::OccupiedArea> areas = drawn_in_scene(session, size);
  std::erase_if(areas, [](const auto& area) { return area.words.empty() && area.piece.width > 0; });
  return areas;
}

}  // namespace microsims
