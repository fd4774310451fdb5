#pragma once
// Runs the frames of a sim: reads pointer events, advances the session and draws each pane (the
// scene or a chart). This is the only code that reads the wall clock.
//
//   SDL events ─► pointer ► commands ─┐
//   wall clock ─► Session::tick ─────┼─► frame
//   the page (window.microsim) ──────┘
//
// Frames are drawn only while there is input, the model is moving or an animation is running.
// Otherwise the loop sleeps (see loop.hpp).

#include <SDL.h>

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "stage/scene/scene.hpp"
#include "stage/window/screen.hpp"

namespace microsims {

class Stage {
 public:
  Stage(Session& session, std::unique_ptr<Screen> screen);

  /// Runs one frame. Mouse events in SDL's queue carry their pane in `windowID`. A window event
  /// means that the pointer has left the pane, and a user event cancels its gesture.
  void frame();

  /// Runs frames right away until the queued clicks and drags have been handled, so that a command
  /// issued after them can't overtake them. A hidden stage keeps them for later.
  void handle_queued_input();

  /// Whether the next frame could differ from the last.
  bool wants_frame() const;
  /// Whether the picture has stopped changing, although time may be passing, as between two rounds.
  bool is_still() const;

  /// Requests a redraw, for a change that doesn't arrive as an SDL event.
  void wake();
  /// Like wake(), after a command that the page issued itself. The page is already updating its HTML,
  /// so on_changed is called for that command only if redrawing moves a control in the scene.
  void wake_after_page_command();

  void set_dark(bool dark);
  void set_more_contrast(bool more);
  void set_reduced_motion(bool reduced);
  /// While the stage is hidden, it draws nothing and no time passes.
  void set_visible(bool visible);

  /// Stops the clock at this run time without pausing, so that the page can let a caption be read.
  void hold_at(Milliseconds time);

  /// Highlights a message in all panes. 0 removes the highlight.
  void highlight(MessageNumber number);
  /// Clicks one of the scene's targets. An empty id cancels the gesture in progress.
  void activate(std::string_view target);
  /// See Canvas::spotlight().
  void set_spotlight(std::string_view color);
  /// See Scene::shows_chips.
  void show_chips(bool is_shown);
  /// See Scene::reach_for().
  void reach_for(std::string_view target);
  /// See Canvas::has_been_seen.
  void mark_seen();
  /// Closes a message's context menu. Returns false if none was open.
  bool close_menu();

  /// Lets keyboard users explore the scene; see Scene::hit_test(). Empty before the first frame.
  HitResult hit_test(Pane pane, std::string_view control, std::size_t hotspot_index);

  /// Frames drawn so far.
  std::uint64_t frames() const { return frame_count_; }
  const Scene& scene() const { return scene_; }

  /// Whether a gesture may leave work unfinished, because whoever gets on_changed goes on with it.
  bool leaves_work = false;

  /// Called after a frame in which the state, the controls or their positions may have changed, and
  /// five times a second while the session is running.
  Callback<void()> on_changed;
  /// Called after a frame in which Scene::hover_info() has changed.
  Callback<void()> on_hover_changed;
  /// Called when a sleeping loop should check wants_frame() again.
  Callback<void()> on_wake;

 private:
  bool is_held() const {
    return scene_.is_paused_for_menu() || session_.timeline().now() >= hold_at_;
  }
  void read_events();
  void draw(Pane pane);
  void perform_waiting_gestures();
  void notify_hover();
  void notify_changes();
  std::vector<float> control_positions() const;
  // The draw context for a pane. The scene has its own, because a page may scale it down, and then
  // it needs a font atlas at a different pixel ratio.
  DrawContext& context_of(Pane pane) {
    return pane == scene_pane ? scene_context_ : other_panes_context_;
  }

  Session& session_;
  Scene scene_;
  DrawContext scene_context_, other_panes_context_;
  std::unique_ptr<Screen> screen_;
  RenderOptions options_;
  HoverInfo hover_;
  // The commands of each gesture that has yet to be performed, oldest first. They wait for any work.
  std::vector<std::vector<Command>> waiting_gestures_;
  bool visible_ = true;
  bool has_been_seen_ = false;
  bool was_animating_ = false;     // Scene::moving() as of the last frame
  bool notified_running_ = false;  // Session::running() as of the last notification
  // How many more frames to draw even if nothing moves. Input asks for more than one, because a
  // click's effect only shows in the frame after it is handled.
  int frames_to_draw_ = 3;
  Milliseconds hold_at_ = Milliseconds::max();
  std::uint64_t frame_count_ = 0;
  std::uint64_t unchanged_frames_ = 0;  // since the last one that changed a pixel
  std::uint64_t last_tick_ms_ = 0, last_notified_ms_ = 0;
  // The session's change counter as of the last frame and the last notification.
  std::uint64_t drawn_changes_ = 0, notified_changes_ = 0;
  std::string drawn_chips_;       // whose chips the last frame showed
  std::string notified_targets_;  // their ids, labels and states
  // The scene's size now and at the last notification.
  ImVec2 scene_size_{0, 0}, notified_scene_size_{0, 0};
  // The controls' positions at the time of the page's last command. The next frame compares them
  // with the new ones and clears this.
  std::optional<std::vector<float>> positions_before_command_;
};

}  // namespace microsims
