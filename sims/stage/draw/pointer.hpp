#pragma once
// The state of the mouse or touch pointer: its position, what it is over, and what has captured it.
//
//   pointer.move({x, y});      // queue events as they arrive
//   pointer.press();
//   pointer.begin_frame();     // process them, one press or release per frame
//   if (pointer.touch("simulate-write", box).clicked) ...
//
// Whatever is pressed captures the pointer until release, and a click is a release over that same
// thing. Where targets overlap, the first one to call touch() wins.

#include <imgui.h>

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "stage/draw/box.hpp"

namespace microsims {

/// The pointer's interaction with one target (a clickable box) in this frame. `held` is still true
/// in the frame of the release, because the last move of a quick drag may arrive in that frame.
struct Interaction {
  bool hovered = false, held = false, clicked = false;
  bool dragged = false;  // held, and moved too far for a tap
  bool dropped = false;  // dragged, and let go inside the canvas
};

/// How far a pressed pointer has moved in one frame.
struct Stroke {
  ImVec2 from, to;
};

class Pointer {
 public:
  void move(ImVec2 to);
  void press();
  void release();
  /// The pointer left the canvas. A captured target stays captured, but releasing won't click it.
  void leave();
  /// Clicks the target with this key, as the keyboard does.
  void activate(std::string_view key);

  /// Processes queued events up to and including the next press or release, so that none is missed.
  void begin_frame();
  /// Whether any events are still queued.
  bool pending() const { return !events_.empty(); }

  ImVec2 at() const { return position_; }
  /// Whether the pointer is over the box and not captured.
  bool over(const Box& box) const;

  /// Whether the pointer is still on the thing it last clicked and hasn't been pressed again.
  bool still_over_clicked() const { return still_over_clicked_; }

  /// Registers a clickable box for this frame and returns the pointer's interaction with it. `key`
  /// must identify the target uniquely and stay the same across frames.
  Interaction touch(std::string_view key, const Box& box);
  /// Whether a target has been pressed and not yet released.
  bool is_captured() const { return !captured_key_.empty(); }
  bool holds(std::string_view key) const { return captured_key_ == key; }
  /// This frame's movement, if the pointer is down and being swiped rather than tapped.
  std::optional<Stroke> stroke() const;
  /// The last few positions of that swipe, oldest first.
  const std::vector<ImVec2>& trail() const { return trail_; }
  /// Set in each frame in which the swipe can cut something, so that the scene draws its trail.
  bool is_slicing = false;
  /// The draggable object that was tapped and now waits for a spot. A press on nothing puts it down.
  std::string picked;
  /// Whether the pointer is over something clickable.
  bool over_clickable() const { return !hovered_key_.empty(); }

  /// Sets this frame's tooltip, anchored to the last box found under the pointer.
  void set_tooltip(std::string_view words) {
    tip = words;
    tip_anchor = last_hit_box_;
  }
  /// This frame's tooltip, and the box that it points to.
  std::string tip;
  Box tip_anchor;

  /// If set, collects every box passed to over(), so that keyboard users can step through them.
  std::vector<Box>* hotspots = nullptr;

 private:
  enum class Kind { move, press, release, leave, activate };
  struct Event {
    Kind kind;
    ImVec2 at;
    std::string key{};
  };

  void extend_trail();

  std::vector<Event> events_;
  std::vector<ImVec2> trail_;
  ImVec2 position_{0, 0}, pressed_at_{0, 0}, stroke_from_{0, 0};
  bool is_down_ = false, has_moved_ = false;  // has_moved_: too far for a tap, since the press
  std::string activated_key_;
  mutable Box last_hit_box_;  // the last box that over() or touch() found under the pointer
  bool inside_canvas_ = false;
  bool pressed_ = false, released_ = false;  // true only in the frame in which it happens
  bool still_over_clicked_ = false;
  Box clicked_box_;
  std::string captured_key_, hovered_key_;  // the keys of the captured and hovered targets
};

}  // namespace microsims
