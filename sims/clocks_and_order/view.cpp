#include "clocks_and_order/view.hpp"

#include "clocks_and_order/staging.hpp"
#include "clocks_and_order/texts.hpp"
#include "stage/cast/cast.hpp"

namespace microsims {
namespace {

namespace texts = clocks_and_order_texts;
using namespace cast;
using clocks_sim::Part;
using distributed::simulation::to_milliseconds;
using Event = StampedEvents::Event;

// A track ends at its node, and everything else hangs on one of its two ends.
struct TracksPlan {
  Seats two_nodes, three_nodes;
  float radius;
  Point forward;  // the direction of time
  // These are measured along a track.
  float track_length, events_length, dot_length, length_per_ms;
  Side track_sides[2];  // Ann's side first
  Point clock_from_start, chip_from_node, outbox_from_node;
  float clock_radius, person_height;
  Side chip_side;
  Placement person, clock_caption;  // by the clock
  float caption_room;
  Placement decision;  // by the node
  Point axis_tip;
  Text axis_title, loss;
};
constexpr TracksPlan wide_tracks{.two_nodes = {.first = {850, 116}, .step = {0, 234}},
                                 .three_nodes = {.first = {850, 70}, .step = {0, 170}},
                                 .radius = 54,
                                 .forward = {1, 0},
                                 .track_length = 626,
                                 .events_length = 566,
                                 .dot_length = 72,
                                 .length_per_ms = 4.3f,
                                 .track_sides = {Side::above, Side::below},
                                 .clock_from_start = {-50, 0},
                                 .chip_from_node = {46, -28},
                                 .outbox_from_node = {102, 30},
                                 .clock_radius = 42,
                                 .person_height = 106,
                                 .chip_side = Side::right,
                                 .person = {.side = Side::left, .gap = 3.9f, .flush = Flush::end},
                                 .clock_caption = {.side = Side::below},
                                 .caption_room = 170,
                                 .decision = {.side = Side::below, .gap = 0.6f},
                                 .axis_tip = {850, 520},
                                 .axis_title = texts::time_axis,
                                 .loss = texts::later_but_lost};
constexpr TracksPlan narrow_tracks{
    .two_nodes = {.first = {134, 340}, .step = {150, 0}},
    .three_nodes = {.first = {88, 340}, .step = {118, 0}},
    .radius = 27,
    .forward = {0, 1},
    .track_length = 250,
    .events_length = 197,
    .dot_length = 17,
    .length_per_ms = 1.6f,
    .track_sides = {Side::left, Side::right},
    .clock_from_start = {22, -62},
    .chip_from_node = {-17, 25},
    .outbox_from_node = {41, 51},
    .clock_radius = 21,
    .person_height = 44,
    .chip_side = Side::below,
    .person = {.side = Side::left, .gap = 2.2f, .flush = Flush::end},
    .clock_caption = {.side = Side::below, .gap = 1.5f, .flush = Flush::end},
    .caption_room = 116,
    .decision = {.side = Side::above, .gap = 0.25f},
    .axis_tip = {10, 340},
    .axis_title = texts::time_axis_short,
    .loss = texts::lost_short};

// A headline has its editor's color wherever it goes.
constexpr Color editor_colors[] = {Color::write, Color::conflict, Color::peer};

struct TracksScene {
  Board& board;
  const ClocksAndOrder& model;

  const TracksPlan& plan = board.pick(wide_tracks, narrow_tracks);
  const std::vector<Event>& events = model.copies().events().events();
  std::vector<ClocksAndOrder::Transfer> transfers = model.transfers();
  ClocksAndOrder::Writes lost = model.ever_lost(model.stamp());
  NodeId tracks = board.shows(Part::cleo) || !model.copies().known(2).empty() ? 3 : 2;
  float em = board.em();
  Point tile = tile_size();
  /// How far along its track each event is, and then each arrival that is still to come.
  std::vector<float> distances = lay_out();

  Point seat(NodeId node) const {
    return (tracks == 2 && node < 2 ? plan.two_nodes : plan.three_nodes)[static_cast<int>(node)];
  }
  Point along(Point end, float distance) const {
    return end + plan.forward * (std::max(distance, 0.f) - plan.track_length);
  }
  Point position(std::size_t event) const {
    return along(seat(events[event].node), distances[event]);
  }
  Box bounds_of(std::size_t event) const {
    return is_write(event) ? Box::around(position(event), tile.x, tile.y)
                           : box_around(position(event), wire_width(board));
  }
  float half_length(bool of_write) const {
    return (of_write ? tile.scaled(plan.forward).length() + 0.3f * em : plan.dot_length) / 2;
  }
  bool is_write(std::size_t event) const { return events[event].kind == Event::write; }
  bool is_visible(std::size_t event) const {
    return distances[event] >= half_length(is_write(event));
  }
  Color color_of(std::size_t write) const { return editor_colors[events[write].node]; }

  Point tile_size() const {
    float widest = 3.4f * em;
    for (const std::size_t write : model.copies().events().writes())
      widest = std::max({widest, board.measure(model.headline(write)).x,
                         board.measure(model.timestamp(write)).x});
    return {widest + 0.6f * em, 2.55f * em};
  }

  // Events keep their real-time order. They move closer as the run grows, and then the oldest scroll off.
  std::vector<float> lay_out() const {
    std::vector<float> all;
    float excess = 0;
    for (const float zoom : {1.f, 0.7f, 0.4f, 0.f}) {
      all.clear();
      float used[ClocksAndOrder::nodes]{}, distance = 0;
      Time before = 0;
      const auto add = [&](NodeId node, Time at, bool of_write) {
        const float passed = std::min(60.f, static_cast<float>(to_milliseconds(at - before)));
        if (passed > 0)
          distance += std::max(plan.dot_length / 4, passed * zoom * plan.length_per_ms);
        distance = std::max(distance, used[node] + half_length(of_write));
        used[node] = distance + half_length(of_write);
        all.push_back(distance);
        before = at;
      };
      for (const Event& event : events) add(event.node, event.at, event.kind == Event::write);
      for (const auto& transfer : transfers) add(transfer.to, transfer.arrives_at, false);
      excess = std::max({used[0], used[1], used[2]}) - plan.events_length;
      if (excess <= 0) return all;
    }
    for (float& distance : all) distance -= excess;
    return all;
  }

  // The red wedge shows how far ahead the clock is.
  void draw_clock(Point at, float ahead) const {
    const Pen::Scope placed = board.place(at, plan.clock_radius / 50);
    const ImU32 red = board.hue(Color::bad).fill;
    const float angle = full_turn * (ahead / 240 - 0.25f);
    board.disc({}, 47, {board.theme().paper, ahead > 0 ? red : board.theme().cloth, 6.5f});
    if (ahead > 0)
      board.polygon(pie_slice({}, 42, ahead / 240), {mixed(board.theme().paper, red, 0.35f)});
    for (const Point tick : ring(12, {}, 41)) board.line({tick, tick * 0.87f}, ink, 2);
    board.line({{}, polar({}, 35, angle)}, ink, 5);
    board.disc({}, 5.5f, {ink});
  }

  void draw_editor(NodeId node) const {
    const bool is_wronged = std::any_of(
        lost.begin(), lost.end(), [&](std::size_t write) { return events[write].node == node; });
    const Box clock = box_around(along(seat(node), 0) + plan.clock_from_start, plan.clock_radius);
    const DrawnPerson editor = draw_person(board, {.who = static_cast<Who>(node),
                                                   .feet = board.center_at(plan.person(clock), {}),
                                                   .height = plan.person_height,
                                                   .mood = is_wronged ? Mood::wronged : Mood::calm,
                                                   .is_bust = true});
    board.text(below(editor.bounds), model.editor(node));
    if (model.is_logical()) {
      // The counter sums up the events that have scrolled off the track.
      std::string counter = model.stamp() == Stamp::lamport ? "0" : "[0,0,0]",
                  caption = texts::at_start;
      bool has_scrolled = false;
      for (std::size_t i = 0; i < events.size(); ++i) {
        if (events[i].node != node || is_visible(i)) continue;
        has_scrolled = true;
        counter = model.timestamp(i);
        caption = fill(texts::after_events, {{"count", events[i].vector.at(node)}});
      }
      // The last track names a vector's slots even after its events have scrolled off.
      if (model.stamp() == Stamp::vector && (!has_scrolled || node + 1 == tracks)) {
        const std::string slots =
            phrase({"[", model.editor(0), ",", model.editor(1), ",", model.editor(2), "]"});
        caption = board.fitting({slots, caption}, plan.caption_room);
      }
      draw_tag(board, clock.center(), counter, Color::down);
      draw_note(board, plan.clock_caption(clock), caption);
      return;
    }
    const double ahead = to_milliseconds(model.offset(node));
    draw_clock(clock.center(), static_cast<float>(ahead));
    draw_text(board, plan.clock_caption(clock),
              fill(ahead > 0 ? texts::clock_ahead : texts::clock_right, {{"time", ms_text(ahead)}}),
              ahead > 0 ? Color::bad : Color::idle);
  }

  // The band reaches past the events that happened during the wait, and stops short of the others.
  void draw_commit_wait(std::size_t write) const {
    float until = distances[write] + 2 * half_length(true);
    const Time done = model.copies().events().done(Stamp::bounded, write);
    for (std::size_t i = write + 1; i < events.size(); ++i) {
      // A save that was postponed comes exactly when the wait ends.
      until = events[i].at < done ? std::max(until, distances[i] + plan.dot_length / 4)
                                  : std::min(until, distances[i] - plan.dot_length / 4);
    }
    if (until > 0)
      board.line({position(write), along(seat(events[write].node), until)},
                 faded(board.hue(Color::lead).fill, 0.6f), 1.3f * em);
  }

  Flight flight_of(std::size_t send, Point to) const {
    const std::size_t write = model.stored_after(send);
    return {Route{position(send), to}.trimmed(0, wire_width(board)), model.headline(write),
            color_of(write)};
  }
  Flight transfer(std::size_t i) const {
    return flight_of(transfers[i].send, along(seat(transfers[i].to), distances[events.size() + i]));
  }

  void draw_tracks() const {
    for (NodeId node = 0; node < tracks; ++node)
      draw_idle_wire(board, {along(seat(node), 0), seat(node)});
    std::size_t last_send = 0;
    for (std::size_t i = 0; i < events.size(); ++i) {
      if (events[i].kind == Event::send) last_send = i;
      draw_wire_segment(board, {position(i), seat(events[i].node)},
                        color_of(model.stored_after(i)));
    }
    for (std::size_t i = 0; i < events.size(); ++i) {
      if (is_write(i) && model.stamp() == Stamp::bounded) draw_commit_wait(i);
      const std::optional<std::size_t> sent = events[i].sent;
      if (!sent || !is_visible(i)) continue;
      const Flight flight = flight_of(*sent, position(i));
      draw_wire(board, flight.route, flight.color, i < last_send);
    }
    for (std::size_t i = 0; i < transfers.size(); ++i)
      draw_idle_wire(board, transfer(i).route, true);
  }

  // The axis shows only the order of the writes, so every time in the scene is a clock's reading.
  void draw_axis() const {
    const ImU32 color = board.theme().text_soft;
    const Point tip = plan.axis_tip, back = plan.forward * (-0.4f * em);
    board.line({along(tip, 0), tip}, color, 2);
    board.line({tip + back + back.normal(), tip, tip + back - back.normal()}, color, 2);
    draw_note(board, below(box_around(tip), usual_gap, Flush::end), plan.axis_title);
    for (const std::size_t write : model.copies().events().writes()) {
      if (!is_visible(write) || model.is_logical()) continue;
      board.dashes({position(write), along(tip, distances[write])}, color, 2, 0, 8);
      board.disc(along(tip, distances[write]), 0.2f * em, {color});
    }
  }

  void draw_event(std::size_t event) const {
    const Box box = bounds_of(event);
    if (!is_write(event))
      return board.disc(box.center(), 0.42f * box.width,
                        {board.theme().region, board.theme().text});
    draw_tile(board, box,
              {.words = model.headline(event),
               .color = color_of(event),
               .detail = model.timestamp(event),
               .is_struck = std::count(lost.begin(), lost.end(), event) > 0});
  }

  bool covers_message(const Box& box) const {
    const Box padded = box.inset_by(-0.8f * wire_width(board));
    for (std::size_t i = 0; i < events.size(); ++i) {
      const std::optional<std::size_t> sent = events[i].sent;
      if (!sent || !is_visible(i)) continue;
      for (int step = 0; step <= 40; ++step) {
        if (padded.contains(between(position(*sent), position(i), static_cast<float>(step) / 40)))
          return true;
      }
    }
    return false;
  }

  // Prefers a place that covers no arrow, and the side that faces away from the other tracks.
  std::optional<Point> free_place_by(std::size_t event, Point size) const {
    const int outer = events[event].node == 0 ? 0 : 1;
    for (const bool may_cover : {false, true}) {
      for (const int side : {outer, 1 - outer}) {
        for (const Flush flush : {Flush::center, Flush::start, Flush::end}) {
          const Box box = board.box_at(
              beside(bounds_of(event), plan.track_sides[side], usual_gap, flush), size);
          // The board's edge can push a long label back onto its event.
          if (box.contains(position(event))) continue;
          if (board.is_free(box) && (may_cover || !covers_message(box))) return box.center();
        }
      }
    }
    return std::nullopt;
  }

  // Only a clock that counts events has a use for the timestamps of sends and receives.
  void draw_message_timestamps() const {
    if (!model.is_logical() && model.stamp() != Stamp::hybrid) return;
    // The newest go first, in case there isn't room for all.
    for (std::size_t i = events.size(); i-- > 0;) {
      if (is_write(i) || !is_visible(i)) continue;
      const std::string stamp = model.timestamp(i);
      const Point size = board.measure(stamp);
      const auto at = free_place_by(i, size);
      if (!at) continue;
      const Box box = Box::around(*at, size.x, 0.86f * size.y);
      // A hybrid timestamp is long enough to hide a whole arrow.
      if (model.stamp() == Stamp::hybrid && covers_message(box)) continue;
      board.box(box, 3, {board.theme().region});
      draw_note(board, *at, stamp);
    }
  }

  void draw_loss() const {
    if (lost.empty() || !is_visible(lost.back())) return;
    const Point padding = Point{2.6f, 1.1f} * em;  // what a stamp adds to its words
    for (const Text words : {plan.loss, texts::lost_short}) {
      if (const auto at = free_place_by(lost.back(), board.measure(words) + padding))
        return void(draw_stamp(board, *at, words));
    }
  }

  void draw_node(NodeId node) const {
    const auto kept = model.copies().values(node, model.stamp());
    const Point at = seat(node);
    const bool has_one = kept.size() == 1;
    // Where the node's name doesn't fit, a bare number would look like a Lamport timestamp.
    const Box token = draw_server(board, {.at = at,
                                          .radius = plan.radius,
                                          .number = kept.size() > 1 ? Text{} : model.editor(node),
                                          .name = node_name(static_cast<int>(node)),
                                          .value = has_one        ? model.headline(kept[0])
                                                   : kept.empty() ? "–"
                                                                  : Text{},
                                          .color = has_one ? color_of(kept[0]) : Color::idle,
                                          .group = number_text(node)});
    const Seats shelves = column(static_cast<int>(kept.size()), at, 1.4f * em);
    for (int i = 0; !has_one && i < static_cast<int>(kept.size()); ++i) {
      const std::size_t write = kept[static_cast<std::size_t>(i)];
      draw_tile(board, Box::around(shelves[i], tile.x, 1.2f * em),
                {model.headline(write), color_of(write)});
    }
    const Chip save{
        texts::save_short,
        {{model.save_id(node), {}}, fill(texts::save_as, {{"editor", model.editor(node)}})},
        Color::write};
    hang_chips(board, box_around(at + plan.chip_from_node),
               {.all = {save}, .side = plan.chip_side, .is_owner_tappable = false});
    touch::explain(board.canvas(), board.to_canvas(token), texts::use_chips);
  }

  // A node's headline can be sent any number of times, so its envelope is always there to be dragged.
  void draw_outbox(NodeId node) const {
    const auto kept = model.copies().values(node, model.stamp());
    const Point at = seat(node) + plan.outbox_from_node;
    const Point size = envelope_size(board, texts::send);
    touch::Movable headline{.id = phrase({"headline-", node + 1}),
                            .label = fill(texts::headline_of, {{"editor", model.editor(node)}}),
                            .box = Box::around(at, size.x, size.y),
                            .spots = {},
                            .why_not_there = texts::drag_to_node};
    for (NodeId to = 0; to < tracks; ++to) {
      const Command send{model.send_id(node, to), {}};
      if (to == node || !board.offers(send)) continue;
      headline.spots.push_back({box_around(seat(to), plan.radius), {send, model.editor(to)}});
    }
    if (kept.empty() || headline.spots.empty()) return;
    if (headline.spots.size() == 1)
      headline.why_not_there =
          fill(texts::drag_to_editor, {{"editor", headline.spots[0].action.label}});
    const touch::Move state =
        draw_movable(board, std::move(headline), [&](const touch::Move& move) {
          draw_flying_envelope(board, at,
                               move.is_dragged ? model.headline(kept.back()) : texts::send,
                               color_of(kept.back()));
        });
    if (state.is_lifted && !state.is_dragged)
      draw_label(board, plan.decision(box_around(seat(node), plan.radius)), texts::choose_node,
                 Color::read);
  }

  void draw() const {
    draw_axis();
    draw_tracks();
    for (NodeId node = 0; node < tracks; ++node) {
      draw_editor(node);
      draw_node(node);
    }
    for (std::size_t i = 0; i < events.size(); ++i) {
      if (is_visible(i)) draw_event(i);
    }
    // A tapped envelope's question takes the decision's place.
    const bool is_choosing = !board.canvas().input().gestures.picked.empty();
    if (const auto decision = model.latest_decision(); decision && !is_choosing) {
      draw_label(board, plan.decision(box_around(seat(decision->node), plan.radius)),
                 decision->words, decision->is_waiting ? Color::lead : tone_color(decision->tone));
    }
    draw_loss();
    draw_message_timestamps();
    for (NodeId node = 0; node < tracks; ++node) draw_outbox(node);
    draw_traffic(board, [this](const Message& message) -> std::optional<Flight> {
      for (std::size_t i = 0; i < transfers.size(); ++i) {
        if (transfers[i].number == message.number) return transfer(i);
      }
      return std::nullopt;
    });
  }
};

}  // namespace

void ClocksView::draw(Canvas& canvas, const Box& area, const ClocksAndOrder& model) {
  Board board{canvas, area, model};
  TracksScene{board, model}.draw();
}

}  // namespace microsims
