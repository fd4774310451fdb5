#include "stage/touch/slice.hpp"

#include <algorithm>

namespace microsims::touch {
namespace {

bool is_left_of(ImVec2 from, ImVec2 to, ImVec2 at) {
  return (to.x - from.x) * (at.y - from.y) > (to.y - from.y) * (at.x - from.x);
}

bool paths_cross(std::span<const ImVec2> one, std::span<const ImVec2> other) {
  for (std::size_t i = 1; i < one.size(); ++i) {
    for (std::size_t j = 1; j < other.size(); ++j) {
      const ImVec2 a = one[i - 1], b = one[i], c = other[j - 1], d = other[j];
      if (is_left_of(a, b, c) != is_left_of(a, b, d) && is_left_of(c, d, a) != is_left_of(c, d, b))
        return true;
    }
  }
  return false;
}

}  // namespace

bool is_sliced(const Canvas& canvas, const std::string& key, std::span<const ImVec2> path) {
  Pointer& pointer = canvas.input();
  if (pointer.stroke().empty()) return false;
  pointer.gestures.shows_trail = true;
  std::vector<std::string>& sliced = pointer.gestures.sliced;
  if (std::find(sliced.begin(), sliced.end(), key) != sliced.end()) return true;
  if (!paths_cross(pointer.stroke(), path)) return false;
  sliced.push_back(key);
  return true;
}

void draw_trail(const Canvas& canvas) {
  // It tapers like a blade.
  const std::vector<ImVec2>& trail = canvas.input().trail();
  for (std::size_t i = 1; i < trail.size(); ++i) {
    const float thickness = 1 + 3 * static_cast<float>(i + 1) / static_cast<float>(trail.size());
    canvas.draw_list().AddLine(trail[i - 1], trail[i], canvas.theme().red.text, thickness);
  }
}

}  // namespace microsims::touch
