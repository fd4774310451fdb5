#include "coordination_service/view.hpp"

#include "coordination_service/staging.hpp"
#include "stage/cast/cast.hpp"

namespace microsims::lock_scene {
namespace {

using namespace cast;
namespace texts = coordination_service_texts;
using Purpose = CoordinationService::Purpose;

struct ServersPlan {
  Side chip_side = Side::below;  // with chips on their right, the servers form a column
  float pitch, radius;
};
struct WorkersPlan {
  Seats seats;
  float radius;
  Point bubble_offset;
  Text bubble_text = texts::believes_aloud;
};
struct LockPlan {
  Side flow;  // from the service, through the workers, to the invoice
  Box service;
  Placement title, holder;  // in the service's box
  Placement padlock;        // on the holder's name
  float padlock_width;
  ServersPlan servers;
  WorkersPlan two_workers, three_workers;
  bool mirrors_last_bubble = false;
  Point key_offset;                 // from a worker's center
  Placement lease_sign, total_tag;  // on a worker
  Point invoice;
  float invoice_width;
  std::size_t invoice_lines;
  Side first_outcome_side;  // of the bend in the first worker's wire
  float sign_width;
  float worker_clearance, service_clearance = 0;  // how far short of them a lock message stops
  Text token_text, item_text, fence_text, renew_text{};
};
constexpr LockPlan wide_locks{.flow = Side::right,
                              .service = {4, 8, 228, 536},
                              .title = {.side = Side::above, .gap = 0.3f, .is_inside = true},
                              .holder = {.side = Side::above, .gap = 7.6f, .is_inside = true},
                              .padlock = {.side = Side::above, .gap = 0.6f},
                              .padlock_width = 64,
                              .servers = {.chip_side = Side::right, .pitch = 96, .radius = 28},
                              .two_workers = {.seats = {.first = {526, 132}, .step = {0, 264}},
                                              .radius = 64,
                                              .bubble_offset = {194, -56}},
                              .three_workers = {.seats = {.first = {512, 86}, .step = {0, 178}},
                                                .radius = 50,
                                                .bubble_offset = {180, -56}},
                              .key_offset = {-202, -48},
                              .lease_sign = {.side = Side::left, .gap = 1.2f},
                              .total_tag = {.side = Side::right, .gap = 2.6f},
                              .invoice = {898, 264},
                              .invoice_width = 196,
                              .invoice_lines = 6,
                              .first_outcome_side = Side::above,
                              .sign_width = 136,
                              .worker_clearance = 44,
                              .token_text = texts::token_is,
                              .item_text = texts::item_of,
                              .fence_text = texts::highest_token,
                              .renew_text = texts::label_renew};
constexpr LockPlan narrow_locks{
    .flow = Side::below,
    .service = {4, 2, 382, 78},
    .title = {.side = Side::left, .flush = Flush::start, .is_inside = true},
    .holder = {.side = Side::right, .flush = Flush::start, .is_inside = true},
    .padlock = {.side = Side::left, .flush = Flush::end},
    .padlock_width = 16,
    .servers = {.pitch = 76, .radius = 15},
    .two_workers = {.seats = {.first = {74, 204}, .step = {242, 0}},
                    .radius = 34,
                    .bubble_offset = {121, 0}},
    .three_workers = {.seats = {.first = {67, 204}, .step = {128, 0}},
                      .radius = 32,
                      .bubble_offset = {66, 28},
                      .bubble_text = texts::believes_briefly},
    .mirrors_last_bubble = true,
    .key_offset = {0, -54},
    .lease_sign = {.side = Side::above, .gap = 0.6f},
    .total_tag = {.side = Side::below, .gap = 4.4f},
    .invoice = {195, 352},
    .invoice_width = 112,
    .invoice_lines = 2,
    .first_outcome_side = Side::below,
    .sign_width = 86,
    .worker_clearance = 14,
    .service_clearance = 38,
    .token_text = texts::token_number,
    .item_text = texts::item_of_short,
    .fence_text = texts::highest_token_short};

// A key stands for a lease.
void draw_lease_key(Board& board, const Anchor& at) {
  const float scale = board.em() / 31;
  const ImU32 green = board.hue(Color::good).fill;
  const Pen::Scope noun = board.as_noun(Color::good);
  const Pen::Scope placed = board.place(board.center_at(at, Point{106, 42} * scale), scale);
  board.line(arc({32, 0}, 15, 0, full_turn), green, 12);
  board.path("M18 0L-48 0M-40 0L-40 15M-24 0L-24 15", {0, green, 11});
}

Point nearest_in(const Box& box, Point point) {
  return {std::clamp(point.x, box.x, box.right()), std::clamp(point.y, box.y, box.bottom())};
}

struct LockScene {
  Board& board;
  const CoordinationService& locks;

  const LockService& service = locks.service();
  const LockPlan& plan = board.pick(wide_locks, narrow_locks);
  float em = board.em();
  bool has_three =
      board.has_layout(Layout::three_workers) || service.worker(2).wants || locks.has_written(2);
  NodeId worker_count = has_three ? 3 : 2;
  const WorkersPlan& workers = has_three ? plan.three_workers : plan.two_workers;
  bool has_tokens = board.shows(Part::tokens) || locks.is_fencing();

  Point seat(NodeId worker) const { return workers.seats[static_cast<int>(worker)]; }
  static Text letter(NodeId worker) { return CoordinationService::letters[worker].label; }

  // --- The lock service

  void draw_servers(Box area) const {
    const ServersPlan& layout = plan.servers;
    const auto& servers = service.servers();
    const int count = static_cast<int>(servers.size());
    const bool is_column = layout.chip_side == Side::right;
    if (is_column && board.offers({"server-1", false})) area.width = 3 * layout.radius;
    const float length = is_column ? area.height : area.width;
    const float pitch = std::min(layout.pitch, length / static_cast<float>(count));
    const Seats seats = (is_column ? column : row)(count, area.center(), pitch);
    for (int i = 0; i < count; ++i) {
      const auto id = static_cast<NodeId>(i);
      const bool is_up = servers.up(id);
      const bool leads = board.shows(Part::leader) && servers.leader() == id;
      const Chip chip = crash_chip({phrase({"server-", i + 1}), !is_up}, is_up,
                                   fill(texts::server_name, {{"server", i + 1}}));
      draw_server(board,
                  {.at = seats[i],
                   .radius = std::min(layout.radius, 0.35f * pitch),
                   .number = number_text(i + 1),
                   .color = leads ? Color::lead : Color::peer,
                   .health = is_up ? Health::up : Health::down,
                   .has_crown = leads,
                   .chips = {{chip}, layout.chip_side, is_column ? 0 : stagger(board, pitch, i)}});
    }
  }

  void draw_service() const {
    const auto holder = service.holder();
    const Color color = !service.has_majority() ? Color::bad : holder ? Color::good : Color::idle;
    const std::string status = !service.has_majority() ? texts::majority_lost
                               : holder ? fill(texts::held_by, {{"letter", letter(*holder)}})
                                        : texts::lock_free;
    const Box inner = plan.service.inset_by(0.6f * em);
    draw_ground(board, plan.service, 1.2f * em);
    board.text(plan.title(inner), texts::lock_service);
    const Box words = draw_text(board, plan.holder(inner), status, color);
    draw_padlock(board, plan.padlock(words), plan.padlock_width, color, !holder);
    Box rest = plan.service;
    cut_top(rest, words.bottom() - rest.y);
    draw_servers(rest.inset_by(0.3f * em));
  }

  // --- The workers

  Route lease_route(NodeId worker) const {
    return Route{nearest_in(plan.service, seat(worker)), seat(worker)}.trimmed(
        0, 1.15f * workers.radius);
  }

  // Where a worker's wire turns toward the invoice.
  Point bend(NodeId worker) const {
    return seat(worker) + (plan.invoice - seat(worker)).scaled(outward(plan.flow));
  }

  Route write_route(NodeId worker, const Box& invoice) const {
    const Point last_turn = has_three && worker == 1 ? seat(worker) : bend(worker);
    const Route route{seat(worker), last_turn, nearest_in(invoice, last_turn)};
    return route.trimmed(1.3f * workers.radius, wire_width(board) / 2);
  }

  // Blue while the worker acts on what it read, and then the color of its latest write.
  Color storage_color(NodeId worker) const {
    if (service.worker(worker).believes()) return Color::read;
    const LockService::Write* write = locks.last_write_by(worker);
    if (!write) return Color::idle;
    return write->accepted && !write->overwrites ? Color::write : Color::bad;
  }

  void draw_wires_of(NodeId worker, const Box& invoice) const {
    const auto& self = service.worker(worker);
    const Route route = write_route(worker, invoice);
    const bool wrote_last = !service.writes().empty() && service.writes().back().worker == worker;
    const Wire wires[] = {
        {lease_route(worker), service.holder() == worker ? Color::good : Color::idle, self.paused},
        {.route = self.believes() ? route.reversed() : route,
         .color = storage_color(worker),
         .is_past = self.believes() ? self.paused : !wrote_last}};
    draw_wires(board, wires);
  }

  // What the worker last read or wrote, on its wire.
  void draw_total(NodeId worker, const Box& body, const Box& invoice) const {
    const Color color = storage_color(worker);
    if (color == Color::idle) return;
    const bool is_read = color == Color::read;
    const auto token = is_read ? service.worker(worker).token : locks.last_write_by(worker)->token;
    const std::string total =
        is_read ? locks.dollars(locks.grant_of(token).read) : locks.total(token);
    const Text wording = is_read      ? texts::read_total
                         : has_tokens ? texts::total_with_token
                                      : texts::wrote_total;
    const std::string words = fill(wording, {{"total", total}, {"token", token}});
    if (board.box_at(plan.total_tag(body), {em, 2 * em}).overlaps(invoice)) {
      draw_if_free(board, above(invoice, 0.2f, Flush::end), total,
                   {.color = board.hue(color).text});
    } else {
      draw_tag(board, plan.total_tag(body), words, color, plan.sign_width);
    }
  }

  // The truth about a worker's lease, which the worker may not know.
  void draw_lease(NodeId worker, const Box& body) const {
    const auto& self = service.worker(worker);
    const NamedValues token = {{"token", self.token}};
    if (locks.is_blocked(worker))
      draw_label(board, plan.lease_sign(body), texts::waiting_for_lock, Color::idle);
    if (!self.believes()) return;
    if (service.holder() != worker) {
      draw_stamp(board, plan.lease_sign(body),
                 fill(has_tokens ? texts::token_expired : texts::lease_expired, token), Color::bad,
                 Size::label, 6.8f * em);
      return;
    }
    Box last = box_around(seat(worker) + plan.key_offset, 2);
    draw_lease_key(board, left_of(last));
    if (has_tokens) last = board.text(right_of(last), fill(plan.token_text, token));
    if (!locks.lease_left() || !board.shows(Part::lease)) return;
    draw_timer(board, right_of(last), 0.8f * em, 1 - static_cast<float>(service.silence(worker)),
               self.paused ? Color::bad : Color::good);
  }

  std::vector<Chip> chips_of(NodeId worker) const {
    const auto& self = service.worker(worker);
    std::vector<Chip> chips;
    const auto move = [&](const char* verb) { return Command{locks.move_id(verb, worker), {}}; };
    // A worker that runs by itself, as in a scenario, can only be paused and resumed.
    if (!locks.is_by_hand() && (self.wants || !board.offers(move("lock")))) {
      return {{self.paused ? texts::move_resume : texts::move_pause,
               {{locks.node_control_id(worker), self.paused},
                board.action_for(move(self.paused ? "resume" : "pause")).label}}};
    }
    if (locks.has_item_left(worker) && !self.paused)
      chips.push_back({texts::label_acquire, board.action_for(move("lock")), Color::good});
    const auto offer = [&](const char* verb, Text text, Color color) {
      if (board.allows(move(verb))) chips.push_back({text, board.action_for(move(verb)), color});
    };
    offer("write", texts::move_write, Color::write);
    offer("pause", texts::move_pause, Color::idle);
    offer("resume", texts::move_resume, Color::idle);
    return chips;
  }

  void draw_worker(NodeId worker, const Box& invoice) const {
    const auto& self = service.worker(worker);
    const Box body = box_around(seat(worker), workers.radius);
    draw_lease(worker, body);
    draw_server(board,
                {.at = seat(worker),
                 .radius = workers.radius,
                 .number = letter(worker),
                 .name = locks.name(worker),
                 .value = fill(texts::adds, {{"price", locks.dollars(locks.prices[worker])}}),
                 .color = self.believes() && !self.paused ? Color::good : Color::idle,
                 .health = self.paused ? Health::frozen : Health::up,
                 .chips = {chips_of(worker)}});
    draw_total(worker, body, invoice);
    if (!self.believes() || locks.paused_worker() != worker) return;
    const Mirror mirror{body, plan.mirrors_last_bubble && worker + 1 == worker_count};
    const Point mouth = seat(worker) + workers.bubble_offset.unit() * (1.15f * workers.radius);
    draw_bubble(board, mirror(seat(worker) + workers.bubble_offset), workers.bubble_text,
                mirror(mouth), 8.5f * em);
  }

  // --- Storage

  Box draw_invoice() const {
    const auto& writes = service.writes();
    const std::uint64_t highest = service.largest_token();
    const std::string fence =
        highest == 0 ? texts::fencing_on : fill(plan.fence_text, {{"token", highest}});
    const float fence_width = 9.3f * em;
    Paper paper{
        .kind = Paper::Kind::invoice,
        .width = plan.invoice_width,
        .title = texts::invoice,
        .value = locks.invoice(),
        .color = locks.lost_updates() > 0 ? Color::bad : Color::idle,
        .footer = locks.is_fencing() ? label_size(board, fence, fence_width).y + 0.2f * em : 0,
        .at = plan.invoice};
    // Without room for every item, list only those that are missing.
    const std::size_t lines = plan.invoice_lines - (locks.is_fencing() ? 1 : 0);
    const bool lists_all = !writes.empty() && writes.size() + 1 < lines;
    if (lists_all) paper.items.push_back({texts::first_items, locks.dollars(locks.first_total)});
    for (std::size_t i = 0; i < writes.size() && paper.items.size() < lines; ++i) {
      if (!locks.adds_item(i) || !(lists_all || locks.is_lost(i))) continue;
      paper.items.push_back({fill(plan.item_text, {{"letter", letter(writes[i].worker)}}),
                             locks.dollars(locks.prices[writes[i].worker]), locks.is_lost(i)});
    }
    const Box box = draw_paper(board, paper);
    if (locks.is_fencing())
      draw_tag(board, inside(box, Side::below, 0.25f), fence, Color::good, fence_width);
    return box;
  }

  // What became of the latest write, on the side of the worker that is responsible.
  void draw_outcome() const {
    News outcome = locks.write_outcome();
    if (outcome.head.empty()) return;
    const LockService::Write* late = locks.lost_late_write();
    const NodeId author = late ? late->worker : service.writes().back().worker;
    if (late) {
      outcome.head = fill(texts::verdict_wrote_late, {{"letter", letter(author)}});
    } else if (has_three && author == 1 && locks.just_erased()) {
      // The middle worker has no side of its own, so its stamp would seem to blame the last one.
      outcome.head = fill(texts::verdict_erased, {{"letter", letter(author)}});
    }
    const bool is_first = author == 0;
    const Box corner = box_around(bend(is_first ? 0 : worker_count - 1));
    const Anchor at = beside(corner, is_first ? plan.first_outcome_side : Side::below);
    // A stamp has a check or a cross, and a late write that was accepted deserves neither.
    if (outcome.tone == Tone::plain) {
      draw_label(board, at, outcome.head, Color::write, plan.sign_width);
    } else {
      draw_stamp(board, at, outcome.head, tone_color(outcome.tone), Size::label, plan.sign_width);
    }
  }

  // Routine traffic has no label.
  std::optional<Flight> flight_of(const Message& message, const Box& invoice) const {
    // Keep-alives would otherwise hang in midair once the model is idle.
    if (!locks.moving()) return std::nullopt;
    // Lane 0 is storage. All the servers are at the end of the same wire.
    const bool is_outgoing =
        message.from >= 1 && message.from <= static_cast<int>(CoordinationService::workers);
    const auto worker = static_cast<NodeId>((is_outgoing ? message.from : message.to) - 1);
    if (worker >= worker_count) return std::nullopt;
    const bool is_storage = message.from == 0 || message.to == 0;
    const Route wire = is_storage ? write_route(worker, invoice) : lease_route(worker).reversed();
    // Stop short of the worker and its chips, and of the servers' chips.
    const float clearance = is_storage ? 50 : plan.worker_clearance;
    const Route outbound = wire.trimmed(std::min(clearance, 0.9f * wire.length()),
                                        is_storage ? 0 : plan.service_clearance);
    const Route route = is_outgoing ? outbound : outbound.reversed();
    if (static_cast<LockMessage::Kind>(message.kind) == LockMessage::Kind::refused)
      return Flight{route, texts::message_refused, Color::bad};
    const Purpose purpose = locks.purpose_of(message.number);
    // The service repeats a grant until the worker has heard it.
    if (purpose.kind == Purpose::grant && service.worker(worker).believes()) return std::nullopt;
    if (purpose.kind == Purpose::write) return Flight{route, locks.total(purpose.token)};
    if (purpose.kind == Purpose::grant) return Flight{route, texts::label_granted, Color::good};
    if (purpose.kind == Purpose::expiry) return Flight{route, texts::expired_stamp, Color::bad};
    const Text by_purpose[] = {{}, texts::label_acquire, plan.renew_text, texts::label_release};
    return Flight{route, by_purpose[purpose.kind], Color::idle};
  }

  void draw() const {
    const Box invoice = draw_invoice();
    for (NodeId worker = 0; worker < worker_count; ++worker) draw_wires_of(worker, invoice);
    draw_service();
    for (NodeId worker = 0; worker < worker_count; ++worker) draw_worker(worker, invoice);
    draw_outcome();
    draw_traffic(board, [&](const Message& message) { return flight_of(message, invoice); });
  }
};

}  // namespace
}  // namespace microsims::lock_scene

void microsims::CoordinationServiceView::draw(Canvas& canvas, const Box& area,
                                              const CoordinationService& model) {
  cast::Board board{canvas, area, model};
  lock_scene::LockScene{board, model}.draw();
}
