// The scene: a cluster on a board that can tear in two, with a client on each side.

#include "split_brain_scenario/view/view.hpp"

#include <algorithm>
#include <cmath>
#include <span>
#include <utility>

#include "split_brain_scenario/staging.hpp"
#include "split_brain_scenario/view/labels.hpp"
#include "split_brain_scenario/view/plan.hpp"
#include "split_brain_scenario/view/rivals.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::split_brain {
namespace {

using namespace cast;
using Kind = LogClusterMessage::Kind;

// How long a new leader flashes. The clients write only after that.
constexpr double flash_seconds = 1.4;

// For Ann, and for Ben.
constexpr Text sends[] = {texts::ann_sends, texts::ben_sends};
constexpr Text amounts[] = {texts::amount_out, texts::amount_in};
constexpr Text receipts[] = {texts::ann_withdrew, texts::ben_deposited};
constexpr Text claims[] = {texts::ann_claims, texts::ben_claims};
constexpr Text complaints[] = {texts::ann_complains, texts::ben_complains};

const Plan& plan_for(const Board& board, const Outcome& outcome) {
  const Plans& plans = board.pick(wide_plans, narrow_plans);
  const bool five = outcome.nodes.size() > 3;
  if (five && board.has_layout(Layout::rivals) && !outcome.in_conflict()) return plans.rivals;
  const bool is_merging = outcome.is_syncing || outcome.is_resolved();
  // Only a script can cause a conflict in a task without clients.
  if (board.has_layout(Layout::nodes) && !outcome.in_conflict())
    return five ? plans.five : plans.three;
  if (five) return is_merging ? plans.five_merging : plans.five_figure;
  if (board.has_layout(Layout::bank)) return plans.bank;
  const bool has_ended = outcome.has_failed_safely || outcome.has_changed_history;
  return is_merging || has_ended ? plans.merging : plans.figure;
}

struct Picture {
  Board& board;
  const Outcome& outcome;
  bool& asks_balance;
  const Plan& plan = plan_for(board, outcome);
  const float em = board.em(), radius = board.stretch(plan.radius);
  const Account& account = outcome.settings.account;
  const bool has_rivals = &plan == &board.pick(wide_plans, narrow_plans).rivals;
  const bool is_bare = has_rivals || board.has_layout(Layout::nodes);
  const bool five = outcome.nodes.size() > 3;
  const bool is_figure = board.has_layout(Layout::specified);
  const Wording wording = is_figure ? Wording::specified : Wording::story;
  const bool shows_damage = board.shows(Part::damage);
  const bool shows_copies = board.shows(Part::copies);
  const bool has_receipt =
      plan.receipt && ((is_figure && outcome.has_failed_safely) || outcome.has_changed_history ||
                       (shows_damage && outcome.has_diverged));
  /// The final statement takes the place of the requests and their replies.
  const bool has_statement = has_receipt && outcome.is_over;
  const bool has_verdict =
      plan.verdict && outcome.is_split && outcome.journal.elected && outcome.nodes[0].is_up();

  void draw() const {
    draw_partition();
    if (has_rivals) draw_sides(board, outcome, seats());
    for (const auto& [a, b] : links_among(outcome.settings.nodes())) draw_link_between(a, b);
    const bool has_room = !has_receipt || (is_figure && !five && !plan.legend);
    // The fencing step's sentences name that network. Elsewhere, the words may have moved on.
    const bool names_power_cut =
        (is_figure || shows_copies) && !outcome.nodes_in(Role::down).empty();
    if (names_power_cut) draw_legend(plan.power_legend, texts::separate_network, Color::conflict);
    if (has_room && !(names_power_cut && plan.legend)) label_heartbeats();
    for (const int client : {0, 1}) draw_writer(client);
    for (const NodeId node : outcome.all_nodes()) draw_node(node);
    for (const int client : {0, 1}) draw_log_of(client);
    if (has_rivals) {
      draw_contest(board, outcome, seats());
    } else {
      draw_countdown();
    }
    if (board.shows(Part::cut_chips)) draw_cut_chips();
    if (board.shows(Part::heal_chip)) draw_heal_chip();
    if (has_verdict) draw_verdict();
    if (has_receipt) draw_receipt();
    if (outcome.in_conflict()) draw_prompt();
    if (plan.choose_again && outcome.is_resolved())
      draw_chip(board, at(plan.choose_again), {texts::choose_again, {{"choose-again", {}}}});
    draw_traffic(board, [this](const Message& message) { return flight_of(message); });
  }

  Point at(Spot spot) const { return {spot.x, board.stretch(spot.y)}; }
  Mirror side_of(int client) const { return {board.bounds(), client == 1}; }
  // A node glides when the plan changes.
  Point at(NodeId node) const {
    const Spot spots[] = {plan.node_1, plan.node_1, plan.node_3, plan.node_4,
                          plan.node_5 ? plan.node_5 : plan.node_3};
    const Point seat = Mirror{board.bounds(), node == 1 || node == 4}(at(spots[node]));
    return {board.canvas().tween(phrase({"x", node}), seat.x),
            board.canvas().tween(phrase({"y", node}), seat.y)};
  }
  Seats seats() const { return {{at(0), at(1), at(2), at(3), at(4)}, radius}; }
  bool shows(int client) const {
    return plan.client.feet && board.shows(client == 0 ? Part::client_a : Part::client_b) &&
           !(plan.prompt_covers_clients && (outcome.is_syncing || (five && has_receipt)));
  }
  Route link_route(NodeId from, NodeId to) const {
    return Route{at(from), at(to)}.trimmed(radius, radius);
  }
  // An arrow that comes from below stops short, or the token's rim would hide its head.
  Route above_rim(const Route& route) const {
    const float rise = (route.at(0.9f) - route.at(1)).unit().y;
    return route.trimmed(0, 0.26f * radius * std::max(rise, 0.f));
  }
  Route client_route(int client) const {
    const NodeId node = outcome.clients[client].target;
    const Point start = side_of(client)(at(plan.client.wire_start)), seat = at(node);
    const Point bend = side_of(client)(at(plan.client.wire_bend));
    // Ben's wire to Node 5 passes below the other nodes.
    float level = node < 2 ? bend.y : seat.y;
    if (node == 4) level = at(plan.node_4).y + 1.5f * radius;
    Route route{start};
    route.add({bend.x, start.y});
    route.add({bend.x, level});
    if (node == 4) route.add({seat.x, level});
    route.add(seat);
    return above_rim(route.trimmed(0, radius + 3));
  }
  // A replica passes its client's write on to the leader, beside their link.
  std::optional<Route> relay_route(int client) const {
    const ClientState& state = outcome.clients[client];
    if (!state.write || state.write->at == state.target) return {};
    if (!outcome.are_linked(state.target, state.write->at)) return {};  // it has been cut since
    const Route link = link_route(state.target, state.write->at);
    const Point normal = (link.at(1) - link.at(0)).unit().normal();
    const Point aside = normal * std::copysign(1.1f * em, normal.y);
    return Route{link.at(0) + aside, link.at(1) + aside};
  }
  bool has_link(NodeId a, NodeId b) const {
    return !has_rivals || is_contested({std::min(a, b), std::max(a, b)});
  }
  bool has_heartbeat(NodeId a, NodeId b) const {
    return outcome.has_heartbeat(a, b) || outcome.has_heartbeat(b, a);
  }
  bool has_refusal(NodeId rival, NodeId voter) const {
    return outcome.refusal && outcome.refusal->rival == rival && outcome.refusal->voter == voter;
  }
  Color flow_between(NodeId a, NodeId b) const {
    if (has_refusal(a, b)) return Color::bad;
    return has_heartbeat(a, b) ? Color::good : Color::idle;
  }
  // A figure hides hanging chips, but a run that waits for this one would then look stuck.
  void offer(const Box& owner, const Chip& chip, Side side) const {
    if (!is_figure) return hang_chips(board, owner, {{chip}, side});
    draw_chip(board, beside(owner, side), chip);
  }

  Anchor above_top_node(NodeId node, float rise) const {
    return above(Mirror{board.bounds(), node == 1}(Box{plan.label_x, at(node).y - rise, 0, 0}),
                 0.2f);
  }

  // The ground tears if Node 1 is cut off. Any other partition of three nodes gets only the line.
  void draw_partition() const {
    const bool is_torn = !five && outcome.nodes[0].reaches.size() == 1;
    Box ground = board.bounds().inset_by(0.15f * em);
    cut_bottom(ground, 0.5f * em);
    Route line{ground.top_middle(), ground.bottom_middle()};
    if (const float tear = board.phase("tear", is_torn); tear > 0) {
      ground.width = ground.width / 2 + (2 - 2.7f * tear) * em;
      draw_ground(board, side_of(1)(ground), 1.3f * em);
    }
    draw_ground(board, ground, 1.3f * em);
    if (five || outcome.cuts.size() != 2) return;
    const Point first = link_route(outcome.cuts[0].first, outcome.cuts[0].second).at(0.5f);
    const Point second = link_route(outcome.cuts[1].first, outcome.cuts[1].second).at(0.5f);
    const Point beyond = (second - first).unit() * (1.7f * em);
    if (!is_torn) line = {first - beyond, second + beyond};
    const Pen::Scope noun = board.as_noun(Color::bad);
    board.dashes(line.trimmed(0, (1 - board.entrance("partition")) * line.length()),
                 board.hue(Color::bad).text, 0.24f * em, 0.55f * em, 0.6f * em);
  }

  void offer_on_link(NodePair link, const Chip& chip) const {
    const auto [a, b] = link;
    Side side = a == 1 ? Side::right : Side::above;
    if (b == 1 || (a == 0 && shows_copies)) side = Side::below;
    const float below_copy = shows_copies && a == 1 ? 0.5f * em : 0;
    offer(Box::around(link_route(a, b).at(0.5f) + Point{0, below_copy}, em, 1.7f * em), chip, side);
  }

  void draw_heal_chip() const {
    if (outcome.cuts.empty() || !board.allows({"heal", {}})) return;
    const Text words = outcome.cuts.size() > 1 ? texts::heal_all : texts::heal_here;
    offer_on_link(outcome.cuts.front(), {words, {{"heal", {}}, texts::heal}});
  }

  // Every link gets one, so that none of them gives the answer away.
  void draw_cut_chips() const {
    if (!outcome.is_fresh) return;
    for (const auto& [a, b] : links_among(outcome.settings.nodes()))
      offer_on_link({a, b},
                    {texts::cut_here, {{cut_id(a, b), {}}, about_link(texts::cut_link, {a, b})}});
  }

  void draw_link_between(NodeId a, NodeId b) const {
    if (!has_link(a, b)) return;
    const bool is_cut = !outcome.are_linked(a, b);
    const auto is_offered = [this](const std::string& id) { return board.offers({id, {}}); };
    touch::Action toggle{{is_cut ? heal_id(a, b) : cut_id(a, b), {}},
                         about_link(is_cut ? texts::heal_link : texts::cut_link, {a, b})};
    if (is_cut && outcome.cuts.size() == 1 && !is_offered(toggle.command.id))
      toggle.command.id = "heal";
    const bool flows_back = outcome.has_heartbeat(b, a) || has_refusal(a, b);
    const Route route = flows_back ? link_route(b, a) : link_route(a, b);
    const Route shown = flow_between(a, b) == Color::idle ? route : above_rim(route);
    // A puzzle counts its cuts, so it offers no way to heal one.
    const Text why_inert =
        is_cut && !is_figure && is_offered("start-timeout") ? texts::undo_to_heal : Text{};
    draw_link(board, {shown, is_cut, toggle, 0.5f * route.length() / shown.length(),
                      flow_between(a, b), why_inert});
    const NodePair rivals{outcome.clients[0].target, outcome.clients[1].target};
    if (outcome.in_conflict() && rivals == NodePair{a, b}) {
      // The middle of the diagonal is too close to the prompt.
      const Point middle = route.at(!five && b - a == 2 ? 0.68f : 0.5f);
      for (const float end : {0.f, 1.f})
        draw_wire(board, above_rim({middle, route.at(end)}), Color::read);
      draw_flying_envelope(board, middle, texts::message_sync, Color::read);
    }
  }

  void draw_legend(Spot spot, Text words, Color color) const {
    const Box arrow{spot.x, at(spot).y, 1.5f * em, 0};
    draw_wire(board, {arrow.left_middle(), arrow.right_middle()}, color);
    draw_text(board, right_of(arrow), words, color);
  }

  void label_heartbeats() const {
    for (const auto& [a, b] : links_among(outcome.settings.nodes())) {
      if (!has_heartbeat(a, b)) continue;
      if (plan.legend) {
        draw_legend(plan.legend, texts::heartbeat, Color::good);
        return;
      }
      const Route link = link_route(a, b);
      const Box middle = Box::around(link.at(a == 1 ? 0.6f : 0.5f), em, em);
      Anchor where = a == 1 ? right_of(middle, 0.1f) : left_of(middle, 0.2f) + Point{0, 0.8f * em};
      if (b == 1) {
        if (!board.fits(texts::heartbeat, link.length())) continue;
        where = beside(middle, has_verdict ? Side::below : Side::above, 0.2f);
      } else if (a == 0 && (has_heartbeat(1, 2) || has_receipt)) {
        continue;
      }
      draw_text(board, where, texts::heartbeat, Color::good);
      return;
    }
  }

  std::string token_value(NodeId node) const {
    if (!is_bare) return money(outcome.nodes[node].balance);
    if (five && !has_rivals) return {};
    return texts::roles[static_cast<int>(outcome.nodes[node].role)].label;
  }

  void draw_node(NodeId node) const {
    const Role role = outcome.nodes[node].role;
    const std::string name = node_name(node), job = texts::roles[static_cast<int>(role)].label;
    const double flash = outcome.since_election / flash_seconds;
    const bool is_between_flashes =
        static_cast<int>(3 * std::min(flash, 1.0)) == 1 && !board.canvas().reduced_motion();
    const Server server{
        .at = at(node),
        .radius = radius,
        .number = number_text(node + 1),
        .name = name,
        .value = token_value(node),
        .detail = is_bare ? "" : job,
        .color = role == Role::leader ? Color::lead : Color::idle,
        .health = role == Role::down ? Health::down : Health::up,
        .has_crown = role == Role::leader,
        .glows = outcome.journal.elected == node && flash < 1 && !is_between_flashes};
    const Box token = draw_server(board, server);
    if (is_figure) board.explain_inert(token, texts::node_is_inert);
    if (has_rivals) return;  // the contest has its own labels
    if (const auto by = outcome.nodes[node].fencer) draw_power_cut(*by, node);
    if (shows_copies) draw_copy(node, token);
    if (const Reason why = reason_at(node); !why.words.empty()) draw_reason(node, token, why);
  }

  Reason reason_at(NodeId node) const {
    const int client = node == 0 ? 0 : 1;
    if (shows_damage && node == outcome.clients[client].target &&
        outcome.clients[client].has_missed)
      return {about_client(texts::missed_write, 1 - client, account), Tone::bad};
    if (!shows_copies || !outcome.nodes[node].is_up()) return reason_for(node, outcome, wording);
    // Its copy says the rest.
    if (node == 0 && outcome.nodes[0].leads()) return {texts::why_acknowledges_first};
    if (outcome.journal.elected != node) return {};
    const bool has_missed = outcome.clients[0].total > 0 && outcome.nodes[node].log.empty();
    return has_missed ? Reason{texts::why_took_over_without, Tone::bad}
                      : Reason{texts::why_took_over};
  }

  void draw_copy(NodeId node, const Box& token) const {
    Tile tile{.words = texts::has_no_copy, .is_solid = false};
    if (contains(outcome.clients[0].holders, node)) {
      tile = {about_client(texts::has_copy, 0, account), Color::write};
    } else if (outcome.nodes[node].has_rolled_back) {
      tile = {.words = texts::why_rolled_back, .color = Color::bad, .is_solid = false};
    }
    const Point size = board.measure(tile.words) + Point{0.8f, 0.5f} * em;
    const Side side = node == 0 ? plan.copy_side : side_of(1)(plan.copy_side);
    // Below Node 1, it keeps clear of the Heal chip.
    const Flush flush = node == 0 && side == Side::below ? Flush::end : Flush::center;
    const Box box = board.box_at(beside(token, side, 0.1f, flush), size);
    board.box(box, 5, {board.theme().region});  // hides the link behind an empty place
    draw_tile(board, box, tile);
  }

  void draw_reason(NodeId node, const Box& token, const Reason& why) const {
    // A merged log needs this room, and it marks the discarded write itself.
    if (plan.logs_replace_writes && outcome.is_resolved()) return;
    if (node == 1 && plan.timer_covers_label && shows_countdown()) return;
    const Color color = tone_color(why.tone, Color::lead);
    if (node < 2) {
      const float crown =
          (is_bare || outcome.nodes[node].role == Role::leader ? 0.58f : 0.2f) * radius;
      draw_label(board, above_top_node(node, at(node).y - token.y + crown), why.words, color,
                 plan.label_width);
      return;
    }
    // Five nodes with clients leave room for only one label below the top two.
    if (outcome.is_syncing || (five && !is_bare && node != outcome.clients[1].target)) return;
    const Side side = five && node != 3 ? Side::below : plan.lowest_label;
    draw_label(board, beside(token, side, 0.2f), why.words, color, plan.low_label_width);
  }

  // A power cut takes a separate network, so its wire bends around the link, away from the nodes.
  void draw_power_cut(NodeId by, NodeId node) const {
    const Point from = at(by), to = at(node), middle = between(from, to, 0.5f);
    const Point side = (to - from).unit().normal() * (3.6f * em);
    const Point hub = between(at(0), between(at(1), at(2), 0.5f), 0.66f);
    const bool is_outward = (middle + side - hub).length() > (middle - side - hub).length();
    const bool meets_log = plan.has_low_logs && by + node == 3;
    const Point bend = is_outward != meets_log ? middle + side : middle - side;
    draw_wire(board, above_rim(Route{from, bend, to}.trimmed(radius, radius + 4)), Color::conflict);
    if (outcome.nodes[node].is_up())
      draw_flying_envelope(board, bend, texts::power_off, Color::conflict);
  }

  std::string timer_label() const {
    // The reader has seen only Node 2's timer so far, so any other node's timer needs a name.
    const NodeId node = outcome.timed_node;
    if (is_figure && node != 1) return fill(texts::timer_of, {{"node", node_name(node)}});
    return outcome.is_timer_full() ? texts::timed_out : texts::no_heartbeat;
  }

  // Once it has run out, it gives way to the story's people and to the figure's writes.
  bool shows_countdown() const {
    if (outcome.is_electing()) return true;
    if (!outcome.is_split || outcome.election == Election::held || !outcome.is_timer_full())
      return false;
    if (is_bare) return true;
    return is_figure && !five && !plan.has_low_logs && outcome.writes.empty();
  }

  void draw_countdown() const {
    const double timeout = outcome.settings.timeout;
    if (shows_countdown()) {
      const double seconds = std::min(outcome.timer, timeout);
      const Box dial =
          draw_timer(board, at(plan.timer), em, static_cast<float>(seconds / timeout), Color::bad);
      draw_text(board, right_of(dial, 0.3f), tenths_text(seconds), Color::bad, {Size::subhead});
      if (plan.has_low_logs && shows_write_of(1)) return;  // Ben's wire takes the label's room
      draw_note(board, below(dial, 0.2f) + Point{2.2f * em, 0}, timer_label(), Align::center,
                plan.timer_width);
    } else if (board.offers({"start-timeout", {}}) &&
               (outcome.election == Election::held ||
                (outcome.settings.by_hand && outcome.is_fresh))) {
      const auto elapsed = static_cast<float>(outcome.timer / timeout);
      offer(draw_timer(board, at(plan.idle_timer), em, elapsed, Color::bad),
            {texts::start_timeout, {{"start-timeout", {}}}}, Side::below);
    }
  }

  // On the narrow board, an entry has no room for a second line.
  bool fits_log(const LogEntry& entry, std::string_view name) const {
    const float margins = (entry.is_lost ? 1.9f : 0.9f) * em;
    return board.fits(brief_entry(name, entry.balance), plan.log_width - margins);
  }

  // Either both logs name the writes, or both name the clients.
  bool names_writes() const {
    for (const NodeState& node : outcome.nodes) {
      const std::size_t hidden = node.log.size() - std::min(node.log.size(), plan.log_entries);
      for (const LogEntry& entry : std::span{node.log}.subspan(hidden)) {
        if (entry.client && !fits_log(entry, entry.name)) return false;
      }
    }
    return is_figure;
  }

  std::string logged_write(const LogEntry& entry) const {
    if (!entry.is_committed)
      return fill(texts::uncommitted_entry, {{"balance", money(entry.balance)}});
    std::string_view name = entry.name;
    if (entry.client && !names_writes()) name = texts::people[*entry.client].view();
    return fits_log(entry, name) ? brief_entry(name, entry.balance) : money(entry.balance);
  }

  Color color_of(const LogEntry& entry, std::size_t index) const {
    if (entry.is_lost || outcome.is_disputed(index)) return Color::bad;
    return entry.is_committed ? Color::write : Color::idle;
  }

  void draw_log_of(int client) const {
    if (!plan.log || shows_copies) return;
    if (!is_figure && has_statement) return;  // the final statement replaces the logs
    const NodeId node = outcome.clients[client].target;
    Log log{.top = side_of(client)(at(plan.log)),
            .width = plan.log_width,
            .title = fill(texts::log_of, {{"node", node_name(node)}}),
            .entries = {{brief_entry(texts::start, account.balance)}}};
    std::size_t most = shows_countdown() ? 2 : plan.log_entries;
    if (plan.logs_replace_writes && outcome.in_conflict()) most = 1;             // for the banner
    if (plan.has_low_logs && client == 1 && outcome.nodes[2].leads()) most = 1;  // for its crown
    std::size_t index = 0;
    for (const LogEntry& entry : outcome.nodes[node].log) {
      log.entries.push_back({logged_write(entry), color_of(entry, index++),
                             entry.is_lost ? Icon::cross : Icon::none});
      if (log.entries.size() > most) log.entries.erase(log.entries.begin());
    }
    draw_log(board, log);
  }

  // In the figure, a failed write leaves once its client's node has a leader that could commit it.
  bool shows_write_of(int client) const {
    const ClientState& state = outcome.clients[client];
    if (!state.write) return false;
    if (!is_figure || !state.has_failed() || state.write->is_current) return true;
    const std::optional<NodeId> leader = outcome.node_of(client).leader;
    return !leader || outcome.nodes[*leader].lacks_majority;
  }

  Mood mood_of(int client) const {
    if (!shows_write_of(client)) return Mood::calm;
    const Fate fate = outcome.clients[client].fate;
    if (outcome.clients[client].is_wronged) return Mood::wronged;
    if (outcome.in_conflict() || (shows_damage && outcome.has_diverged)) return Mood::waiting;
    return fate == Fate::confirmed ? Mood::pleased : Mood::waiting;
  }

  bool is_write_past(int client) const {
    const ClientState& state = outcome.clients[client];
    if (state.fate == Fate::under_way || outcome.has_diverged || outcome.in_conflict())
      return false;
    if (outcome.has_specified_writes()) return !state.write->is_current;
    return outcome.latest_writer != client;
  }

  void draw_wires_of(int client) const {
    const ClientState& state = outcome.clients[client];
    // A leader passes nothing on, so the client must have moved here since that write.
    if (outcome.node_of(client).leads() && state.write->at != state.target) return;
    draw_wire(board, client_route(client), Color::write, is_write_past(client));
    if (const auto relay = relay_route(client); relay && state.write->is_current)
      draw_wire(board, *relay, Color::write, is_write_past(client));
  }

  void draw_writer(int client) const {
    if (!shows(client)) return;
    const Mirror side = side_of(client);
    const Fate fate = outcome.clients[client].fate;
    const bool is_sent = shows_write_of(client);
    // One client's retry is the only thing to watch.
    const bool is_bystander = outcome.retrier == 1 - client && fate != Fate::under_way;
    const bool shows_write = !is_bystander && !has_statement;
    if (is_sent && shows_write && !outcome.is_syncing && !plan.logs_replace_writes)
      draw_wires_of(client);
    if (!is_sent && !is_figure) draw_idle_wire(board, client_route(client), true);
    const DrawnPerson person = draw_person(board, {.who = client == 0 ? Who::ann : Who::ben,
                                                   .feet = side(at(plan.client.feet)),
                                                   .height = board.stretch(plan.client.height),
                                                   .mood = mood_of(client),
                                                   .faces_left = client == 1,
                                                   .is_bust = plan.client.is_bust});
    if (is_figure) offer_write(client, person.bounds);
    if (is_figure) board.text(below(person.bounds, 0.35f), texts::people[client]);
    if (plan.logs_replace_writes) {
      // No log has a write that the heal overtook.
      if (is_sent && outcome.in_conflict() && is_failure(fate))
        draw_reply(client, below(person.bounds, 3.8f));
      return;
    }
    if (offers_chip(client)) {
      offer(person.bounds,
            {about_client(sends[client], client, account),
             {{texts::send_ids[client], {}}},
             Color::write},
            side(plan.client.bubble_side));
    } else if (is_sent && shows_write) {
      draw_write(client, person);
    } else if (is_sent && has_statement) {
      draw_speech(client, person, remark_of(client));
    }
  }

  // In the story, a reply gives way to the chip once the cluster has changed.
  bool offers_chip(int client) const {
    const Command write{texts::send_ids[client], {}};
    if (is_figure || !board.offers(write)) return false;
    const std::optional<ClientWrite>& last = outcome.clients[client].write;
    return !last || (!last->is_current && !has_statement && board.allows(write));
  }

  // A client has only one action, so a tap takes it at once, without a chip.
  void offer_write(int client, const Box& person) const {
    const std::string action = about_client(sends[client], client, account);
    const touch::Action write{{texts::send_ids[client], {}},
                              labeled(texts::people[client], action)};
    touch::tap(board.canvas(), board.model(), board.to_canvas(person), write);
    board.invite(write.command, person);
  }

  // How a write turned out, in its client's words. At most one of them has something to say.
  std::string remark_of(int client) const {
    const Fate fate = outcome.clients[client].fate;
    if (outcome.surplus > 0) {
      if (client == 1 || outcome.first_loser != 0 || outcome.clients[1].lost > 0) return {};
      return fill(texts::ann_gains, {{"amount", money(outcome.surplus)}});
    }
    if (outcome.first_victim != client) return {};
    if (fate == Fate::unanswered) return texts::wonders;
    if (fate == Fate::refused) return complaints[client];
    return fill(claims[client], {{"amount", money(outcome.clients[client].lost)}});
  }

  // Returns the bubble's bounds or, if there are no words, the person's.
  Box draw_speech(int client, const DrawnPerson& person, std::string_view words) const {
    if (words.empty()) return person.bounds;
    const Side toward = side_of(client)(plan.client.bubble_side);
    return draw_bubble(board, beside(person.bounds, toward, 0.5f), words,
                       toward == Side::above ? Point{person.bounds.top_middle()} : person.mouth,
                       plan.client.bubble_width);
  }

  // What a client says about its write, and the reply that it got.
  void draw_write(int client, const DrawnPerson& person) const {
    const Mirror side = side_of(client);
    const Fate fate = outcome.clients[client].fate;
    if (!is_figure && fate == Fate::under_way) return;
    const auto& write = outcome.clients[client].write;
    const std::string request =
        fill(texts::write_request, {{"write", write->name}, {"balance", money(write->balance)}});
    const Box bubble = draw_speech(client, person, is_figure ? request : remark_of(client));
    // While the leaders sync, only a write that the heal overtook is news.
    if (fate == Fate::under_way || (outcome.is_syncing && !is_failure(fate))) return;
    draw_reply(client, plan.client.reply ? side(at(plan.client.reply)) : above(bubble, 0.2f));
  }

  void draw_reply(int client, const Anchor& reply) const {
    const Fate fate = outcome.clients[client].fate;
    // The specified request gives only the new balance, so the reply says what the money did.
    const std::string receipt =
        about_client(is_figure ? receipts[client] : texts::screen_confirmed, client, account);
    if (outcome.clients[client].has_failed()) {
      draw_stamp(board, reply,
                 fate == Fate::refused ? texts::screen_refused : texts::screen_unanswered);
    } else if (outcome.clients[client].lost > 0 && !has_receipt) {
      draw_stamp(board, reply, texts::screen_lost);
    } else if (board.fits(receipt, plan.client.reply_width)) {
      draw_tag(board, reply, receipt, Color::good);
    } else {
      draw_badge(board, Icon::check, reply, 0.75f * em, Color::good);
    }
  }

  void draw_verdict() const {
    const std::size_t leaders = outcome.leaders.size();
    draw_stamp(
        board, at(plan.verdict),
        fill(leaders > 1 ? texts::stamp_leaders : texts::stamp_deposed, {{"count", leaders}}));
  }

  // While the logs differ, the total is left for the learner to work out.
  void draw_receipt() const {
    Paper paper{.top = at(plan.receipt),
                .width = 8.4f * em,
                .title = texts::right_balance,
                .items = {{texts::start, money(outcome.journal.opening_balance)}},
                .value = texts::unknown_balance};
    // A client's acknowledged writes take one line, or two if only some of them were lost.
    for (const int client : {0, 1}) {
      const ClientState& state = outcome.clients[client];
      for (const auto& [sum, is_lost] :
           {std::pair{state.total - state.lost, false}, {state.lost, true}}) {
        if (sum == 0) continue;
        paper.items.push_back(
            {texts::people[client], fill(amounts[client], {{"amount", money(sum)}}), is_lost});
      }
    }
    if (!outcome.is_over) {
      draw_paper(board, paper);
      return;
    }
    const Reason audit = audit_of(outcome);
    paper.title = texts::statement;
    paper.value = money(outcome.stored_balance);
    paper.footer = 0.7f * em;
    paper.color = outcome.surplus == 0 ? Color::good : Color::bad;
    draw_stamp(board, draw_paper(board, paper).bottom_middle(), audit.words,
               tone_color(audit.tone));
  }

  // The stops are a round amount apart and include the right balance, so no short step gives it away.
  double balance_step() const {
    const Range range = board.model().controls().find("manual-balance")->range();
    std::int64_t step = 1;
    for (const std::int64_t round : {2, 5, 10, 25, 50, 100, 250, 500, 1000, 2500}) {
      if (static_cast<double>(7 * round) <= range.max - range.min) step = round;
    }
    const std::int64_t error = std::abs(outcome.settings.manual_balance - outcome.correct_balance);
    return static_cast<double>(error % step == 0 ? step : error % step);
  }

  void draw_prompt() const {
    const Text banner = texts::conflict_detected;
    draw_stamp(board, at(plan.banner), banner, Color::bad,
               board.shrunk_to_fit(banner, 0.5f * board.bounds().width, {Size::heading}).size);
    const Box question =
        board.text(at(plan.prompt), texts::which_wins,
                   board.shrunk_to_fit(texts::which_wins, 2 * plan.prompt.x - em, {Size::subhead}));
    const std::string either = fill(texts::either, {{"first", money(outcome.node_of(0).balance)},
                                                    {"second", money(outcome.node_of(1).balance)}});
    const Size size = board.shrunk_to_fit(either, 2 * plan.prompt.x - em, {Size::heading}).size;
    const Box values = draw_text(board, below(question, 0), either, Color::bad, {size});
    const Box newest = draw_chip(board, below(draw_timestamps(values)),
                                 {texts::last_write_wins, {{"resolve-lww", {}}}});
    const touch::Action save{{"resolve-manual", {}}};
    if (!asks_balance && board.offers(save.command)) {
      asks_balance = draw_asking_chip(board, below(newest, 0.7f), {texts::manual_resolution, save});
      return;
    }
    draw_balance_stepper(below(newest, 0.7f), save);
  }

  // Under each balance, what last-write-wins will compare. Returns the row's bounds.
  Box draw_timestamps(const Box& values) const {
    const Box row = Box::around(Point{values.bottom_middle()} + Point{0, 0.6f * em}, 0, 1.2f * em);
    board.line({row.top_middle(), row.bottom_middle()}, board.theme().text_soft, 1.5f);
    for (const int client : {0, 1}) {
      if (outcome.node_of(client).log.empty()) continue;
      const std::string time = timestamp_text(outcome.node_of(client).written_at);
      draw_note(board, beside(row, client == 0 ? Side::left : Side::right, 0.7f),
                fill(texts::written_at, {{"time", time}}));
    }
    return row;
  }

  void draw_balance_stepper(const Anchor& where, const touch::Action& save) const {
    const std::string balance = money(outcome.settings.manual_balance);
    // The widest balance sets the gap, so that the keys stay under the pointer.
    const double most = board.model().controls().find("manual-balance")->range().max;
    const float gap = board.measure(money(std::llround(most)), {Size::subhead}).x + 0.8f * em;
    const Box stepper = where.box_for({gap, 1.9f * em}, em);
    if (draw_stepper(board, stepper.center(), "manual-balance", Color::idle, gap, balance_step()))
      board.text(stepper.center(), balance, {Size::subhead});
    draw_chip(board, below(stepper), {fill(texts::save_balance, {{"balance", balance}}), save});
  }

  std::optional<Flight> flight_of(const Message& message) const {
    const auto kind = static_cast<Kind>(message.kind);
    const Text label = texts::messages[message.kind].label;
    if (const int client = std::min(message.from, message.to); client < lane_of_node(0)) {
      if (!shows(client) || !outcome.clients[client].write) return {};
      Route way = client_route(client);
      if (const auto relay = relay_route(client)) {
        for (const Point point : relay->points()) way.add(point);
      }
      if (kind == Kind::write) return Flight{way, money(outcome.clients[client].write->balance)};
      return Flight{way.reversed(), label, kind == Kind::done ? Color::good : Color::bad};
    }
    const NodeId from = node_of_lane(message.from);
    const Route route = link_route(from, node_of_lane(message.to));
    if (has_rivals) return contest_flight(message, outcome, route);
    // Two syncs cross, so each keeps to its own side of the link.
    const Point aside = (route.at(1) - route.at(0)).unit().normal() * (1.25f * em);
    // The leaders compare their logs only once every link is healed, and a conflict has its own envelope.
    if (kind == Kind::sync && (outcome.is_split || outcome.in_conflict())) return {};
    if (kind == Kind::sync)
      return Flight{{route.at(0) + aside, route.at(1) + aside}, label, Color::read};
    if (kind == Kind::request_vote && !five)
      return Flight{route, texts::asks_for_vote, Color::lead};
    if (kind != Kind::append && kind != Kind::append_ack)
      return Flight{route, five ? Text{} : label, Color::lead};
    // An empty log is only a heartbeat, and only a majority quorum waits for acknowledgments.
    if (outcome.nodes[from].log.empty()) return {};
    if (kind == Kind::append)
      return Flight{route, five ? "" : money(outcome.nodes[from].log.back().balance)};
    if (outcome.settings.promotion != Promotion::majority) return {};
    return Flight{route, five ? Text{} : texts::message_done, Color::good};
  }
};

}  // namespace

void SceneView::draw(Canvas& canvas, const Box& area, const SplitBrainScenario& model) {
  const Outcome& outcome = model.outcome();
  asks_balance_ = asks_balance_ && outcome.in_conflict();
  Board board{canvas, area, model};
  Picture{board, outcome, asks_balance_}.draw();
}

}  // namespace microsims::split_brain
