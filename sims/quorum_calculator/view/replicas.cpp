// The part of the scene that every layout has: the replicas, their wires and the messages on them.

#include <algorithm>
#include <cmath>

#include "quorum_calculator/staging.hpp"
#include "quorum_calculator/view/parts.hpp"
#include "stage/draw/easing.hpp"
#include "stage/texts.hpp"

namespace microsims::quorum_sim {
namespace {

using namespace cast;

struct Replicas {
  Board& board;
  const QuorumCalculator& model;
  const Outcome& outcome;
  const Shelf& shelf;

  std::vector<DelayedWrite> delayed = model.store().delayed_writes();
  int count = outcome.quorum.n;
  float pitch =
      0.94f * board.bounds().width / static_cast<float>(std::max(count, shelf.fewest_seats));
  bool is_figure = board.has_layout(Layout::calculator);
  float radius = std::min(shelf.radius, (is_figure ? 0.41f : 0.46f) * pitch);
  Seats seats = row(count, {shelf.writer.x, shelf.y}, pitch);
  float envelopes_y = shelf.y - radius - 1.6f * board.em();

  // The wires leave side by side, and the outer ones turn first, so that none cross.
  Route write_route(int node) const {
    const float gap = 1.5f * wire_width(board);
    const auto from_end = static_cast<float>(std::min(node, count - 1 - node));
    return via_height(row(count, shelf.writer + Point{0, gap / 3}, gap)[node],
                      seats[node] - Point{0, radius + 2}, shelf.writer.y + gap * (1.3f + from_end));
  }

  Route read_route(int node) const {
    return via_height(seats[node] + Point{0, radius}, shelf.reader,
                      shelf.reader.y - 1.4f * board.em());
  }

  const Replica& replica(int node) const { return outcome.replicas[node]; }
  bool is_asked(int node) const { return shows_read(outcome) && replica(node).is_asked; }
  bool has_answered(int node) const { return shows_read(outcome) && replica(node).has_answered; }
  bool is_earlier(const std::optional<Request>& request) const {
    return is_figure && request && request->is_earlier;
  }
  bool has_write(int node) const { return replica(node).has_received_write; }

  Color color_of(int node) const { return quorum_sim::color_of(outcome, node); }

  // The cast's own glow is too wide for a row this tight.
  void draw_halo(int node) const {
    // It appears at once, like the color. Growing it would repaint the whole node on every frame.
    if (!replica(node).is_up || color_of(node) == Color::idle) return;
    const float width = std::min(0.26f * radius, 0.48f * pitch - radius);
    board.disc(seats[node] + Point{0, 0.12f * radius}, radius + width,
               {mixed(board.theme().region, board.hue(color_of(node)).fill, 0.28f)});
  }

  struct Reason {
    Text words{};
    Color color = Color::bad;
  };

  // This replica's part in what the last read returned, if it had one.
  Reason reason_at(int node, const Sale& sale) const {
    if (color_of(node) == Color::good) return {texts::in_both, Color::good};
    if (!has_write(node) || sale.is_stale) return {};
    if (is_figure) return {sale.went_back() ? texts::not_asked : Text{}};
    if (outcome.verdict == Verdict::unacknowledged) {
      if (!is_asked(node)) return {};
      if (outcome.has_write_failed()) return {texts::not_rolled_back};
      return {texts::newest_wins, Color::read};
    }
    return {sale.version < replica(node).version ? texts::not_read : Text{}};
  }

  void draw_reasons() const {
    const std::optional<Sale>& sale = outcome.sale;
    // A task has at most two labels, and labeling only some of the shared replicas would miscount them.
    const bool labels_shared = is_figure || outcome.overlap.size() <= 2;
    for (int node = 0; sale && node < count; ++node) {
      const Reason reason = reason_at(node, *sale);
      if (reason.words.empty()) continue;
      const bool is_shared = reason.color == Color::good;
      // A check mark stands in for a label that has no room.
      const std::string words = fill(reason.words, {{"name", customer_name(sale->customer)}});
      const Anchor place = above(box_around(seats[node], radius), is_shared ? 1.25f : 0.7f);
      const bool fits = board.fits(words, pitch - 0.6f * board.em(), {.width = 1});
      if (is_shared && !(fits && labels_shared)) {
        draw_badge(board, Icon::check, {seats[node].x, envelopes_y}, 0.8f * board.em(),
                   Color::good);
        continue;
      }
      draw_label(board, place, words, reason.color, is_shared ? pitch - board.em() : 1.05f * pitch);
      if (!is_shared) return;
    }
  }

  void draw_wires() const {
    const bool is_unread_figure = is_figure && !outcome.last_read;
    const bool is_write_past = is_earlier(outcome.last_write) || (!is_figure && outcome.last_read);
    for (int node = 0; node < count; ++node) {
      const bool is_held_up = !replica(node).is_up || replica(node).is_awaiting_write;
      if (!has_write(node)) draw_idle_wire(board, write_route(node), is_held_up);
      // Until there is a read, the figure shows that its reader could ask any replica.
      if (is_asked(node) ? !has_answered(node) : is_unread_figure)
        draw_idle_wire(board, read_route(node));
    }
    for (int node = 0; node < count; ++node) {
      if (has_write(node)) draw_wire(board, write_route(node), Color::write, is_write_past);
      if (has_answered(node))
        draw_wire(board, read_route(node), Color::read, is_earlier(outcome.last_read));
    }
  }

  static Command deliver_to(int node) { return {phrase({"deliver-", node + 1}), {}}; }

  Chip crash_chip_of(int node) const {
    const bool is_up = replica(node).is_up;
    return crash_chip({phrase({node_id(node), "-down"}), is_up}, is_up, node_name(node));
  }

  Chip read_chip_of(int node) const {
    const std::string label =
        replica(node).is_up
            ? fill(texts::ask_which_has,
                   {{"number", node + 1}, {"price", price_of(replica(node).version)}})
            : fill(texts::ask_which_is_down, {{"number", node + 1}});
    return {texts::read, {{phrase({"ask-", node + 1}), {}}, label}, Color::read};
  }

  // The actions that are offered. Several appear only when the reader reaches for their replica.
  std::vector<Chip> actions_of(int node) const {
    std::vector<Chip> actions;
    // While a write waits, its envelopes are the way to deliver it.
    if (is_figure && replica(node).is_up && outcome.write != Progress::waiting) {
      actions.push_back(
          {fill(texts::write_price, {{"price", price_of(outcome.latest_version + 1)}}),
           board.action_for({phrase({"write-", node + 1}), {}}), Color::write});
    }
    const Chip crash = crash_chip_of(node);
    if (replica(node).is_up || !board.offers(crash.action.command))
      actions.push_back(read_chip_of(node));
    actions.push_back(crash);
    std::erase_if(actions, [this](const Chip& chip) { return !board.offers(chip.action.command); });
    return actions;
  }

  // The one of a replica's actions that is on show before the reader reaches for it.
  std::optional<Chip> chip_on_show(int node) const {
    if (!outcome.journal.picked.empty()) return read_chip_of(node);
    if (!board.canvas().hides_chips) return crash_chip_of(node);
    return std::nullopt;
  }

  // The replica whose actions are on show, if any.
  int reached_replica() const {
    if (board.canvas().input().gestures.reached.empty()) return nobody;
    for (int node = 0; node < count; ++node) {
      const std::optional<Chip> shown = chip_on_show(node);
      const std::vector<Chip> actions = actions_of(node);
      if (actions.size() < 2) continue;
      for (const Chip& chip : actions) {
        // A chip that is on show anyway can take the focus without bringing out the others.
        const bool is_on_show = shown && chip.action.command == shown->action.command;
        if (!is_on_show && touch::is_reached(board.canvas(), chip.action.command)) return node;
      }
    }
    return nobody;
  }

  // Unlike hang_chips(), this never hides them, and moves the row as a whole to keep it on the board.
  void hang_row(const Box& token, const std::vector<Chip>& chips, float reach) const {
    const float gap = 0.5f * board.em();
    Point size{-gap, chip_size(board, "").y};
    for (const Chip& chip : chips) size.x += chip_size(board, chip.text).x + gap;
    const Point knot = token.bottom_middle();
    Box rest = board.kept_inside({knot.x - size.x / 2, knot.y + gap + reach, size.x, size.y});
    const ImU32 string = board.theme().text;
    const float y = rest.center().y;
    board.line({knot, {knot.x, y}}, string, 2);
    board.line({{rest.x + gap, y}, {rest.right() - gap, y}}, string, 2);
    for (const Chip& chip : chips) {
      draw_chip(board, Point{cut_left(rest, chip_size(board, chip.text).x).center()}, chip);
      cut_left(rest, gap);
    }
  }

  void draw_actions(int node, const Box& token, int reached) const {
    Canvas& canvas = board.canvas();
    const Box area = board.to_canvas(token);
    std::vector<Chip> actions = actions_of(node);
    if (node == reached) {
      hang_row(token, actions, 0);
      touch::explain(canvas, area, stage_texts::choose_action);
      return;
    }
    // A replica without an action of its own takes the envelope that waits for it.
    if (actions.empty() && board.allows(deliver_to(node))) {
      touch::tap_also(canvas, model, area, deliver_to(node));
    } else if (actions.size() < 2 && reached == nobody) {
      hang_chips(board, token, {actions, Side::below, stagger(board, pitch, node)});
      return;
    } else if (const auto shown = chip_on_show(node); shown && reached == nobody) {
      // A row of replicas has room for only one chip on each.
      hang_row(token, {*shown}, stagger(board, pitch, node));
      std::erase_if(actions,
                    [&](const Chip& chip) { return chip.action.command == shown->action.command; });
    }
    for (const Chip& chip : actions) touch::conceal(canvas, model, area, chip.action, true);
  }

  Health health_of(int node) const {
    if (!replica(node).is_up) return Health::down;
    if (board.has_layout(Layout::office)) return Health::up;
    const auto& write = outcome.last_write;
    const bool is_behind = write && write->succeeded && replica(node).version < write->version;
    return is_behind ? Health::behind : Health::up;
  }

  // The narrow board's tokens are too small for a third line, so the last one goes on the rim.
  void draw_on_rim(int node, std::string_view words) const {
    const Point size = board.measure(words) + Point{0.9f * board.em(), 0};
    const Box box = Box::around(seats[node] + Point{0, radius + 1}, size.x, size.y);
    const Pen::Scope piece = board.piece(box, color_of(node));
    board.box(box, box.height / 2, {board.theme().region, board.hue(color_of(node)).edge, 1.5f});
    board.text(box.center(), words);
  }

  void draw_replica(int node, int reached) const {
    const std::string version = fill(texts::version, {{"version", replica(node).version}});
    const bool is_compact = board.pick(false, true);
    const bool has_price = board.shows(Part::prices);
    if (is_figure) draw_halo(node);
    const Box token = draw_server(board, {.at = seats[node],
                                          .radius = radius,
                                          .number = number_text(node + 1),
                                          .name = is_compact ? "" : node_name(node),
                                          .value = has_price ? price_of(replica(node).version) : "",
                                          .detail = is_compact ? "" : version,
                                          .color = color_of(node),
                                          .health = health_of(node)});
    draw_actions(node, token, reached);
    if (!is_compact || !has_price || !replica(node).is_up) return;
    // The smallest token holds only its number.
    draw_on_rim(node, radius < 1.5f * board.em() ? price_of(replica(node).version) : version);
  }

  // In the tightest row, envelopes are drawn small and without a price.
  std::string envelope_label(int version) const {
    return 3 * board.em() < pitch ? price_of(version) : "";
  }

  void draw_waiting_write(int node, int version, Command drop) const {
    const std::string price = price_of(version);
    const Point at{seats[node].x, envelopes_y};
    // The widest neighbor is the label for a read that found the write.
    const auto has_room = [&](Text words) {
      return board.fits(words, pitch - envelope_size(board, price).x / 2 - 3.4f * board.em());
    };
    const Command deliver = deliver_to(node);
    const Box envelope = draw_waiting_envelope(
        board,
        {.at = at,
         .label = envelope_label(version),
         // Gray says that it isn't the reader's to deliver.
         .color = board.offers(deliver) ? Color::write : Color::idle,
         .destination = seats[node],
         .deliver = {deliver, fill(texts::deliver_price, {{"price", price}, {"number", node + 1}})},
         .drop = {std::move(drop), fill(texts::drop_write, {{"number", node + 1}})},
         .drop_side = has_room(stage_texts::drop_chip) ? std::optional{Side::right} : std::nullopt,
         .why_inert = board.offers({"ask-1", {}}) ? texts::stays_delayed : Text{}});
    if (has_room(texts::delayed) && (board.canvas().hides_chips || !board.allows(deliver)) &&
        outcome.last_write && outcome.last_write->succeeded)
      draw_note(board, right_of(envelope), texts::delayed);
    if (shelf.deliver_side && chip_size(board, texts::deliver).x < pitch) {
      hang_chips(board, envelope,
                 {.all = {{texts::deliver, {deliver}, Color::write}},
                  .side = *shelf.deliver_side,
                  .is_owner_tappable = false});
    }
  }

  // A delayed write travels to its replica, waits in front of it, and goes in once it is delivered.
  void draw_delayed_writes() const {
    for (int node = 0; node < count && board.shows(Part::draft) && !outcome.last_write; ++node)
      draw_waiting_write(node, outcome.latest_version + 1, {});
    for (const auto& [message, node, is_held, progress] : delayed) {
      if (is_held && (progress >= 1 || board.canvas().reduced_motion())) {
        draw_waiting_write(node, outcome.latest_version, {"drop", phrase({"m", message})});
        continue;
      }
      const Point stop{seats[node].x, envelopes_y};
      const Route there = write_route(node).trimmed(0, shelf.y - radius - 2 - stop.y);
      const Point at = progress < 1 ? there.at(ease_in_out(progress))
                                    : between(stop, seats[node], ease_in_out(progress - 1));
      draw_flying_envelope(board, at, envelope_label(outcome.latest_version), Color::write);
    }
  }

  std::optional<Flight> flight_of(const Message& message) const {
    const int node = std::max(message.from, message.to) - 1;
    const auto is_message = [&](const DelayedWrite& each) {
      return each.message == message.number;
    };
    const bool is_delayed = std::any_of(delayed.begin(), delayed.end(), is_message);
    if (is_delayed || node >= count) return std::nullopt;
    // An envelope stops short of the reader, whose label it would cover, and beside the other replies.
    const float seats_away = std::abs(seats[node].x - shelf.reader.x) / pitch;
    const Route to_reader = read_route(node).trimmed(0, (1.4f + 2.7f * seats_away) * board.em());
    switch (static_cast<Store::Kind>(message.kind)) {
      case Store::Kind::write:
        return Flight{write_route(node), price_of(outcome.latest_version)};
      case Store::Kind::acknowledgement:
        return Flight{write_route(node).reversed(), texts::acknowledgement, Color::good};
      case Store::Kind::read:
        return Flight{to_reader.reversed(), "", Color::read};
      default:
        return Flight{to_reader, price_of(replica(node).answered_version), Color::read};
    }
  }

  void draw() const {
    const float height = 2.75f * radius;
    draw_ground(
        board,
        Box::around({shelf.writer.x, shelf.y + 0.12f * radius},
                    pitch * static_cast<float>(count - 1) + std::min(height, 1.3f * pitch), height),
        height / 2);
    draw_wires();
    const int reached = reached_replica();
    for (int node = 0; node < count; ++node) draw_replica(node, reached);
    if (!is_earlier(outcome.last_read)) draw_reasons();
    draw_delayed_writes();
    draw_traffic(board, [this](const Message& message) { return flight_of(message); });
  }
};

}  // namespace

Color color_of(const Outcome& outcome, int node) {
  const Replica& replica = outcome.replicas[node];
  if (shows_read(outcome) && replica.is_in_overlap) return Color::good;
  if (shows_read(outcome) && replica.is_asked) return Color::read;
  return replica.has_acknowledged ? Color::write : Color::idle;
}

void draw_replicas(Board& board, const QuorumCalculator& model, const Outcome& outcome,
                   const Shelf& shelf) {
  Replicas{board, model, outcome, shelf}.draw();
}

}  // namespace microsims::quorum_sim
