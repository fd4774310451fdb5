#include "paxos/view.hpp"

#include "paxos/staging.hpp"
#include "stage/cast/cast.hpp"
#include "stage/model/words.hpp"

namespace microsims::paxos_sim {
namespace {

using namespace cast;

// B's side mirrors A's: left and right on the wide board, and top and bottom on the narrow one.
struct PaxosPlan {
  bool is_wide;
  Seats acceptors;
  Point plate;                 // its size
  Point token, promise, tile;  // relative to an acceptor
  float token_radius, tile_width;
  Point envelope, report;  // relative to an acceptor, on A's side
  Point runway[2];         // likewise, the ends of the stretch that is free for envelopes in flight
  Point proposer;
  float proposer_radius;
  Point verdict;
};
constexpr PaxosPlan wide_paxos{.is_wide = true,
                               .acceptors = {{500, 70}, {0, 140}},
                               .plate = {328, 124},
                               .token = {-104, -26},
                               .promise = {54, -38},
                               .tile = {54, 18},
                               .token_radius = 27,
                               .tile_width = 200,
                               .envelope = {-274, 0},
                               .report = {-274, -42},
                               .runway = {{-394, 0}, {-138, 0}},
                               .proposer = {60, 210},
                               .proposer_radius = 56,
                               .verdict = {500, 446}};
constexpr PaxosPlan narrow_paxos{.is_wide = false,
                                 .acceptors = {{66, 203}, {129, 0}},
                                 .plate = {123, 138},
                                 .token = {-44, -40},
                                 .promise = {14, -40},
                                 .tile = {0, 0},
                                 .token_radius = 13,
                                 .tile_width = 114,
                                 .envelope = {0, -102},
                                 .report = {0, 45},
                                 .runway = {{0, -140}, {0, -62}},
                                 .proposer = {195, 32},
                                 .proposer_radius = 29,
                                 .verdict = {48, 378}};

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

// The sim's one prop.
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

  Point seat(NodeId acceptor) const {
    return plan.acceptors[static_cast<int>(acceptor - acceptor_ids[0])];
  }
  Point on_side_of(NodeId proposer, Point point) const {
    const Point middle = seat(acceptor_ids[1]);
    if (proposer == proposer_a) return point;
    return plan.is_wide ? Point{2 * middle.x - point.x, point.y}
                        : Point{point.x, 2 * middle.y - point.y};
  }

  Route route(NodeId proposer, NodeId acceptor) const {
    const Point from = on_side_of(proposer, plan.proposer);
    const Point edge = plan.is_wide ? Point{plan.plate.x / 2, 0} : Point{0, plan.plate.y / 2};
    const Point to = on_side_of(proposer, seat(acceptor) - edge);
    const Route whole = plan.is_wide ? Route{from, {from.x, to.y}, to}
                                     : via_height(from, to, on_side_of(proposer, {0, 74}).y);
    return whole.trimmed(plan.proposer_radius, 0);
  }

  Chip crash(NodeId node) const {
    return crash_chip({Paxos::control_of(node), !cluster.up(node)}, cluster.up(node),
                      Paxos::name(node));
  }

  // A wire has the color of the latest request that its acceptor granted.
  void draw_wires() const {
    for (const bool is_colored : {false, true}) {
      for (const NodeId proposer : proposer_ids) {
        const protocol::Proposer& self = cluster.proposer(proposer);
        for (const NodeId acceptor : acceptor_ids) {
          const bool is_live = cluster.up(proposer) && cluster.up(acceptor);
          const Color color = !is_live                               ? Color::idle
                              : includes(self.accepted_by, acceptor) ? color_of(self.value)
                              : includes(self.promised_by, acceptor) ? Color::read
                                                                     : Color::idle;
          if (is_colored != (color != Color::idle)) continue;
          is_colored ? draw_wire(board, route(proposer, acceptor), color)
                     : draw_idle_wire(board, route(proposer, acceptor), !is_live);
        }
      }
    }
  }

  // An acceptor stands on a plate with all that it remembers: its promise, and what it has accepted.
  void draw_acceptor(NodeId node) const {
    const auto& [promised, accepted] = cluster.acceptor(node);
    const Point at = seat(node);
    const Color color = accepted.exists() ? color_of(accepted.value) : Color::idle;
    const bool has_forgotten = promised == 0 && includes(model.seat().erased, node);
    const NamedValues values = {{"promised", promised},
                                {"ballot", accepted.ballot},
                                {"value", Paxos::value_name(accepted.value)}};
    draw_ground(board, Box::around(at, plan.plate.x, plan.plate.y), em);
    const Box token = draw_server(board, {.at = at + plan.token,
                                          .radius = plan.token_radius,
                                          .number = Paxos::short_name(node),
                                          .color = color,
                                          .health = cluster.up(node) ? Health::up : Health::down,
                                          .chips = {.is_owner_tappable = false}});
    {
      const Color tone = has_forgotten ? Color::bad : promised ? Color::read : Color::idle;
      const Pen::Scope noun = board.as_noun(tone);
      const Type type{.color = board.hue(tone).text, .width = board.pick(plan.tile_width, 86.f)};
      std::string words = fill(has_forgotten ? texts::disk_erased
                               : promised    ? texts::promised_long
                                             : texts::no_promise,
                               values);
      for (const Text shorter : {texts::promised_short, texts::promised_shortest}) {
        if (promised && board.measure(words).x > type.width) words = fill(shorter, values);
      }
      board.text(at + plan.promise, words, type);
    }
    const Box tile = Box::around(at + plan.tile, plan.tile_width, 2.9f * em);
    {
      const Pen::Scope piece = board.piece(tile, color);
      const ImU32 print = accepted.exists() ? board.hue(color).ink : board.theme().text_soft;
      const Point step{0, accepted.exists() ? 0.58f * em : 0};
      board.box(tile, 8, {accepted.exists() ? board.hue(color).fill : board.theme().region});
      if (accepted.exists()) {
        const std::string words = fill(texts::accepted_name, values);
        board.text(Point{tile.center()} - step,
                   board.measure(words).x < tile.width ? words : Paxos::value_name(accepted.value),
                   {.color = print});
      }
      board.text(Point{tile.center()} + step,
                 fill(accepted.exists() ? texts::in_ballot : texts::no_value, values),
                 {.color = print, .is_bold = false});
    }
    const Chip erase{
        texts::erase_chip,
        {{Paxos::erase_control(node), {}}, fill(texts::erase, {{"name", Paxos::short_name(node)}})},
        Color::bad};
    const bool crashes = board.offers(crash(node).action.command);
    hang_chips(board, plan.is_wide ? token : tile, {{crashes ? crash(node) : erase}});
  }

  void draw_proposer(NodeId node) const {
    const protocol::Proposer& self = cluster.proposer(node);
    const bool has_ballot = self.phase != Phase::idle;
    const Point at = on_side_of(node, plan.proposer);
    const Chip restart{texts::ballot_chip,
                       {{Paxos::prepare_control(node), {}},
                        fill(texts::new_ballot, {{"name", Paxos::short_name(node)}})},
                       Color::read};
    draw_server(board, {.at = at,
                        .radius = plan.proposer_radius,
                        .number = Paxos::short_name(node),
                        .value = Paxos::value_name(self.has_proposed() ? self.value : self.wanted),
                        .detail = has_ballot ? fill(texts::ballot, {{"ballot", self.ballot}}) : "",
                        .color = color_of(self.wanted),
                        .health = cluster.up(node) ? Health::up : Health::down,
                        .chips = {{board.shows(Part::ballot_chips) ? restart : crash(node)},
                                  plan.is_wide ? Side::above : Side::left}});
    const bool is_news = self.phase == Phase::rejected ||
                         (self.phase == Phase::accepting && self.value != self.wanted);
    if (!cluster.up(node) || (!plan.is_wide && model.is_chosen(node))) return;
    const Point beside = at + board.pick(Point{0, 190}, Point{112, 0});
    const float width = board.pick(0.f, 10 * em);
    if (is_news) {
      draw_label(board, beside, model.status_of(node),
                 self.phase == Phase::rejected ? Color::bad : color_of(self.value), width);
      return;
    }
    // The narrow board has no list of ballots, so a proposer shows its latest rejection.
    if (plan.is_wide || !board.shows(Part::ballots)) return;
    protocol::Ballot rejected = 0;
    for (const Attempt& each : model.seat().attempts) {
      if (each.proposer == node && each.fate == Attempt::Fate::rejected) rejected = each.ballot;
    }
    if (rejected != 0)
      draw_label(board, beside, fill(texts::history_rejected, {{"ballot", rejected}}), Color::bad,
                 width);
  }

  void draw_requests(NodeId proposer) const {
    const Part part = proposer == proposer_a ? Part::requests_of_a : Part::requests_of_b;
    const bool is_offered = board.offers({Paxos::deliver_control(proposer, acceptor_ids[0]), {}});
    if (!board.shows(part) && !(is_offered && model.has_waiting_request(proposer))) return;
    for (const NodeId acceptor : acceptor_ids) {
      const auto request = model.next_request(proposer, acceptor);
      if (!request) continue;
      const bool is_accept = request->proposal.exists();
      const NamedValues values = {{"kind", is_accept ? texts::accept : texts::prepare},
                                  {"ballot", request->ballot},
                                  {"value", Paxos::value_name(request->proposal.value)}};
      const std::string words = fill(is_accept ? texts::label_with_value : texts::label, values);
      const bool fits = envelope_size(board, words).x < board.pick(216.f, 128.f);
      draw_waiting_envelope(
          board, {.at = on_side_of(proposer, seat(acceptor) + plan.envelope),
                  .label = fits ? words : fill(texts::envelope_accept, values),
                  .color = color_of(&*request),
                  .destination = seat(acceptor),
                  .deliver = {{Paxos::deliver_control(proposer, acceptor), {}},
                              fill(texts::deliver_request,
                                   {{"request", words}, {"node", Paxos::name(acceptor)}})},
                  .drop_side = std::nullopt});
    }
  }

  // Shows what the promises reported, as the evidence for the latest proposal. On the narrow board, a
  // report goes on its acceptor's plate, unless a chip is there.
  void draw_reports() const {
    if (model.moving() || model.seat().attempts.empty()) return;
    const Attempt& latest = model.seat().attempts.back();
    for (const NodeId acceptor : acceptor_ids) {
      const protocol::Proposal& report = cluster.report(latest.proposer, acceptor);
      const bool has_chip = board.offers(crash(acceptor).action.command) ||
                            board.offers({Paxos::erase_control(acceptor), {}});
      if (!report.exists() || (has_chip && !plan.is_wide)) continue;
      const Point at = seat(acceptor) + plan.report;
      const bool is_ignored =
          latest.has_ignored && report.ballot == cluster.proposer(latest.proposer).reported.ballot;
      draw_label(board, plan.is_wide ? on_side_of(latest.proposer, at) : at,
                 fill(is_ignored     ? texts::report_ignored
                      : plan.is_wide ? texts::reported
                                     : texts::reported_short,
                      {{"value", Paxos::value_name(report.value)}, {"ballot", report.ballot}}),
                 is_ignored ? Color::bad : color_of(report.value), board.pick(0.f, 104.f));
    }
  }

  // A ticket names the first majority that chose its passenger.
  void draw_ticket(protocol::Value value) const {
    const Choice& choice = model.seat().choices[value];
    std::vector<std::string> voters;
    for (const NodeId node : acceptor_ids) {
      if (includes(choice.acceptors, node)) voters.push_back(Paxos::short_name(node));
    }
    const std::string names = list_of(voters);
    const NamedValues values = {{"acceptors", names}, {"ballot", choice.ballot}};
    const std::string title = fill(texts::chosen_by_short, values);
    const bool has_voters = !plan.is_wide && board.measure(title).x < 140;
    const Box ticket =
        draw_paper(board, {.kind = Paper::Kind::ticket,
                           .top = plan.is_wide ? on_side_of(value, {80, 440})
                                               : Point{312, value == ann ? 2.f : 342.f},
                           .width = board.pick(148.f, 116.f),
                           .title = has_voters ? title : std::string{texts::ticket},
                           .value = Paxos::value_name(value),
                           .color = is_sold_twice ? Color::bad : color_of(value)});
    if (!plan.is_wide) return;
    const Pen::Scope noun = board.as_noun(color_of(value));
    board.text({on_side_of(value, {170, 0}).x, ticket.center().y}, fill(texts::chosen_by, values),
               {Size::label, board.hue(color_of(value)).text,
                value == ann ? Align::left : Align::right, 176});
  }

  void draw_ballots() const {
    const std::vector<Attempt>& attempts = model.seat().attempts;
    const int count = std::min(3, static_cast<int>(attempts.size()));
    for (int i = 0; i < count; ++i) {
      const Attempt& attempt = attempts[attempts.size() - static_cast<std::size_t>(count - i)];
      const bool is_chosen = attempt.fate == Attempt::Fate::chosen;
      const bool is_rejected = attempt.fate == Attempt::Fate::rejected;
      draw_label(board, plan.verdict + Point{0, 40.f * static_cast<float>(i) + 4},
                 fill(is_chosen     ? texts::history_chosen
                      : is_rejected ? texts::history_rejected
                                    : texts::history_open,
                      {{"ballot", attempt.ballot}, {"value", Paxos::value_name(attempt.value)}}),
                 is_chosen     ? color_of(attempt.value)
                 : is_rejected ? Color::bad
                               : Color::idle);
    }
  }

  void draw_passengers() const {
    draw_seat(board, {500, 554});
    for (const NodeId side : proposer_ids) {
      draw_person(board, {.who = side == ann ? Who::ann : Who::ben,
                          .feet = on_side_of(side, {404, 552}),
                          .height = 82,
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
    const auto place = [&](Point offset) { return on_side_of(proposer, seat(acceptor) + offset); };
    const std::string label = model.label_of(message);
    const Point size = envelope_size(board, label);
    const float half = board.pick(size.x, size.y) / 2;
    const Route out = Route{place(plan.runway[0]), place(plan.runway[1])}.trimmed(half, half);
    // A request that was waiting goes on from where its envelope was.
    const Route last_leg{place(plan.envelope), out.at(1)};
    return {message.from > message.to      ? out.reversed()
            : cluster.is_by_hand(proposer) ? last_leg
                                           : out,
            label, color_of(model.contents_of(message))};
  }

  void draw() const {
    draw_wires();
    for (const NodeId node : acceptor_ids) draw_acceptor(node);
    for (const NodeId node : proposer_ids) draw_proposer(node);
    for (const NodeId node : proposer_ids) draw_requests(node);
    draw_reports();
    for (const protocol::Value value : cluster.chosen()) draw_ticket(value);
    const bool has_ballots =
        board.shows(Part::ballots) && !is_sold_twice && !model.seat().attempts.empty();
    if (plan.is_wide) has_ballots ? draw_ballots() : draw_passengers();
    if (is_sold_twice)
      draw_stamp(board, plan.verdict, texts::sold_twice, Color::bad, Size::label,
                 board.pick(0.f, 44.f));
    draw_traffic(board, [this](const Message& message) { return flight_of(message); });
  }
};

}  // namespace

void draw_paxos_scene(Canvas& canvas, const Box& area, const Paxos& model) {
  Board board{canvas, area, model};
  PaxosScene{board, model}.draw();
}

}  // namespace microsims::paxos_sim
