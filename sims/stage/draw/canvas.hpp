#pragma once
// The surface that a view draws on. It provides the drawing region, theme, text, animated
// transitions and pointer hit testing. All lengths are in CSS pixels.
//
//   void draw(Canvas& canvas, const Model& model) {
//     canvas.text({20, 40}, "5 replicas", {.size = TextSize::body});
//     const float x = canvas.tween("node-3", target_x);   // animates there over 0.25 s
//     if (canvas.is_hovered(box)) canvas.tooltip("version 2");
//   }

#include <imgui.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "stage/draw/answer.hpp"
#include "stage/draw/breakpoints.hpp"
#include "stage/draw/draw_list.hpp"
#include "stage/draw/pointer.hpp"
#include "stage/draw/theme.hpp"
#include "stage/font/fonts.hpp"
#include "stage/model/staging.hpp"
#include "stage/model/status_line.hpp"
#include "stage/timeline/commands.hpp"

namespace microsims {

enum class TextSize {
  small,          ///< 13 px
  small_strong,   ///< 13 px, semibold
  medium,         ///< 14 px
  medium_strong,  ///< 14 px, semibold
  body,           ///< 16 px
  strong          ///< 16 px, semibold
};
enum class Align { left, center, right };

struct TextStyle {
  TextSize size = TextSize::body;
  ImU32 color = 0;  // 0 for the theme's text color
  Align align = Align::left;
  float max_width = 0;  // wider text shrinks to 12 px, then ends in an ellipsis; 0 for no limit
};

/// Values that animate toward their targets (tweens). They persist across frames.
class Tweens {
 public:
  /// Advances by wall-clock seconds, and drops the values that the last frame didn't use.
  void advance(float seconds);
  /// Returns the current value for `key`, which animates to `target` over `seconds`, or jumps there
  /// if `immediately` is true.
  float toward(std::string_view key, float target, float seconds, bool immediately);
  /// Goes from 0 to 1 over `seconds` once `key` starts being asked for. A key that is asked for in
  /// the first frame starts at 1, so that a scene opens at rest.
  float entrance(std::string_view key, float seconds, bool immediately);
  /// Whether any value is still animating.
  bool moving() const { return moving_; }

 private:
  struct Tween {
    std::string key;
    float from, to, value, elapsed, duration;
    bool used;  // whether toward() has asked for it since the last advance()
  };
  std::vector<Tween> tweens_;
  std::size_t search_start_ = 0;  // where the next lookup starts
  bool moving_ = false;
  bool is_asked_ = false, is_first_frame_ = true;  // as far as entrance() is concerned
};

/// Returns the end of the text starting at `from` that must stay on one line, usually a single word.
/// A number sticks to the word before it, as in "Node 1", unless that word ends with a period or
/// comma.
std::size_t word_end(std::string_view text, std::size_t from);

/// Breaks text into the longest lines for which `fits` is true. A word is never broken.
std::vector<std::string_view> break_lines(std::string_view text, auto fits) {
  std::vector<std::string_view> lines;
  std::size_t start = 0, end = 0;  // the offsets in `text` of the line being built
  for (std::size_t word_start = 0; word_start < text.size();) {
    const std::size_t word_stop = word_end(text, word_start);
    if (end > start && !fits(text.substr(start, word_stop - start))) {
      lines.push_back(text.substr(start, end - start));
      start = word_start;
    }
    end = word_stop;
    word_start = word_stop + text.substr(word_stop).starts_with(' ');
  }
  if (end > start) lines.push_back(text.substr(start, end - start));
  return lines;
}

/// The highlighted message, shared by the scene and the space-time diagram.
struct MessageHighlight {
  MessageNumber current = 0;       // highlighted in this frame; 0 for none
  MessageNumber hovered = 0;       // hovered in this frame, so highlighted in the next
  MessageNumber pinned = 0;        // highlighted at the page's request, until the page clears it
  MessageNumber menu_message = 0;  // the message whose menu is open
  ImVec2 menu_anchor{0, 0};        // where the user clicked to open that menu

  /// The message to highlight in the next frame. An open menu wins over hovering, then pinning.
  MessageNumber wanted() const { return menu_message ? menu_message : hovered ? hovered : pinned; }
  void begin_frame() {
    current = wanted();
    hovered = 0;
  }
};

class Canvas {
 public:
  Canvas(const Box& region, const Theme& theme, const Fonts& fonts, DrawList& draw_list,
         Tweens& tweens, Pointer& pointer, MessageHighlight& message_highlight, bool reduced_motion,
         bool for_print = false);

  const Box& region() const { return region_; }
  const Theme& theme() const { return *theme_; }
  bool reduced_motion() const { return reduced_motion_; }
  /// True when drawing for print, where purely interactive elements should be omitted.
  bool for_print() const { return for_print_; }
  /// Returns `words`, a prompt such as "Click a node", or an empty string when drawing for print.
  std::string_view call_to_action(std::string_view words) const { return for_print_ ? "" : words; }
  DrawList& draw_list() const { return *draw_list_; }
  const Face& face(TextSize size) const;
  const Fonts& fonts() const { return *fonts_; }

  /// What a board shows.
  Staging staging;
  /// Whether this is the Simulation view of a specified sim, whose board fills the canvas.
  bool is_figure = false;
  /// Turns true when the reader first has the scene in view, and never in a still picture.
  bool has_been_seen = false;
  /// Whether a thing's chips are hidden until the reader reaches for it. See cast::shows_chips().
  bool hides_chips = false;
  /// The command that the pointing hand invites, if any.
  std::optional<Command> hand;
  /// What to tell someone who touches a piece that offers no action. Empty outside the story.
  Text why_inert;
  /// The controls whose budget a puzzle has used up, as in "cut-*,crash-1".
  std::string_view spent_controls;

  /// These draw a rounded box. framed() adds an opaque border on the inside, and later text that
  /// starts in it shrinks to fit, just as text does at the edge of the canvas.
  void rounded(const Box& box, ImU32 color, float radius) const;
  void framed(const Box& box, const Hue& hue, float radius, float thickness = 1) const;

  /// A filled circle, optionally with a border centered on its radius.
  void disc(ImVec2 center, float radius, ImU32 color) const;
  void disc(ImVec2 center, float radius, ImU32 color, ImU32 edge, float thickness) const;

  /// Draws one line of text, vertically centered on `at`. Text that would overflow the box it
  /// starts in is shrunk, but not below 12 px unless it is a translation.
  void text(ImVec2 at, std::string_view text, const TextStyle& style = {}) const;
  /// Draws secondary text, small and in the muted color.
  void muted_text(ImVec2 at, std::string_view text, Align align = Align::left,
                  float max_width = 0) const {
    this->text(at, text, {TextSize::small, theme().text_soft, align, max_width});
  }

  /// Draws word-wrapped text in lines of similar length, no wider than `width`, with `at` as the
  /// top of the first line. Returns the total height.
  float paragraph(ImVec2 at, float width, std::string_view text, const TextStyle& style = {}) const;

  /// Wraps text greedily, filling each line as far as possible.
  std::vector<std::string_view> wrap_lines(std::string_view text, float width,
                                           TextSize size = TextSize::body) const;

  /// From now on, hovering over a glossary term in drawn text shows its definition.
  void explain_terms() const { explains_terms_ = !for_print_; }
  /// The index of the glossary entry under the pointer, if any.
  std::optional<std::size_t> hovered_term() const { return hovered_term_; }

  float text_width(std::string_view text, TextSize size = TextSize::body) const;
  float line_height(TextSize size = TextSize::body) const;

  /// A value that animates to `target` over `seconds`. It starts at the target on first use, and
  /// jumps there if the user prefers reduced motion.
  float tween(std::string_view key, float target, float seconds = 0.25f) const;
  /// See Tweens::entrance().
  float entrance(std::string_view key, float seconds) const {
    return tweens_->entrance(key, seconds, reduced_motion_);
  }

  /// Whether the pointer is over the box or circle, and not held down on something clickable.
  bool is_hovered(const Box& box) const;
  bool is_hovered(ImVec2 center, float radius) const;
  ImVec2 pointer() const { return pointer_->at(); }
  /// A box so large that it covers any canvas.
  static Box page() { return {0, 0, 1e6f, 1e6f}; }

  /// Shows a tooltip on the last box that is_hovered() or touch() found under the pointer.
  void tooltip(std::string_view text) const { pointer_->set_tooltip(text); }

  /// Makes a box clickable, with a hand cursor, and returns whether it is hovered, held or
  /// clicked. If the box belongs to a control, use the control's id as `key`, so that the box
  /// ignores the pointer while the control is hidden.
  Interaction touch(std::string_view key, const Box& box) const {
    if (!offers(key)) return {};
    if (explains_terms_) clickable_boxes_.push_back(box);
    return pointer_->touch(key, box);
  }
  /// Whether the pointer is still on the thing it last clicked.
  bool still_over_clicked() const { return pointer_->still_over_clicked(); }

  /// A part of the scene that the page covers with a named element. touch/touch.hpp makes them.
  struct Target {
    enum class Kind { tap, drag, spot, envelope, link };
    std::string id, label;
    Box box;
    std::string control;  // the one that it operates
    Kind kind = Kind::tap;
    bool is_refused = false;  // touching it only says why it does nothing
    bool has_hand = false;    // it gives the command that `hand` invites
  };
  void add_target(Target target) {
    if (explains_terms_) clickable_boxes_.push_back(target.box);
    targets_.push_back(std::move(target));
  }
  std::vector<Target> take_targets() { return std::exchange(targets_, {}); }
  /// The pointer's whole state, for touch/touch.hpp.
  Pointer& input() const { return *pointer_; }

  /// These query and set the highlighted message. See MessageHighlight.
  bool is_highlighted(MessageNumber message) const {
    return message && message_highlight_->current == message;
  }
  void highlight_message(MessageNumber message) const { message_highlight_->hovered = message; }
  MessageNumber menu_message() const { return message_highlight_->menu_message; }
  ImVec2 menu_anchor() const { return message_highlight_->menu_anchor; }
  /// Opens the menu of actions for a message, at the pointer. Passing 0 closes the menu.
  void open_menu(MessageNumber message) const {
    message_highlight_->menu_message = message;
    message_highlight_->menu_anchor = pointer_->at();
  }

  /// The color of the noun that the learner is pointing at, if any. See Board::as_noun().
  std::string_view spotlight() const { return spotlight_; }
  void set_spotlight(std::string_view color) { spotlight_ = color; }

  /// Sets the controls that the author of the embedding page or the task has hidden. Clicks in the scene can't
  /// operate them, and views check offers() to avoid drawing them.
  void hide_controls(std::vector<std::string_view> controls) {
    hidden_controls_ = std::move(controls);
  }
  /// Whether the control is available to the user, meaning that it isn't in hide_controls().
  bool offers(std::string_view control) const {
    return std::find(hidden_controls_.begin(), hidden_controls_.end(), control) ==
           hidden_controls_.end();
  }

  // A view calls set() or press() to operate a control in response to a click. The commands are
  // queued until take_commands() collects them.
  void set(std::string id, Value value) { queue_command({std::move(id), std::move(value)}); }
  void press(std::string id) { queue_command({std::move(id), std::nullopt}); }
  std::vector<Command> take_commands() { return std::exchange(commands_, {}); }

  /// The text and table that accompany a chart. The page shows them as HTML above it.
  Answer& answer() const { return answer_; }

  /// The bounds of each control in the scene, for keyboard focus.
  using ControlBounds = std::vector<std::pair<std::string, Box>>;
  void set_control_bounds(std::string_view control, const Box& box) {
    control_bounds_.emplace_back(control, box);
  }
  ControlBounds take_control_bounds() { return std::exchange(control_bounds_, {}); }

  /// The pieces that call for attention. Tests count them, because a picture may have only a few.
  enum class Sign { none, stamp, bubble, label, hand };
  /// The space occupied by the text and messages drawn so far. Optional labels yield to it, and tests
  /// check it for overlaps.
  struct OccupiedArea {
    Box box;
    std::string words;  // the text drawn there; empty for a message
    // Only a board fills in the rest. It also lists its pieces, which have no words.
    Box piece{};          // the bounds of the piece that this is, or that the text is on
    float text_size = 0;  // the font size
    Sign sign = Sign::none;
  };
  std::vector<OccupiedArea>& occupied_areas() const { return occupied_areas_; }
  /// Whether the box overlaps none of the occupied areas.
  bool is_free(const Box& box) const;

 private:
  void queue_command(Command command) {
    if (offers(command.id)) commands_.push_back(std::move(command));
  }
  // The smallest of the font atlas's prerendered discs that has at least this radius, or null if
  // none is large enough.
  const Disc* disc_for(float radius) const;
  std::string truncated(std::string_view text, TextSize size, float width) const;
  float available_width(ImVec2 at, Align align) const;
  void draw_rounded_ends(const Box& box, ImU32 color, float radius) const;
  void annotate_terms(std::string_view line, const Box& line_box, TextSize size) const;

  Box region_;
  const Theme* theme_;
  const Fonts* fonts_;
  DrawList* draw_list_;
  Tweens* tweens_;
  Pointer* pointer_;
  MessageHighlight* message_highlight_;
  std::string_view spotlight_;
  std::vector<std::string_view> hidden_controls_;
  bool reduced_motion_, for_print_;
  // The boxes that text must fit: the whole canvas, then each framed box.
  mutable std::vector<Box> text_bounds_;
  mutable bool explains_terms_ = false;
  // Areas passed to touch(); glossary terms inside them aren't explained.
  mutable std::vector<Box> clickable_boxes_;
  mutable std::optional<std::size_t> hovered_term_;
  mutable Answer answer_;
  mutable std::vector<OccupiedArea> occupied_areas_;
  std::vector<Command> commands_;
  ControlBounds control_bounds_;
  std::vector<Target> targets_;
};

}  // namespace microsims
