#include "stage/draw/pointer.hpp"

namespace microsims {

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

void Pointer::activate(std::string_view key) {
  events_.push_back({Kind::activate, {}, std::string{key}});
}

void Pointer::begin_frame() {
  constexpr float tap_tolerance = 8;
  if (pressed_ && captured_key_.empty()) picked.clear();
  if (has_moved_) stroke_from_ = position_;
  if (released_) {
    captured_key_.clear();
    is_down_ = has_moved_ = false;
  }
  activated_key_.clear();
  pressed_ = released_ = is_slicing = false;
  hovered_key_.clear();
  tip.clear();
  std::size_t processed = 0;
  while (processed < events_.size() && !pressed_ && !released_ && activated_key_.empty()) {
    const Event& event = events_[processed++];
    if (event.kind == Kind::move) position_ = event.at;
    if (event.kind == Kind::move || event.kind == Kind::leave)
      inside_canvas_ = event.kind == Kind::move;
    pressed_ = event.kind == Kind::press;
    released_ = event.kind == Kind::release;
    activated_key_ = event.key;
  }
  if (pressed_) {
    pressed_at_ = stroke_from_ = position_;
    is_down_ = true;
  }
  has_moved_ =
      is_down_ &&
      (has_moved_ ||
       !Box::around(pressed_at_, 2 * tap_tolerance, 2 * tap_tolerance).contains(position_));
  has_moved_ ? extend_trail() : trail_.clear();
  events_.erase(events_.begin(), events_.begin() + static_cast<std::ptrdiff_t>(processed));
  still_over_clicked_ =
      still_over_clicked_ && inside_canvas_ && !pressed_ && clicked_box_.contains(position_);
}

// The first frame doesn't need this, so noinline lets the module splitter load it later.
[[gnu::noinline]] void Pointer::extend_trail() {
  constexpr std::size_t most_points = 16;
  if (trail_.empty()) trail_.push_back(pressed_at_);
  if (trail_.back().x != position_.x || trail_.back().y != position_.y) trail_.push_back(position_);
  if (trail_.size() > most_points) trail_.erase(trail_.begin());
}

std::optional<Stroke> Pointer::stroke() const {
  if (!has_moved_ || !inside_canvas_) return std::nullopt;
  return Stroke{stroke_from_, position_};
}

bool Pointer::over(const Box& box) const {
  if (hotspots) hotspots->push_back(box);
  const bool over = inside_canvas_ && captured_key_.empty() && box.contains(position_);
  if (over) last_hit_box_ = box;
  return over;
}

Interaction Pointer::touch(std::string_view key, const Box& box) {
  const bool over =
      inside_canvas_ && box.contains(position_) && (hovered_key_.empty() || hovered_key_ == key);
  if (over && pressed_ && captured_key_.empty()) captured_key_ = key;
  const bool held = captured_key_ == key;
  const bool hovered = over && (held || captured_key_.empty());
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
  return {hovered, held, clicked || activated_key_ == key, dragged,
          dragged && released_ && inside_canvas_};
}

}  // namespace microsims
