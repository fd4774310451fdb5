#include "coordination_service/view.hpp"

#include "coordination_service/staging.hpp"
#include "stage/cast/cast.hpp"

namespace microsims::lock_scene {
namespace {

using namespace cast;
namespace texts = coordination_service_texts;

struct LockPlan {
  bool is_wide;
  Box service;
  Seats two_workers, three_workers;
  float two_radius, three_radius;
  Point key, expiry, reading;  // relative to a worker
  Point invoice;
  float invoice_width, invoice_lane;
  float sign_width;
};
constexpr LockPlan wide_locks{.is_wide = true,
                              .service = {4, 8, 228, 536},
                              .two_workers = {{526, 132}, {0, 264}},
                              .three_workers = {{512, 86}, {0, 178}},
                              .two_radius = 64,
                              .three_radius = 50,
                              .key = {-182, -34},
                              .expiry = {-182, 48},
                              .reading = {176, 0},
                              .invoice = {898, 219},
                              .invoice_width = 196,
                              .invoice_lane = 0,
                              .sign_width = 136};
constexpr LockPlan narrow_locks{.is_wide = false,
                                .service = {4, 2, 382, 78},
                                .two_workers = {{74, 204}, {242, 0}},
                                .three_workers = {{67, 204}, {128, 0}},
                                .two_radius = 34,
                                .three_radius = 32,
                                .key = {0, -54},
                                .expiry = {0, -67},
                                .reading = {0, 120},
                                .invoice = {195, 302},
                                .invoice_width = 112,
                                .invoice_lane = 342,
                                .sign_width = 86};

// The sim's one prop, which stands for a lease. One that has expired is snapped.
void draw_lease_key(Board& board, Point at, float scale, bool is_snapped) {
  const Color color = is_snapped ? Color::bad : Color::good;
  const Pen::Scope noun = board.as_noun(color);
  for (const float drop : {4.f, 0.f}) {
    const ImU32 paint = drop > 0 ? board.hue(color).edge : board.hue(color).fill;
    const Pen::Scope placed = board.place(at + Point{0, drop * scale}, scale);
    board.line(arc({32, 0}, 15, 0, full_turn), paint, 12);
    board.path("M18 -5L-8 -5L-4 0L-10 5L18 5Z", {paint, paint});
    const Pen::Scope blade =
        board.place(is_snapped ? Point{-9, 3} : Point{}, 1, is_snapped ? -0.3f : 0);
    board.path(
        "M-8 -5L-48 -5L-53 0L-48 5L-44 5L-44 19L-35 19L-35 11L-29 11L-29 19L-20 19L-20 5L-10 5L-4 "
        "0Z",
        {paint, paint});
  }
}

struct LockScene {
  Board& board;
  const CoordinationService& locks;

  const LockService& service = locks.service();
  const LockPlan& plan = board.pick(wide_locks, narrow_locks);
  float em = board.em();
  bool has_three =
      board.has_layout(Layout::three_workers) || service.worker(2).wants || locks.has_written(2);
  NodeId workers = has_three ? 3 : 2;
  float radius = has_three ? plan.three_radius : plan.two_radius;
  bool has_tokens = board.shows(Part::tokens) || locks.is_fencing();

  Point seat(NodeId worker) const {
    return (has_three ? plan.three_workers : plan.two_workers)[static_cast<int>(worker)];
  }
  static Text letter(NodeId worker) { return CoordinationService::letters[worker].label; }

  // --- The lock service

  // Returns the height at which the servers end.
  float draw_servers() const {
    const auto& servers = service.servers();
    const int count = static_cast<int>(servers.size());
    const bool is_column = plan.is_wide && board.shows(Part::server_chips);
    const float pitch = is_column ? 50
                                  : std::min(plan.is_wide ? 66.f : 76.f,
                                             (plan.service.width - 8) / static_cast<float>(count));
    const float middle = plan.service.center().x;
    const Seats seats =
        is_column ? Seats{{board.offers({"server-1", false}) ? 54 : middle, 96}, {0, pitch}}
                  : row(count, {middle, board.pick(100.f, 54.f)}, pitch);
    const float size = std::min(board.pick(25.f, 15.f), (is_column ? 0.35f : 0.38f) * pitch);
    for (int i = 0; i < count; ++i) {
      const auto id = static_cast<NodeId>(i);
      const bool is_up = servers.up(id);
      const bool leads = board.shows(Part::leader) && servers.leader() == id;
      draw_server(board, {.at = seats[i],
                          .radius = size,
                          .number = number_text(i + 1),
                          .color = leads ? Color::lead : Color::peer,
                          .health = is_up ? Health::up : Health::down,
                          .has_crown = leads,
                          .chips = {{crash_chip({phrase({"server-", i + 1}), !is_up}, is_up,
                                                fill(texts::server_name, {{"server", i + 1}}))},
                                    is_column ? Side::right : Side::below,
                                    is_column ? 0.5f * em : stagger(board, pitch, i)}});
    }
    return seats[count - 1].y + 1.3f * size;
  }

  void draw_grants(float top) const {
    const auto& grants = locks.grants();
    const auto room =
        static_cast<std::size_t>(std::max(0.f, plan.service.bottom() - top - 40) / 47);
    if (room == 0 || grants.empty()) return;
    Log log{{plan.service.center().x, top}, plan.service.width - 24, texts::grants};
    for (std::size_t i = grants.size() - std::min(room, grants.size()); i < grants.size(); ++i) {
      const CoordinationService::Grant& grant = grants[i];
      const bool is_held = i + 1 == grants.size() && service.holder();
      const Text status = is_held             ? texts::grant_held
                          : grant.has_expired ? texts::grant_expired
                                              : texts::grant_released;
      log.entries.push_back(
          {fill(texts::grant, {{"letter", letter(grant.worker)}, {"status", status}}),
           is_held             ? Color::good
           : grant.has_expired ? Color::bad
                               : Color::idle});
    }
    draw_log(board, log);
  }

  void draw_service() const {
    const auto holder = service.holder();
    const Color color = !service.has_majority() ? Color::bad : holder ? Color::good : Color::idle;
    const std::string status = !service.has_majority() ? texts::majority_lost
                               : holder ? fill(texts::held_by, {{"letter", letter(*holder)}})
                                        : texts::lock_free;
    const Type type{.color = board.hue(color).text};
    draw_ground(board, plan.service, 1.2f * em);
    const float bottom = draw_servers();
    if (!plan.is_wide) {
      board.text({16, 18}, texts::lock_service, {.align = Align::left});
      const Box words = board.text({376, 18}, status, {.color = type.color, .align = Align::right});
      draw_padlock(board, {words.x - 16, 22}, 16, color, !holder);
      return;
    }
    const float x = plan.service.center().x;
    const float width = bottom > 300 ? 44 : 84, lock = bottom + 16 + width;
    board.text({x, 40}, texts::lock_service, {Size::subhead});
    const Box body = draw_padlock(board, {x, lock + 0.1f * width}, width, color, !holder);
    const Box words = board.text({x, body.bottom() + 1.1f * em}, status, type);
    draw_grants(words.bottom() + 0.6f * em);
  }

  // --- The workers

  Route lease_route(NodeId worker) const {
    const Point at = seat(worker);
    const Point start =
        plan.is_wide ? Point{plan.service.right(), at.y} : Point{at.x, plan.service.bottom() + 6};
    return Route{start, at}.trimmed(0, (service.worker(worker).paused ? 1.3f : 1.05f) * radius);
  }

  Route write_route(NodeId worker, const Box& invoice) const {
    const Point at = seat(worker);
    const bool is_middle = has_three && worker == 1, is_first = worker == 0;
    const float x = invoice.center().x, y = plan.invoice_lane;
    const Route route =
        is_middle      ? Route{at, plan.is_wide ? Point{invoice.x, at.y} : Point{at.x, invoice.y}}
             : plan.is_wide ? Route{at, {x, at.y}, {x, is_first ? invoice.y : invoice.bottom()}}
                            : Route{at, {at.x, y}, {is_first ? invoice.x : invoice.right(), y}};
    return route.trimmed(1.3f * radius, wire_width(board) / 2);
  }

  // The worker's latest write, if it hasn't asked for the lock since.
  const LockService::Write* last_write(NodeId worker) const {
    const auto& writes = service.writes();
    if (service.worker(worker).believes()) return nullptr;
    for (std::size_t i = writes.size(); i-- > 0;) {
      if (writes[i].worker == worker) return &writes[i];
    }
    return nullptr;
  }

  void draw_wires(NodeId worker, const Box& invoice) const {
    const auto& self = service.worker(worker);
    const Route to_storage = write_route(worker, invoice);
    const LockService::Write* write = last_write(worker);
    if (service.holder() == worker) {
      draw_wire(board, lease_route(worker), Color::good);
    } else {
      draw_idle_wire(board, lease_route(worker), self.paused);
    }
    if (self.believes()) return draw_wire(board, to_storage.reversed(), Color::read);
    if (!write) return draw_idle_wire(board, to_storage);
    draw_wire(board, to_storage, write->accepted && !write->overwrites ? Color::write : Color::bad);
  }

  // What the worker last read or wrote, on its wire.
  void draw_transfer(NodeId worker) const {
    const auto& self = service.worker(worker);
    const LockService::Write* write = last_write(worker);
    if (!self.believes() && !write) return;
    const int lane = locks.lane_of(service.node_of(worker));
    for (const Message& message : locks.record().messages()) {
      // An envelope between the worker and storage would pass over the label.
      const bool is_on_wire =
          (message.from == lane && message.to == 0) || (message.from == 0 && message.to == lane);
      if (is_on_wire && message.is_in_flight() && locks.moving()) return;
    }
    const bool is_cramped = !plan.is_wide && has_three && worker == 1;
    const std::string words =
        write ? fill(has_tokens && !is_cramped ? texts::total_with_token : texts::wrote_total,
                     {{"total", locks.total(write->token)}, {"token", write->token}})
              : fill(texts::read_total,
                     {{"total", CoordinationService::dollars(locks.grant_of(self.token).read)}});
    const Color color = !write                                  ? Color::read
                        : write->accepted && !write->overwrites ? Color::write
                                                                : Color::bad;
    if (is_cramped) {
      draw_if_free(board, plan.invoice + Point{12, -10}, words,
                   {.color = board.hue(color).text, .align = Align::left});
    } else {
      draw_label(board, seat(worker) + plan.reading, words, color, write ? plan.sign_width : 0);
    }
  }

  // The truth about a worker's lease, which the worker may not know.
  void draw_lease(NodeId worker) const {
    const auto& self = service.worker(worker);
    const Point at = seat(worker);
    if (!self.believes()) {
      // Otherwise a request or a grant is on the wire, and says as much.
      const bool is_held_up =
          !service.has_majority() || service.holder().value_or(worker) != worker;
      if (self.wants && is_held_up)
        draw_label(board, at + plan.key, texts::waiting_for_lock, Color::idle);
      return;
    }
    const bool has_expired = service.holder() != worker;
    if (has_expired) {
      draw_stamp(board, at + plan.expiry,
                 fill(plan.is_wide ? texts::lease_expired
                      : has_tokens ? texts::token_expired
                                   : texts::expired_stamp,
                      {{"token", self.token}}),
                 Color::bad, Size::label, board.pick(plan.sign_width, 96.f));
      if (!plan.is_wide) return;
    }
    const Point key = at + plan.key + Point{plan.is_wide ? (has_tokens ? -58.f : 0.f) : -32.f, 0};
    draw_lease_key(board, key, board.pick(has_tokens ? 0.6f : 0.8f, 0.45f), has_expired);
    if (has_tokens) {
      board.text(
          key + Point{board.pick(38.f, 45.f), 0},
          fill(plan.is_wide ? texts::token_is : texts::token_number, {{"token", self.token}}),
          {.align = Align::left});
    }
    const auto left = locks.lease_left();
    if (!left || has_expired || !board.shows(Part::lease)) return;
    const auto spent = static_cast<float>(service.silence(worker));
    const Color color = self.paused ? Color::bad : Color::good;
    if (plan.is_wide) {
      draw_meter(board, at + plan.expiry + Point{0, 0.7f * em}, 176, 1 - spent, color,
                 texts::lease_left, seconds_text(*left));
    } else {
      draw_timer(board, key + Point{has_tokens ? 86.f : 56.f, 0}, 11, 1 - spent, color);
    }
  }

  std::vector<Chip> chips_of(NodeId worker) const {
    const bool is_paused = service.worker(worker).paused;
    if (!board.shows(Part::moves) && !locks.is_by_hand()) {
      return {{is_paused ? texts::move_resume : texts::move_pause,
               {{CoordinationService::node_control_id(worker), is_paused},
                fill(is_paused ? texts::tip_resume : texts::tip_pause,
                     {{"worker", CoordinationService::name(worker)}})}}};
    }
    std::vector<Chip> chips;
    const auto offer = [&](const char* verb, Text text, Text label, Color color) {
      const Command command{CoordinationService::move_id(verb, worker), {}};
      if (board.allows(command))
        chips.push_back(
            {text, {command, fill(label, {{"worker", CoordinationService::name(worker)}})}, color});
    };
    offer("lock", texts::label_acquire, texts::tip_lock, Color::good);
    offer("write", texts::move_write, texts::tip_write, Color::write);
    offer("pause", texts::move_pause, texts::tip_pause, Color::idle);
    offer("resume", texts::move_resume, texts::tip_resume, Color::idle);
    return chips;
  }

  void draw_worker(NodeId worker) const {
    const auto& self = service.worker(worker);
    const Point at = seat(worker);
    const std::string item =
        fill(texts::adds,
             {{"price", CoordinationService::dollars(CoordinationService::prices[worker])}});
    draw_server(board, {.at = at,
                        .radius = radius,
                        .number = letter(worker),
                        .name = CoordinationService::name(worker),
                        .value = item,
                        .color = self.believes() && !self.paused ? Color::good : Color::idle,
                        .health = self.paused ? Health::frozen : Health::up,
                        .chips = {chips_of(worker)}});
    if (!self.believes()) return;
    if (plan.is_wide) {
      draw_bubble(board, at + Point{radius + 130, -56}, texts::believes_aloud,
                  at + Point{1.2f, -0.4f} * radius, 170);
    } else if (has_three) {
      const float side = worker == 2 ? -1 : 1;
      draw_bubble(board, at + Point{66, 28} * side, texts::believes_briefly,
                  at + Point{radius, -2} * side);
    } else {
      const float side = worker == 0 ? 1 : -1;
      draw_bubble(board, {195, at.y - 22 * side}, texts::believes_aloud,
                  at + Point{1.25f * side, -0.2f * side} * radius);
    }
  }

  // --- Storage

  Box draw_invoice() const {
    const auto& writes = service.writes();
    const bool is_fencing = locks.is_fencing();
    const std::size_t most = board.pick(3, is_fencing ? 1 : 2);
    const std::uint64_t highest = service.largest_token();
    const std::string fence =
        fill(highest == 0 ? texts::fencing_on
                          : board.pick(texts::highest_token, texts::highest_token_short),
             {{"token", highest}});
    const float fence_width = board.pick(plan.invoice_width - 0.5f * em, 0.f);
    Paper paper{
        .kind = Paper::Kind::invoice,
        .top = plan.invoice,
        .width = plan.invoice_width,
        .title = texts::invoice,
        .value = locks.invoice(),
        .color = locks.lost_updates() > 0 ? Color::bad : Color::idle,
        .footer = is_fencing ? board.measure(fence, {.width = fence_width}).y + 0.5f * em : 0};
    // The narrow board has room only for the items that are missing.
    for (std::size_t i = writes.size(); i-- > 0 && paper.items.size() < most;) {
      const NodeId worker = writes[i].worker;
      if (!writes[i].accepted || (!plan.is_wide && !locks.is_lost(i))) continue;
      paper.items.insert(
          paper.items.begin(),
          {fill(plan.is_wide ? texts::item_of : texts::item_of_short, {{"letter", letter(worker)}}),
           CoordinationService::dollars(CoordinationService::prices[worker]), locks.is_lost(i)});
    }
    if (plan.is_wide && !paper.items.empty() && writes.size() <= most)
      paper.items.insert(
          paper.items.begin(),
          {texts::first_items, CoordinationService::dollars(CoordinationService::first_total)});
    // On the wide board it grows both ways, to stay level with the middle worker.
    if (plan.is_wide)
      paper.top.y -= 0.7f * em * static_cast<float>(paper.items.size()) + paper.footer / 2;
    const Box box = draw_paper(board, paper);
    if (is_fencing)
      draw_label(board, {box.center().x, box.bottom() - 0.6f * paper.footer}, fence, Color::good,
                 fence_width);
    return box;
  }

  // What became of the latest write, on its author's side of the invoice.
  void draw_verdict() const {
    const auto& writes = service.writes();
    if (writes.empty()) return;
    const std::uint64_t token = writes.back().token;
    const bool is_lost = writes.back().accepted && locks.lost_updates() > 0;
    const Text verdict = !writes.back().accepted ? texts::verdict_rejected
                         : is_lost               ? texts::verdict_lost
                         : token == locks.late_token()
                             ? board.pick(texts::verdict_late, texts::message_accepted)
                         : locks.has_retried() ? texts::verdict_retry
                                               : Text{};
    if (verdict.empty()) return;
    const bool is_first = writes.back().worker == 0;
    const Point at = !plan.is_wide ? Point{is_first ? 64.f : 326.f, 380}
                     : is_first    ? Point{906, seat(0).y - 46}
                                   : Point{906, seat(workers - 1).y + 50};
    draw_stamp(board, at,
               fill(verdict, {{"token", token}, {"letter", letter(writes.back().worker)}}),
               writes.back().accepted && !is_lost ? Color::good : Color::bad, Size::label,
               plan.sign_width);
  }

  // Routine traffic has no label.
  std::optional<Flight> flight_of(const Message& message, const Box& invoice) const {
    // Keep-alives would otherwise hang in midair once the model is idle.
    if (!locks.moving()) return std::nullopt;
    // Lane 0 is storage. All the servers are at the end of the same wire.
    const bool is_outgoing =
        message.from >= 1 && message.from <= static_cast<int>(CoordinationService::workers);
    const auto worker = static_cast<NodeId>((is_outgoing ? message.from : message.to) - 1);
    if (worker >= workers) return std::nullopt;
    const bool is_storage = message.from == 0 || message.to == 0;
    const Route wire = is_storage ? write_route(worker, invoice) : lease_route(worker).reversed();
    // Stop short of the worker and its chips, and of the servers' chips.
    const float clearance = plan.is_wide ? 44.f : is_storage ? 54.f : 14.f;
    const Route outward = wire.trimmed(std::min(clearance, 0.9f * wire.length()),
                                       plan.is_wide || is_storage ? 0.f : 38.f);
    const Route route = is_outgoing ? outward : outward.reversed();
    if (static_cast<LockMessage::Kind>(message.kind) == LockMessage::Kind::refused)
      return Flight{route, texts::message_refused, Color::bad};
    const CoordinationService::Purpose purpose = locks.purpose_of(message.number);
    switch (purpose.kind) {
      case CoordinationService::Purpose::acquire:
        return Flight{route, texts::label_acquire, Color::idle};
      case CoordinationService::Purpose::renew:
        // On the narrow board, a labeled envelope would hide the token for much of the time.
        return Flight{route, plan.is_wide ? texts::label_renew : Text{}, Color::idle};
      case CoordinationService::Purpose::release:
        return Flight{route, texts::label_release, Color::idle};
      case CoordinationService::Purpose::grant:
        // The service repeats a grant until the worker has heard it.
        if (service.worker(worker).believes()) return std::nullopt;
        return Flight{route, texts::label_granted, Color::good};
      case CoordinationService::Purpose::expiry:
        return Flight{route, texts::expired_stamp, Color::bad};
      case CoordinationService::Purpose::write:
        return Flight{route, locks.total(purpose.token)};
      default:
        return Flight{route, "", Color::idle};
    }
  }

  void draw() const {
    const Box invoice = draw_invoice();
    for (NodeId worker = 0; worker < workers; ++worker) draw_wires(worker, invoice);
    draw_service();
    for (NodeId worker = 0; worker < workers; ++worker) {
      draw_lease(worker);
      draw_worker(worker);
    }
    for (NodeId worker = 0; worker < workers; ++worker) draw_transfer(worker);
    draw_verdict();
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
