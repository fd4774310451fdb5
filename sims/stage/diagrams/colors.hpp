#pragma once
// The shades of a hue that charts and diagrams use.

#include "stage/draw/theme.hpp"

namespace microsims {

/// Whether the hue is Hue{} or the theme's plain hue.
bool is_idle(const Theme& theme, const Hue& hue);
/// The color for a ring, border or line in this hue.
ImU32 stroke_color(const Theme& theme, const Hue& hue);
/// The color for text in this hue on a card or the background. Idle text is muted.
ImU32 text_color(const Theme& theme, const Hue& hue);
/// A pale, opaque background in this hue. It draws much faster than a translucent one.
ImU32 tint_color(const Theme& theme, const Hue& hue);

/// Interpolates between two hues. A `share` of 0 gives `from`, and 1 gives `to`.
inline Hue mixed(const Hue& from, const Hue& to, float share) {
  return {mixed(from.fill, to.fill, share), mixed(from.edge, to.edge, share),
          mixed(from.ink, to.ink, share), mixed(from.text, to.text, share)};
}

}  // namespace microsims
