#include "retries_and_idempotency/view.hpp"

#include "retries_and_idempotency/narrator/labels.hpp"
#include "stage/cast/cast.hpp"
#include "stage/texts.hpp"

namespace microsims::retries_sim {
namespace {

using namespace cast;

struct CheckoutPlan {
  Point server;  // the client and the stock server are level with it
  float radius;
  float client_x, client_x_with_stock, stock_x;
  float ledger_gap, ledger_width;
  float min_row_pitch;
};
constexpr CheckoutPlan wide_checkout{.server = {660, 78},
                                     .radius = 44,
                                     .client_x = 170,
                                     .client_x_with_stock = 330,
                                     .stock_x = 76,
                                     .ledger_gap = 44,
                                     .ledger_width = 244,
                                     .min_row_pitch = 41};
constexpr CheckoutPlan narrow_checkout{.server = {238, 47},
                                       .radius = 24,
                                       .client_x = 38,
                                       .client_x_with_stock = 122,
                                       .stock_x = 26,
                                       .ledger_gap = 4,
                                       .ledger_width = 120,
                                       .min_row_pitch = 31};

constexpr float chip_pitch = 2.5f;  // from one row of chips to the next, in ems

// A message in the diagram. A request slants if something else happened while it was in flight.
struct Line {
  const Message* message;
  std::size_t attempt;
  bool is_request;
  int from_row = 0, to_row = 0;

  bool is_dropped() const { return message->fate == Delivery::dropped; }
};

// An undisturbed message takes at most a second of the run's time.
bool is_delayed(const Message& message) {
  return message.due - message.sent > 2s;
}

std::vector<Line> lines_of(const Retries& model) {
  std::vector<Line> lines;
  const auto& attempts = model.checkout().attempts();
  for (std::size_t i = 0; i < attempts.size(); ++i) {
    if (const Message* request = model.message(attempts[i].request))
      lines.push_back({request, i, true});
    for (const retries::MessageId id : attempts[i].replies) {
      if (const Message* reply = model.message(id)) lines.push_back({reply, i, false});
    }
  }
  // At the same instant, an arrival comes before the message that it causes.
  std::vector<std::tuple<Microseconds, bool, std::size_t>> ends;
  const auto add = [&ends](Microseconds at, bool is_send, std::size_t line) {
    const std::tuple end{at, is_send, line};
    ends.insert(std::upper_bound(ends.begin(), ends.end(), end), end);
  };
  for (std::size_t i = 0; i < lines.size(); ++i) {
    const Message& message = *lines[i].message;
    add(message.sent, true, i);
    if (lines[i].is_request && !lines[i].is_dropped())
      add(message.is_in_flight() ? message.due : message.ended, false, i);
  }
  int row = -1;
  for (const auto& [at, is_send, index] : ends) {
    Line& line = lines[index];
    if (is_send) line.from_row = ++row;
    line.to_row = line.from_row == row ? row : ++row;
  }
  return lines;
}

struct CheckoutScene {
  Board& board;
  const Retries& model;

  const CheckoutPlan& plan = board.pick(wide_checkout, narrow_checkout);
  const std::vector<Attempt>& attempts = model.checkout().attempts();
  std::vector<Line> lines = lines_of(model);
  const Message* waiting = model.waiting_message();
  Command crash{"deliver-and-crash", {}};
  float em = board.em(), width = wire_width(board);
  bool has_stock = model.item() != Item::none, has_keys = model.dedupe() != Dedupe::none;
  float client = has_stock ? plan.client_x_with_stock : plan.client_x;
  Box server = box_around(plan.server, plan.radius);
  Box ledger{server.right() + plan.ledger_gap, server.y, plan.ledger_width,
             board.bounds().bottom() - 0.5f * em - server.y};
  // The rows leave room for the headings above them and for an envelope's chips below.
  float first_y = server.bottom() + 2 * plan.min_row_pitch - 0.6f * em;
  float last_y = ledger.bottom() - (board.offers(crash) ? 3.5f + chip_pitch : 3.5f) * em;
  int last_row = find_last_row();
  // The total can be level with `last_y`, so a request that has arrived needs a spare row below it.
  int gaps = last_row + std::any_of(lines.begin(), lines.end(), [this](const Line& line) {
               return line.is_request && line.to_row == last_row && !line.message->is_in_flight();
             });
  int first_row = find_first_row();
  float pitch = std::min(2 * plan.min_row_pitch,
                         (last_y - first_y) / static_cast<float>(std::max(1, gaps - first_row)));

  int find_last_row() const {
    int last = 0;
    for (const Line& line : lines) last = std::max(last, line.to_row);
    return last;
  }
  // The oldest rows scroll off once they can't be squeezed any closer, and replies go with their request.
  int find_first_row() const {
    int first = std::max(0, gaps - static_cast<int>((last_y - first_y) / plan.min_row_pitch));
    for (const Line& line : lines) first += !line.is_request && line.to_row == first;
    return first;
  }
  float y_of(int row) const {
    return first_y + pitch * std::max(-0.5f, static_cast<float>(row - first_row));
  }
  float server_of(std::size_t attempt) const {
    return attempts[attempt].operation == Operation::reserve ? plan.stock_x : plan.server.x;
  }
  const Line* line_of(std::size_t attempt, bool is_request) const {
    for (const Line& line : lines) {
      if (line.attempt == attempt && line.is_request == is_request) return &line;
    }
    return nullptr;
  }
  // A duplicate travels on its original's line.
  const Message* original_of(const Message* message) const {
    while (message && message->copy_of) message = model.record().find(message->copy_of);
    return message;
  }
  Route route_of(const Line& line) const {
    const float x = server_of(line.attempt);
    return {{line.is_request ? client : x, y_of(line.from_row)},
            {line.is_request ? x : client, y_of(line.to_row)}};
  }
  static Color color_of(int kind) {
    // Indexed by retries::Message::Kind.
    constexpr Color colors[] = {Color::write, Color::conflict, Color::read, Color::good,
                                Color::bad};
    return colors[kind];
  }

  static std::string request_text(Operation operation) {
    constexpr Text requests[] = {texts::charge_amount, texts::reserve_item, texts::refund_amount};
    return fill(requests[static_cast<std::size_t>(operation)],
                {{"price", Retries::dollars(Retries::price)}});
  }
  // The longest wording that fits, starting with one that includes a request's key.
  std::string label_of(const Line& line, float room) const {
    const Attempt& attempt = attempts[line.attempt];
    const bool is_retry = line.is_request && attempt.number > 1,
               is_late = is_delayed(*line.message);
    const Text name = is_retry  ? texts::retry
                      : is_late ? texts::delayed
                                : model.message_kinds()[line.message->kind].label;
    if (!line.is_request) return name;
    const std::string words = is_retry || is_late ? name : request_text(attempt.operation);
    const std::string with_key =
        fill(texts::with_key, {{"request", words}, {"key", model.key(attempt.operation)}});
    return board.fitting({has_keys ? with_key : words, words, name}, room);
  }

  bool annotate(const Anchor& at, std::string_view words, Color color) const {
    const Pen::Scope noun = board.as_noun(color);
    return draw_if_free(board, at, words, {.color = board.hue(color).text});
  }

  // Returns the place for the participant.
  Box draw_lifeline(float x, Text name, Text short_name) const {
    const Box head = box_around({x, plan.server.y}, plan.radius);
    draw_wire(board, {head.center(), {x, ledger.bottom()}}, Color::idle, true);
    board.text(above(head, 0.2f), board.fitting({name, short_name}, std::abs(x - client) - em));
    return head;
  }

  void draw_participants() const {
    if (has_stock) {
      const Box stock = draw_lifeline(plan.stock_x, texts::stock_server, texts::stock_server_short);
      draw_server(board, {.at = stock.center(),
                          .radius = plan.radius,
                          .number = number_text(model.checkout().items_left()),
                          .color = model.count(Operation::reserve) > 1 ? Color::bad : Color::peer});
      draw_tag(board, below(stock), texts::left, Color::idle);
    }
    const Box ann = draw_lifeline(client, texts::client, texts::client);
    const bool is_unsure = model.status() == Status::unknown;
    draw_person(board, {.feet = ann.bottom_middle(),
                        .height = ann.height,
                        .mood = model.total() < 0                     ? Mood::pleased
                                : is_unsure || model.is_total_wrong() ? Mood::wronged
                                : model.is_over()                     ? Mood::pleased
                                                                      : Mood::waiting,
                        .is_bust = true});
    draw_tag(board, below(ann), client_status(model),
             is_unsure         ? Color::bad
             : model.is_over() ? Color::good
                               : Color::idle);
    draw_lifeline(plan.server.x, texts::payment_server, texts::payment_server_short);
    const bool is_up = model.is_server_up();
    // While time runs, the server restarts by itself, and a Restart chip would turn into Crash just as
    // it is pressed.
    const bool is_restarting = !is_up && model.moving();
    Chips chips{.side = Side::left};
    if (!is_restarting)
      chips.all.push_back(crash_chip({"server", !is_up}, is_up, texts::payment_server));
    draw_server(board, {.at = plan.server,
                        .radius = plan.radius,
                        .number = texts::server_symbol,
                        .color = Color::peer,
                        .health = is_up ? Health::up : Health::down,
                        .chips = chips});
    if (!is_restarting) return;
    annotate(left_of(server), texts::restarting, Color::bad);
    board.explain_inert(server, texts::down);
  }

  void draw_ledger() const {
    draw_ground(board, ledger, 0.5f * em);
    const Box card{ledger.x, ledger.y, ledger.width, 2.6f * em};
    board.box(card, 0.5f * em, {board.theme().cloth});
    const Box face = card.inset_by(0.35f * em);
    board.box({face.x, face.y, 1.1f * em, 0.75f * em}, 3, {rgb(0xd9b876)});
    board.text(inside(card, Side::below, 0.2f), texts::card, {.color = white});
    const bool has_lock = model.has_unique_key();
    // Without the transaction, a closed lock would seem to promise more than it can keep.
    const bool knows_lock = model.dedupe() == Dedupe::key_in_transaction;
    // A crash releases the server's locks.
    const bool shows_lock = knows_lock && model.is_server_up();
    if (has_keys && (shows_lock || !has_lock)) {
      const Color color = has_lock ? Color::good : Color::bad;
      const Box words = draw_text(board, below(card, 0.95f) + Point{0.7f * em, 0},
                                  has_lock ? texts::key_lock : texts::no_key_lock, color);
      draw_padlock(board, left_of(words, 0.3f), 1.2f * em, color, !has_lock);
    }
    const Box total =
        draw_text(board, inside(ledger, Side::below, 2), Retries::dollars(model.total()),
                  model.is_total_wrong() ? Color::bad : Color::idle, {.size = Size::figure});
    const auto [words, tone] = card_stamp(model);
    words.empty()
        ? draw_note(board, below(total, 0), texts::total)
        : draw_stamp(board, below(total, 0),
                     tone == Tone::good
                         ? words
                         : board.fitting({words, texts::verdict_repeated}, ledger.width - 2 * em),
                     tone_color(tone));
  }

  Box ledger_row(float y) const {
    return Box::around({ledger.center().x, y}, ledger.width - 0.9f * em, 1.65f * em);
  }
  Box cell(bool is_key, float y) const {
    Box row = ledger_row(y);
    const float cell_width = has_keys ? row.width / 2 - 0.1f * em : row.width;
    return is_key ? cut_right(row, cell_width) : cut_left(row, cell_width);
  }

  // An entry is dashed until it commits, and struck out if it is rolled back.
  void draw_entry(const Write& write, float y, bool is_past) const {
    const Operation operation = attempts[write.attempt].operation;
    const bool is_gone = write.is_rolled_back();
    const bool is_atomic = model.dedupe() == Dedupe::key_in_transaction;
    const Color color = is_gone                  ? Color::idle
                        : model.is_repeat(write) ? Color::bad
                                                 : color_of(static_cast<int>(operation));
    const Color key_color = is_gone ? Color::idle : Color::good;
    const Box row = ledger_row(y);
    draw_wire(board, Route{{plan.server.x, y}, row.left_middle()}.trimmed(0, 3), color, is_past);
    if (is_atomic) board.box(row.inset_by(-0.2f * em), 7, {0, board.hue(key_color).text});
    draw_tile(board, cell(false, y),
              {has_keys ? Retries::dollars(Retries::amount_of(operation)) : request_text(operation),
               color, write.is_committed});
    if (write.has_key || is_atomic) {
      draw_tile(board, cell(true, y), {model.key(operation), key_color, write.has_key});
    } else if (has_keys) {
      const bool is_lost = write.progress == Write::Progress::interrupted;
      draw_tile(board, cell(true, y), {texts::no_key, is_lost ? Color::bad : Color::idle, false});
    }
    if (is_gone) strike_through(board, row, board.hue(Color::bad).text);
  }

  // Where a write that has no reply stops on the payment server's lifeline.
  Box write_end(int row) const {
    return box_around({plan.server.x, y_of(row) + 1.2f * em}, 0.6f * em);
  }

  // A bar on a server's lifeline lasts as long as a write, so two that overlap show a race.
  void draw_writes() const {
    int earlier = model.total();
    for (const Write& write : model.checkout().writes()) {
      const Operation operation = attempts[write.attempt].operation;
      const Line *request = line_of(write.attempt, true), *reply = line_of(write.attempt, false);
      if (!request || request->to_row < first_row) continue;
      if (write.is_committed) earlier -= Retries::amount_of(operation);
      const float start = y_of(request->to_row);
      const float end = reply ? y_of(reply->from_row) : write_end(request->to_row).center().y;
      float x = server_of(write.attempt);
      if (request->to_row != request->from_row) x += write.attempt % 2 == 0 ? width : -width;
      board.line({{x, start}, {x, end}}, board.hue(color_of(static_cast<int>(operation))).edge,
                 1.4f * width);
      if (write.progress == Write::Progress::interrupted)
        draw_badge(board, Icon::cross, {x, end}, 0.6f * em, Color::bad);
      // If the network duplicated the request, its second entry goes beside the reply.
      const float y = has_room(start) ? start : end;
      if (operation != Operation::reserve && has_room(y))
        draw_entry(write, y, board.is_past(request->message->ended));
    }
    if (earlier != 0) {
      draw_note(board, above(ledger_row(first_y), 0.3f),
                fill(texts::earlier_total, {{"total", Retries::dollars(earlier)}}));
    } else if (has_keys) {
      draw_note(board, above(cell(false, first_y), 0.3f), texts::amount_heading);
      draw_note(board, above(cell(true, first_y), 0.3f), texts::key_heading);
    }
  }
  bool has_room(float y) const { return board.is_free(ledger_row(y).inset_by(0.2f * em)); }

  // Where an attempt's timer runs out: just above the retry, if there is one.
  Box timer_box(std::size_t attempt) const {
    const Line* retry = line_of(attempt + 1, true);
    return box_around(
        {client, retry ? y_of(retry->from_row) - pitch / 2 : y_of(last_row) + 2.2f * em},
        std::min(0.75f * em, 0.26f * pitch));
  }

  void draw_timeout(const Line& request) const {
    const Attempt& attempt = attempts[request.attempt];
    const bool is_running = &attempt == &attempts.back() && model.awaits_timeout();
    if (!attempt.has_timed_out && !is_running) return;
    const Box timer = timer_box(request.attempt);
    const auto waited = static_cast<float>(model.checkout().now() - attempt.sent_at);
    board.line({route_of(request).at(0), timer.center()}, board.theme().text, 0.8f * width);
    draw_timer(board, timer.center(), timer.width / 2, is_running ? waited / Checkout::timeout : 1,
               is_running ? Color::down : Color::bad);
  }

  void draw_line(const Line& line) const {
    const Route route = route_of(line);
    const Message& message = *line.message;
    const Color color = color_of(message.kind);
    const Paint dot{board.theme().region, board.theme().text, 2.5f};
    if (line.is_request && line.from_row >= first_row) draw_timeout(line);
    if (message.is_in_flight()) {
      draw_idle_wire(board, route, true);
    } else if (message.fate == Delivery::arrived) {
      draw_wire(board, route.trimmed(0, 1.2f * width), color, board.is_past(message.ended));
      board.disc(route.at(1), 1.1f * width, dot);
    } else {
      const Route covered = route.trimmed(0, line.is_dropped() ? route.length() / 2 : 1.6f * em);
      draw_wire_segment(board, covered, color);
      draw_dropped_envelope(board, covered.at(1), "");
    }
    if (line.from_row >= first_row) board.disc(route.at(0), 1.1f * width, dot);
    const Attempt& attempt = attempts[line.attempt];
    const float y = y_of(line.to_row);
    // A request that arrived but left no entry was stopped by the key or by its lock.
    if (line.is_request && message.fate == Delivery::arrived &&
        attempt.operation != Operation::reserve && has_room(y))
      draw_tile(
          board, ledger_row(y),
          {attempt.was_replayed ? texts::key_found_note : texts::key_lock, Color::good, false});
  }

  void label_line(const Line& line) const {
    const Message& message = *line.message;
    const Route route = route_of(line);
    const Attempt& attempt = attempts[line.attempt];
    const Box middle = box_around(route.at(0.5f));
    if (message.fate == Delivery::arrived) {
      // A slanted line has less room for its label, which would otherwise hide the slant.
      const float room = line.to_row == line.from_row ? route.length() - 2 * width : 0;
      const Flush downhill = attempt.operation == Operation::reserve ? Flush::end : Flush::start;
      annotate(room > 0 ? above(middle) : above(middle, 0.2f, downhill), label_of(line, room),
               color_of(message.kind));
    } else if (!message.is_in_flight() && (pitch > 2.7f * em || route.length() > 15 * em)) {
      annotate(pitch > 2.7f * em ? above(middle, 1.2f)
                                 : beside(middle, line.is_request ? Side::right : Side::left, 1.5f),
               !line.is_dropped() ? texts::server_was_down
               : line.is_request  ? texts::request_lost
                                  : texts::reply_lost,
               Color::bad);
    }
    if (!line.is_request || line.from_row < first_row) return;
    const Box timer = timer_box(line.attempt);
    if (attempt.has_timed_out && !annotate(left_of(timer), texts::timeout, Color::bad))
      annotate(right_of(timer), texts::timeout, Color::bad);
    for (const Write& write : model.checkout().writes()) {
      if (write.attempt == line.attempt && write.progress == Write::Progress::interrupted)
        annotate(left_of(write_end(line.to_row)), texts::crashed, Color::bad);
    }
  }

  void draw_waiting(const Route& route, std::string label, Color color) const {
    const touch::Action deliver = board.action_for({"deliver", {}}),
                        drop = board.action_for({"discard", {}});
    const Box box = draw_waiting_envelope(board, {.at = route.at(0.5f),
                                                  .label = std::move(label),
                                                  .color = color,
                                                  .destination = route.at(1),
                                                  .deliver = deliver,
                                                  .drop = drop,
                                                  .drop_side = std::nullopt});
    Chips chips{.all = {{texts::deliver_short, deliver, Color::good},
                        {stage_texts::drop_chip, drop, Color::bad}},
                .is_owner_tappable = false};
    if (const Command hold{"hold", {}}; board.allows(hold))
      chips.all.push_back({texts::hold_short, board.action_for(hold)});
    // The row of chips shifts to stay between the board's edge and the ledger.
    float half = 0;
    for (const Chip& chip : chips.all) half += (chip_size(board, chip.text).x + 0.5f * em) / 2;
    const float x = std::max(half, std::min(box.center().x, ledger.x - half));
    hang_chips(board, moved(box, {x - box.center().x, 0}), chips);
    if (!board.allows(crash)) return;
    draw_chip(board, Point{x, box.bottom() + 1.62f * chip_pitch * em},
              {texts::deliver_and_crash, board.action_for(crash)});
  }

  void draw_moves() const {
    if (attempts.empty()) {
      const Route route{{client, first_y}, {plan.server.x, first_y}};
      draw_idle_wire(board, route, true);
      draw_waiting(route, request_text(Operation::charge), Color::write);
    }
    for (const Line& line : lines) {
      if (line.message != original_of(waiting)) continue;
      const Route route = route_of(line);
      draw_waiting(route, label_of(line, route.length() - 3.5f * em), color_of(waiting->kind));
    }
    if (model.is_write_paused())
      hang_chips(board, write_end(last_row),
                 {{{texts::finish, {{"deliver", {}}}}}, Side::left, 0, false});
  }

  void draw_flights() const {
    draw_traffic(board, [this](const Message& message) -> std::optional<Flight> {
      const Message* original = original_of(&message);
      for (const Line& line : lines) {
        if (line.message != original || !message.is_in_flight()) continue;
        const Flight flight{route_of(line), label_of(line, 0), color_of(message.kind)};
        const std::optional<float> share = model.share_by_hand(message);
        if (!share) return flight;
        // A message that is next in line would cover the chips of the waiting one.
        if (original == original_of(waiting) || (waiting && *share < 0.5f)) break;
        // Where the rows are close, a delayed request rides above its wire to clear its retry.
        const Point lift{0, is_delayed(message) ? std::max(0.f, 3.1f * em - pitch) : 0};
        const Box envelope =
            draw_flying_envelope(board, flight.route.at(*share) - lift, flight.label, flight.color);
        if (is_delayed(message)) board.explain_inert(envelope, texts::arrives_by_itself);
      }
      return std::nullopt;
    });
  }

  void draw() const {
    draw_participants();
    draw_ledger();
    draw_writes();
    int hidden = 0;
    for (const Line& line : lines) {
      hidden += line.to_row < first_row;
      if (line.to_row >= first_row) draw_line(line);
    }
    draw_moves();
    // Labels give way to everything else, so they come last.
    for (const Line& line : lines) {
      if (line.to_row >= first_row) label_line(line);
    }
    if (hidden > 0)
      annotate(below(server, 0.5f, Flush::end) + Point{-plan.radius - 0.4f * em, 0},
               fill(texts::hidden, {{"count", hidden}}), Color::idle);
    draw_flights();
  }
};

}  // namespace

void RetriesView::draw(Canvas& canvas, const Box& area, const Retries& model) {
  Board board{canvas, area, model};
  CheckoutScene{board, model}.draw();
}

}  // namespace microsims::retries_sim
