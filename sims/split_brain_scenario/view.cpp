// The scene: a cluster on a board that can tear in two, with a client on each side.

#include "split_brain_scenario/view.hpp"

#include "split_brain_scenario/plan.hpp"
#include "split_brain_scenario/staging.hpp"

namespace microsims::split_brain {
namespace {

namespace texts = split_brain_scenario_texts;
using namespace cast;
using Kind = LogClusterMessage::Kind;
using Role = LogCluster::Role;

class Picture {
 public:
  Picture(Board& board, const SplitBrainScenario& model) : board_(board), model_(model) {
    // The nodes glide when the prompt needs their room.
    for (NodeId node = 0; node < cluster_.size(); ++node) {
      auto& [x, y] = plan_.seats[node].at;
      x = board.canvas().tween(phrase({"x", node}), x, motion_time);
      y = board.canvas().tween(phrase({"y", node}), y, motion_time);
    }
  }

  void draw() const {
    draw_network();
    for (const int client : {0, 1}) {
      if (!board_.has_layout(Layout::nodes)) draw_log_of(client);
      if (plan_.has_clients && board_.shows(client == 0 ? Part::client_a : Part::client_b))
        draw_writer(client);
    }
    for (const NodeId node : all_nodes(cluster_)) draw_node(node);
    draw_countdown();
    draw_verdict();
    if (model_.in_conflict()) draw_prompt();
    draw_traffic(board_, [this](const Message& message) { return flight_of(message); });
  }

 private:
  Point at(NodeId node) const { return plan_.seats[node].at; }
  Point mirrored(int client, Point point) const {
    return {client == 0 ? point.x : board_.bounds().width - point.x, point.y};
  }
  NodeId node_of(int client) const { return client == 0 ? 0 : model_.target_b(); }
  Text name_of(int client) const {
    return needs_.people ? texts::people[client] : texts::writes[client].label;
  }
  Route link_route(NodeId from, NodeId to) const {
    return Route{at(from), at(to)}.trimmed(plan_.radius, plan_.radius);
  }
  Route client_route(int client) const {
    Route route;
    const Point node = at(node_of(client));
    for (const Point corner : plan_.wire.points()) {
      // A node on the way is reached by turning off early.
      const Point next = mirrored(client, corner), last = route.at(1);
      const bool passes = route.points().size() > 0 && (node.y - last.y) * (next.y - node.y) > 0;
      route.add({next.x, passes ? node.y : next.y});
    }
    route.add(node);
    return route.trimmed(0, plan_.radius + 3);
  }

  void draw_network() const {
    std::vector<Point> cuts;
    const auto each_link = [&](auto visit) {
      for (NodeId b = 1; b < cluster_.size(); ++b) {
        for (NodeId a = 0; a < b; ++a) visit(a, b);
      }
    };
    each_link([&](NodeId a, NodeId b) {
      const auto& beside = model_.setup().beside;
      if (is_choosing_sides_ ? beside[a] != beside[b] : !cluster_.connected(a, b))
        cuts.push_back(link_route(a, b).at(cut_share(a, b)));
    });
    draw_partition(cuts);
    if (board_.shows(Part::heal_chip) && !cuts.empty() && board_.allows({"heal"})) {
      hang_chips(board_, Box::around(cuts[0], board_.em(), 1.7f * board_.em()),
                 {{{texts::heal_here, {{"heal"}, texts::heal}, Color::good}}});
    }
    each_link([&](NodeId a, NodeId b) { draw_link_between(a, b); });
    if (!is_choosing_sides_ || !needs_.five) return;
    for (const Point cut : cuts)
      draw_badge(board_, Icon::cross, cut, 0.55f * board_.em(), Color::idle);
  }

  // Node 1's links are cut in the middle of the board, so that the tear runs through both cuts.
  float cut_share(NodeId a, NodeId b) const {
    const Route route = link_route(a, b);
    const float from = route.at(0).x, to = route.at(1).x;
    return a > 0 || needs_.five ? 0.5f : (board_.bounds().center().x - from) / (to - from);
  }

  // The ground tears if Node 1 is cut off. Any other partition of three nodes gets only the line.
  void draw_partition(const std::vector<Point>& cuts) const {
    const float em = board_.em();
    const bool is_torn = !needs_.five && model_.reached_by(0).size() == 1;
    const float tear = board_.phase("tear", is_torn);
    Box ground = board_.bounds().inset_by(0.15f * em);
    cut_bottom(ground, 0.5f * em);
    const float middle = ground.center().x,
                half = ground.width / 2 + (1 - tear) * 2 * em - tear * 0.7f * em;
    const Route rift{{middle, ground.y + 3}, {middle, ground.bottom()}};
    if (tear > 0)
      draw_ground(board_, {ground.right() - half, ground.y, half, ground.height}, 1.3f * em);
    draw_ground(board_, tear > 0 ? cut_left(ground, half) : ground, 1.3f * em);
    if (needs_.five || cuts.size() != 2) return;
    const Point beyond = (cuts[1] - cuts[0]).unit() * (2.5f * em);
    const Route line = is_torn ? rift : Route{cuts[0] - beyond, cuts[1] + beyond};
    const float drawn = is_choosing_sides_ ? 1 : board_.entrance("partition");
    const Pen::Scope noun = board_.as_noun(Color::bad);
    board_.dashes(line.trimmed(0, (1 - drawn) * line.length()),
                  is_choosing_sides_ ? board_.theme().rail : board_.hue(Color::bad).text,
                  is_choosing_sides_ ? 2 : 0.55f * wire_width(board_), 0.55f * em, 0.6f * em);
  }

  // The protocol sends no heartbeat messages, so an arrow stands for them.
  void draw_link_between(NodeId a, NodeId b) const {
    const bool is_cut = !cluster_.connected(a, b);
    const touch::Action toggle =
        is_cut ? touch::Action{{"heal"}, texts::heal}
               : touch::Action{{cut_id(a, b)}, fill(texts::cut_link, {{"a", a + 1}, {"b", b + 1}})};
    const float share = cut_share(a, b);
    const bool is_reversed =
        !is_cut && cluster_.role(b) == Role::leader && cluster_.role(a) == Role::replica;
    const bool beats =
        !needs_.prompt &&
        (is_reversed || (cluster_.role(a) == Role::leader && cluster_.role(b) == Role::replica));
    const Route route = is_reversed ? link_route(b, a) : link_route(a, b);
    draw_link(board_, {route, is_cut, toggle, is_reversed ? 1 - share : share,
                       beats ? Color::good : Color::idle});
    const Point middle = route.at(0.5f);
    if (beats && b == 1 && !needs_.five && model_.cut_links() == 0 && !model_.decided() &&
        !is_choosing_sides_)
      board_.text(middle - Point{0, 1.2f * board_.em()}, texts::heartbeat,
                  {.color = board_.hue(Color::good).text, .is_bold = false});
    if (model_.in_conflict() && cluster_.role(a) == Role::leader &&
        cluster_.role(b) == Role::leader) {
      for (const Point end : {route.at(0), route.at(1)})
        draw_wire(board_, {middle, end}, Color::read);
      draw_flying_envelope(board_, middle, needs_.five ? Text{} : texts::message_sync, Color::read);
    }
  }

  void draw_node(NodeId node) const {
    const Role role = cluster_.role(node);
    const Text role_name = texts::roles[static_cast<std::size_t>(role)].label;
    const bool is_bare = board_.has_layout(Layout::nodes), is_leader = role == Role::leader;
    Server server{.at = at(node),
                  .radius = plan_.radius,
                  .number = number_text(node + 1),
                  .name = node_name(node),
                  .value = !is_bare      ? money(cluster_.value(node))
                           : needs_.five ? ""
                                         : std::string{role_name},
                  .detail = is_bare ? Text{} : role_name,
                  .color = is_leader ? Color::lead : Color::idle,
                  .condition = role == Role::down ? Condition::down : Condition::up,
                  .has_crown = is_leader};
    const double since = model_.since(cluster_.elected_at());
    server.glows =
        cluster_.elected() == node && since < flash_seconds &&
        (board_.canvas().reduced_motion() || static_cast<int>(3 * since / flash_seconds) != 1);
    if (is_choosing_sides_ && node > 0) {
      const bool is_beside = model_.setup().beside[node];
      const std::string name =
          fill(is_beside ? texts::move_across : texts::move_beside, {{"node", server.name}});
      server.chips = {{{texts::switch_sides, {{phrase({"beside-", node + 1}), !is_beside}, name}}},
                      plan_.seats[node].chip};
    }
    draw_server(board_, server);
    if (role == Role::down ||
        (cluster_.fencing() && !cluster_.connected(cluster_.fencing()->by, node)))
      draw_power_cut(node);
    const auto [why, color] = reason_for(node);
    const float width = plan_.label_width * (needs_.five && node > 1 ? 0.55f : 1);
    if (!why.empty() && !needs_.prompt)
      draw_label(board_, plan_.seats[node].label, why, color, width);
  }

  // It takes a separate network, so its wire goes around the cut link.
  void draw_power_cut(NodeId victim) const {
    const auto& fencing = cluster_.fencing();
    const Point from = at(fencing ? fencing->by : cluster_.elected().value_or(0)), to = at(victim);
    const Point bend = between(from, to, 0.5f) + (to - from).unit().normal() * (3.6f * board_.em());
    const Route route = Route{from, bend, to}.trimmed(plan_.radius, plan_.radius + 4);
    draw_wire(board_, route, Color::conflict);
    if (!fencing) return;
    const double share = model_.since(fencing->begun_at) /
                         simulation::to_seconds(fencing->done_at - fencing->begun_at);
    draw_flying_envelope(
        board_, route.at(board_.canvas().reduced_motion() ? 0.5f : static_cast<float>(share)),
        texts::power_off, Color::conflict);
  }

  // Why a node is in its present state.
  std::pair<std::string, Color> reason_for(NodeId node) const {
    const Role role = cluster_.role(node);
    if (!cluster_.split()) {
      const auto write = model_.write_of(node == 0 ? 0 : 1);
      if (!write || !write->lost || write->at != node || model_.resolution() == Resolution::manual)
        return {};
      return {
          model_.resolution() == Resolution::none ? texts::why_overwritten : texts::why_discarded,
          Color::bad};
    }
    if (role == Role::down) return {texts::why_fenced, Color::conflict};
    const bool is_new = node > 0 && role == Role::leader;
    if (is_new && board_.has_layout(Layout::specified))
      return {texts::elected_new_leader, Color::lead};
    if (model_.setup().promotion != Promotion::majority) {
      if (is_new) return {texts::why_took_over, Color::lead};
      return {
          role == Role::leader && cluster_.leaders().size() > 1 ? texts::why_still_leads : Text{},
          Color::lead};
    }
    const bool has_majority = model_.reaches_majority(node);
    if (node > 0 && !is_new && (has_majority || node != node_of(1))) return {};
    return {fill(has_majority ? texts::why_majority : texts::why_minority,
                 {{"count", model_.reached_by(node).size()}, {"nodes", cluster_.size()}}),
            has_majority ? Color::good : Color::bad};
  }

  void draw_countdown() const {
    const bool is_running = cluster_.split() && !(needs_.people && model_.decided());
    const bool is_waiting = model_.can_start_timeout() ||
                            (model_.setup().by_hand && !cluster_.split() && !model_.decided());
    if (!is_running && !(is_waiting && board_.access({"start-timeout"}) != touch::Access::hidden))
      return;
    const float em = board_.em();
    const double seconds = is_running ? std::min(model_.timer(), heartbeat_timeout) : 0;
    const Box dial = draw_timer(board_, plan_.timer, 1.05f * em,
                                static_cast<float>(seconds / heartbeat_timeout), Color::bad);
    if (!is_running)
      return hang_chips(board_, dial,
                        {{{texts::start_timeout, {{"start-timeout"}}}}, plan_.timer_chip});
    board_.text(plan_.timer + Point{1.4f * em, 0}, tenths_text(seconds),
                {Size::subhead, board_.hue(Color::bad).text, Align::left});
    draw_note(board_, plan_.timer + Point{1.4f * em, 1.9f * em}, texts::no_heartbeat);
  }

  void draw_log_of(int client) const {
    const NodeId node = node_of(client);
    const auto entry_for = [&](Text name, std::int64_t balance) {
      return fill(texts::write_brief, {{"write", name}, {"balance", money(balance)}});
    };
    std::vector<Log::Entry> entries{{entry_for(texts::start, initial_balance)}};
    for (const LogClusterEntry& entry : cluster_.log(node)) {
      if (entry.write == 0) {
        entries.push_back(
            {model_.description_of(entry, Length::brief),
             cluster_.value(node) == model_.correct_balance() ? Color::good : Color::write});
        continue;
      }
      const ClientWrite write = model_.writes()[entry.write - 1];
      entries.push_back({entry_for(name_of(write.client()), entry.value),
                         write.lost || model_.in_conflict() ? Color::bad : Color::write,
                         write.lost ? Icon::cross : Icon::none});
    }
    while (entries.size() > plan_.log_entries) entries.erase(entries.begin());
    if (!entries.empty())
      draw_log(board_, {mirrored(client, plan_.log), plan_.log_width,
                        fill(texts::log_of, {{"node", node_name(node)}}), entries});
    const bool has_missed = model_.fate_seen_by(1 - client) == Fate::confirmed &&
                            cluster_.split() && cluster_.role(node) == Role::leader &&
                            entries_of(node, 1 - client) == 0;
    if (has_missed && needs_.people && board_.shows(Part::damage))
      draw_stamp(board_, mirrored(client, plan_.missed), texts::missed[1 - client], Color::bad,
                 Size::label, 9.5f * board_.em());
  }
  std::ptrdiff_t entries_of(NodeId node, int client) const {
    const LogCluster::Log& log = cluster_.log(node);
    return std::count_if(log.begin(), log.end(),
                         [&](const auto& entry) { return entry.node == node_of(client); });
  }

  // A client, its wire, and the reply that it got.
  void draw_writer(int client) const {
    const Fate fate = model_.fate_seen_by(client);
    const auto write = model_.write_of(client);
    const bool is_lost = write && write->lost,
               has_failed = fate == Fate::refused || fate == Fate::unanswered;
    const Point at = mirrored(client, plan_.client), reply = mirrored(client, plan_.reply);
    const Chip send{texts::sends[client], {{texts::send_ids[client]}}, Color::write};
    const bool can_send = !write && model_.setup().writes_by_hand();
    const Route wire = client_route(client);
    if (!needs_.prompt)
      write ? draw_wire(board_, wire, Color::write) : draw_idle_wire(board_, wire);
    if (needs_.people) {
      const bool is_wronged = is_lost || has_failed || model_.in_conflict() || has_diverged_;
      Person person{.who = client == 0 ? Who::ann : Who::ben,
                    .feet = at,
                    .height = plan_.person_height,
                    .mood = is_wronged                ? Mood::wronged
                            : fate == Fate::confirmed ? Mood::pleased
                            : write                   ? Mood::waiting
                                                      : Mood::calm,
                    .faces_left = client == 1,
                    .is_bust = board_.pick(false, true)};
      if (can_send)
        person.chips = {{send}, board_.pick(Side::above, client == 0 ? Side::right : Side::left)};
      const Figure figure = draw_person(board_, person);
      const Point speaker = board_.pick(Point{at.x, figure.bounds.y}, figure.mouth);
      if (fate == Fate::confirmed || has_failed)
        draw_bubble(board_, mirrored(client, plan_.bubble),
                    has_failed ? texts::complaints[client] : texts::claims[client], speaker,
                    plan_.text_width);
    } else {
      const std::string balance =
          money(write ? write->balance : initial_balance + change_by(client));
      draw_client(board_, at, fill(texts::write_heading, {{"write", texts::writes[client].label}}),
                  fill(texts::user_balance, {{"balance", balance}}), plan_.text_width);
      if (can_send)
        draw_chip(board_, reply,
                  {fill(texts::send_write, {{"write", texts::writes[client].label}}), send.action,
                   send.color});
    }
    if (needs_.prompt) return;
    if (has_failed || (is_lost && !plan_.receipt)) {
      draw_stamp(board_, reply,
                 is_lost                 ? texts::screen_lost
                 : fate == Fate::refused ? texts::screen_refused
                                         : texts::screen_unanswered);
    } else if (fate == Fate::confirmed && board_.pick(true, false)) {
      draw_label(board_, reply, texts::screen_confirmed, Color::good);
    } else if (fate == Fate::confirmed) {
      draw_badge(board_, Icon::check, reply, 10, Color::good);
    }
  }

  // A stamp on a cluster that has no clients, or else the account's statement.
  void draw_verdict() const {
    const std::vector<NodeId> leaders = cluster_.leaders();
    if (board_.has_layout(Layout::nodes)) {
      if (!cluster_.split() || !cluster_.elected() || !cluster_.up(0)) return;
      draw_stamp(board_, plan_.verdict,
                 leaders.size() > 1 ? fill(texts::stamp_leaders, {{"count", leaders.size()}})
                                    : std::string{texts::stamp_deposed});
      return;
    }
    const bool is_settled = model_.over() && !cluster_.writes().empty() &&
                            (model_.outcome().lost > 0 || model_.resolution() != Resolution::none);
    if (!plan_.receipt || (!is_settled && !has_diverged_)) return;
    const std::int64_t stored = cluster_.value(leaders.front()), correct = model_.correct_balance();
    // While the logs differ, the learner has yet to work out the balance.
    Paper paper{.top = *plan_.receipt,
                .width = 8.4f * board_.em(),
                .title = is_settled ? texts::statement : texts::right_balance,
                .items = {{texts::start, money(initial_balance)}},
                .value = is_settled ? money(stored) : std::string{texts::unknown_balance},
                .color = !is_settled         ? Color::idle
                         : stored == correct ? Color::good
                                             : Color::bad};
    for (const ClientWrite& write : model_.writes()) {
      if (write.fate == Fate::confirmed)
        paper.items.push_back(
            {name_of(write.client()), texts::amounts[write.client()], write.lost});
    }
    const Box box = draw_paper(board_, paper);
    if (!is_settled) return;
    draw_stamp(board_, {box.center().x, box.bottom() + 0.55f * board_.em()},
               fill(stored == correct ? texts::is_correct : texts::should_be,
                    {{"balance", money(correct)}}),
               paper.color);
  }

  void draw_prompt() const {
    const Seats& rows = plan_.prompt;
    draw_stamp(board_, plan_.banner, texts::conflict_detected, Color::bad,
               board_.pick(Size::heading, Size::subhead));
    board_.text(rows[0], texts::which_wins,
                {Size::subhead, 0, Align::center, board_.pick(290.f, 190.f)});
    // With three leaders, one of them has taken no write.
    board_.text(rows[1] - Point{0, 0.5f * board_.em()},
                fill(texts::either, {{"first", money(cluster_.value(0))},
                                     {"second", money(cluster_.value(node_of(1)))}}),
                {Size::heading, board_.hue(Color::bad).text});
    draw_chip(board_, rows[2] - Point{0, 0.4f * board_.em()},
              {texts::last_write_wins, {{"resolve-lww"}}});
    draw_chip(board_, rows[3], {texts::manual_resolution, {{"resolve-manual"}}});
    if (draw_stepper(board_, rows[4], "manual-balance", Color::idle, 3.6f * board_.em(),
                     balance_step))
      board_.text(rows[4], money(model_.manual_balance()), {Size::subhead});
  }

  std::optional<Flight> flight_of(const Message& message) const {
    const auto kind = static_cast<Kind>(message.kind);
    const Text label = texts::messages[message.kind].label;
    if (const int client = std::min(message.from, message.to); client < lane_of_node(0)) {
      const auto write = model_.write_of(client);
      if (!write || !plan_.has_clients || board_.has_layout(Layout::nodes)) return {};
      if (kind == Kind::write) return Flight{client_route(client), money(write->balance)};
      return Flight{client_route(client).reversed(), label,
                    kind == Kind::done ? Color::good : Color::bad};
    }
    const auto from = static_cast<NodeId>(message.from - lane_of_node(0)),
               to = static_cast<NodeId>(message.to - lane_of_node(0));
    Flight flight{link_route(from, to), label, Color::lead};
    if (kind == Kind::sync) {
      // The two cross, so each keeps to its own side of the link.
      const Point aside = (at(to) - at(from)).unit().normal() * (1.25f * board_.em());
      return Flight{{flight.route.at(0) + aside, flight.route.at(1) + aside}, label, Color::read};
    }
    if (kind == Kind::append || kind == Kind::append_ack) {
      // An empty log is only a heartbeat, and only a majority quorum waits for acknowledgments.
      const bool is_awaited =
          kind == Kind::append || model_.setup().promotion == Promotion::majority;
      if (cluster_.log(from).empty() || !is_awaited) return {};
      flight.label =
          kind == Kind::append ? money(cluster_.value(from)) : std::string{texts::message_done};
      flight.color = kind == Kind::append ? Color::write : Color::good;
    }
    if (needs_.five) flight.label.clear();
    return flight;
  }

  Needs needs_of() const {
    const bool five = cluster_.size() > 3, has_clients = !board_.has_layout(Layout::nodes);
    const bool people = board_.has_layout(Layout::bank) && !five;
    const bool is_syncing = !cluster_.split() && cluster_.leaders().size() > 1;
    return {five, people, has_clients && !people, board_.shows(Part::client_b), is_syncing};
  }

  Board& board_;
  const SplitBrainScenario& model_;
  const LogCluster& cluster_ = model_.cluster();
  const Needs needs_ = needs_of();
  Plan plan_ = board_.pick(&wide_plan, &narrow_plan)(needs_);
  const bool is_choosing_sides_ = model_.is_fresh() && model_.cut_links() == 0 &&
                                  !model_.setup().by_hand &&
                                  board_.access({"beside-2", true}) != touch::Access::hidden;
  const bool has_diverged_ =
      board_.shows(Part::damage) && cluster_.split() && model_.correct_balance() == balance_of_both;
};

}  // namespace

void SceneView::draw(Canvas& canvas, const Box& area, const SplitBrainScenario& model) {
  Board board{canvas, area, model};
  Picture{board, model}.draw();
}

}  // namespace microsims::split_brain
