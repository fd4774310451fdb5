#pragma once
// Draws a session's panes, each on its own canvas, and holds the state that persists between
// frames: the pointer, animated values and the highlighted message.
//
//   Scene scene{session};
//   scene.begin_frame(seconds);
//   context.begin(options.size);
//   for (const Command& command : scene.draw(scene_pane, {0, 0, 700, 320}, options, context)) ...

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "stage/draw/draw_context.hpp"
#include "stage/draw/view.hpp"
#include "stage/session/session.hpp"

namespace microsims {

/// The size and display preferences for a frame.
struct RenderOptions {
  ImVec2 size{0, 0};  // CSS pixels
  bool dark = false;
  bool more_contrast = false;
  bool reduced_motion = false;
  bool for_print = false;  // omits text that invites a click

  Theme theme() const {
    const Theme& theme = dark ? dark_theme() : light_theme();
    return more_contrast ? with_more_contrast(theme) : theme;
  }
};

/// A pane is an area with its own canvas, identified by its index: the scene, the
/// space-time diagram, then one chart per question in the Experiments panel.
using Pane = std::size_t;
constexpr Pane scene_pane = 0, messages_pane = 1, first_question_pane = 2;

/// A pane's height in CSS pixels, or 0 if it is closed or has no chart. In a page, the scene
/// instead gets whatever height is left.
int height_of(const Session& session, Pane pane);

/// The result of Scene::hit_test(). A hotspot is an area of a pane that reacts to hovering.
struct HitResult {
  std::size_t hotspot_count = 0;  // the number of hotspots in the pane
  Box box{};                      // the bounds of the hotspot or control that was pointed at
  std::string words{};            // the tooltip; empty if this hotspot has none
};

/// What the pointer is over, for the code that displays tooltips and menus.
struct HoverInfo {
  Pane pane = scene_pane;
  Box box{};                  // the anchor for the tooltip or menu
  std::string words{};        // the tooltip text, which may be empty
  bool hand = false;          // whether it is clickable, so the cursor should be a hand
  MessageNumber message = 0;  // the message whose menu is open, or 0 for none
  int refusal = 0;            // if `words` say why a gesture did nothing, a new number each time
};

class Scene {
 public:
  explicit Scene(const Session& session);

  /// The number of panes.
  std::size_t panes() const { return panes_.size(); }
  Pointer& pointer(Pane pane) { return panes_[pane].pointer; }

  /// Processes pointer events and advances animations by wall-clock seconds.
  void begin_frame(float seconds);
  /// Draws a pane in `box`. Returns the commands that result from clicks in it.
  std::vector<Command> draw(Pane pane, const Box& box, const RenderOptions& options,
                            DrawContext& context);

  /// Shows the chips of the thing that this target is on, as a tap on it would.
  void reach_for(std::string_view target);
  /// Says why the commands that draw() has just returned weren't all carried out.
  void refuse_gesture(std::string_view why);

  /// Simulates hovering, for keyboard users. Points at the hotspot with index `hotspot_index` or,
  /// if there is none, at the control whose id is `control`. If neither exists, nothing is hovered.
  /// The effect lasts until the mouse moves. Does nothing while a button is held or events are
  /// queued.
  HitResult hit_test(Pane pane, const RenderOptions& options, DrawContext& context,
                     std::string_view control, std::size_t hotspot_index);

  /// A control's bounds in the scene, or null if it isn't there.
  const Box* place_of(std::string_view control_id) const;
  /// The scene's targets, as last drawn.
  const std::vector<Canvas::Target>& targets() const { return targets_; }
  /// The text and table that accompany the pane's chart, as of the last time it was drawn.
  const Answer& answer(Pane pane) const { return panes_[pane].answer; }
  /// Where text and messages were last drawn in the scene pane.
  const std::vector<Canvas::OccupiedArea>& occupied_areas() const { return occupied_areas_; }
  HoverInfo hover_info() const;

  /// Whether any pointer events are still queued.
  bool pending() const;
  /// Whether an animation needs another frame, even without new input.
  bool moving() const;
  /// Whether a message's menu is open, which pauses playback.
  bool is_paused_for_menu() const { return message_highlight.menu_message != 0; }

  MessageHighlight message_highlight;
  /// See Canvas::spotlight().
  std::string spotlight;
  /// Whether a figure shows every thing's chips at once.
  bool shows_chips = false;
  /// See Canvas::has_been_seen.
  bool has_been_seen = false;

 private:
  struct PaneState {
    Pointer pointer;
    Tweens tweens;  // the values being animated
    Answer answer;
    ImVec2 size{0, 0};  // as last drawn, in CSS pixels
  };

  const Session& session_;
  std::unique_ptr<View> view_;
  std::vector<PaneState> panes_;
  Canvas::ControlBounds control_bounds_;
  std::vector<Canvas::Target> targets_;
  std::vector<Canvas::OccupiedArea> occupied_areas_;
  std::uint64_t drawn_changes_ = 0;  // ActiveRun::Counters::changes as of the last frame
  Pane menu_pane_ = scene_pane;      // the pane in which a message's menu was last opened
};

/// Returns the text and table that accompany a pane's chart. It draws the pane offscreen to get
/// them, so it needs no window.
Answer answer_of(const Session& session, Pane pane, bool for_print = false);

}  // namespace microsims
