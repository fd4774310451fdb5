#include "stage/diagrams/kit/face.hpp"

#include <algorithm>

#include "stage/draw/shapes.hpp"

namespace microsims::kit {

void draw_face(const Canvas& canvas, ImVec2 center, float radius, Mood mood) {
  const Theme& theme = canvas.theme();
  const Hue* const hues[] = {&theme.blue, &theme.green, &theme.gold, &theme.red, &theme.plain};
  const Hue& hue = *hues[static_cast<int>(mood)];
  const float pen = std::clamp(radius / 10, 1.1f, 2.4f);
  const ImU32 ink = theme.text;
  const auto at = [&](float x, float y) {
    return ImVec2{center.x + x * radius, center.y + y * radius};
  };
  // A horizontal stroke that bends down by `sag`.
  const auto arc = [&](float x, float y, float reach, float sag) {
    draw_line(canvas, CurvedPath{at(x - reach, y), at(x, y + 2 * sag), at(x + reach, y)}, ink, pen);
  };
  canvas.disc(center, radius, mixed(theme.card, hue.fill, 0.3f),
              mood == Mood::asleep ? theme.text_soft : hue.text, pen);
  for (const float side : {-1.f, 1.f}) {
    if (mood == Mood::asleep) {
      arc(0.36f * side, -0.1f, 0.19f, 0.13f);
      continue;
    }
    canvas.disc(at(0.33f * side, -0.14f), std::max(1.f, 0.11f * radius), ink);
    if (radius >= 10 && (mood == Mood::worried || mood == Mood::upset))
      draw_line(canvas, LineSegment{at(0.54f * side, -0.37f), at(0.2f * side, -0.53f)}, ink, pen);
  }
  switch (mood) {
    case Mood::calm:
      return arc(0, 0.33f, 0.27f, 0.08f);
    case Mood::happy:
      return arc(0, 0.24f, 0.44f, 0.3f);
    case Mood::worried:
      return arc(0, 0.42f, 0.26f, 0);
    case Mood::upset:
      return arc(0, 0.54f, 0.36f, -0.24f);
    case Mood::asleep:
      return canvas.disc(at(0, 0.45f), 0.13f * radius, ink);
  }
}

}  // namespace microsims::kit
