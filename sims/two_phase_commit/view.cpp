#include "two_phase_commit/view.hpp"

#include "stage/cast/cast.hpp"
#include "two_phase_commit/narrator/labels.hpp"
#include "two_phase_commit/staging.hpp"

namespace microsims::two_phase_commit_sim {
namespace {

using namespace cast;
using Phase = CommitNode::Phase;
using Kind = CommitMessage::Kind;

struct CommitPlan {
  Point coordinator;  // centered over the plates, or its wires merge
  float coordinator_radius, log_width;
  Box plates;  // each shard stands on one, with its status and its part of the transfer
  float shard_radius;
  Box summary;  // the phases are at its top, and the total is at its bottom
  int phases_listed;
  Size summary_size;
  Point timer, victim_feet;
  float victim_height;
  Side bubble_side;
  float bubble_width;
};
constexpr CommitPlan wide_commit{.coordinator = {636, 80},
                                 .coordinator_radius = 48,
                                 .log_width = 200,
                                 .plates = {276, 254, 720, 240},
                                 .shard_radius = 60,
                                 .summary = {12, 30, 300, 186},
                                 .phases_listed = 2,
                                 .summary_size = Size::subhead,
                                 .timer = {36, 306},
                                 .victim_feet = {70, 550},
                                 .victim_height = 120,
                                 .bubble_side = Side::above,
                                 .bubble_width = 220};
constexpr CommitPlan narrow_commit{.coordinator = {195, 52},
                                   .coordinator_radius = 25,
                                   .log_width = 124,
                                   .plates = {2, 162, 386, 148},
                                   .shard_radius = 34,
                                   .summary = {4, 2, 126, 86},
                                   .phases_listed = 1,
                                   .summary_size = Size::label,
                                   .timer = {19, 393},
                                   .victim_feet = {370, 404},
                                   .victim_height = 54,
                                   .bubble_side = Side::left,
                                   .bubble_width = 106};

Color color_of(Kind kind) {
  // Indexed by Kind.
  constexpr Color colors[] = {Color::read, Color::write, Color::bad,     Color::good,
                              Color::bad,  Color::idle,  Color::conflict};
  return colors[static_cast<std::size_t>(kind)];
}

std::string signed_dollars(int amount) {
  return amount > 0 ? fill(texts::money_plus, {{"amount", amount}})
                    : TwoPhaseCommit::dollars(amount);
}

struct CommitScene {
  Board& board;
  const TwoPhaseCommit& bank;

  const CommitPlan& plan = board.pick(wide_commit, narrow_commit);
  const CommitNode& transfer = bank.node(coordinator);
  float em = board.em();
  int shards = static_cast<int>(bank.size()) - 1;
  float pitch = plan.plates.width / static_cast<float>(std::max(3, shards));
  float radius = std::min(plan.shard_radius, 0.42f * pitch);

  Box plate_of(NodeId shard) const {
    return Box::around(row(shards, plan.plates.center(), pitch)[static_cast<int>(shard) - 1],
                       0.94f * pitch, plan.plates.height);
  }
  Point seat_of(NodeId shard) const {
    return Point{plate_of(shard).top_middle()} + Point{0, 1.17f * plan.shard_radius};
  }
  /// Where a message waits for the learner.
  Point inbox_of(NodeId shard) const {
    return Point{plate_of(shard).top_middle()} - Point{0, 1.6f * em};
  }

  // The wires fan out, so that each vote has an arrowhead of its own.
  Route route_to(NodeId shard) const {
    const Seats ports = row(shards, plan.coordinator + Point{0, 1.2f * plan.coordinator_radius},
                            1.6f * plan.coordinator_radius / static_cast<float>(shards));
    return via_height(ports[static_cast<int>(shard) - 1], plate_of(shard).top_middle(),
                      inbox_of(shard).y - 1.8f * em);
  }

  Text name_of(Kind kind) const {
    return bank.message_kinds()[static_cast<std::size_t>(kind)].label;
  }

  Chip crash(NodeId id) const {
    return crash_chip({bank.node_control_id(id), !bank.up(id)}, bank.up(id), bank.name(id));
  }

  // The last Prepare, vote or decision on a shard's wire that has arrived or was lost.
  const Message* last_message(NodeId shard) const {
    if (bank.phase_of(shard) == Phase::idle) return nullptr;
    const Message* last = nullptr;
    for (const Message& message : bank.record().messages()) {
      if (std::max(message.from, message.to) == static_cast<int>(shard) &&
          static_cast<Kind>(message.kind) < Kind::ack && !message.is_in_flight())
        last = &message;
    }
    return last;
  }

  bool has_envelope(NodeId shard) const {
    for (const Message& message : bank.record().messages()) {
      if (message.is_in_flight() && std::max(message.from, message.to) == static_cast<int>(shard))
        return true;
    }
    return bank.next_message(shard).has_value();
  }

  Wire wire_to(NodeId shard) const {
    const Message* last = last_message(shard);
    const bool is_broken = !bank.up(0) || !bank.up(shard);
    // An envelope would otherwise sit on the previous message's arrow, which points the other way.
    if (is_broken || has_envelope(shard) || !last || last->fate != Delivery::arrived)
      return {.route = route_to(shard), .is_dotted = is_broken};
    return {.route = last->to == 0 ? route_to(shard).reversed() : route_to(shard),
            .color = color_of(static_cast<Kind>(last->kind)),
            .is_past = board.is_past(last->sent)};
  }

  void draw_coordinator() const {
    const Box token = draw_server(board, {.at = plan.coordinator,
                                          .radius = plan.coordinator_radius,
                                          .number = texts::coordinator_initial,
                                          .color = Color::lead,
                                          .health = bank.up(0) ? Health::up : Health::down,
                                          .chips = {{crash(0)}, Side::left}});
    board.text(above(token), texts::coordinator);
    const Log::Entry entry =
        transfer.phase == Phase::committed ? Log::Entry{texts::commit, Color::good, Icon::check}
        : transfer.phase == Phase::aborted ? Log::Entry{texts::abort, Color::bad, Icon::cross}
                                           : Log::Entry{texts::log_empty};
    const Box log = draw_log(board, {.width = plan.log_width,
                                     .title = texts::log,
                                     .entries = {entry},
                                     .at = right_of(token, 3) + Point{0, -0.6f * em}});
    if (const auto [words, tone] = log_remark(bank); !words.empty())
      draw_label(board, below(log, 0.1f), words, tone_color(tone));
  }

  // A shard's questions to its neighbors, or the answer that settled it.
  void draw_peer_wires(NodeId shard) const {
    const CommitNode& self = bank.node(shard);
    if (bank.phase_of(shard) == Phase::idle || !self.has_asked) return;
    const auto draw_between = [&](NodeId from, NodeId to, Color color) {
      const float way = from < to ? radius : -radius, top = plan.plates.y;
      const Point a = seat_of(from), b = seat_of(to), shift{0, -0.3f * way};
      // Arch over any shard in between, so that the answer doesn't seem to come from it.
      const Route route = from + 1 == to || to + 1 == from
                              ? Route{a + shift, b + shift}
                              : Route{a, {a.x + 1.4f * way, top}, {b.x - 1.4f * way, top}, b};
      draw_wire(board, route.trimmed(radius, radius), color, board.is_past(self.asked_at));
    };
    if (self.learned_from != 0)
      return draw_between(self.learned_from, shard,
                          self.phase == Phase::committed ? Color::good : Color::bad);
    if (shard > 1) draw_between(shard, shard - 1, Color::read);
    if (shard + 1 < bank.size()) draw_between(shard, shard + 1, Color::read);
  }

  void draw_shard(NodeId shard) const {
    // Indexed by Phase.
    constexpr Color colors[] = {Color::idle, Color::idle, Color::write, Color::bad,
                                Color::good, Color::idle, Color::bad};
    const Phase phase = bank.phase_of(shard);
    const Color color = colors[static_cast<std::size_t>(phase)];
    const Box plate = plate_of(shard);
    const Text owner = TwoPhaseCommit::owner(shard);
    const bool has_three_lines = radius >= 2.4f * em;
    const std::string balance = TwoPhaseCommit::dollars(bank.balance(shard));
    const Box token = draw_server(
        board,
        {.at = seat_of(shard),
         .radius = radius,
         .number = phrase({shard}),
         .name = has_three_lines ? bank.name(shard)
                                 : fill(texts::shard_of, {{"number", shard}, {"owner", owner}}),
         .value = balance,
         .detail = owner,
         .color = color,
         .health = !bank.up(shard)           ? Health::down
                   : phase == Phase::blocked ? Health::blocked
                                             : Health::up});
    // The balance is on disk, and still counts toward the total.
    if (!bank.up(shard)) draw_tag(board, inside(token, Side::below, 0), balance, Color::idle);
    hang_chips(board, plate,
               {{crash(shard)}, Side::below, stagger(board, pitch, static_cast<int>(shard) - 1)});

    const auto [status, tone] = shard_status(bank, shard);
    const Type type{.color = board.theme().text_soft, .width = plate.width};
    const Point size = board.measure(status, type);
    if (size.x <= plate.width && size.y < 3 * em)
      draw_text(board, below(token, 0.2f), status, tone_color(tone, color), type);

    // The transfer's effect on the account is planned, locked, applied or discarded.
    const bool is_locked = bank.is_locked(shard);
    const Box amount = board.text(inside(plate, Side::below) + Point{is_locked ? 0.7f * em : 0, 0},
                                  signed_dollars(bank.change(shard)),
                                  {.is_bold = is_locked || phase == Phase::committed});
    if (is_locked) draw_padlock(board, left_of(amount, 0.3f, Flush::end), 1.1f * em, color);
    if (phase == Phase::aborted || phase == Phase::aborted_alone)
      strike_through(board, amount, board.hue(color).text);
  }

  // A message that was lost in the coordinator's crash stays in the picture until it restarts.
  void draw_lost_message(NodeId shard) const {
    const Message* last = last_message(shard);
    if (const auto held = transfer.waiting.find(shard); held != transfer.waiting.end()) {
      draw_dropped_envelope(board, inbox_of(shard), name_of(held->second));
    } else if (last && last->to == 0 && last->fate != Delivery::arrived) {
      draw_dropped_envelope(board, inbox_of(shard), name_of(static_cast<Kind>(last->kind)));
    }
  }

  void draw_waiting_message(NodeId shard) const {
    const auto kind = bank.next_message(shard);
    if (!kind) return;
    const Text name = name_of(*kind);
    const Command deliver{phrase({"deliver-", shard}), {}};
    draw_waiting_envelope(
        board, {.at = inbox_of(shard),
                .label = board.fitting({name, ""}, pitch - em),
                .color = color_of(*kind),
                .destination = seat_of(shard),
                .deliver = {deliver, fill(texts::deliver_kind,
                                          {{"kind", name}, {"shard", bank.name(shard)}})},
                .drop_side = std::nullopt});
  }

  std::optional<Flight> flight_of(const Message& message) const {
    // The clock can stop before a lost message has faded, which would leave it on top of a node.
    if (!message.is_in_flight() &&
        (message.to == 0 || !bank.up(static_cast<NodeId>(message.to)) || !bank.moving()))
      return std::nullopt;
    const auto kind = static_cast<Kind>(message.kind);
    const auto shard = static_cast<NodeId>(std::max(message.from, message.to));
    // A waiting message starts at its inbox, and a reply to a crashed coordinator ends there.
    const bool uses_inbox = message.from == 0 ? bank.is_by_hand() : !bank.up(0);
    const Route route =
        uses_inbox ? Route{inbox_of(shard), plate_of(shard).top_middle()} : route_to(shard);
    return Flight{message.from == 0 ? route : route.reversed(), name_of(kind), color_of(kind)};
  }

  // Lists the latest phases, each with its count.
  void draw_phases() const {
    const Text decision =
        transfer.phase == Phase::aborted ? texts::phase_2_abort : texts::phase_2_commit;
    const int current = bank.is_decided() ? 2 : 1;
    Anchor next = inside(plan.summary, Side::above, 0, Flush::start);
    for (int phase = std::max(1, current - plan.phases_listed + 1); phase <= current; ++phase) {
      const Type type{plan.summary_size, phase == current ? 0 : board.theme().text_soft};
      const std::string title = board.fitting(
          {phase == 1 ? texts::phase_1 : decision, fill(texts::phase_number, {{"number", phase}})},
          plan.summary.width, type);
      const Box heading = board.text(next, title, type);
      const Box count = draw_note(board, below(heading, 0, Flush::start), tally(bank, phase));
      next = below(count, 0.7f, Flush::start);
    }
  }

  void draw_total() const {
    const auto [sum, pending, missing] = bank.money();
    const Box total = draw_text(board, inside(plan.summary, Side::below, 0, Flush::start),
                                fill(texts::total, {{"sum", TwoPhaseCommit::dollars(sum)}}),
                                missing != 0 ? Color::bad : Color::idle, {plan.summary_size});
    const Anchor under = below(total, 0.1f, Flush::start);
    const std::string damage = discrepancy(bank);
    if (!damage.empty()) draw_stamp(board, under, damage);
    if (pending == 0) return;
    const std::string amount = signed_dollars(pending);
    const std::string note = fill(texts::money_pending, {{"amount", amount}});
    if (damage.empty()) {
      draw_note(board, under, note);
    } else {
      // The stamp has the note's place, but the sums add up only with both.
      const float room = plan.summary.width - total.width;
      draw_note(board, right_of(total, 0.4f), board.fitting({note, amount}, room));
    }
  }

  void draw_victim(NodeId shard) const {
    const DrawnPerson person = draw_person(board, {.who = static_cast<Who>((shard - 1) % 4),
                                                   .feet = plan.victim_feet,
                                                   .height = plan.victim_height,
                                                   .mood = Mood::wronged,
                                                   .faces_left = plan.bubble_side == Side::left,
                                                   .is_bust = true});
    const std::string words = fill(bank.is_locked(shard) ? texts::cannot_pay : texts::where_is,
                                   {{"amount", TwoPhaseCommit::dollars(TwoPhaseCommit::payment)}});
    draw_bubble(board, beside(person.bounds, plan.bubble_side), words, person.mouth,
                plan.bubble_width);
  }

  void draw() const {
    std::vector<Wire> wires;
    for (NodeId shard = 1; shard < bank.size(); ++shard) {
      draw_ground(board, plate_of(shard), em);
      wires.push_back(wire_to(shard));
    }
    draw_wires(board, wires);
    draw_coordinator();
    for (NodeId shard = 1; shard < bank.size(); ++shard) draw_peer_wires(shard);
    for (NodeId shard = 1; shard < bank.size(); ++shard) {
      draw_shard(shard);
      bank.up(0) ? draw_waiting_message(shard) : draw_lost_message(shard);
    }
    draw_phases();
    draw_total();
    if (const Command expire{"time-out", {}}; board.offers(expire)) {
      const Box timer = draw_timer(board, plan.timer, 1.1f * em, 0.8f, Color::write);
      hang_chips(board, timer, {{{texts::time_out, {expire}}}, Side::right});
    }
    if (board.shows(Part::victim) && bank.victim() != 0) draw_victim(bank.victim());
    draw_traffic(board, [this](const Message& message) { return flight_of(message); });
  }
};

}  // namespace

void TwoPhaseCommitView::draw(Canvas& canvas, const Box& area, const TwoPhaseCommit& model) {
  Board board{canvas, area, model};
  CommitScene{board, model}.draw();
}

}  // namespace microsims::two_phase_commit_sim
