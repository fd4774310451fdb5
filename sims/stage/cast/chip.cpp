#include "stage/cast/chip.hpp"

#include "stage/texts.hpp"
#include "stage/touch/outcome.hpp"

namespace microsims::cast {
namespace {

float chip_height(const Board& board) {
  return board.pick(38.f, 29.f);
}

// Draws a pressable key, and returns the center of its face and the color to print on it.
std::pair<Point, ImU32> draw_key(Board& board, const Box& box, Color color, bool is_open,
                                 const touch::Feedback& feedback) {
  const Theme& theme = board.theme();
  const float depth = is_open ? 0.18f * board.em() : 0;
  const Box base = moved(box, Point{feedback.offset} * (1 / board.scale()));
  const Box face = moved(base, {0, feedback.is_pressed ? depth : 0});
  const ImU32 edge = is_open ? theme.text : theme.rail;
  board.box(moved(base, {0, depth}), box.height, {edge, edge});
  board.box(face, box.height, {is_open && feedback.is_hovered ? theme.board : theme.region, edge});
  return {face.center(), !is_open               ? theme.text_soft
                         : color == Color::idle ? theme.text
                                                : board.hue(color).text};
}

touch::Action action_of(const Chip& chip) {
  return {chip.action.command, chip.action.label.empty() ? chip.text : chip.action.label};
}

void conceal_chips(Board& board, const Box& owner, const Chips& chips) {
  const Box box = board.to_canvas(owner);
  for (const Chip& chip : chips.all)
    touch::conceal(board.canvas(), board.model(), box, action_of(chip), chips.is_owner_tappable);
  const auto is_offered = [&](const Chip& chip) { return board.offers(chip.action.command); };
  if (chips.is_owner_tappable && std::none_of(chips.all.begin(), chips.all.end(), is_offered))
    board.explain_inert(owner);
}

void draw_face(Board& board, const Box& box, const Chip& chip, const touch::Feedback& feedback) {
  const Command& command = chip.action.command;
  board.invite(command, box);
  const Pen::Scope piece = board.piece(box, chip.color);
  const auto [at, color] = draw_key(board, box, chip.color, board.allows(command), feedback);
  board.text(at, chip.text, {.color = color});
}

void draw_chip_in(Board& board, const Box& box, const Chip& chip, const Box* owner) {
  const touch::Action action = action_of(chip);
  touch::Feedback feedback =
      touch::tap(board.canvas(), board.model(), board.to_canvas(box), action);
  if (owner) {
    const touch::Feedback also =
        touch::tap_also(board.canvas(), board.model(), board.to_canvas(*owner), action.command);
    feedback.is_hovered |= also.is_hovered;
    feedback.is_pressed |= also.is_pressed;
  }
  draw_face(board, box, chip, feedback);
}

bool is_offered(const Board& board, const Chip& chip) {
  return board.offers(chip.action.command);
}

}  // namespace

Point chip_size(const Board& board, std::string_view text) {
  return {board.measure(text).x + 1.2f * board.em(), chip_height(board)};
}

Chip crash_chip(Command command, bool is_up, std::string_view node) {
  return {
      is_up ? stage_texts::crash_chip : stage_texts::restart_chip,
      {std::move(command),
       fill(is_up ? stage_texts::click_to_stop : stage_texts::click_to_start, {{"node", node}})}};
}

float stagger(const Board& board, float pitch, int index) {
  const Point size = chip_size(board, stage_texts::restart_chip);
  return size.x > pitch && index % 2 == 1 ? size.y + 4 : 0;
}

bool shows_chips(const Board& board, const Chips& chips) {
  const Canvas& canvas = board.canvas();
  const auto is_wanted = [&](const Chip& chip) {
    return canvas.hand == chip.action.command || touch::is_reached(canvas, chip.action.command);
  };
  return !canvas.hides_chips || std::any_of(chips.all.begin(), chips.all.end(), is_wanted);
}

void hang_chips(Board& board, const Box& owner, const Chips& chips) {
  if (!shows_chips(board, chips)) return conceal_chips(board, owner, chips);
  const Point out = outward(chips.side);
  const Point along{out.y * out.y, out.x * out.x};
  const float gap = 0.5f * board.em();
  const auto room_for = [&](const Chip& chip) {
    return along.scaled(chip_size(board, chip.text)) + along * gap;
  };

  int count = 0;
  Point next = Point{owner.center()} + out.scaled({owner.width / 2, owner.height / 2});
  const Point knot = next;
  for (const Chip& chip : chips.all) {
    if (!is_offered(board, chip)) continue;
    ++count;
    next = next - room_for(chip) * 0.5f;
  }
  for (const Chip& chip : chips.all) {
    if (!is_offered(board, chip)) continue;
    const Point size = chip_size(board, chip.text);
    const Point at =
        next + room_for(chip) * 0.5f + out.scaled(size) * 0.5f + out * (gap + chips.reach);
    next = next + room_for(chip);
    const Box box = board.kept_inside(Box::around(at, size.x, size.y));
    const ImU32 string =
        board.allows(chip.action.command) ? board.theme().text : board.theme().rail;
    board.line({knot, Point{box.center()} - out.scaled(size) * 0.5f}, string, 2);
    board.disc(knot, 0.17f * board.em(), {string});
    draw_chip_in(board, box, chip, count == 1 && chips.is_owner_tappable ? &owner : nullptr);
  }
  if (!chips.is_owner_tappable) return;
  if (count == 0) board.explain_inert(owner);
  if (count > 1) touch::explain(board.canvas(), board.to_canvas(owner), stage_texts::choose_action);
}

Box draw_chip(Board& board, const Anchor& at, const Chip& chip) {
  const Box box = board.box_at(at, chip_size(board, chip.text));
  if (is_offered(board, chip)) draw_chip_in(board, box, chip, nullptr);
  return box;
}

bool draw_asking_chip(Board& board, const Anchor& at, const Chip& chip) {
  if (!board.allows(chip.action.command)) {
    draw_chip(board, at, chip);
    return false;
  }
  Canvas& canvas = board.canvas();
  const Box box = board.box_at(at, chip_size(board, chip.text));
  const touch::Thing thing =
      touch::add_element(canvas, {touch::target_id_of(chip.action.command), board.to_canvas(box)},
                         action_of(chip), Canvas::Target::Kind::tap, touch::Access::open);
  const Interaction tap = canvas.input().reach({thing.key, thing.box});
  draw_face(board, box, chip, touch::feedback_of(canvas, thing, tap));
  return tap.clicked;
}

bool draw_stepper(Board& board, Point at, std::string_view control, Color color, float gap,
                  double step) {
  const Control& slider = *board.model().controls().find(control);
  const double value = slider.number();
  if (!board.offers({slider.id, value})) return false;
  const Range range = slider.range();
  const float side = 0.9f * chip_height(board);
  for (const float sign : {-1.f, 1.f}) {
    const double next =
        std::clamp(value + sign * (step > 0 ? step : range.step), range.min, range.max);
    const Box box =
        Box::around(at + Point{sign * (side + gap + 0.4f * board.em()) / 2, 0}, side, side);
    const NamedValues names = {{"control", slider.label}};
    const touch::Feedback feedback = touch::step(
        board.canvas(), board.model(), board.to_canvas(box),
        {{slider.id, next}, fill(sign < 0 ? stage_texts::step_down : stage_texts::step_up, names)},
        sign > 0,
        next != value ? ""
                      : fill(sign < 0 ? stage_texts::at_least : stage_texts::at_most,
                             {{"control", slider.label}, {"value", number_text(value, 6)}}));
    const auto& hand = board.canvas().hand;
    if (hand && hand->id == slider.id && (std::get<double>(*hand->value) - value) * sign > 0)
      board.invite(*hand, box);
    const Pen::Scope piece = board.piece(box, color);
    const auto [center, print] =
        draw_key(board, box, color, next != value && board.allows({slider.id, next}), feedback);
    const Pen::Scope placed = board.place(center, side / 38);
    board.path(sign < 0 ? "M-7 0L7 0" : "M-7 0L7 0M0 -7L0 7", {0, print, 3});
  }
  return true;
}

}  // namespace microsims::cast
