#pragma once
// A scene is composed on one of two boards, which is scaled to fit the canvas. A view has one plan
// for each. A figure (Sim::is_specified) fills its frame, so its board also grows taller.
//
//   constexpr Plan wide{.server = {500, 280}, .radius = 60}, narrow{.server = {195, 200}, .radius = 32};
//
//   Board board{canvas, area, model};
//   const Plan& plan = board.pick(wide, narrow);
//   draw_server(board, {.at = plan.server, .radius = plan.radius, .number = "1"});
//   if (board.shows(Part::receipt)) ...

#include <initializer_list>
#include <string>
#include <string_view>

#include "stage/cast/anchor.hpp"
#include "stage/cast/pen.hpp"
#include "stage/touch/touch.hpp"

namespace microsims::cast {

constexpr Box wide_board{0, 0, 1000, 560}, narrow_board{0, 0, 390, 410};
/// How tall each board can grow in a figure.
constexpr float tallest_wide_board = 760, tallest_narrow_board = 560;

/// A length that grows with a figure's board. See Board::stretch().
struct Stretch {
  float least, most;
};

/// How long a piece takes to move, in seconds.
constexpr float motion_time = 0.35f;

/// Colors by their meaning: gray, gold, orange, blue, green, red, teal, purple and slate.
enum class Color { idle, lead, write, read, good, bad, peer, conflict, down };

constexpr Color tone_color(Tone tone, Color plain = Color::idle) {
  return tone == Tone::good ? Color::good : tone == Tone::bad ? Color::bad : plain;
}

/// The type scale: 20, 24, 30 and 40 units on the wide board, and 14, 17, 21 and 28 on the narrow one.
enum class Size { label, subhead, heading, figure };

struct Type {
  Size size = Size::label;
  ImU32 color = 0;  // 0 for the theme's text color
  Align align = Align::center;
  float width = 0;  // longer text wraps; 0 for no limit
  bool is_bold = true;
};

class Board : public Pen {
 public:
  /// Picks the wide board if its text is legible in `area`, and otherwise the one with larger text.
  Board(Canvas& canvas, const Box& area, const Model& model);
  /// For a picture that lays itself out, such as a figure in Experiments. A unit is one of the canvas's
  /// pixels, and the pieces are as large as on the narrow board.
  Board(Canvas& canvas, const Model& model);
  Board(const Board&) = delete;
  Board& operator=(const Board&) = delete;
  /// Draws the pointing hand, which has to know where all the text is.
  ~Board();

  template <typename Plan>
  const Plan& pick(const Plan& wide, const Plan& narrow) const {
    return is_wide_ ? wide : narrow;
  }
  const Box& bounds() const { return bounds_; }
  /// From `least` on a board of the usual height to `most` on the tallest.
  float stretch(Stretch length) const;
  /// Moves a box as little as it takes to put it on the board.
  Box kept_inside(Box box) const;
  /// Where a thing of this size goes, if it is kept on the board.
  Box box_at(const Anchor& anchor, Point size) const;
  /// The center of box_at(), except that a plain point stays where it is, even at the board's edge.
  Point center_at(const Anchor& anchor, Point size) const;
  /// Whether the box is clear of the text and pieces drawn so far.
  bool is_free(const Box& box) const { return canvas_.is_free(to_canvas(box)); }

  /// The layout and parts that the task or the sim has chosen. See model/staging.hpp.
  bool shows(Enumeration auto part) const { return canvas_.staging.parts.has(part); }
  bool has_layout(Enumeration auto layout) const {
    return canvas_.staging.layout == static_cast<unsigned>(layout);
  }

  const Model& model() const { return model_; }
  /// Whether something that began at this run time, such as Message::sent, came before the latest
  /// command. Commands with no run time between them count as one move.
  bool is_past(Microseconds began) const;
  const Hue& hue(Color color) const { return theme().pieces[static_cast<std::size_t>(color)]; }
  /// The font size in units. The cast derives its own measurements from the smallest.
  float em(Size size = Size::label) const;

  /// The width and height that text() would take.
  Point measure(std::string_view words, const Type& type = {}) const;
  /// Whether the words take no more than this width.
  bool fits(std::string_view words, float width, const Type& type = {}) const;
  /// The first of the wordings that fits, or else the last. End with "" to leave the text out instead.
  std::string fitting(std::initializer_list<std::string_view> wordings, float width,
                      const Type& type = {}) const;
  /// The same type, with the size reduced as far as it takes for the words to fit, if any does.
  Type shrunk_to_fit(std::string_view words, float width, Type type) const;
  /// Draws lines, and returns their bounds. If `where` is a plain point, they are centered on it
  /// vertically and aligned to it horizontally.
  Box text(const Anchor& where, std::string_view words, const Type& type = {}) const;

  /// Fades what follows while the learner points at a noun of another color in the story.
  Scope as_noun(Color color);
  /// Like as_noun(), and declares a solid piece. Tests check that the text which follows stays on it,
  /// and that it covers no other text.
  Scope piece(const Box& box, Color color, Canvas::Sign sign = Canvas::Sign::none);

  /// Eases from 0 to 1 when `is_on` turns true, and back. `key` identifies it across frames.
  float phase(std::string_view key, bool is_on) const {
    return canvas_.tween(key, is_on ? 1 : 0, motion_time);
  }
  /// Eases from 0 to 1 when something with this key starts being drawn.
  float entrance(std::string_view key) const { return canvas_.entrance(key, motion_time); }

  /// Whether the scene offers this command, even if it would be refused right now.
  bool offers(const Command& command) const { return access(command) != touch::Access::hidden; }
  /// Whether the learner can give this command right now.
  bool allows(const Command& command) const { return access(command) == touch::Access::open; }
  /// The command, named by the label of its control, which must exist.
  touch::Action action_for(const Command& command) const;
  /// Makes a piece that offers no action say why when it is touched: `why`, or a general sentence.
  void explain_inert(const Box& box, std::string_view why = "") const;
  /// Points the hand at this box if it is meant to invite this command.
  void invite(const Command& command, const Box& box);

 private:
  touch::Access access(const Command& command) const {
    return touch::access(canvas_, model_, command);
  }
  Face face_for(const Type& type) const;
  float width_of(std::string_view line, const Face& face) const;
  std::vector<std::string_view> lines_of(std::string_view words, const Type& type) const;
  void draw_hand(const Box& target);

  const Model& model_;
  bool is_wide_;
  Box bounds_;
  float pixels_per_unit_;
  std::optional<Box> invited_;
};

}  // namespace microsims::cast
