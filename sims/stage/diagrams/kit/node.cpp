#include "stage/diagrams/kit/node.hpp"

#include <algorithm>
#include <cmath>

#include "stage/diagrams/kit/colors.hpp"
#include "stage/diagrams/kit/touch.hpp"
#include "stage/draw/shapes.hpp"

namespace microsims::kit {
namespace {

constexpr float full_circle = 6.2831853f;

void draw_arc(const Canvas& canvas, ImVec2 center, float radius, float from, float to, ImU32 color,
              float thickness) {
  const int segments = 2 + static_cast<int>((to - from) * 48);
  canvas.draw_list().PathArcTo(center, radius, (from - 0.25f) * full_circle,
                               (to - 0.25f) * full_circle, segments);
  canvas.draw_list().PathStroke(color, 0, thickness);
}

float halo_width(const Node& node) {
  return std::min(6.f, node.radius / 4);
}

void draw_body(const Canvas& canvas, const Node& node, const Hue& hue) {
  const Theme& theme = canvas.theme();
  if (node.is_down) {
    canvas.disc(node.center, node.radius, mixed(theme.region, theme.plain.fill, 0.7f));
    const int dashes = std::max(6, static_cast<int>(node.radius * 0.55f));
    const float pitch = 1 / static_cast<float>(dashes);
    for (int i = 0; i < dashes; ++i) {
      const float from = static_cast<float>(i) * pitch;
      draw_arc(canvas, node.center, node.radius, from, from + 0.6f * pitch, theme.red.fill, 2);
    }
    return;
  }
  const bool is_active = !is_idle(theme, hue);
  if (is_active) canvas.disc(node.center, node.radius + halo_width(node), faded(hue.fill, 0.22f));
  const float ring = node.radius < 16 ? 2 : is_active ? 3.5f : 2.5f;
  canvas.disc(node.center, node.radius, is_active ? tint_color(theme, hue) : theme.card,
              stroke_color(theme, hue), ring);
  if (node.timer && *node.timer > 0) {
    draw_arc(canvas, node.center, node.radius + halo_width(node), 0, std::min(*node.timer, 1.f),
             is_active ? stroke_color(theme, hue) : theme.line, 3);
  }
}

void draw_contents(const Canvas& canvas, const Node& node) {
  const Theme& theme = canvas.theme();
  const bool has_detail = !node.detail.empty() && node.radius >= 20;
  const float room = 2 * node.radius - 8;
  TextSize size = TextSize::small_strong;
  for (const TextSize larger : {TextSize::medium_strong, TextSize::strong, TextSize::large}) {
    const bool fits = canvas.text_width(node.value, larger) <= room &&
                      canvas.line_height(larger) <= node.radius * (has_detail ? 0.84f : 1);
    if (fits) size = larger;
  }
  const ImU32 color = node.is_down ? theme.text_soft : node.value_color;
  // A long detail moves up to where the disc is wider.
  const bool is_long =
      has_detail && canvas.text_width(node.detail, TextSize::small) > 1.3f * node.radius;
  const float x = node.center.x, y = node.center.y - (is_long ? 3.f : 0);
  canvas.text({x, has_detail ? y - 6 : y}, node.value, {size, color, Align::center});
  if (has_detail)
    canvas.muted_text({x, y + canvas.line_height(size) / 2 + 0.5f}, node.detail, Align::center);
}

void draw_rim_markers(const Canvas& canvas, const Node& node) {
  const Theme& theme = canvas.theme();
  const float size = node.radius >= 28 ? 10 : 8.5f, offset = node.radius * 0.72f + size * 0.42f;
  const auto [x, y] = node.center;
  if (!node.badge.empty()) {
    const float width =
        std::max(2 * size, canvas.text_width(node.badge, TextSize::small_strong) + 8);
    const Box badge{x - offset + size - width, y - offset - size, width, 2 * size};
    canvas.rounded(badge, theme.text_soft, size);
    canvas.text(badge.center(), node.badge, {TextSize::small_strong, theme.card, Align::center});
  }
  const float marker = std::min(size, node.radius * 0.6f);
  const ImVec2 corner{x + offset - (size - marker), y - offset + (size - marker)};
  if (node.is_down) {
    canvas.disc(corner, marker, theme.red.fill);
    draw_cross(canvas, {corner.x - 0.5f, corner.y - 0.5f}, marker * 0.4f, theme.red.ink);
  } else if (node.is_checked) {
    canvas.disc(corner, marker, theme.green.fill);
    draw_check_mark(canvas, corner, marker * 0.5f, theme.green.ink);
  }
  if (node.is_leader) {
    const float width = std::clamp(node.radius * 0.8f, 14.f, 22.f);
    const ImVec2 at{x, y - node.radius - width * 0.35f - 2};
    draw_crown(canvas, at, width);
    canvas.obstacles().push_back(Box::around(at, width, width * 0.7f));
  }
}

void draw_caption(const Canvas& canvas, const Node& node, const Hue& hue) {
  if (node.caption.empty()) return;
  const Theme& theme = canvas.theme();
  const std::string_view caption = node.caption, first = caption.substr(0, caption.find('\n')),
                         second = caption.substr(std::min(first.size() + 1, caption.size()));
  const Sizes sizes{canvas.region()};
  const float pitch = canvas.line_height(sizes.label()), extra = second.empty() ? 0 : pitch;
  const float reach = node.radius + halo_width(node) + 3;
  ImVec2 at = node.center;
  Align align = Align::center;
  if (node.caption_edge == Edge::below) {
    at.y += reach + pitch / 2;
  } else if (node.caption_edge == Edge::above) {
    at.y -= reach + pitch / 2 + extra + (node.is_leader ? 12.f : 0);
  } else {
    const bool is_left = node.caption_edge == Edge::left;
    at = {at.x + (is_left ? -reach - 4 : reach + 4), at.y - extra / 2};
    align = is_left ? Align::right : Align::left;
  }
  const bool is_plain = !node.is_down && is_idle(theme, hue);
  canvas.text(at, first,
              {is_plain ? sizes.label() : sizes.label_strong(),
               text_color(theme, node.is_down ? theme.red : hue), align});
  canvas.muted_text({at.x, at.y + pitch}, second, align);
}

}  // namespace

Box draw_node(const Canvas& canvas, const Node& node) {
  const Theme& theme = canvas.theme();
  const Hue& hue = node.is_leader && is_idle(theme, node.hue) ? theme.gold : node.hue;
  draw_body(canvas, node, hue);
  draw_contents(canvas, node);
  draw_rim_markers(canvas, node);
  draw_caption(canvas, node, hue);
  canvas.obstacles().push_back(node.bounds());
  return node.bounds();
}

Box draw_node(Canvas& canvas, const Model& model, const Node& node) {
  const Click& click = node.click;
  const Control* control = model.controls().find(click.control);
  if (!control) {
    if (!click.tip.empty() && canvas.is_hovered(node.bounds())) canvas.tooltip(click.tip);
  } else if (tap_target(canvas, model, node.bounds(), {command_of(click, *control), click.tip})) {
    canvas.disc(node.center, node.radius + halo_width(node) + 2, faded(canvas.theme().line, 0.25f));
  }
  return draw_node(canvas, node);
}

}  // namespace microsims::kit
