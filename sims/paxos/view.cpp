#include "paxos/view.hpp"

#include "paxos/narrator.hpp"
#include "paxos/staging.hpp"
#include "stage/cast/cast.hpp"
#include "stage/model/words.hpp"

namespace microsims::paxos_sim {
namespace {

using namespace cast;

// Each acceptor stands on a plate. The distances are from the edge that faces a proposer.
struct PaxosPlan {
  Seats plates;
  Point plate_size, token_cell;  // the cell is the plate's top left corner
  float acceptor_radius, tile_width;
  bool hangs_chip_on_tile = false;
  Side proposer_sides[2];
  float envelope_distance, bend_distance, proposer_distance, proposer_radius;
  Side proposer_chip;
  Point ballot_chip, dropped;       // from proposer A, and from one of its waiting envelopes
  Point flip;                       // turns those into offsets for B
  Placement report, status, stamp;  // on a plate and a proposer (both for A), and on the board
  float envelope_width, status_width, stamp_width = 0;
  float passenger_height = 0;  // 0 leaves the passengers out
};
constexpr PaxosPlan wide_paxos{.plates = {.first = {500, 70}, .step = {0, 140}},
                               .plate_size = {328, 124},
                               .token_cell = {110, 54},
                               .acceptor_radius = 24,
                               .tile_width = 204,
                               .proposer_sides = {Side::left, Side::right},
                               .envelope_distance = 106,
                               .bend_distance = 286,
                               .proposer_distance = 286,
                               .proposer_radius = 40,
                               .proposer_chip = Side::above,
                               .ballot_chip = {14, 106},
                               .dropped = {-88, 0},
                               .flip = {-1, 1},
                               .report = {.side = Side::left, .flush = Flush::start},
                               .status = {.side = Side::below, .gap = 6.5f, .flush = Flush::start},
                               .stamp = {.gap = 4.6f, .is_inside = true},
                               .envelope_width = 216,
                               .status_width = 300,
                               .passenger_height = 82};
constexpr PaxosPlan narrow_paxos{.plates = {.first = {66, 203}, .step = {129, 0}},
                                 .plate_size = {123, 138},
                                 .token_cell = {27, 43},
                                 .acceptor_radius = 13,
                                 .tile_width = 113,
                                 .hangs_chip_on_tile = true,
                                 .proposer_sides = {Side::above, Side::below},
                                 .envelope_distance = 33,
                                 .bend_distance = 60,
                                 .proposer_distance = 108,
                                 .proposer_radius = 22,
                                 .proposer_chip = Side::left,
                                 .ballot_chip = {-66, 31},
                                 .dropped = {44, -8},
                                 .flip = {1, -1},
                                 .report = {.is_inside = true},
                                 .status = {.side = Side::right, .gap = 0.8f},
                                 .stamp = {.flush = Flush::start, .is_inside = true},
                                 .envelope_width = 128,
                                 .status_width = 140,
                                 .stamp_width = 44};

/// Each passenger has a color, which the proposer that wants that passenger shares.
Color color_of(protocol::Value value) {
  return value == ann ? Color::write : Color::conflict;
}

Color color_of(const protocol::Message* message) {
  if (!message) return Color::idle;
  if (message->kind == protocol::Message::Kind::reject) return Color::bad;
  return message->proposal.exists() ? color_of(message->proposal.value) : Color::read;
}

bool includes(protocol::AcceptorSet set, NodeId acceptor) {
  return (set & protocol::only(acceptor - acceptor_ids[0])) != 0;
}

void draw_seat(Board& board, Point at) {
  const ImU32 steel = board.hue(Color::idle).edge;
  const Pen::Scope placed = board.place(at, 0.62f);
  board.path("M-30 -24L-34 -3M30 -24L34 -3", {0, steel, 7});
  board.box({-42, -124, 84, 90}, 16, {board.theme().cloth});
  board.box({-29, -124, 58, 36}, 6, {rgb(0xf6efe2)});
  board.box({-46, -46, 92, 26}, 11, {rgb(0x47597c)});
  for (const float x : {-59.f, 45.f}) board.box({x, -72, 14, 46}, 7, {steel});
}

struct PaxosScene {
  Board& board;
  const Paxos& model;

  const protocol::Cluster& cluster = model.cluster();
  const PaxosPlan& plan = board.pick(wide_paxos, narrow_paxos);
  float em = board.em();
  bool is_sold_twice = cluster.chosen().size() > 1;

  Box plate_of(NodeId acceptor) const {
    const Point center = plan.plates[static_cast<int>(acceptor - acceptor_ids[0])];
    return Box::around(center, plan.plate_size.x, plan.plate_size.y);
  }

  Point toward(NodeId proposer, NodeId acceptor, float distance) const {
    const Point way = outward(plan.proposer_sides[proposer]);
    return way.scaled(plan.plate_size * 0.5f) + way * distance + plate_of(acceptor).center();
  }

  Point flipped(NodeId proposer, Point offset) const {
    return proposer == proposer_a ? offset : offset.scaled(plan.flip);
  }

  Route route(NodeId proposer, NodeId acceptor) const {
    const Route whole{toward(proposer, acceptor_ids[1], plan.proposer_distance),
                      toward(proposer, acceptor_ids[1], plan.bend_distance),
                      toward(proposer, acceptor, plan.bend_distance),
                      toward(proposer, acceptor, 0)};
    return whole.trimmed(1.25f * plan.proposer_radius, 0);
  }

  Chip crash(NodeId node) const {
    return crash_chip({Paxos::control_of(node), !cluster.up(node)}, cluster.up(node),
                      Paxos::name(node));
  }

  // An arrow points the way that requests go, since the next one waits on it, and has the color of the
  // last reply. It fades once the acceptor has promised another ballot, or has forgotten this one.
  void draw_replies(NodeId proposer) const {
    const protocol::Proposer& self = cluster.proposer(proposer);
    Wire wires[protocol::acceptor_count];
    for (const NodeId acceptor : acceptor_ids) {
      Wire& wire = wires[acceptor - acceptor_ids[0]];
      wire = {.route = route(proposer, acceptor),
              .is_dotted = !cluster.up(proposer) || !cluster.up(acceptor),
              .is_past = cluster.acceptor(acceptor).promised != self.ballot};
      if (wire.is_dotted || !includes(self.accepted_by | self.promised_by, acceptor)) continue;
      wire.color = includes(self.accepted_by, acceptor) ? color_of(self.value) : Color::read;
    }
    const Message* rejection = model.rejection_of(proposer);
    if (rejection) {
      Wire& wire = wires[static_cast<NodeId>(rejection->from) - acceptor_ids[0]];
      wire = {wire.route, Color::bad};
    }
    draw_wires(board, wires);
    for (const NodeId acceptor : acceptor_ids) {
      if (rejection && cluster.is_by_hand(proposer) &&
          includes(model.seat().undelivered[proposer], acceptor))
        draw_dropped_envelope(
            board,
            toward(proposer, acceptor, plan.envelope_distance) + flipped(proposer, plan.dropped),
            "");
    }
  }

  // The plate has all that an acceptor remembers: its promise, and what it has accepted.
  void draw_acceptor(NodeId node) const {
    const auto& [promised, accepted] = cluster.acceptor(node);
    const Color color = accepted.exists() ? color_of(accepted.value) : Color::idle;
    const Text value = Paxos::value_name(accepted.value);
    const NamedValues values = {
        {"promised", promised}, {"ballot", accepted.ballot}, {"value", value}};
    draw_ground(board, plate_of(node), em);
    Box head = plate_of(node).inset_by(5);
    head.height = plan.token_cell.y;
    const Box token = draw_server(board, {.at = cut_left(head, plan.token_cell.x).center(),
                                          .radius = plan.acceptor_radius,
                                          .number = Paxos::short_name(node),
                                          .color = color,
                                          .health = cluster.up(node) ? Health::up : Health::down,
                                          .chips = {.is_owner_tappable = false}});
    const Box tile = board.box_at(below(head, 0, Flush::end), {plan.tile_width, 2.8f * em});
    const Chip erase{texts::erase_chip, board.action_for({Paxos::erase_control(node), {}}),
                     Color::bad};
    const bool crashes = board.offers(crash(node).action.command);
    // A narrow plate has room for a second chip only in place of a crashed acceptor's promise.
    if (crashes && promised != 0 && (!plan.hangs_chip_on_tile || !cluster.up(node)))
      draw_chip(board, cut_right(head, chip_size(board, erase.text).x).center(), erase);
    if (promised != 0 && head.width > 4 * em) {
      draw_text(
          board, head.center(),
          board.fitting({fill(texts::promised_long, values), fill(texts::promised_short, values),
                         fill(texts::promised_shortest, values)},
                        head.width),
          Color::read);
    } else if (promised == 0) {
      const bool is_erased = includes(model.seat().erased, node);
      draw_text(board, head.center(), is_erased ? texts::disk_erased : texts::no_promise,
                is_erased ? Color::bad : Color::idle, {.width = head.width});
    }
    Tile held{texts::no_value, color, accepted.exists()};
    if (accepted.exists()) {
      held.words = board.fitting({fill(texts::accepted_name, values), value}, tile.width);
      held.detail = fill(texts::in_ballot, values);
    }
    draw_tile(board, tile, held);
    hang_chips(board, plan.hangs_chip_on_tile ? tile : token, {{crashes ? crash(node) : erase}});
  }

  void draw_proposer(NodeId node) const {
    const Chip restart{texts::ballot_chip, board.action_for({Paxos::prepare_control(node), {}}),
                       Color::read};
    const bool crashes = board.offers(crash(node).action.command);
    const Server server{.at = toward(node, acceptor_ids[1], plan.proposer_distance),
                        .radius = plan.proposer_radius,
                        .number = Paxos::short_name(node),
                        .color = color_of(node),
                        .health = cluster.up(node) ? Health::up : Health::down,
                        .chips = {{crashes ? crash(node) : restart},
                                  plan.proposer_chip,
                                  plan.proposer_chip == Side::above ? 2 * em : 0}};
    const Mirror side{board.bounds(), plan.proposer_sides[node] == Side::right};
    const Anchor status = side(plan.status)(draw_server(board, server));
    if (crashes) draw_chip(board, server.at + flipped(node, plan.ballot_chip), restart);
    if (model.is_chosen(node)) return draw_ticket(node, status);
    const protocol::Proposer& self = cluster.proposer(node);
    const Color color = color_of(self.has_proposed() ? self.value : self.wanted);
    draw_text(board, status, status_of(model, node), model.rejection_of(node) ? Color::bad : color,
              {.width = plan.status_width});
  }

  void draw_requests(NodeId proposer) const {
    const bool is_offered = board.offers({Paxos::deliver_control(proposer, acceptor_ids[0]), {}});
    if (!is_offered &&
        !board.shows(proposer == proposer_a ? Part::requests_of_a : Part::requests_of_b))
      return;
    for (const NodeId acceptor : acceptor_ids) {
      const auto request = model.next_request(proposer, acceptor);
      if (!request) continue;
      const bool is_accept = request->proposal.exists();
      const NamedValues values = {{"kind", is_accept ? texts::accept : texts::prepare},
                                  {"ballot", request->ballot},
                                  {"value", Paxos::value_name(request->proposal.value)}};
      const std::string words = fill(is_accept ? texts::label_with_value : texts::label, values);
      const bool fits = envelope_size(board, words).x < plan.envelope_width;
      draw_waiting_envelope(
          board, {.at = toward(proposer, acceptor, plan.envelope_distance),
                  .label = fits ? words : fill(texts::envelope_accept, values),
                  .color = color_of(&*request),
                  .destination = plate_of(acceptor).center(),
                  .deliver = {{Paxos::deliver_control(proposer, acceptor), {}},
                              fill(texts::deliver_request,
                                   {{"request", words}, {"node", Paxos::name(acceptor)}})},
                  .drop_side = std::nullopt});
    }
  }

  // Shows what the promises reported, as the evidence for the latest proposal.
  void draw_reports() const {
    if (model.moving() || model.seat().attempts.empty()) return;
    const Attempt& latest = model.seat().attempts.back();
    for (const NodeId acceptor : acceptor_ids) {
      const protocol::Proposal& report = cluster.report(latest.proposer, acceptor);
      if (!report.exists()) continue;
      const bool is_ignored =
          latest.has_ignored && report == cluster.proposer(latest.proposer).reported;
      const NamedValues values = {{"value", Paxos::value_name(report.value)},
                                  {"ballot", report.ballot}};
      const float width = plan.tile_width;
      const std::string words =
          is_ignored
              ? fill(texts::report_ignored, values)
              : board.fitting({fill(texts::reported, values), fill(texts::reported_short, values)},
                              width);
      const Mirror side{board.bounds(), latest.proposer == proposer_b};
      const Anchor at = side(plan.report)(plate_of(acceptor));
      if (board.is_free(board.box_at(at, label_size(board, words, width))))
        draw_label(board, at, words, is_ignored ? Color::bad : color_of(report.value), width);
    }
  }

  // A ticket names the first majority that chose its passenger.
  void draw_ticket(protocol::Value value, const Anchor& at) const {
    const Choice& choice = model.seat().choices[value];
    std::vector<std::string> voters;
    for (const NodeId node : acceptor_ids) {
      if (includes(choice.acceptors, node)) voters.push_back(Paxos::short_name(node));
    }
    const std::string names = list_of(voters);
    const NamedValues values = {{"acceptors", names}, {"ballot", choice.ballot}};
    const std::string title = board.fitting(
        {fill(texts::chosen_by, values), fill(texts::chosen_by_short, values), texts::ticket},
        plan.status_width);
    draw_paper(board, {.kind = Paper::Kind::ticket,
                       .title = title,
                       .value = Paxos::value_name(value),
                       .color = is_sold_twice ? Color::bad : color_of(value),
                       .at = at});
  }

  void draw_passengers() const {
    const Point floor = board.bounds().inset_by(8).bottom_middle();
    draw_seat(board, floor);
    for (const NodeId side : proposer_ids) {
      draw_person(board, {.who = side == ann ? Who::ann : Who::ben,
                          .feet = floor + outward(plan.proposer_sides[side]) * (4.8f * em),
                          .height = plan.passenger_height,
                          .mood = is_sold_twice           ? Mood::angry
                                  : model.is_chosen(side) ? Mood::pleased
                                                          : Mood::waiting,
                          .faces_left = side == ben,
                          .is_bust = true});
    }
  }

  Flight flight_of(const Message& message) const {
    const auto proposer = static_cast<NodeId>(std::min(message.from, message.to));
    const auto acceptor = static_cast<NodeId>(std::max(message.from, message.to));
    // A request that was waiting goes on from where its envelope was.
    const bool is_reply = message.from > message.to;
    const float start = !is_reply && cluster.is_by_hand(proposer) ? 1 : 1.6f;
    const Route out{toward(proposer, acceptor, start * plan.envelope_distance),
                    toward(proposer, acceptor, 0.4f * plan.envelope_distance)};
    return {is_reply ? out.reversed() : out, model.label_of(message),
            color_of(model.contents_of(message))};
  }

  void draw() const {
    for (const NodeId node : proposer_ids) draw_replies(node);
    for (const NodeId node : acceptor_ids) draw_acceptor(node);
    for (const NodeId node : proposer_ids) draw_proposer(node);
    for (const NodeId node : proposer_ids) draw_requests(node);
    draw_reports();
    if (plan.passenger_height > 0) draw_passengers();
    if (is_sold_twice)
      draw_stamp(board, plan.stamp(board.bounds()), texts::sold_twice, Color::bad, Size::label,
                 plan.stamp_width);
    draw_traffic(board, [this](const Message& message) { return flight_of(message); });
  }
};

}  // namespace

void PaxosView::draw(Canvas& canvas, const Box& area, const Paxos& model) {
  Board board{canvas, area, model};
  PaxosScene{board, model}.draw();
}

}  // namespace microsims::paxos_sim
