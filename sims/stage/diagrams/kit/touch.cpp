#include "stage/diagrams/kit/touch.hpp"

#include <algorithm>
#include <array>

#include "stage/diagrams/kit/colors.hpp"
#include "stage/diagrams/kit/dim.hpp"
#include "stage/diagrams/kit/pill.hpp"
#include "stage/diagrams/kit/sizes.hpp"

namespace microsims::kit {
namespace {

// The action, or none if it can't be taken now.
Touch if_open(const Canvas& canvas, const Model& model, const Touch& action) {
  return can_touch(canvas, model, action.command) ? action : Touch{};
}

// A task says what a tap does, and a tooltip would cover the next target.
void name_on_hover(const Canvas& canvas, const Box& box, const Touch& action,
                   const touch::Feedback& feedback) {
  if (!canvas.has_cue("task") && canvas.is_hovered(finger_sized(box)) && feedback.is_hovered)
    canvas.tooltip(action.label);
}

constexpr float large_envelope = 46;

TextSize envelope_text_size(float width) {
  return width >= large_envelope ? TextSize::strong : TextSize::small_strong;
}

}  // namespace

bool can_touch(const Canvas& canvas, const Model& model, const Command& command) {
  return touch::access(canvas, model, command) == touch::Access::open;
}

bool tap_target(Canvas& canvas, const Model& model, const Box& box, const Touch& touch) {
  if (!can_touch(canvas, model, touch.command)) return false;
  const touch::Feedback feedback = touch::tap(canvas, model, box, touch);
  name_on_hover(canvas, box, touch, feedback);
  return feedback.is_hovered;
}

bool draw_button(Canvas& canvas, const Model& model, const Box& box, Touch touch,
                 std::string_view text, const Hue& hue) {
  if (!can_touch(canvas, model, touch.command)) return false;
  if (touch.label.empty()) touch.label = model.controls().find(touch.command.id)->label;
  const bool is_hovered = tap_target(canvas, model, box, touch);
  draw_pill_in(canvas, box.inset_by(is_hovered ? -1.5f : 0),
               {.text = std::string{text},
                .hue = hue,
                .look = Look::solid,
                .size = Sizes{canvas.region()}.label_strong()});
  return true;
}

void draw_add_slot(Canvas& canvas, const Model& model, const Box& box, const Touch& touch) {
  const Look look = tap_target(canvas, model, box, touch) ? Look::tinted : Look::dashed;
  const ImU32 color = draw_box(canvas, box, canvas.theme().accent, look, 8);
  canvas.text(box.center(), "+", {TextSize::display, color, Align::center});
}

bool sliceable(Canvas& canvas, const Model& model, const Path& path, const Touch& touch,
               bool is_cut, float share) {
  if (!can_touch(canvas, model, touch.command)) return false;
  std::array<ImVec2, 13> points;
  for (std::size_t i = 0; i < points.size(); ++i)
    points[i] = path.at(static_cast<float>(i) / (points.size() - 1));
  const ImVec2 handle = path.at(share);
  const touch::Feedback feedback = touch::link(canvas, model, points, handle, touch, is_cut);
  name_on_hover(canvas, Box::around(handle, 0, 0), touch, feedback);
  return feedback.is_hovered || feedback.is_sliced;
}

Box draw_envelope(const Canvas& canvas, ImVec2 at, std::string_view text, const Hue& hue,
                  float width) {
  const Theme& theme = canvas.theme();
  const bool is_large = width >= large_envelope;
  const TextSize size = envelope_text_size(width);
  const float height = is_large ? 34 : 26, flap = is_large ? 10 : 7;
  const Box box = Box::around(at, std::max(width, canvas.text_width(text, size) + 12), height);
  const ImU32 edge = stroke_color(theme, hue);
  canvas.fill(box, edge, 5);
  canvas.fill(box.inset_by(2), bold_color(theme, hue), 3);
  const ImVec2 fold[] = {
      {box.x + 2, box.y + 2}, {at.x, box.y + flap}, {box.right() - 2, box.y + 2}};
  canvas.draw_list().AddPolyline(fold, 3, edge, 0, 1.5f);
  canvas.text({at.x, at.y + flap / 2 - 0.5f}, text, {size, theme.text, Align::center});
  canvas.obstacles().push_back(box);
  return box;
}

void draw_drop_button(Canvas& canvas, const Model& model, ImVec2 at, const Touch& drop) {
  if (!can_touch(canvas, model, drop.command)) return;
  const Theme& theme = canvas.theme();
  const bool is_over = tap_target(canvas, model, Box::around(at, 22, 22), drop);
  canvas.disc(at, 11, is_over ? theme.red.fill : theme.card, theme.red.fill, 1.5f);
  draw_cross(canvas, {at.x - 0.5f, at.y - 0.5f}, 4, is_over ? theme.red.ink : theme.red.text);
}

Box draw_waiting_message(Canvas& canvas, const Model& model, const WaitingMessage& message) {
  const float text = canvas.text_width(message.text, envelope_text_size(message.width));
  const Box bounds = Box::around(message.at, std::max(message.width, text + 12), 34);
  const Touch deliver = if_open(canvas, model, message.deliver);
  const Touch drop = if_open(canvas, model, message.drop);
  const touch::Feedback feedback =
      touch::envelope(canvas, model, bounds, message.to, deliver, drop.command);
  if (!deliver.command.id.empty()) name_on_hover(canvas, bounds, deliver, feedback);
  const bool is_idle =
      canvas.has_cue("task") && deliver.command.id.empty() && drop.command.id.empty();
  const Dim dim{canvas, is_idle ? 0.45f : 0};
  const ImVec2 at{message.at.x + feedback.offset.x,
                  message.at.y + feedback.offset.y - (feedback.is_hovered ? 2.f : 0)};
  const Box drawn =
      draw_envelope(canvas, at, message.text, feedback.is_sliced ? canvas.theme().red : message.hue,
                    message.width);
  draw_drop_button(canvas, model, {bounds.right() + 18, message.at.y}, drop);
  return Box::around(message.at, drawn.width, drawn.height);
}

Drag draggable(Canvas& canvas, const Model& model, Draggable object) {
  for (DropSpot& spot : object.spots) {
    if (!can_touch(canvas, model, spot.action.command)) spot.action = {};
  }
  const touch::Move move = touch::movable(canvas, model, object);
  const bool shows_spots = move.is_lifted && !(move.is_dragged && object.command_at);
  for (std::size_t i = 0; shows_spots && i < object.spots.size(); ++i) {
    const Box& box = object.spots[i].box;
    if (object.spots[i].action.command.id.empty()) continue;
    canvas.rounded(box, faded(canvas.theme().accent.fill, move.spot == i ? 0.4f : 0.14f),
                   std::min({14.f, box.width / 2, box.height / 2}));
  }
  const ImVec2 center = object.box.center();
  return {{center.x + move.offset.x, center.y + move.offset.y},
          move.is_hovered,
          move.is_dragged,
          move.is_lifted,
          move.spot};
}

}  // namespace microsims::kit
