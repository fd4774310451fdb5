#include "cap_theorem/view_bank.hpp"

#include <algorithm>

#include "cap_theorem/staging.hpp"
#include "cap_theorem/texts.hpp"
#include "stage/cast/cast.hpp"
#include "stage/model/words.hpp"

namespace microsims::cap_scene {
namespace {

using namespace cast;
using distributed::replication::Cut, distributed::replication::Needs;
namespace t = cap_theorem_texts;

struct BankPlan {
  Box sites[2];
  Box atm;  // centered on its site, so x is unused
  float screen, lane, replicas, radius, pitch;
  Point link[4], link_label;
  float label_width;
  Seats score;
  float score_width;
  std::size_t most_scores;
};
constexpr BankPlan wide_bank{.sites = {{2, 2, 404, 526}, {694, 2, 304, 526}},
                             .atm = {0, 48, 232, 268},
                             .screen = 84,
                             .lane = 336,
                             .replicas = 432,
                             .radius = 60,
                             .pitch = 130,
                             .link = {{406, 436}, {406, 436}, {694, 436}, {694, 436}},
                             .link_label = {550, 498},
                             .label_width = 280,
                             .score = {{436, 44}, {0, 104}},
                             .score_width = 228,
                             .most_scores = 3};
constexpr BankPlan narrow_bank{.sites = {{3, 0, 228, 324}, {235, 0, 152, 324}},
                               .atm = {0, 21, 140, 167},
                               .screen = 52,
                               .lane = 197,
                               .replicas = 244,
                               .radius = 30,
                               .pitch = 75,
                               .link = {{112, 326}, {112, 348}, {278, 348}, {278, 326}},
                               .link_label = {52, 348},
                               .label_width = 100,
                               .score = {{14, 380}, {195, 0}},
                               .score_width = 164,
                               .most_scores = 2};

struct Score {
  std::string verdict, why;
  Color color = Color::idle;
  double bar = 0;  // a latency, as a share of two round trips
};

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

  std::uint32_t value_of(NodeId node) const {
    return static_cast<std::uint32_t>(sites.cluster().value(node));
  }

  // The request whose outcome is on an ATM's screen.
  const SiteRequest* shown_at(std::uint32_t site) const {
    return bank.reply(static_cast<int>(site)).head.empty() ? nullptr : bank.last_request_at(site);
  }

  bool was_read(NodeId node) const {
    if (!latest || latest->writes || sites.cluster().reads().empty()) return false;
    // A write that arrived since has replaced the balance that a stale read got.
    if (latest->missed && value_of(node) != latest->value) return false;
    const std::vector<NodeId>& used = sites.cluster().reads().back().consulted;
    return std::find(used.begin(), used.end(), node) != used.end();
  }

  Point seat_of(NodeId node, float pitch, float y) const {
    const std::uint32_t site = site_of(node);
    const auto count =
        static_cast<int>(site ? TwoSites::nodes - TwoSites::larger : TwoSites::larger);
    return row(count, {plan.sites[site].center().x, y},
               pitch)[static_cast<int>(node - site * TwoSites::larger)];
  }

  Route route_to(NodeId node) const {
    return via_height(
        seat_of(node, site_of(node) ? plan.pitch : 2.4f * wire_width(board), plan.atm.bottom()),
        seat_of(node, plan.pitch, plan.replicas - plan.radius - 2), plan.lane);
  }

  Route link_from(std::uint32_t site) const {
    Route route;
    for (const Point corner : plan.link) route.add(corner);
    return site == 0 ? route : route.reversed();
  }

  void draw_replica(NodeId node) const {
    const std::uint32_t site = site_of(node), value = value_of(node);
    const SiteRequest* request = shown_at(site);
    if (was_read(node) && latest->client == site) {
      draw_wire(board, route_to(node).reversed(), Color::read);
    } else if (request && request->writes && request->value == value && bank.is_up(node)) {
      draw_wire(board, route_to(node), Color::write);
    } else {
      draw_idle_wire(board, route_to(node), !bank.is_up(node));
    }
    bool is_old = false, is_new = false;
    for (NodeId other = 0; other < TwoSites::nodes; ++other) {
      if (value_of(other) == value) continue;
      (sites.cluster().version(other) > sites.cluster().version(node) ? is_old : is_new) = true;
    }
    // A write to a connected majority simply replaces the other balance.
    const bool conflicts =
        bank.diverged() && (bank.is_cut() || sites.rules().writes == Needs::site);
    const std::string name = CapTheorem::replica_name(node);
    const bool is_up = bank.is_up(node);
    const bool is_tight = node == 1 && stagger(board, plan.pitch, 1) > 0;
    draw_server(board,
                {.at = seat_of(node, plan.pitch, plan.replicas),
                 .radius = plan.radius,
                 .number = phrase({node + 1}),
                 .name = name,
                 .value = bank.money(value),
                 .detail = conflicts ? t::in_conflict
                           : is_old  ? t::is_old
                           : is_new  ? t::is_new
                                     : Text{},
                 .color = was_read(node)          ? Color::read
                          : conflicts             ? Color::conflict
                          : value != 0 && !is_old ? Color::write
                                                  : Color::idle,
                 .health = !is_up                 ? Health::down
                           : is_old && !conflicts ? Health::behind
                                                  : Health::up,
                 .chips = {{crash_chip({CapTheorem::node_control(node), !is_up}, is_up, name)},
                           is_tight ? Side::above : Side::below,
                           is_tight ? -4.f : 0.f}});
  }

  Text verdict_at(std::uint32_t site) const {
    const SiteRequest* request = shown_at(site);
    if (!request) return {};
    if (request->outcome != SiteRequest::ok)
      return sites.reached(site) < TwoSites::majority ? t::stamp_no_majority : Text{};
    if (request->missed) return t::old_value;
    if (request->writes && bank.reply(static_cast<int>(site)).tone == Tone::bad)
      return t::stamp_lost;
    return bank.balance(request->value) < 0 ? t::stamp_overdrawn : Text{};
  }

  void draw_screen(std::uint32_t site, const Box& screen) const {
    const SiteRequest* last = bank.last_request_at(site);
    const bool is_waiting = last && last->outcome == SiteRequest::waiting;
    News reply = bank.reply(static_cast<int>(site));
    if (reply.head.empty()) {
      reply = {Tone::plain, is_waiting ? "…" : t::welcome, is_waiting ? t::please_wait : ""};
    } else if (bank.reads_then_writes() && last->writes && last->outcome == SiteRequest::ok) {
      const int amount = Account::withdrawal[site];
      reply.words = fill(t::subtraction,
                         {{"balance", CapTheorem::dollars(bank.balance(last->value) + amount)},
                          {"amount", CapTheorem::dollars(amount)}});
    }
    const Hue& red = light_theme().pieces[static_cast<std::size_t>(Color::bad)];
    const bool is_long = board.measure(reply.head, {Size::figure}).x > screen.width - 4;
    board.box(screen, 0.4f * em, {board.theme().paper, board.hue(Color::idle).edge, 1.5f});
    board.text({screen.center().x, screen.y + 1.25f * em}, reply.head,
               {is_long ? Size::subhead : Size::figure, reply.tone == Tone::bad ? red.text : ink});
    const Point below{screen.center().x, screen.bottom() - 0.85f * em};
    if (const Text verdict = verdict_at(site); !verdict.empty()) {
      draw_stamp(board, below + Point{0, 0.42f * em}, verdict);
    } else {
      board.text(below, reply.words, {.color = ink, .is_bold = false});
    }
  }

  void draw_slot(std::uint32_t site, Point at) const {
    board.box(Box::around(at, 5.4f * em, 0.4f * em), em, {ink});
    const SiteRequest* paid = shown_at(site);
    if (!paid || !paid->writes || paid->outcome != SiteRequest::ok) return;
    const Hue& green = light_theme().pieces[static_cast<std::size_t>(Color::good)];
    const Box bill{at.x - 2.1f * em, at.y, 4.2f * em, 1.5f * em};
    board.box(bill, 2, {rgb(0xcfe8d5), green.edge, 1.5f});
    board.text(bill.center(), CapTheorem::dollars(Account::withdrawal[site]),
               {.color = green.edge});
  }

  // The prop: an ATM, with a screen, two keys and a cash slot.
  void draw_atm(std::uint32_t site, std::string_view name) const {
    const Hue& steel = board.hue(Color::idle);
    const float x = plan.sites[site].center().x;
    const std::string amount = CapTheorem::dollars(Account::withdrawal[site]);
    const Command write{site ? "write-b" : "write-a", {}}, read{site ? "read-b" : "read-a", {}};
    const bool has_both = board.offers(write) && board.offers(read);
    Box rest = moved(plan.atm, {x - plan.atm.width / 2, 0});
    {
      const Pen::Scope piece = board.piece(rest, Color::idle);
      board.box(moved(rest, {0, 0.25f * em}), 0.9f * em, {steel.edge});
      board.box(rest, 0.9f * em, {steel.fill, steel.edge, 1.5f});
      board.text(cut_top(rest, 1.65f * em).center(), name, {.color = steel.ink});
      // On the narrow board, two keys need the slot's room to be a finger apart.
      if (board.is_wide() || !has_both) draw_slot(site, {x, cut_bottom(rest, 1.8f * em).y});
    }
    {
      const Box screen =
          cut_top(rest, plan.screen).middle(rest.width - board.pick(0.9f, 0.6f) * em);
      const Pen::Scope piece = board.piece(screen, Color::idle);
      draw_screen(site, screen);
    }
    const Seats keys =
        column(2, {x, rest.center().y + 2}, has_both ? board.pick(2.3f, 2.8f) * em : 0);
    const auto action = [&](const Command& command) {
      return touch::Action{command, bank.controls().find(command.id)->label};
    };
    draw_chip(board, keys[0],
              {fill(t::key_withdraw, {{"amount", amount}}), action(write), Color::write});
    draw_chip(board, keys[1], {t::key_balance, action(read), Color::read});
  }

  void draw_site(std::uint32_t site) const {
    const Box& ground = plan.sites[site];
    draw_ground(board, ground, 1.2f * em);
    const SiteRequest* request = shown_at(site);
    const Needs needs = request && !request->writes ? sites.rules().reads : sites.rules().writes;
    const bool is_local = needs == Needs::site ||
                          (request && request->alone &&
                           sites.rules().otherwise == distributed::replication::Otherwise::site);
    const NodeId needed = is_local ? 1 : TwoSites::majority, reached = sites.reached(site);
    const std::string title = fill(t::site, {{"client", site_letters[site]}});
    const std::string reach = fill(t::reaches, {{"reached", reached}, {"needed", needed}});
    const std::string name = fill(t::client, {{"client", site_letters[site]}});
    // Where the site's name doesn't fit beside its reach, it goes on the ATM.
    const bool has_title = board.measure(phrase({title, reach})).x + 2 * em < plan.sites[1].width;
    const float y = (ground.y + plan.atm.y) / 2 + 1;
    if (has_title) board.text({ground.x + 0.9f * em, y}, title, {.align = Align::left});
    const float width = board.measure(reach, {.is_bold = false}).x;
    const float x = has_title ? ground.right() - 0.9f * em - width / 2 : ground.center().x;
    board.text(board.kept_inside(Box::around({x, y}, width, em)).center(), reach,
               {.color = reached < needed ? board.hue(Color::bad).text : board.theme().text_soft,

                .is_bold = false});
    draw_atm(site, has_title ? name : phrase({title, " · ", name}));
    for (NodeId node = 0; node < TwoSites::nodes; ++node) {
      if (site_of(node) == site) draw_replica(node);
    }
  }

  void draw_site_link() const {
    // Indexed by Cut.
    constexpr Text cuts[] = {{}, t::cut_head, t::cut_one_way, t::cut_partial};
    const bool is_cut = bank.is_cut();
    // The link shows which way the latest request's data crossed it.
    Color flow = Color::idle;
    std::uint32_t from = 0;
    for (NodeId node = 0; latest && !is_cut && node < TwoSites::nodes; ++node) {
      if (site_of(node) == latest->client) continue;
      if (latest->writes ? value_of(node) != latest->value : !was_read(node)) continue;
      flow = latest->writes ? Color::write : Color::read;
      from = latest->writes ? latest->client : 1 - latest->client;
    }
    const touch::Action toggle{{is_cut ? "heal" : "cut", {}}, is_cut ? t::tip_heal : t::tip_cut};
    const Route route = link_from(from);
    draw_link(board, {.route = route, .is_cut = is_cut, .toggle = toggle, .flow = flow});
    const Box knot = Box::around(board.pick(route.at(0.5f), plan.link[2]), 2, is_cut ? 34 : 2);
    hang_chips(board, knot,
               {{{is_cut ? t::heal : t::cut, toggle}},
                board.pick(Side::above, Side::right),
                board.pick(is_cut ? 10.f : 26.f, 8.f),
                false});
    if (!is_cut) {
      draw_note(board, plan.link_label,
                fill(t::link_round_trip, {{"time", ms_text(bank.round_trip())}}), Align::center,
                plan.label_width);
      return;
    }
    board.text(plan.link_label, cuts[static_cast<std::size_t>(sites.cut())],
               {.color = board.hue(Color::bad).text, .width = plan.label_width});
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

  // Leaves out writes in flight, so that the deduction changes together with the cash.
  int acknowledged_balance() const {
    const SiteRequest* newest = nullptr;
    for (const SiteRequest& write : sites.requests()) {
      if (write.writes && write.outcome == SiteRequest::ok &&
          (!newest || write.version > newest->version))
        newest = &write;
    }
    return bank.balance(newest ? newest->value : 0);
  }

  std::vector<Score> scores() const {
    const auto& [violation, availability, latency] = bank.meters();
    std::vector<Score> all;
    if (board.shows(Part::consistency)) {
      all.push_back(!violation.empty() ? Score{t::not_consistent, violation, Color::bad}
                    : availability     ? Score{t::is_consistent, t::why_fresh, Color::good}
                                       : Score{t::consistency, t::not_measured});
    }
    if (board.shows(Part::availability)) {
      all.push_back(!availability       ? Score{t::availability, t::not_measured}
                    : *availability < 1 ? Score{t::not_available, t::why_unserved, Color::bad}
                                        : Score{t::is_available, t::why_served, Color::good});
    }
    if (board.shows(Part::latency) && !latency.empty()) all.push_back({latency, t::why_latency});
    if (board.shows(Part::books)) {
      const int paid = bank.cash_paid(), debited = bank.opening_balance() - acknowledged_balance();
      const bool is_short =
          paid > debited && !bank.is_cut() && (bank.reads_then_writes() || !bank.moving());
      all.push_back({CapTheorem::dollars(paid), t::cash});
      all.push_back({CapTheorem::dollars(debited), t::debited});
      if (is_short) {
        all.back() = {fill(t::unaccounted, {{"amount", CapTheorem::dollars(paid - debited)}}),
                      fill(t::only_debited, {{"amount", CapTheorem::dollars(debited)}}),
                      Color::bad};
      }
    }
    if (!board.shows(Part::reads)) return all;
    for (const SiteRequest& read : sites.requests()) {
      if (read.writes || read.outcome != SiteRequest::ok) continue;
      if (all.size() == 2) all.erase(all.begin());
      const double trips =
          distributed::simulation::to_milliseconds(read.ended - read.called) / bank.round_trip();
      // Only an AP read can finish without a round trip to the other site.
      all.push_back(
          {fill(trips < 1 ? t::ap_read : t::cp_read, {{"time", CapTheorem::latency_of(read)}}),
           read.missed ? t::read_stale : t::read_fresh, read.missed ? Color::bad : Color::good,
           trips / 2});
    }
    return all;
  }

  void draw_score(const Score& score, Point at) const {
    const Hue& hue = board.hue(score.color);
    const bool is_judged = score.color != Color::idle;
    const Pen::Scope noun = board.as_noun(score.color);
    if (is_judged) {
      draw_badge(board, score.color == Color::good ? Icon::check : Icon::cross, at, 0.8f * em,
                 score.color);
    }
    at.x += 1.2f * em;
    board.text(at, score.verdict, {Size::subhead, is_judged ? hue.text : 0, Align::left});
    // Only the wide board has room for a second line.
    const float width = board.pick(plan.score_width, 0.f);
    const Point size = board.measure(score.why, {.width = width, .is_bold = false});
    if (size.x > plan.score_width) return;
    const Box why =
        draw_note(board, at + Point{0, 0.75f * em + size.y / 2}, score.why, Align::left, width);
    if (!board.is_wide() || score.bar == 0) return;
    const float length = width * static_cast<float>(std::min(score.bar, 1.));
    board.box({at.x, why.bottom() + 6, length, em}, 4, {hue.fill});
  }

  std::optional<Flight> flight_of(const Message& message) const {
    const MessageKind kind = bank.message_kinds()[message.kind];
    const Color color = latest && !latest->writes ? Color::read : Color::write;
    const std::uint32_t site = site_of_lane(message.from);
    if (site != site_of_lane(message.to)) {
      // Messages that cross the link together would coincide, so one envelope stands for all of them.
      const Message* previous = bank.record().find(message.number - 1);
      if (previous && site_of_lane(previous->from) == site && site_of_lane(previous->to) != site &&
          previous->kind == message.kind && previous->due == message.due &&
          previous->fate == message.fate)
        return std::nullopt;
      return Flight{link_from(site), kind.label, color};
    }
    const auto from = static_cast<NodeId>(message.from - 1),
               to = static_cast<NodeId>(message.to - 1);
    if (is_atm_lane(message.from)) return Flight{route_to(to), "", color};
    if (is_atm_lane(message.to)) return Flight{route_to(from).reversed(), "", color};
    const float y = plan.replicas + plan.radius;
    return Flight{{seat_of(from, plan.pitch, y), seat_of(to, plan.pitch, y)}, "", color};
  }

  void draw() const {
    draw_site_link();
    for (std::uint32_t site = 0; site < 2; ++site) draw_site(site);
    const std::vector<Score> all = scores();
    for (std::size_t i = 0; i < std::min(all.size(), plan.most_scores); ++i)
      draw_score(all[i], plan.score[static_cast<int>(i)]);
    draw_traffic(board, [this](const Message& message) { return flight_of(message); });
  }
};

}  // namespace

void BankView::draw(Canvas& canvas, const Box& area, const CapTheorem& model) {
  Board board{canvas, area, model};
  BankScene{board, model}.draw();
}

}  // namespace microsims::cap_scene
