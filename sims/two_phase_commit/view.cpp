#include "two_phase_commit/view.hpp"

#include <cstdlib>

#include "stage/cast/cast.hpp"
#include "two_phase_commit/staging.hpp"

namespace microsims::two_phase_commit_sim {
namespace {

using namespace cast;
using Phase = CommitNode::Phase;
using Kind = CommitMessage::Kind;

struct CommitPlan {
  Point coordinator;
  float coordinator_radius;
  Point log;
  float log_width, reason, lane, envelopes;
  Box plates;  // each shard stands on one, with its status and its part of the transfer
  float most_pitch, shard, radius, status, change;
  Point total, timer;
  Point victim, speech;
  float victim_height, speech_width, rent;
  bool has_phases;
};
constexpr CommitPlan wide_commit{.coordinator = {636, 84},
                                 .coordinator_radius = 48,
                                 .log = {868, 36},
                                 .log_width = 200,
                                 .reason = 130,
                                 .lane = 172,
                                 .envelopes = 216,
                                 .plates = {276, 254, 720, 240},
                                 .most_pitch = 240,
                                 .shard = 324,
                                 .radius = 60,
                                 .status = 424,
                                 .change = 470,
                                 .total = {12, 204},
                                 .timer = {38, 316},
                                 .victim = {58, 552},
                                 .speech = {124, 376},
                                 .victim_height = 126,
                                 .speech_width = 200,
                                 .rent = 196,
                                 .has_phases = true};
constexpr CommitPlan narrow_commit{.coordinator = {195, 50},
                                   .coordinator_radius = 25,
                                   .log = {314, 22},
                                   .log_width = 124,
                                   .reason = 88,
                                   .lane = 116,
                                   .envelopes = 141,
                                   .plates = {2, 164, 386, 148},
                                   .most_pitch = 129,
                                   .shard = 204,
                                   .radius = 34,
                                   .status = 266,
                                   .change = 298,
                                   .total = {10, 78},
                                   .timer = {22, 388},
                                   .victim = {44, 404},
                                   .speech = {250, 386},
                                   .victim_height = 76,
                                   .speech_width = 130,
                                   .rent = 0,
                                   .has_phases = false};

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
  const CommitNode& coordinator = bank.node(0);
  float em = board.em();
  int shards = static_cast<int>(bank.size()) - 1;
  float pitch = std::min(plan.most_pitch, plan.plates.width / static_cast<float>(shards));
  float radius = std::min(plan.radius, 0.42f * pitch);
  bool is_decided = coordinator.phase == Phase::committed || coordinator.phase == Phase::aborted;

  float x_of(NodeId shard) const {
    return row(shards, plan.plates.center(), pitch)[static_cast<int>(shard) - 1].x;
  }

  Route route_to(NodeId shard) const {
    const Point start = plan.coordinator + Point{0, plan.coordinator_radius};
    return via_height(start, {x_of(shard), plan.plates.y}, plan.lane);
  }

  Text name_of(Kind kind) const {
    return bank.message_kinds()[static_cast<std::size_t>(kind)].label;
  }

  // What a shard knows of the latest transfer.
  const CommitNode& state_of(NodeId shard) const {
    static const CommitNode unaware;
    return bank.phase_of(shard) == Phase::idle ? unaware : bank.node(shard);
  }

  Chip crash(NodeId id) const {
    return crash_chip({bank.node_control_id(id), !bank.up(id)}, bank.up(id), bank.name(id));
  }

  // The last message that a shard has taken from the coordinator, unless another is due.
  std::optional<Kind> last_heard(NodeId shard) const {
    const CommitNode& self = state_of(shard);
    if (!bank.up(0) || !bank.up(shard) || coordinator.waiting.contains(shard)) return std::nullopt;
    if (self.was_told) return coordinator.phase == Phase::committed ? Kind::commit : Kind::abort;
    if (self.phase == Phase::prepared || self.voted_no) return Kind::prepare;
    return std::nullopt;
  }

  void draw_wires() const {
    for (NodeId shard = 1; shard < bank.size(); ++shard) {
      if (!last_heard(shard))
        draw_idle_wire(board, route_to(shard), !bank.up(0) || !bank.up(shard));
    }
    for (NodeId shard = 1; shard < bank.size(); ++shard) {
      if (const auto kind = last_heard(shard)) draw_wire(board, route_to(shard), color_of(*kind));
    }
  }

  void draw_coordinator() const {
    const bool is_up = bank.up(0);
    const Point at = plan.coordinator;
    board.text(at - Point{0, plan.coordinator_radius + 0.9f * em}, texts::coordinator);
    draw_idle_wire(board, {at, {plan.log.x, at.y}});
    draw_server(board, {.at = at,
                        .radius = plan.coordinator_radius,
                        .number = std::string{texts::coordinator_initial.view()},
                        .color = Color::lead,
                        .health = is_up ? Health::up : Health::down,
                        .chips = {{crash(0)}, Side::left}});
    const Log::Entry entry =
        coordinator.phase == Phase::committed ? Log::Entry{texts::commit, Color::good, Icon::check}
        : coordinator.phase == Phase::aborted ? Log::Entry{texts::abort, Color::bad, Icon::cross}
                                              : Log::Entry{texts::log_empty};
    draw_log(board, {plan.log, plan.log_width, texts::log, {entry}});

    const bool is_unseen =
        coordinator.phase != Phase::asking &&
        (!bank.shards_in(Phase::blocked).empty() || !bank.shards_in(Phase::alone).empty()) &&
        !coordinator.awaited.empty();
    const bool one_knows =
        !bank.shards_in(Phase::committed).empty() || !bank.shards_in(Phase::aborted).empty();
    const Text reason = is_unseen ? (one_knows ? texts::reason_partly_seen : texts::reason_unseen)
                        : coordinator.was_refused               ? texts::reason_veto
                        : coordinator.was_undecided             ? texts::reason_undecided
                        : coordinator.phase == Phase::committed ? texts::reason_commit
                                                                : Text{};
    if (!reason.empty())
      draw_label(board, {plan.log.x, plan.reason}, reason, is_unseen ? Color::bad : Color::idle);
  }

  // A shard's questions to its neighbors, or the answer that settled it.
  void draw_asking(NodeId shard) const {
    const CommitNode& self = state_of(shard);
    const auto draw_between = [&](NodeId from, NodeId to, Color color) {
      const float y = plan.shard + (from < to ? -0.3f : 0.3f) * radius;
      draw_wire(board, Route{{x_of(from), y}, {x_of(to), y}}.trimmed(radius, radius), color);
    };
    if (self.learned_from != 0) {
      draw_between(self.learned_from, shard,
                   self.phase == Phase::committed ? Color::good : Color::bad);
    } else if (self.has_asked) {
      if (shard > 1) draw_between(shard, shard - 1, Color::read);
      if (shard + 1 < bank.size()) draw_between(shard, shard + 1, Color::read);
    }
  }

  Box plate_of(NodeId shard) const {
    return {x_of(shard) - 0.47f * pitch, plan.plates.y, 0.94f * pitch, plan.plates.height};
  }

  void draw_shard(NodeId shard) const {
    // Indexed by Phase.
    constexpr Color colors[] = {Color::idle, Color::idle, Color::write, Color::bad,
                                Color::good, Color::idle, Color::bad};
    constexpr Text statuses[] = {texts::status_idle,      Text{},
                                 texts::status_yes,       texts::status_doubt,
                                 texts::status_committed, texts::status_aborted,
                                 texts::status_alone};
    const CommitNode& self = state_of(shard);
    const Phase phase = self.phase;
    const Color color = colors[static_cast<std::size_t>(phase)];
    const float x = x_of(shard);
    const Box plate = plate_of(shard);
    const Text owner = TwoPhaseCommit::owner(shard);
    const std::string balance = TwoPhaseCommit::dollars(bank.balance(shard));
    draw_server(board, {.at = {x, plan.shard},
                        .radius = radius,
                        .number = number_text(static_cast<int>(shard)),
                        .name = plan.has_phases
                                    ? bank.name(shard)
                                    : fill(texts::shard_of, {{"number", shard}, {"owner", owner}}),
                        .value = balance,
                        .detail = plan.has_phases ? owner : Text{},
                        .color = color,
                        .health = !bank.up(shard)           ? Health::down
                                  : phase == Phase::blocked ? Health::blocked
                                                            : Health::up});
    // The balance is on disk, and still counts toward the total.
    if (!bank.up(shard)) draw_label(board, {x, plan.shard + 0.88f * radius}, balance, Color::idle);
    hang_chips(board, plate,
               {{crash(shard)}, Side::below, stagger(board, pitch, static_cast<int>(shard) - 1)});

    const bool is_idle = phase == Phase::idle;
    const std::string status =
        fill(self.voted_no                               ? texts::status_no
             : self.learned_from != 0                    ? texts::status_learned
             : self.has_asked && phase == Phase::blocked ? texts::status_asked
             : is_idle && is_decided                     ? texts::status_silent
             : is_idle && bank.will_refuse(shard)        ? texts::status_frozen
                                                  : statuses[static_cast<std::size_t>(phase)],
             {{"peer", self.learned_from}});
    const Color tone = self.voted_no ? Color::bad : color;
    const Pen::Scope noun = board.as_noun(tone);
    const Type type{.color = board.hue(tone).text, .width = plate.width};
    const Point size = board.measure(status, type);
    if (size.x <= plate.width && size.y < 3 * em) {
      board.text({x, plan.status}, status, type);
    } else if (!is_idle) {
      draw_badge(board,
                 phase == Phase::committed ? Icon::check
                 : bank.is_locked(shard)   ? Icon::wait
                                           : Icon::cross,
                 {x, plan.status}, 0.8f * em, tone);
    }
    draw_change(shard, phase, color);
  }

  // The transfer's effect on one account: planned, locked, applied or discarded.
  void draw_change(NodeId shard, Phase phase, Color color) const {
    const std::string amount = signed_dollars(bank.change(shard));
    const bool is_locked = bank.is_locked(shard);
    const Point at{x_of(shard) + (is_locked ? 0.7f * em : 0), plan.change};
    const Box box = phase == Phase::committed || is_locked ? board.text(at, amount)
                                                           : draw_note(board, at, amount);
    if (is_locked) draw_padlock(board, {box.x - 0.85f * em, at.y + 0.15f * em}, 1.1f * em, color);
    if (phase == Phase::aborted || phase == Phase::alone)
      board.line({{box.x - 3, at.y + 1}, {box.right() + 3, at.y - 1}}, board.hue(color).text, 2);
  }

  // A vote that found the coordinator down stays in the picture until the coordinator restarts.
  void draw_lost_vote(NodeId shard) const {
    if (bank.up(0) || is_decided || bank.phase_of(shard) == Phase::idle) return;
    const Message* vote = nullptr;
    for (const Message& message : bank.record().messages()) {
      if (message.from == static_cast<int>(shard)) vote = &message;
    }
    if (!vote || vote->is_in_flight() || vote->fate == Delivery::arrived) return;
    draw_dropped_envelope(board, {x_of(shard), plan.envelopes},
                          name_of(static_cast<Kind>(vote->kind)));
  }

  void draw_waiting_message(NodeId shard) const {
    const Point at{x_of(shard), plan.envelopes};
    if (const auto held = coordinator.waiting.find(shard);
        !bank.up(0) && held != coordinator.waiting.end())
      draw_dropped_envelope(board, at, name_of(held->second));
    const auto kind = bank.next_message(shard);
    if (!kind || (!bank.is_by_hand() && !board.shows(Part::draft))) return;
    const Text name = name_of(*kind);
    const Command deliver{phrase({"deliver-", shard}), {}};
    const bool awaits_crash = !board.offers(deliver) && board.offers(crash(0).action.command);
    draw_waiting_envelope(
        board, {.at = at,
                .label = name,
                .color = awaits_crash ? Color::idle : color_of(*kind),
                .destination = {at.x, plan.shard},
                .deliver = {deliver, fill(texts::deliver_kind,
                                          {{"kind", name}, {"shard", bank.name(shard)}})},
                .drop_side = std::nullopt,
                .why_inert = awaits_crash ? texts::crash_first : Text{}});
  }

  std::optional<Flight> flight_of(const Message& message) const {
    // The clock can stop before a lost message has faded, which would leave it on top of a node.
    if (!message.is_in_flight() &&
        (message.to == 0 || !bank.up(static_cast<NodeId>(message.to)) || !bank.moving()))
      return std::nullopt;
    const auto kind = static_cast<Kind>(message.kind);
    const Route down = route_to(static_cast<NodeId>(std::max(message.from, message.to)));
    // A message that was waiting goes on from where its envelope was.
    const Route last_leg{{down.at(1).x, plan.envelopes}, down.at(1)};
    // Replies to a coordinator that is down stay on their own wires, so that each can be seen.
    const Route up = bank.up(0) ? down.reversed() : last_leg.reversed();
    return Flight{message.from != 0   ? up
                  : bank.is_by_hand() ? last_leg
                                      : down,
                  name_of(kind), color_of(kind)};
  }

  // The two phases, as stations on a line.
  void draw_phases() const {
    const Phase phase = coordinator.phase;
    const auto votes = static_cast<int>(coordinator.yes_votes.size());
    int done = 0;
    for (NodeId shard = 1; shard < bank.size(); ++shard) done += state_of(shard).was_told;
    const bool is_defied = phase == Phase::committed && !bank.shards_in(Phase::alone).empty();
    const Seats stations = column(2, {28, 68}, 76);
    const auto draw_station = [&](int index, Text title, const std::string& result, Icon icon) {
      const Point at = stations[index];
      draw_badge(board, icon, at, 17,
                 icon == Icon::check   ? Color::good
                 : icon == Icon::cross ? Color::bad
                                       : Color::idle);
      board.text(at + Point{28, 0}, title, {.align = Align::left});
      draw_note(board, at + Point{28, 27}, result, Align::left);
    };
    draw_idle_wire(board, {stations[0], stations[1]});
    // The tally is only in memory, so a crash before the decision erases it.
    const bool has_tally = !coordinator.was_undecided && (bank.up(0) || is_decided);
    draw_station(0, texts::phase_1,
                 phase == Phase::idle ? ""
                 : has_tally          ? fill(texts::tally, {{"votes", votes}, {"count", shards}})
                                      : std::string{texts::tally_lost.view()},
                 phase == Phase::committed ? Icon::check
                 : phase == Phase::aborted ? Icon::cross
                 : phase == Phase::asking  ? Icon::wait
                                           : Icon::none);
    draw_station(1,
                 !is_decided               ? texts::phase_2
                 : phase == Phase::aborted ? texts::phase_2_abort
                                           : texts::phase_2_commit,
                 is_decided ? fill(texts::applied, {{"done", done}, {"count", shards}}) : "",
                 !is_decided      ? Icon::none
                 : is_defied      ? Icon::cross
                 : done == shards ? Icon::check
                                  : Icon::wait);
  }

  void draw_total() const {
    const auto [sum, pending, missing] = bank.money();
    const Type type{plan.has_phases ? Size::heading : Size::label,
                    missing != 0 ? board.hue(Color::bad).text : 0, Align::left};
    const Box box =
        board.text(plan.total, fill(texts::total, {{"sum", TwoPhaseCommit::dollars(sum)}}), type);
    const Point below{box.x, box.bottom() + board.pick(1.2f, 0.9f) * em};
    if (missing == 0) {
      if (pending != 0)
        draw_note(board, below, fill(texts::money_pending, {{"amount", signed_dollars(pending)}}),
                  Align::left);
      return;
    }
    const std::string damage = fill(missing > 0 ? texts::money_missing : texts::money_too_much,
                                    {{"amount", TwoPhaseCommit::dollars(std::abs(missing))}});
    const Point middle = below + Point{board.measure(damage).x / 2, 0};
    plan.has_phases ? draw_stamp(board, middle + Point{1.3f * em, 0}, damage)
                    : draw_label(board, middle + Point{0.3f * em, 0}, damage, Color::bad);
  }

  void draw_timers() const {
    const Command expire{"time-out", {}};
    if (!board.offers(expire)) return;
    const Box timer = draw_timer(board, plan.timer, 1.1f * em, 0.8f, Color::write);
    hang_chips(board, timer, {{{texts::time_out, {expire}}}, Side::right});
  }

  // Whoever is waiting for a deposit that was aborted, or else can't use their locked account.
  void draw_victim() const {
    std::vector<NodeId> wronged = bank.shards_in(Phase::alone);
    std::erase(wronged, NodeId{1});
    const bool is_locked_out = wronged.empty();
    if (is_locked_out) wronged = bank.shards_in(Phase::blocked);
    if (wronged.empty()) return;
    const bool faces_left = !plan.has_phases && x_of(wronged[0]) > plan.coordinator.x;
    const Figure figure = draw_person(
        board, {.who = static_cast<Who>((wronged[0] - 1) % 4),
                .feet = {plan.has_phases ? plan.victim.x : x_of(wronged[0]), plan.victim.y},
                .height = plan.victim_height,
                .mood = Mood::wronged,
                .faces_left = faces_left,
                .is_bust = true});
    const std::string words = fill(is_locked_out ? texts::cannot_pay : texts::where_is,
                                   {{"amount", TwoPhaseCommit::dollars(TwoPhaseCommit::payment)}});
    const float half = board.measure(words, {.width = plan.speech_width}).x / 2;
    if (!plan.has_phases) {
      draw_bubble(board, figure.mouth + Point{(half + 2.4f * em) * (faces_left ? -1.f : 1.f), 0},
                  words, figure.mouth, plan.speech_width);
      return;
    }
    draw_bubble(board, plan.speech, words, figure.bounds.top_middle(), plan.speech_width);
    if (!is_locked_out) return;
    const Point start{figure.bounds.right() + em, plan.victim.y - 0.9f * em};
    const Point lock{x_of(wronged[0]), plan.plates.bottom() + 0.5f * em};
    draw_wire(board, {start, {lock.x, start.y}, lock}, Color::write);
    draw_flying_envelope(board, {plan.rent, start.y}, texts::rent, Color::write);
  }

  void draw() const {
    draw_wires();
    draw_coordinator();
    for (NodeId shard = 1; shard < bank.size(); ++shard) draw_ground(board, plate_of(shard), em);
    for (NodeId shard = 1; shard < bank.size(); ++shard) draw_asking(shard);
    for (NodeId shard = 1; shard < bank.size(); ++shard) {
      draw_shard(shard);
      draw_lost_vote(shard);
      draw_waiting_message(shard);
    }
    if (plan.has_phases) {
      draw_phases();
    } else if (coordinator.phase != Phase::idle) {
      draw_note(board, {10, 12},
                fill(texts::phase_number, {{"number", coordinator.phase == Phase::asking ? 1 : 2}}),
                Align::left);
    }
    draw_total();
    if (board.shows(Part::timer)) draw_timers();
    if (board.shows(Part::victim)) draw_victim();
    draw_traffic(board, [this](const Message& message) { return flight_of(message); });
  }
};

}  // namespace

void draw_commit_scene(Canvas& canvas, const Box& area, const TwoPhaseCommit& model) {
  Board board{canvas, area, model};
  CommitScene{board, model}.draw();
}

}  // namespace microsims::two_phase_commit_sim
