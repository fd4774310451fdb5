#include "stage/draw/theme.hpp"

#include <algorithm>

#include "stage/colors.hpp"

namespace microsims {

const Theme& light_theme() {
  return colors::light;
}

const Theme& dark_theme() {
  return colors::dark;
}

Theme with_more_contrast(Theme theme) {
  theme.region = theme.card = theme.panel;
  theme.text_soft = theme.line = theme.card_edge = theme.rail = theme.text;
  for (Hue& hue : theme.pieces) hue.text = mixed(hue.text, theme.text, 0.5f);
  theme.track = mixed(theme.panel, theme.text, 0.5f);
  for (Hue* hue : {&theme.plain, &theme.orange, &theme.blue, &theme.green, &theme.red, &theme.gold,
                   &theme.teal, &theme.purple, &theme.accent}) {
    hue->text = mixed(hue->text, theme.text, 0.5f);
    hue->edge = mixed(hue->edge, theme.text, 0.5f);
  }
  return theme;
}

ImU32 faded(ImU32 color, float opacity) {
  const float alpha = static_cast<float>(color >> IM_COL32_A_SHIFT) * std::clamp(opacity, 0.f, 1.f);
  return (color & ~IM_COL32_A_MASK) | (static_cast<ImU32>(alpha + 0.5f) << IM_COL32_A_SHIFT);
}

ImU32 mixed(ImU32 from, ImU32 to, float share) {
  share = std::clamp(share, 0.f, 1.f);
  ImU32 result = 0;
  for (const int shift : {0, 8, 16, 24}) {
    const auto a = static_cast<float>((from >> shift) & 255);
    const auto b = static_cast<float>((to >> shift) & 255);
    result |= static_cast<ImU32>(a + (b - a) * share + 0.5f) << shift;
  }
  return result;
}

}  // namespace microsims
