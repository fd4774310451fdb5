#include "cap_theorem/view.hpp"

#include "cap_theorem/staging.hpp"
#include "cap_theorem/texts.hpp"
#include "stage/cast/cast.hpp"
#include "stage/model/words.hpp"

namespace microsims::cap_scene {
namespace {

using namespace cast;
using distributed::replication::Cut;
namespace t = cap_theorem_texts;

struct BankPlan {
  Box sites[2];
  Point atm_size;
  float screen_height, key_pitch;
  float wire_length, replica_radius, replica_pitch;
  Box link;  // it runs down the left edge, along the bottom and up the right edge
  Placement link_label;
  Side link_chip;
  float link_label_width;
  Seats meters;
  float meter_width;
  std::size_t most_meters;
};
constexpr BankPlan wide_bank{.sites = {{2, 2, 404, 526}, {694, 2, 304, 526}},
                             .atm_size = {232, 276},
                             .screen_height = 84,
                             .key_pitch = 46,
                             .wire_length = 58,
                             .replica_radius = 60,
                             .replica_pitch = 130,
                             .link = {406, 436, 288, 0},
                             .link_label = {.side = Side::below, .gap = 2},
                             .link_chip = Side::above,
                             .link_label_width = 280,
                             .meters = {.first = {436, 44}, .step = {0, 104}},
                             .meter_width = 228,
                             .most_meters = 3};
constexpr BankPlan narrow_bank{.sites = {{3, 0, 228, 324}, {235, 0, 152, 324}},
                               .atm_size = {140, 167},
                               .screen_height = 52,
                               .key_pitch = 39,
                               .wire_length = 25,
                               .replica_radius = 30,
                               .replica_pitch = 75,
                               .link = {112, 326, 166, 22},
                               .link_label = {.side = Side::left, .gap = 1.5f},
                               .link_chip = Side::right,
                               .link_label_width = 96,
                               .meters = {.first = {14, 380}, .step = {195, 0}},
                               .meter_width = 164,
                               .most_meters = 2};

// Lane 0 is ATM A, the next five are the replicas, and the last is ATM B.
bool is_atm_lane(int lane) {
  return lane == 0 || lane > static_cast<int>(TwoSites::nodes);
}

std::uint32_t site_of_lane(int lane) {
  return lane > static_cast<int>(TwoSites::larger);
}

std::uint32_t site_of(NodeId node) {
  return node >= TwoSites::larger;
}

struct BankScene {
  Board& board;
  const CapTheorem& bank;

  const BankPlan& plan = board.pick(wide_bank, narrow_bank);
  const TwoSites& sites = bank.sites();
  const SiteRequest* latest = bank.last_request();
  float em = board.em();

  Box atm_of(std::uint32_t site) const {
    return inside(plan.sites[site], Side::above, 1.6f).box_for(plan.atm_size, em);
  }

  // A site's replicas are in a row, `drop` below its ATM.
  Point seat_of(NodeId node, float pitch, float drop) const {
    const std::uint32_t site = site_of(node);
    const int count = site ? TwoSites::nodes - TwoSites::larger : TwoSites::larger;
    const Seats seats = row(count, Point{0, drop} + atm_of(site).bottom_middle(), pitch);
    return seats[static_cast<int>(node - site * TwoSites::larger)];
  }

  Box token_of(NodeId node) const {
    const float radius = plan.replica_radius;
    return box_around(seat_of(node, plan.replica_pitch, plan.wire_length + radius), radius);
  }

  Route route_to(NodeId node) const {
    const Point start = seat_of(node, site_of(node) ? plan.replica_pitch : em, 0);
    return via_height(start, token_of(node).top_middle(), start.y + 0.38f * plan.wire_length);
  }

  Route link_from(std::uint32_t site) const {
    const Box& link = plan.link;
    const Route route = via_height(link.top_left(), {link.right(), link.y}, link.bottom());
    return site == 0 ? route : route.reversed();
  }

  void draw_wire_to(NodeId node) const {
    const CapTheorem::Replica replica = bank.replica(node);
    const SiteRequest* request = bank.shown_at(site_of(node));
    const bool is_up = bank.is_up(node);
    if (replica.was_read && latest->client == site_of(node)) {
      draw_wire(board, route_to(node).reversed(), Color::read);
    } else if (request && request->writes && request->value == replica.value && is_up) {
      draw_wire(board, route_to(node), Color::write, request != latest);
    } else {
      draw_idle_wire(board, route_to(node), !is_up);
    }
  }

  void draw_replica(NodeId node) const {
    const CapTheorem::Replica replica = bank.replica(node);
    const bool is_up = bank.is_up(node);
    const bool shows_overlap = board.shows(Part::overlap);
    const bool is_in_both = shows_overlap && replica.is_in_both();
    const Color color = is_in_both                                 ? Color::good
                        : replica.was_read                         ? Color::read
                        : replica.conflicts                        ? Color::conflict
                        : replica.value != 0 && !replica.is_behind ? Color::write
                                                                   : Color::idle;
    const std::string name = CapTheorem::replica_name(node);
    const bool is_tight = node == 1 && stagger(board, plan.replica_pitch, 1) > 0;
    Server server{.at = token_of(node).center(),
                  .radius = plan.replica_radius,
                  .number = phrase({node + 1}),
                  .name = name,
                  .value = bank.money(replica.value),
                  .detail = replica.remark,
                  .color = color,
                  .health = !is_up              ? Health::down
                            : replica.is_behind ? Health::behind
                                                : Health::up,
                  .chips = {{crash_chip({CapTheorem::node_control(node), !is_up}, is_up, name)},
                            is_tight ? Side::above : Side::below,
                            is_tight ? -4.f : 0.f}};
    if (!is_up && board.shows(Part::no_restart)) server.chips.all.clear();
    const Box token = draw_server(board, server);
    if (!shows_overlap || !(replica.was_read || replica.was_written)) return;
    std::string quorum = replica.was_read ? t::pill_read : t::pill_write;
    if (replica.was_old && !replica.is_behind)
      quorum = board.fitting({t::was_old, t::pill_read}, plan.replica_pitch - em);
    if (is_in_both) quorum = t::in_both.view();
    draw_tag(board, below(token), quorum, color);
  }

  void draw_screen(std::uint32_t site, const Box& screen) const {
    const News reply = bank.screen_of(site);
    const Hue& red = light_theme().pieces[static_cast<std::size_t>(Color::bad)];
    const Type large{Size::figure, reply.tone == Tone::bad ? red.text : ink};
    board.box(screen, 0.4f * em, {board.theme().paper, board.hue(Color::idle).edge, 1.5f});
    board.text(inside(screen, Side::above, 0.03f), reply.head,
               board.shrunk_to_fit(reply.head, screen.width - 4, large));
    // If both ATMs have a problem, only the later one gets a stamp.
    const Text problem = bank.problem_at(site);
    if (!problem.empty() &&
        (bank.problem_at(1 - site).empty() || bank.shown_at(site) > bank.shown_at(1 - site))) {
      draw_stamp(board, below(screen, -1.59f), problem);
    } else {
      board.text(inside(screen, Side::below, 0.24f), problem.empty() ? reply.words : problem,
                 {.color = ink, .is_bold = false});
    }
  }

  void draw_slot(std::uint32_t site, Point at) const {
    board.box(Box::around(at, 5.4f * em, 0.4f * em), em, {ink});
    const SiteRequest* paid = bank.shown_at(site);
    if (!paid || !paid->writes || paid->outcome != SiteRequest::ok) return;
    const Hue& green = light_theme().pieces[static_cast<std::size_t>(Color::good)];
    const Box bill{at.x - 2.1f * em, at.y, 4.2f * em, 1.5f * em};
    board.box(bill, 2, {rgb(0xcfe8d5), green.edge, 1.5f});
    board.text(bill.center(), CapTheorem::dollars(withdrawal_at[site]), {.color = green.edge});
  }

  // The prop: an ATM, with a screen, two keys and a cash slot.
  void draw_atm(std::uint32_t site) const {
    const Hue& steel = board.hue(Color::idle);
    const std::string amount = CapTheorem::dollars(withdrawal_at[site]);
    const NamedValues values = {{"client", site_letters[site]}, {"amount", amount}};
    const char* write_at_a = board.offers({"write-a", {}}) ? "write-a" : "write-a-and-pause";
    const Command write{site ? "write-b" : write_at_a, {}};
    const Command read{site ? "read-b" : "read-a", {}};
    const float key_pitch = board.offers(write) && board.offers(read) ? plan.key_pitch : 0;
    Box rest = atm_of(site);
    {
      const Pen::Scope piece = board.piece(rest, Color::idle);
      board.box(moved(rest, {0, 0.25f * em}), 0.9f * em, {steel.edge});
      board.box(rest, 0.9f * em, {steel.fill, steel.edge, 1.5f});
      board.text(cut_top(rest, 1.65f * em).center(),
                 phrase({fill(t::site, values), " · ", fill(t::client, values)}),
                 {.color = steel.ink});
      draw_screen(site, cut_top(rest, plan.screen_height).middle(rest.width, 0.3f * em));
      // The slot gives way if the keys need its room.
      if (rest.height > 2 * key_pitch + 1.8f * em)
        draw_slot(site, cut_bottom(rest, 1.8f * em).top_middle());
    }
    const Seats keys = column(2, Point{0, 2} + rest.center(), key_pitch);
    draw_chip(board, keys[0],
              {fill(t::key_withdraw, values), board.action_for(write), Color::write});
    draw_chip(board, keys[1], {t::key_balance, board.action_for(read), Color::read});
  }

  void draw_site(std::uint32_t site) const {
    const NodeId needed = bank.replicas_needed(site), reached = sites.reached(site);
    draw_ground(board, plan.sites[site], 1.2f * em);
    draw_text(board, above(atm_of(site), 0.15f),
              fill(t::reaches, {{"reached", reached}, {"needed", needed}}),
              reached < needed ? Color::bad : Color::idle, {.is_bold = false});
    draw_atm(site);
    // The wires come first, because a chip above one replica lies on its neighbors' wires too.
    for (NodeId node = 0; node < TwoSites::nodes; ++node) {
      if (site_of(node) == site) draw_wire_to(node);
    }
    for (NodeId node = 0; node < TwoSites::nodes; ++node) {
      if (site_of(node) == site) draw_replica(node);
    }
  }

  void draw_site_link() const {
    // Indexed by Cut.
    constexpr Text labels[] = {t::link_round_trip, t::cut_head, t::cut_one_way, t::cut_partial};
    const bool is_cut = bank.is_cut();
    // The link shows which way the latest request's data crossed it.
    Color flow = Color::idle;
    std::uint32_t from = 0;
    for (NodeId node = 0; latest && !is_cut && node < TwoSites::nodes; ++node) {
      if (site_of(node) == latest->client) continue;
      const CapTheorem::Replica replica = bank.replica(node);
      if (latest->writes ? replica.value != latest->value : !replica.was_read) continue;
      flow = latest->writes ? Color::write : Color::read;
      from = latest->writes ? latest->client : 1 - latest->client;
    }
    const touch::Action toggle{{is_cut ? "heal" : "cut", {}}, is_cut ? t::tip_heal : t::tip_cut};
    const Route route = link_from(from);
    const Box stretch{plan.link.x, plan.link.bottom(), plan.link.width, 0};
    hang_chips(board, stretch, {{{is_cut ? t::heal : t::cut, toggle}}, plan.link_chip, em, false});
    draw_link(board, {.route = route, .is_cut = is_cut, .toggle = toggle, .flow = flow});
    draw_text(board, plan.link_label(stretch),
              fill(labels[static_cast<int>(sites.cut())], {{"time", ms_text(bank.round_trip())}}),
              is_cut ? Color::bad : Color::idle,
              {.width = plan.link_label_width, .is_bold = is_cut});
    // A balance that the other site lacks gets no farther than the cut.
    for (std::uint32_t site = 0; site < 2 && sites.cut() == Cut::whole; ++site) {
      const bool is_ahead = sites.value(site) != sites.value(1 - site) &&
                            bank.balance(sites.value(site)) == bank.newest_balance();
      if (bank.moving() || !(is_ahead || bank.diverged())) continue;
      const Route half = link_from(site).trimmed(0, route.length() / 2 + 4.2f * wire_width(board));
      draw_wire(board, half, Color::write);
      draw_flying_envelope(board, half.at(0.45f), bank.money(sites.value(site)), Color::write);
    }
  }

  // The connection that a partial partition spares.
  void draw_spared_link() const {
    constexpr NodeId spared = TwoSites::larger - 1;
    if (sites.cut() != Cut::partial || !bank.is_up(spared)) return;
    const Point start = Point{0.88f, 0.6f} * plan.replica_radius + token_of(spared).center();
    draw_wire_segment(board, {start, {token_of(spared + 1).x, start.y}}, Color::good);
  }

  void draw_meters() const {
    const std::vector<News> meters = board.shows(Part::books)   ? bank.books()
                                     : board.shows(Part::reads) ? bank.last_reads()
                                                                : bank.guarantees();
    const std::size_t most = board.shows(Part::latency)   ? plan.most_meters
                             : board.shows(Part::overlap) ? 1
                                                          : 2;
    for (std::size_t i = 0; i < std::min(meters.size(), most); ++i) {
      const Color color = tone_color(meters[i].tone);
      const Box badge = box_around(plan.meters[static_cast<int>(i)], 0.8f * em);
      if (color != Color::idle)
        draw_badge(board, verdict_icon(color), badge.center(), badge.width / 2, color);
      const Box head = draw_text(board, right_of(badge), meters[i].head, color, {Size::subhead});
      const Type note{Size::label, board.theme().text_soft, Align::left, plan.meter_width, false};
      if (head.bottom() + board.measure(meters[i].words, note).y < board.bounds().height)
        board.text(below(head, 0, Flush::start), meters[i].words, note);
    }
  }

  std::optional<Flight> flight_of(const Message& message) const {
    const MessageKind kind = bank.message_kinds()[message.kind];
    // The paused write would otherwise sit on top of the read that came before it.
    if (bank.is_paused() && kind.color != MarkKind::write) return std::nullopt;
    const bool is_of_read = kind.color != MarkKind::write && latest && !latest->writes;
    const Color color = is_of_read ? Color::read : Color::write;
    const std::uint32_t site = site_of_lane(message.from);
    if (site != site_of_lane(message.to)) {
      // Messages that cross the link together would coincide, so one envelope stands for all of them.
      const Message* previous = bank.record().find(message.number - 1);
      if (previous && site_of_lane(previous->from) == site && site_of_lane(previous->to) != site &&
          previous->kind == message.kind && previous->due == message.due &&
          previous->fate == message.fate)
        return std::nullopt;
      return Flight{link_from(site).trimmed(2.5f * em, 2.5f * em), kind.label, color};
    }
    const auto from = static_cast<NodeId>(message.from - 1),
               to = static_cast<NodeId>(message.to - 1);
    if (is_atm_lane(message.from)) return Flight{route_to(to), "", color};
    if (is_atm_lane(message.to)) return Flight{route_to(from).reversed(), "", color};
    return Flight{{token_of(from).bottom_middle(), token_of(to).bottom_middle()}, "", color};
  }

  void draw() const {
    draw_site_link();
    for (std::uint32_t site = 0; site < 2; ++site) draw_site(site);
    draw_spared_link();
    draw_meters();
    draw_traffic(board, [this](const Message& message) { return flight_of(message); });
  }
};

}  // namespace

void BankView::draw(Canvas& canvas, const Box& area, const CapTheorem& model) {
  Board board{canvas, area, model};
  BankScene{board, model}.draw();
}

}  // namespace microsims::cap_scene
