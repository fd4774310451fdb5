#include "stage/draw/pointer.hpp"

#include <algorithm>
#include <cmath>
#include <tuple>
#include <utility>

#include "stage/draw/shapes.hpp"
#include "stage/text/text.hpp"

namespace microsims {
namespace {

constexpr float finger_reach = 20, line_reach = 12;

float gap_between(ImVec2 one, ImVec2 other) {
  const float x = one.x - other.x, y = one.y - other.y;
  return std::sqrt(x * x + y * y);
}

float gap_to_box(ImVec2 at, const Box& box) {
  return gap_between(at,
                     {std::clamp(at.x, box.x, box.right()), std::clamp(at.y, box.y, box.bottom())});
}

float gap_to_path(ImVec2 at, std::span<const ImVec2> path) {
  float least = 1e6f;
  for (std::size_t i = 1; i < path.size(); ++i)
    least = std::min(least, distance(at, path[i - 1], path[i]));
  return least;
}

bool is_within_reach(ImVec2 at, const Area& area) {
  return gap_to_box(at, finger_sized(area.box)) == 0;
}

// Whether the pointer is on an area that is drawn around this point.
bool is_on_area_around(ImVec2 point, ImVec2 at, std::span<const Area> areas, Area::Layer layer) {
  return std::any_of(areas.begin(), areas.end(), [&](const Area& area) {
    return area.layer == layer && area.box.contains(at) && gap_to_box(point, area.box) == 0;
  });
}

const Area* nearest_line(ImVec2 at, std::span<const Area> areas) {
  const Area* nearest = nullptr;
  std::pair<float, float> least;
  for (const Area& area : areas) {
    if (area.path.empty()) continue;
    const std::pair gaps{gap_to_path(at, area.path), gap_between(at, area.box.center())};
    // A link that runs under a server doesn't take the taps on that server.
    const bool is_covered =
        is_on_area_around(area.path.front(), at, areas, Area::Layer::backdrop) ||
        is_on_area_around(area.path.back(), at, areas, Area::Layer::backdrop);
    if (!is_within_reach(at, area) && (gaps.first > line_reach || is_covered)) continue;
    if (nearest && gaps >= least) continue;
    nearest = &area;
    least = gaps;
  }
  return nearest;
}

const Area* nearest_area(ImVec2 at, std::span<const Area> areas) {
  const Area *line = nearest_line(at, areas), *nearest = nullptr;
  std::tuple<int, float, float> least;
  for (const Area& area : areas) {
    const bool is_reached =
        area.layer == Area::Layer::exact ? area.box.contains(at) : is_within_reach(at, area);
    if (area.path.empty() ? !is_reached : &area != line) continue;
    const Area::Layer layer =
        area.layer == Area::Layer::line && is_reached ? Area::Layer::thing : area.layer;
    // Something small that sits on something large would never be nearer by its edge, so there
    // the centers decide.
    const bool is_on_top = is_on_area_around(area.box.center(), at, areas, layer);
    const std::tuple rank{-static_cast<int>(layer), is_on_top ? 0 : gap_to_box(at, area.box),
                          gap_between(at, area.box.center())};
    if (nearest && rank >= least) continue;
    nearest = &area;
    least = rank;
  }
  return nearest;
}

}  // namespace

Box finger_sized(const Box& box) {
  return Box::around(box.center(), std::max(box.width, 2 * finger_reach),
                     std::max(box.height, 2 * finger_reach));
}

void Pointer::move(ImVec2 to) {
  events_.push_back({Kind::move, to});
}

void Pointer::press() {
  events_.push_back({Kind::press, {}});
}

void Pointer::release() {
  events_.push_back({Kind::release, {}});
}

void Pointer::leave() {
  events_.push_back({Kind::leave, {}});
}

void Pointer::cancel() {
  events_.push_back({Kind::cancel, {}});
}

void Pointer::activate(std::string_view key) {
  events_.push_back({Kind::activate, {}, std::string{key}});
}

void Pointer::begin_frame() {
  if (pressed_ && captured_key_.empty()) {
    gestures.picked.clear();
    gestures.reached.clear();
  }
  if (released_) end_gesture();
  if (has_moved_) stroke_.erase(stroke_.begin(), stroke_.end() - 1);
  pressed_ = released_ = is_over_backdrop_ = false;
  gestures.had_link = std::exchange(gestures.has_link, false);
  gestures.shows_trail = false;
  gestures.acted_on.reset();
  for (std::string* text : {&activated_key_, &canceled_key_, &nearest_key_, &hovered_key_, &tip})
    text->clear();
  if (pending()) process_events();
  if (const Area* nearest = inside_canvas_ ? nearest_area(position_, areas_) : nullptr)
    nearest_key_ = nearest->key;
  areas_.clear();
  still_over_clicked_ =
      still_over_clicked_ && inside_canvas_ && !pressed_ && clicked_box_.contains(position_);
}

void Pointer::process_events() {
  auto event = events_.begin();
  for (bool ends_frame = false; event != events_.end() && !ends_frame; ++event) {
    ends_frame = event->kind != Kind::move && event->kind != Kind::leave;
    if (ends_frame && event->kind != Kind::release) gestures.refusal = {};
    switch (event->kind) {
      case Kind::move:
        follow(event->at);
        break;
      case Kind::leave:
        inside_canvas_ = false;
        break;
      case Kind::press:
        end_gesture();
        pressed_ = is_down_ = true;
        pressed_at_ = position_;
        break;
      case Kind::release:
        released_ = true;
        break;
      case Kind::cancel:
        if (has_moved_) canceled_key_ = captured_key_;
        gestures.picked.clear();
        end_gesture();
        break;
      case Kind::activate:
        activated_key_ = event->key;
        break;
    }
  }
  events_.erase(events_.begin(), event);
}

void Pointer::follow(ImVec2 to) {
  constexpr float tap_tolerance = 8;
  constexpr std::size_t most_trail_points = 16;
  position_ = to;
  inside_canvas_ = true;
  if (!is_down_) return;
  if (!has_moved_) {
    if (Box::around(pressed_at_, 2 * tap_tolerance, 2 * tap_tolerance).contains(to)) return;
    has_moved_ = true;
    stroke_.push_back(pressed_at_);
    trail_.push_back(pressed_at_);
  }
  stroke_.push_back(to);
  if (trail_.back().x != to.x || trail_.back().y != to.y) trail_.push_back(to);
  if (trail_.size() > most_trail_points) trail_.erase(trail_.begin());
}

void Pointer::end_gesture() {
  is_down_ = has_moved_ = holds_draggable_ = false;
  captured_key_.clear();
  stroke_.clear();
  trail_.clear();
  gestures.sliced.clear();
}

std::span<const ImVec2> Pointer::stroke() const {
  if (holds_draggable_ || !inside_canvas_) return {};
  return stroke_;
}

bool Pointer::over(const Box& box) const {
  if (hotspots) hotspots->push_back(box);
  const bool over = inside_canvas_ && captured_key_.empty() && box.contains(position_);
  if (over) last_hit_box_ = box;
  return over;
}

Interaction Pointer::reach(Area area) {
  // A tap stays with the thing that was pressed, even if it slips toward a neighbor.
  const bool is_over = !has_moved_ && (is_captured() ? captured_key_ : nearest_key_) == area.key;
  const Box box = finger_sized(area.path.empty() ? area.box : Box::around(position_, 0, 0));
  const Interaction touch = interact(area.key, box, is_over);
  if (touch.held) holds_draggable_ = area.is_draggable;
  if (touch.hovered) is_over_backdrop_ = area.layer == Area::Layer::backdrop;
  areas_.push_back(std::move(area));
  return touch;
}

bool Pointer::has_area(std::string_view key) const {
  return std::any_of(areas_.begin(), areas_.end(),
                     [&](const Area& area) { return area.key == key; });
}

std::string Pointer::unnamed_key(std::string_view stem) const {
  const std::string start = phrase({stem, " #"});
  const auto has_stem = [&](const Area& area) { return area.key.starts_with(start); };
  return phrase({start, std::count_if(areas_.begin(), areas_.end(), has_stem)});
}

Interaction Pointer::touch(std::string_view key, const Box& box) {
  if (inside_canvas_) areas_.push_back({std::string{key}, box, Area::Layer::exact});
  return interact(key, box, box.contains(position_));
}

Interaction Pointer::interact(std::string_view key, const Box& box, bool is_over) {
  is_over = is_over && inside_canvas_ && (hovered_key_.empty() || hovered_key_ == key);
  if (is_over && pressed_ && captured_key_.empty()) captured_key_ = key;
  const bool held = captured_key_ == key;
  const bool hovered = is_over && (held || captured_key_.empty());
  if (hovered) {
    hovered_key_ = key;
    last_hit_box_ = box;
  }
  const bool clicked = hovered && held && released_;
  if (clicked) {
    still_over_clicked_ = true;
    clicked_box_ = box;
  }
  const bool dragged = held && has_moved_;
  return {.hovered = hovered,
          .held = held,
          .clicked = clicked || activated_key_ == key,
          .dragged = dragged,
          .dropped = dragged && released_ && inside_canvas_,
          .canceled = canceled_key_ == key};
}

}  // namespace microsims
