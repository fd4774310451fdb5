#include "stage/cast/board.hpp"

#include <cmath>

#include "stage/text/figures.hpp"

namespace microsims::cast {
namespace {

// Indexed by Size.
constexpr std::array<float, 4> wide_sizes{20, 24, 30, 40}, narrow_sizes{14, 17, 21, 28};
constexpr float line_spacing = 1.22f;
constexpr float smallest_text = 12;  // in CSS pixels

// How a story's sentences name each Color.
constexpr const char* noun_colors[] = {"",    "lead", "write",    "read", "good",
                                       "bad", "peer", "conflict", "bad"};

float scale_to_fit(const Box& board, const Box& area) {
  return std::min(area.width / board.width, area.height / board.height);
}

bool suits_wide_board(const Box& area) {
  const float text = wide_sizes[0] * scale_to_fit(wide_board, area);
  return text >= std::min(smallest_text - 0.1f, narrow_sizes[0] * scale_to_fit(narrow_board, area));
}

void draw_line_of_text(DrawList& list, const Face& face, Point corner, ImU32 color,
                       std::string_view line) {
  const DrawList::Shape shape{list, ShapeKey{"text"}.add(face, corner, color).add_each(line)};
  // draw() rounds the position down.
  if (!shape.is_copied()) face.draw(list, corner + Point{0.5f, 0}, face.line_height(), color, line);
}

struct HandPose {
  Point tip;
  Point way;  // the diagonal from the fingertip to the wrist
  float size;

  Box bounds() const { return Box::around(tip + way * (22 * size), 44 * size, 44 * size); }
};

bool has_room_for(Board& board, const HandPose& pose) {
  const Box bounds = pose.bounds();
  const Box inside = board.kept_inside(bounds);
  if (inside.x != bounds.x || inside.y != bounds.y) return false;
  const Box placed = board.to_canvas(bounds);
  const auto& taken = board.canvas().occupied_areas();
  return std::none_of(taken.begin(), taken.end(), [&](const auto& area) {
    return !area.words.empty() && area.box.overlaps(placed);
  });
}

// The fingertip rests on the first corner of the target from which the hand covers no text. A figure is
// more crowded than a step, so it also tries the middle of each edge, and then a smaller hand.
std::optional<HandPose> find_hand_pose(Board& board, const Box& target) {
  for (const float scale : {1.f, 0.75f}) {
    const float size = scale * board.em() / 20;
    const Point corner{target.width / 2 - 5 * size, target.height / 2 - 3 * size};
    for (const Point offset : {corner, Point{0, corner.y}, Point{corner.x, 0}}) {
      for (const Point way : {Point{1, 1}, Point{-1, 1}, Point{1, -1}, Point{-1, -1}}) {
        const HandPose pose{Point{target.center()} + way.scaled(offset), way, size};
        if (has_room_for(board, pose)) return pose;
      }
      if (!board.canvas().is_figure) return std::nullopt;
    }
  }
  return std::nullopt;
}

}  // namespace

Board::Board(Canvas& canvas, const Box& area, const Model& model)
    : Pen(canvas),
      model_(model),
      is_wide_(suits_wide_board(area)),
      bounds_(pick(wide_board, narrow_board)),
      pixels_per_unit_(scale_to_fit(bounds(), area)) {
  if (canvas.is_figure) {
    bounds_.height = std::clamp(area.height / pixels_per_unit_, bounds_.height,
                                pick(tallest_wide_board, tallest_narrow_board));
  }
  state_ = {.origin = Point{area.center()} - Point{bounds().center()} * pixels_per_unit_,
            .across = {pixels_per_unit_, 0},
            .down = {0, pixels_per_unit_},
            .scale = pixels_per_unit_};
  entrance("board");  // so that whatever enters after this frame is animated
}

Board::Board(Canvas& canvas, const Model& model)
    : Pen(canvas), model_(model), is_wide_(false), bounds_(canvas.region()), pixels_per_unit_(1) {}

Board::~Board() {
  if (invited_) draw_hand(*invited_);
}

float Board::stretch(Stretch length) const {
  const float usual = pick(wide_board, narrow_board).height;
  const float share =
      (bounds_.height - usual) / (pick(tallest_wide_board, tallest_narrow_board) - usual);
  return length.least + share * (length.most - length.least);
}

Box Board::box_at(const Anchor& anchor, Point size) const {
  return kept_inside(anchor.box_for(size, em()));
}

Point Board::center_at(const Anchor& anchor, Point size) const {
  return (anchor.is_point() ? anchor.box_for({}, 0) : box_at(anchor, size)).center();
}

Box Board::kept_inside(Box box) const {
  constexpr float margin = 2;
  box.x = std::max(bounds_.x + margin, std::min(box.x, bounds_.right() - margin - box.width));
  box.y = std::max(bounds_.y + margin, std::min(box.y, bounds_.bottom() - margin - box.height));
  return box;
}

float Board::em(Size size) const {
  return pick(wide_sizes, narrow_sizes)[static_cast<std::size_t>(size)];
}

Face Board::face_for(const Type& type) const {
  // A page keeps its board large enough for 12 px, up to rounding. A thumbnail is scaled freely.
  constexpr float thumbnail = 11;
  const float size = em(type.size) * pixels_per_unit_;
  return canvas_.fonts().sized_face(type.is_bold ? Weight::semibold : Weight::regular, size,
                                    size < thumbnail ? 1 : smallest_text);
}

float Board::width_of(std::string_view line, const Face& face) const {
  return face.width_of(line) / pixels_per_unit_;
}

std::vector<std::string_view> Board::lines_of(std::string_view words, const Type& type) const {
  const auto is_narrow_enough = [&, face = face_for(type)](std::string_view line) {
    return type.width <= 0 || width_of(line, face) <= type.width;
  };
  // Most text fits on one line, and then its words needn't be measured one after the other.
  if (!words.empty() && words.back() != ' ' && is_narrow_enough(words)) return {words};
  return break_lines(words, is_narrow_enough);
}

Point Board::measure(std::string_view words, const Type& type) const {
  const std::string shown = localize_number(words);
  Point size;
  for (const std::string_view line : lines_of(shown, type)) {
    size.x = std::max(size.x, width_of(line, face_for(type)));
    size.y += line_spacing * em(type.size);
  }
  return size;
}

bool Board::fits(std::string_view words, float width, const Type& type) const {
  return measure(words, type).x <= width;
}

std::string Board::fitting(std::initializer_list<std::string_view> wordings, float width,
                           const Type& type) const {
  const std::string_view* words = wordings.begin();
  while (words + 1 != wordings.end() && !fits(*words, width, type)) ++words;
  return std::string{*words};
}

Type Board::shrunk_to_fit(std::string_view words, float width, Type type) const {
  while (type.size != Size::label && !fits(words, width, type))
    type.size = static_cast<Size>(static_cast<int>(type.size) - 1);
  return type;
}

Box Board::text(const Anchor& where, std::string_view words, const Type& type) const {
  const float anchor = static_cast<float>(type.align) / 2;  // 0 at the left end, 1 at the right
  const Box block = where.is_point() ? where.box_for({}, 0) : box_at(where, measure(words, type));
  const Point at{block.x + anchor * block.width, block.center().y};
  const std::string shown = localize_number(words);
  const std::vector<std::string_view> lines = lines_of(shown, type);
  const Face face = face_for(type);
  const float pitch = line_spacing * em(type.size);
  const float height = face.line_height();
  const Seats seats = column(static_cast<int>(lines.size()), at, pitch);
  const ImU32 color = shade(type.color ? type.color : theme().text);
  float widest = 0;
  for (std::size_t i = 0; i < lines.size(); ++i) {
    const std::string_view line = lines[i];
    const float width = width_of(line, face);
    widest = std::max(widest, width);
    const Point corner = to_canvas(seats[static_cast<int>(i)]) -
                         Point{anchor * width * pixels_per_unit_, height / 2};
    draw_line_of_text(canvas_.draw_list(), face, corner, color, line);
    // Glyphs fill only the middle of a line's height.
    canvas_.occupied_areas().push_back(
        {{corner.x, corner.y + 0.15f * height, width * pixels_per_unit_, 0.7f * height},
         std::string{line},
         state_.piece,
         face.em()});
  }
  const float total = pitch * static_cast<float>(lines.size());
  return {at.x - anchor * widest, at.y - total / 2, widest, total};
}

Pen::Scope Board::as_noun(Color color) {
  const std::string_view noun = canvas_.spotlight();
  // Green is where a write and a read agree, so it belongs to both.
  const bool is_named = noun.empty() || noun == noun_colors[static_cast<std::size_t>(color)] ||
                        (color == Color::good && is_listed(noun, "write,read"));
  return fade(is_named ? 0 : 0.78f);
}

Pen::Scope Board::piece(const Box& box, Color color, Canvas::Sign sign) {
  const auto next = [&] {
    const Scope noun = as_noun(color);
    state_.piece = to_canvas(box);
    return state_;
  }();
  canvas_.occupied_areas().push_back({next.piece, "", next.piece, 0, sign});
  return {*this, next};
}

bool Board::is_past(Microseconds began) const {
  const std::vector<Mark>& marks = model_.record().marks();
  for (auto mark = marks.rbegin(); mark != marks.rend() && mark->at > began; ++mark) {
    if (mark->command) return true;
  }
  return false;
}

touch::Action Board::action_for(const Command& command) const {
  return {command, model_.controls().find(command.id)->label};
}

void Board::explain_inert(const Box& box, std::string_view why) const {
  if (why.empty()) why = canvas_.why_inert;
  if (!why.empty()) touch::explain(canvas_, to_canvas(box), why);
}

void Board::invite(const Command& command, const Box& box) {
  if (!invited_ && canvas_.hand == command) invited_ = box;
}

void Board::draw_hand(const Box& target) {
  const std::optional<HandPose> pose = find_hand_pose(*this, target);
  if (!pose) return;
  const auto [tip, way, size] = *pose;
  const Scope solid = piece(pose->bounds(), Color::idle, Canvas::Sign::hand);
  const Scope turned =
      place(tip, size, way.y > 0 ? -0.6f : 0.6f + full_turn / 2, way.x * way.y < 0);
  path(
      "M-4 5C-4 -1 4 -1 4 5L4 16C10 14 21 18 21 24C21 33 18 36 17 41L0 41C-4 35 -10 30 -13 25"
      "C-14 20 -8 20 -4 26Z",
      {theme().region, theme().text, 2.2f});
  box({-2, 41, 21, 7}, 2, {theme().text});
}

}  // namespace microsims::cast
