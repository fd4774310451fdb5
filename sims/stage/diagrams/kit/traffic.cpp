#include "stage/diagrams/kit/traffic.hpp"

#include <algorithm>
#include <cmath>

#include "stage/diagrams/kit/colors.hpp"
#include "stage/diagrams/marks.hpp"

namespace microsims::kit {
namespace {

// The share of a path that a pill must keep from its start, so as not to cover the sender.
float clearance(const Path& path, const Box& pill) {
  float share = 0;
  while (share < 0.5f &&
         Box::around(path.at(share), pill.width + 4, pill.height + 4).contains(path.from)) {
    share += 0.02f;
  }
  return share;
}

// The nearest free spot for a pill, searching in steps small enough that it swerves smoothly.
std::optional<Box> free_spot(const Canvas& canvas, const Box& wanted) {
  constexpr int max_steps = 12;
  const Box& scene = canvas.region();
  const auto runs_into_object = [&](const Box& box) {
    return std::any_of(
        canvas.obstacles().begin(), canvas.obstacles().end(),
        [&](const Box& object) { return box.overlaps(object) && !wanted.overlaps(object); });
  };
  for (int step = 0; step <= max_steps; ++step) {
    const float offset = 2 * static_cast<float>(step);
    for (const ImVec2 way : {ImVec2{0, -1}, ImVec2{0, 1}, ImVec2{-1, 0}, ImVec2{1, 0}}) {
      const Box box{wanted.x + way.x * offset, wanted.y + way.y * offset, wanted.width,
                    wanted.height};
      if (scene.contains(box.top_left()) && scene.contains(box.bottom_right()) &&
          canvas.is_free(box.inset_by(-1)) && !runs_into_object(box)) {
        return box;
      }
    }
  }
  return std::nullopt;
}

bool was_delayed_by_user(const Record& record, const Message& message) {
  const std::vector<Mark>& marks = record.marks();
  for (auto mark = marks.rbegin(); mark != marks.rend() && mark->at + 1ms >= message.sent; ++mark) {
    if (mark->command && mark->id == "delay" && mark->value == Value{phrase({"m", message.number})})
      return true;
  }
  return false;
}

Box draw_loss(const Canvas& canvas, ImVec2 at, float opacity) {
  const Theme& theme = canvas.theme();
  canvas.disc(at, 9, faded(theme.red.fill, opacity));
  draw_cross(canvas, {at.x - 0.5f, at.y - 0.5f}, 3.5f, faded(theme.red.ink, opacity));
  return Box::around(at, 18, 18);
}

void respond_to_pointer(Canvas& canvas, const Model& model, const Message& message,
                        const Box& drawn) {
  const Box box = Box::around(drawn.center(), std::max(drawn.width, 26.f), 26);
  // In a task, a message sets off from under the pointer, and its tooltip would cover the result.
  const bool has_tooltip = !canvas.has_cue("task");
  if (!message.is_in_flight()) {
    if (has_tooltip && canvas.is_hovered(box)) canvas.tooltip(model.description_of(message));
    return;
  }
  const Interaction touch = canvas.touch(phrase({"message ", message.number}), box);
  if (touch.hovered) {
    canvas.highlight_message(message.number);
    if (has_tooltip) canvas.tooltip(model.description_of(message));
  }
  if (touch.clicked) canvas.open_menu(message.number);
}

Pill pill_for(const Canvas& canvas, const Model& model, const Traffic& traffic,
              const MessageKind& kind, const Message& message) {
  const bool is_delayed = (traffic.is_delayed && traffic.is_delayed(message)) ||
                          was_delayed_by_user(model.record(), message);
  return {.text = traffic.label ? traffic.label(message) : std::string{kind.label.view()},
          .hue = traffic.hue ? traffic.hue(message) : hue_of(canvas.theme(), kind.color),
          .look = canvas.is_highlighted(message.number) ? Look::solid
                  : is_delayed                          ? Look::dashed
                                                        : Look::outlined};
}

}  // namespace

std::optional<Box> draw_traveling_pill(const Canvas& canvas, const Path& path, float share,
                                       const Pill& pill) {
  if (!pill.text.empty()) {
    const Box size = pill_bounds(canvas, {}, pill);
    const float first = clearance(path, size), last = 1 - clearance(path.back(), size);
    const ImVec2 at = path.at(first + (last - first) * share);
    if (const auto box = free_spot(canvas, Box::around(at, size.width, size.height))) {
      draw_pill_in(canvas, *box, pill);
      // Mark it as a message, which callouts ignore.
      canvas.obstacles().pop_back();
      canvas.occupied_areas().back().words.clear();
      return box;
    }
  }
  const auto at = reserve_space(canvas, path.at(share), {path.from, path.to});
  if (!at) return std::nullopt;
  const Theme& theme = canvas.theme();
  const ImU32 color = stroke_color(theme, pill.hue);
  canvas.disc(*at, 4.5f, pill.look == Look::dashed ? theme.card : color, color, 1.5f);
  return Box::around(*at, 12, 12);
}

void draw_messages(Canvas& canvas, const Model& model, const Traffic& traffic) {
  const std::vector<MessageKind> kinds = model.message_kinds();
  const auto lane_count = static_cast<int>(model.lanes().size());
  const auto for_each_visible = [&](auto draw) {
    for (const Message& message : model.record().messages()) {
      if (message.number <= model.record().last_hidden_message()) continue;
      const auto position = place_of(message, model.now());
      if (!position || std::min(message.from, message.to) < 0 ||
          std::max(message.from, message.to) >= lane_count)
        continue;
      if (traffic.shown && !traffic.shown(message)) continue;
      draw(message, *position, traffic.path(message.from, message.to));
    }
  };
  // All paths come first, so that none crosses a pill.
  for_each_visible([&](const Message& message, const MessagePosition&, const Path& path) {
    // With reduced motion a message stays halfway, and an arrow shows its direction.
    if (canvas.is_highlighted(message.number)) {
      draw_link(canvas, path, {.hue = canvas.theme().accent, .has_arrow = true});
    } else if (traffic.draws_paths || canvas.reduced_motion()) {
      draw_link(canvas, path, {.has_arrow = canvas.reduced_motion()});
    }
  });
  for_each_visible([&](const Message& message, const MessagePosition& position, const Path& path) {
    float share = traffic.progress ? traffic.progress(message, position.share) : position.share;
    std::optional<Box> box;
    if (position.sign == MessagePosition::Sign::dot) {
      if (canvas.reduced_motion()) share = 0.5f;
      const MessageKind kind =
          message.kind < kinds.size() ? kinds[message.kind] : MessageKind{"", ""};
      box =
          draw_traveling_pill(canvas, path, share, pill_for(canvas, model, traffic, kind, message));
    } else {
      box = draw_loss(canvas, path.at(std::min(share, 1 - clearance(path.back(), {0, 0, 18, 18}))),
                      position.opacity);
    }
    if (box) respond_to_pointer(canvas, model, message, *box);
  });
}

}  // namespace microsims::kit
