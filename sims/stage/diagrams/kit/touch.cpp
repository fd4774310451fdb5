#include "stage/diagrams/kit/touch.hpp"

#include <algorithm>

#include "stage/diagrams/kit/colors.hpp"
#include "stage/diagrams/kit/dim.hpp"
#include "stage/diagrams/kit/pill.hpp"
#include "stage/diagrams/kit/sizes.hpp"
#include "stage/texts.hpp"

namespace microsims::kit {
namespace {

constexpr float finger_size = 40;

Box finger_sized(const Box& box) {
  return Box::around(box.center(), std::max(box.width, finger_size),
                     std::max(box.height, finger_size));
}

// A toggle keeps its element when it flips, so that it keeps the focus too.
std::string target_id_of(const Command& command) {
  if (!command.value || std::holds_alternative<bool>(*command.value)) return command.id;
  return phrase({command.id, "=", text_of(*command.value)});
}

void issue(Canvas& canvas, const Command& command) {
  command.value ? canvas.set(command.id, *command.value) : canvas.press(command.id);
}

bool crosses(const LineSegment& one, const LineSegment& other) {
  const auto is_left_of = [](const LineSegment& line, ImVec2 at) {
    return (line.to.x - line.from.x) * (at.y - line.from.y) >
           (line.to.y - line.from.y) * (at.x - line.from.x);
  };
  return is_left_of(one, other.from) != is_left_of(one, other.to) &&
         is_left_of(other, one.from) != is_left_of(other, one.to);
}

constexpr float large_envelope = 46;

TextSize envelope_text_size(float width) {
  return width >= large_envelope ? TextSize::strong : TextSize::small_strong;
}

}  // namespace

bool can_touch(const Canvas& canvas, const Model& model, const Command& command) {
  if (command.id.empty() || canvas.for_print() || !canvas.offers(command.id)) return false;
  if (fault_of(command.id)) return !validate_command(model, command);
  const Control* control = model.controls().find(command.id);
  return control && control->is_enabled();
}

bool tap_target(Canvas& canvas, const Model& model, const Box& box, const Touch& touch) {
  if (!can_touch(canvas, model, touch.command)) return false;
  const Box grown = finger_sized(box);
  canvas.set_control_bounds(touch.command.id, grown);
  const Interaction tap =
      canvas.add_target({target_id_of(touch.command), touch.label, grown, touch.command.id});
  // A stroke that begins and ends on a link's target has sliced it already.
  if (tap.clicked && !tap.dragged) issue(canvas, touch.command);
  // A task says what a tap does, and a tooltip would cover the next target.
  if (!canvas.has_cue("task") && canvas.is_hovered(grown) && !canvas.still_over_clicked())
    canvas.tooltip(touch.label);
  return tap.hovered;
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
  const bool is_hovered = tap_target(canvas, model, Box::around(path.at(share), 0, 0), touch);
  const auto stroke = canvas.is_dragging_object() ? std::nullopt : canvas.stroke();
  if (stroke) canvas.show_trail();
  constexpr int pieces = 12;
  for (int i = 0; stroke && !is_cut && i < pieces; ++i) {
    const auto at = [&](int piece) { return path.at(static_cast<float>(piece) / pieces); };
    if (!crosses({stroke->from, stroke->to}, {at(i), at(i + 1)})) continue;
    issue(canvas, touch.command);
    break;
  }
  return is_hovered;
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

Box draw_waiting_message(Canvas& canvas, const Model& model, const WaitingMessage& message) {
  const Theme& theme = canvas.theme();
  const float text = canvas.text_width(message.text, envelope_text_size(message.width));
  const Box bounds = Box::around(message.at, std::max(message.width, text + 12), 34);
  const bool is_hovered = tap_target(canvas, model, bounds, message.deliver);
  const bool can_drop = can_touch(canvas, model, message.drop.command);
  const bool is_idle =
      canvas.has_cue("task") && !can_drop && !can_touch(canvas, model, message.deliver.command);
  const Dim dim{canvas, is_idle ? 0.45f : 0};
  const ImVec2 lifted{message.at.x, message.at.y - (is_hovered ? 2.f : 0)};
  const Box box = draw_envelope(canvas, lifted, message.text, message.hue, message.width);
  if (can_drop) {
    const ImVec2 at{box.right() + 18, message.at.y};
    const bool is_over = tap_target(canvas, model, Box::around(at, 0, 0), message.drop);
    canvas.disc(at, 11, is_over ? theme.red.fill : theme.card, theme.red.fill, 1.5f);
    draw_cross(canvas, {at.x - 0.5f, at.y - 0.5f}, 4, is_over ? theme.red.ink : theme.red.text);
  }
  return box;
}

Drag draggable(Canvas& canvas, const Model& model, const Draggable& object) {
  Drag drag{.at = object.box.center()};
  const auto is_open = [&](const DropSpot& spot) {
    return can_touch(canvas, model, spot.touch.command);
  };
  const auto first = std::find_if(object.spots.begin(), object.spots.end(), is_open);
  if (first == object.spots.end()) return drag;
  std::string& picked = canvas.picked();
  const Box handle = finger_sized(object.box);
  canvas.set_control_bounds(first->touch.command.id, handle);
  const Interaction touch = canvas.add_target(
      {object.id, object.label, handle, first->touch.command.id, Canvas::Target::Kind::drag});
  drag.is_hovered = touch.hovered;
  drag.is_dragged = touch.dragged;
  if (touch.dragged) {
    drag.at = canvas.pointer();
    picked.clear();
  } else if (touch.clicked) {
    picked = picked == object.id ? "" : object.id;
  }
  drag.is_lifted = touch.dragged || picked == object.id;
  for (std::size_t i = 0; drag.is_lifted && i < object.spots.size(); ++i) {
    const DropSpot& spot = object.spots[i];
    if (!is_open(spot)) continue;
    const Box box = finger_sized(spot.box);
    bool is_over = !drag.spot && box.contains(drag.at);
    if (!touch.dragged) {
      const Interaction tap = canvas.add_target(
          {target_id_of(spot.touch.command),
           fill(stage_texts::move_here, {{"thing", object.label}, {"place", spot.touch.label}}),
           box, spot.touch.command.id, Canvas::Target::Kind::spot});
      is_over = tap.hovered;
      if (tap.clicked) {
        issue(canvas, spot.touch.command);
        picked.clear();
      }
    }
    if (is_over) drag.spot = i;
    if (touch.dragged && object.command_at) continue;
    canvas.rounded(spot.box, faded(canvas.theme().accent.fill, is_over ? 0.4f : 0.14f),
                   std::min({14.f, spot.box.width / 2, spot.box.height / 2}));
  }
  if (!touch.dropped) return drag;
  const std::optional<Command> command = object.command_at ? object.command_at(drag.at)
                                         : drag.spot
                                             ? std::optional{object.spots[*drag.spot].touch.command}
                                             : std::nullopt;
  if (command) issue(canvas, *command);
  return drag;
}

}  // namespace microsims::kit
