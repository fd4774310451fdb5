#pragma once
// The state of the mouse, finger or pen: its position, what it is over, and what has captured it.
// Views don't use it directly. They call touch/touch.hpp, which turns this state into gestures.
//
//   pointer.move({x, y});      // queue events as they arrive
//   pointer.press();
//   pointer.begin_frame();     // process them, one press or release per frame
//   if (pointer.reach({"simulate-write", box}).clicked) ...
//
// Whatever is pressed captures the pointer until release, and a click is a release over that same
// thing.

#include <imgui.h>

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "stage/draw/box.hpp"

namespace microsims {

/// The pointer's interaction with one target in this frame. `held` is still true in the frame of
/// the release, because the last move of a quick drag may arrive in that frame.
struct Interaction {
  bool hovered = false, held = false, clicked = false;
  bool dragged = false;   // held, and moved too far for a tap
  bool dropped = false;   // dragged, and let go inside the canvas
  bool canceled = false;  // it was being dragged until this frame
};

/// The box, grown if necessary so that it reaches 20 px from its center.
Box finger_sized(const Box& box);

/// A part of the scene that answers to the pointer.
struct Area {
  /// A higher layer wins, and within a layer the nearest area does.
  enum class Layer {
    backdrop,  ///< something that can only say why it does nothing
    line,      ///< a link, away from its handle
    exact,     ///< a box that was passed to Pointer::touch()
    thing,
    lifted  ///< an object that was picked up, and the places where it can go
  };
  std::string key;  // identifies it, and stays the same across frames
  Box box;          // as drawn; for a line, its handle
  Layer layer = Layer::thing;
  bool is_draggable = false;   // a swipe that starts on it drags it, and isn't a stroke
  std::vector<ImVec2> path{};  // only for a line
};

class Pointer {
 public:
  void move(ImVec2 to);
  void press();
  void release();
  /// The pointer left the canvas. A captured target stays captured, but releasing won't click it.
  void leave();
  /// Ends a press, drag or stroke without any effect, and puts down the object that was picked up.
  void cancel();
  /// Clicks the target with this key, as the keyboard does.
  void activate(std::string_view key);

  /// Processes queued events up to and including the next press or release, so that none is missed.
  void begin_frame();
  /// Whether any events are still queued.
  bool pending() const { return !events_.empty(); }

  ImVec2 at() const { return position_; }
  /// How far the pointer is from where it was last pressed.
  ImVec2 travel() const { return {position_.x - pressed_at_.x, position_.y - pressed_at_.y}; }
  /// Whether the pointer is over the box and not captured.
  bool over(const Box& box) const;

  /// Whether the pointer is still on the thing it last clicked and hasn't been pressed again.
  bool still_over_clicked() const { return still_over_clicked_; }

  /// Registers an area for this frame and returns the pointer's interaction with it. The pointer
  /// goes to the nearest area of the previous frame, which is the picture that the user aimed at,
  /// so the order of the calls doesn't matter.
  Interaction reach(Area area);
  /// Like reach(), for a chart or a view that does its own hit testing. The box isn't grown, and
  /// where boxes overlap, the first one wins.
  Interaction touch(std::string_view key, const Box& box);
  /// Whether an area with this key has been registered in this frame.
  bool has_area(std::string_view key) const;
  /// A key for the next area that has no name of its own: the stem, and how many areas before it in
  /// this frame have that stem.
  std::string unnamed_key(std::string_view stem) const;
  /// Whether a target has been pressed and not yet released.
  bool is_captured() const { return !captured_key_.empty(); }
  /// Whether the pointer is over something clickable.
  bool over_clickable() const { return !hovered_key_.empty() && !is_over_backdrop_; }

  /// The points that a stroke has passed through since the last frame. A stroke is a swipe that
  /// drags nothing. Empty if there is none.
  std::span<const ImVec2> stroke() const;
  /// Whether a stroke was released in this frame.
  bool ends_stroke() const { return released_ && !stroke().empty(); }
  /// The last few positions of the stroke, oldest first.
  const std::vector<ImVec2>& trail() const { return trail_; }

  /// What the gesture layer (touch/touch.hpp) remembers between frames.
  struct Gestures {
    /// The object that was tapped and now waits for a spot. A press on nothing puts it down.
    std::string picked;
    /// The id of a hidden chip whose owner was tapped or focused, and so shows its chips. A press on
    /// nothing hides them again, and so does the next move.
    std::string reached;
    /// The keys of the things that the stroke in progress has crossed.
    std::vector<std::string> sliced;
    /// Whether this frame, and the one before it, has a link that can be cut.
    bool has_link = false, had_link = false;
    /// Whether a stroke in this frame could slice something, so that the scene draws its trail.
    bool shows_trail = false;
    /// The last thing on which a gesture has given a command in this frame.
    std::optional<Box> acted_on;

    /// Why the last gesture did nothing. The next gesture clears it.
    struct Refusal {
      std::string words;
      Box box;
      ImVec2 pointer{0, 0};      // where the gesture ended
      bool is_fallback = false;  // it applies only if the rest of the stroke did nothing either
    } refusal;
    /// The thing that is returning to its place from this offset, or shaking if that is zero.
    struct Rebound {
      std::string key;
      ImVec2 from{0, 0};
    } rebound;
    /// Counts rebounds, so that a repeated refusal is shown and announced again.
    int rebound_count = 0;
  } gestures;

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
  enum class Kind { move, press, release, leave, cancel, activate };
  struct Event {
    Kind kind;
    ImVec2 at;
    std::string key{};
  };

  void process_events();
  void follow(ImVec2 to);
  void end_gesture();
  Interaction interact(std::string_view key, const Box& box, bool is_over);

  std::vector<Event> events_;
  std::vector<Area> areas_;
  std::vector<ImVec2> stroke_, trail_;
  ImVec2 position_{0, 0}, pressed_at_{0, 0};
  bool is_down_ = false, has_moved_ = false;  // has_moved_: too far for a tap, since the press
  bool holds_draggable_ = false;
  mutable Box last_hit_box_;  // the last box that was found under the pointer
  bool inside_canvas_ = false, is_over_backdrop_ = false;
  bool pressed_ = false, released_ = false;  // true only in the frame in which it happens
  bool still_over_clicked_ = false;
  Box clicked_box_;
  std::string nearest_key_, captured_key_, hovered_key_;
  std::string activated_key_, canceled_key_;  // set only in the frame in which it happens
};

}  // namespace microsims
