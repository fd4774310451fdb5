#include "stage/cast/envelope.hpp"

#include "stage/cast/signs.hpp"
#include "stage/cast/wire.hpp"
#include "stage/draw/message_position.hpp"
#include "stage/texts.hpp"

namespace microsims::cast {
namespace {

Box envelope_at(const Board& board, const Anchor& at, std::string_view label) {
  const Point size = envelope_size(board, label);
  return Box::around(board.center_at(at, size), size.x, size.y);
}

Route flap_of(const Box& box, std::string_view label) {
  const float depth = box.height * (label.empty() ? 0.58f : 0.34f);
  return {{box.x + 3, box.y + 3}, {box.center().x, box.y + depth}, {box.right() - 3, box.y + 3}};
}

Point label_position(const Box& box) {
  return {box.center().x, box.y + 0.66f * box.height};
}

void draw_envelope_in(Board& board, const Box& box, std::string_view label, Color color) {
  const Hue& hue = board.hue(color);
  const float radius = 0.22f * board.em();
  board.box(moved(box, {0, 0.09f * box.height}), radius, {hue.edge});
  board.box(box, radius, {hue.fill});
  board.polygon(flap_of(box, label), {mixed(hue.fill, white, 0.33f)});
  board.line(flap_of(box, label), hue.edge, 1.8f);
  board.text(label_position(box), label, {.color = hue.ink});
}

void offer_faults(Board& board, const Message& message, const Box& box) {
  Canvas& canvas = board.canvas();
  if (!message.is_in_flight() || !canvas.offers("drop")) return;
  const Interaction touch =
      canvas.touch(phrase({"message ", message.number}), board.to_canvas(box));
  if (touch.hovered) {
    canvas.highlight_message(message.number);
    canvas.tooltip(board.model().description_of(message));
  }
  if (touch.clicked) canvas.open_menu(message.number);
}

}  // namespace

Point envelope_size(const Board& board, std::string_view label) {
  const float em = board.em();
  if (label.empty()) return Point{1.8f, 1.25f} * em;
  return {std::max(3 * em, board.measure(label).x + 1.1f * em), 2.2f * em};
}

Box draw_waiting_envelope(Board& board, const Envelope& envelope) {
  const Box home = envelope_at(board, envelope.at, envelope.label);
  const touch::Feedback feedback = touch::envelope(
      board.canvas(), board.model(), board.to_canvas(home), board.to_canvas(envelope.destination),
      envelope.deliver, envelope.drop.command);
  board.invite(envelope.deliver.command, home);
  if (!board.offers(envelope.deliver.command)) board.explain_inert(home, envelope.why_inert);
  const float lift = feedback.is_hovered ? 0.15f * board.em() : 0;
  const Box box = moved(home, Point{feedback.offset} * (1 / board.scale()) - Point{0, lift});
  if (feedback.is_sliced) return draw_dropped_envelope(board, box.center(), envelope.label);
  {
    const Pen::Scope piece = board.piece(box, envelope.color);
    draw_envelope_in(board, box, envelope.label, envelope.color);
  }
  if (envelope.drop_side) {
    hang_chips(board, home,
               {.all = {{stage_texts::drop_chip, envelope.drop, Color::bad}},
                .side = *envelope.drop_side,
                .is_owner_tappable = false});
  }
  return home;
}

Box draw_flying_envelope(Board& board, const Anchor& at, std::string_view label, Color color) {
  const Box box = board.kept_inside(envelope_at(board, at, label));
  const Pen::Scope noun = board.as_noun(color);
  // It passes over other pieces on its way, so it doesn't count as occupying any space.
  auto& occupied = board.canvas().occupied_areas();
  const std::size_t count = occupied.size();
  draw_envelope_in(board, box, label, color);
  occupied.resize(count);
  return box;
}

Box draw_dropped_envelope(Board& board, const Anchor& at, std::string_view label) {
  const Box box = envelope_at(board, at, label);
  const Theme& theme = board.theme();
  const Pen::Scope noun = board.as_noun(Color::bad);
  auto& occupied = board.canvas().occupied_areas();
  const std::size_t count = occupied.size();
  board.box(box, 2, {theme.region});
  const Point corner{box.right(), box.y};
  board.dashed_box(box, board.hue(Color::bad).text, 2);
  board.line(flap_of(box, label), theme.rail, 1.5f);
  board.text(label_position(box), label, {.color = theme.text_soft});
  occupied.resize(count);
  draw_badge(board, Icon::cross, corner, 0.55f * board.em(), Color::bad);
  return box;
}

void draw_traffic(Board& board,
                  const std::function<std::optional<Flight>(const Message&)>& flight_of) {
  const Model& model = board.model();
  for (const Message& message : model.record().messages()) {
    if (message.number <= model.record().last_hidden_message()) continue;
    const std::optional<MessagePosition> position = place_of(message, model.now());
    const std::optional<Flight> flight = position ? flight_of(message) : std::nullopt;
    if (!flight) continue;
    if (position->has_failed) {
      // A faded piece is still opaque, so one that is too faint to read would only hide others.
      if (position->opacity < 0.4f) continue;
      const Pen::Scope fading = board.fade(1 - position->opacity);
      draw_dropped_envelope(board, flight->route.at(position->share), flight->label);
      continue;
    }
    // With reduced motion a message stays halfway, and an arrowhead shows its direction.
    const bool is_still = board.canvas().reduced_motion();
    if (is_still || board.canvas().is_highlighted(message.number))
      draw_wire(board, flight->route, flight->color);
    const Point at = flight->route.at(is_still ? 0.5f : position->share);
    offer_faults(board, message, draw_flying_envelope(board, at, flight->label, flight->color));
  }
}

}  // namespace microsims::cast
