// One of three panels: its clients, its nodes and one result. It shows the trial on screen, or
// else the reader's own writes.

#include <cmath>

#include "replication_topology_comparison/narrator/panel_words.hpp"
#include "replication_topology_comparison/view/figure.hpp"
#include "replication_topology_comparison/view/staging.hpp"
#include "stage/model/words.hpp"

namespace microsims::topology_scene {
namespace {

using namespace cast;

// The bars keep their scale when a switch changes, unless a wait is longer than this.
constexpr Time usual_local_write = distributed::simulation::milliseconds(60);
constexpr Time usual_remote_write = distributed::simulation::milliseconds(200);

class Panel : Diagram {
 public:
  Panel(Board& board, const ReplicationTopologyComparison& model, Topology topology,
        const PanelPlan& plan, const Box& box, bool is_race)
      : Diagram(board, model, topology, {.shows_whose = is_race}), plan_(plan), box_(box) {}

  void draw(float pulse) {
    draw_ground(board_, box_, 0.9f * em_);
    const Box title =
        board_.text(inside(inner_, Side::above, 0.45f), title_of(topology_), {plan_.title});
    draw_highlight(title);
    seat_nodes(title.bottom() + 2.1f * em_, foot().y - board_.stretch({0, 0.3f}) * em_);
    Box client = draw_clients(title);
    for (const NodeId node : World::all) {
      // A leaderless write could as well go to the other nodes, which get dotted wires.
      const bool is_usual = model_.is_usual_receiver(topology_, node);
      if (!trial_ && !style_.shows_whose && (is_usual || topology_ == Topology::leaderless))
        draw_arrow(client_route(0, node), Color::idle, is_usual && clusters_.up(node));
    }
    pulse > 0 ? draw_pulse(pulse) : draw_wires();
    // Messages between peers cross other nodes, so they pass behind them.
    if (topology_ == Topology::leaderless) draw_messages();
    for (const NodeId node : World::all) draw_node(node);
    for (const NodeId node : World::all) draw_node_badge(node);
    if (style_.shows_whose) {
      draw_collision();
      client = draw_client_deposit(0);
      draw_client_deposit(1);
    }
    if (topology_ != Topology::leaderless) draw_messages();
    draw_held_copies();
    if (trial_ || !draw_choices()) draw_result();
    if (trial_ || !is_highlighted_) return;
    // The client is a supply of deposits to move.
    draw_movable(board_, deposit_in(client, 0), [&](const touch::Move& move) {
      if (move.is_lifted) draw_flying_envelope(board_, client.center(), "", Color::write);
    });
  }

 private:
  bool is_testing(TrialKind kind) const { return trial_ == kind; }

  // The room for a result. It is always kept, so that no node moves when one appears.
  Box foot() const {
    Box rest = inner_;
    return cut_bottom(rest, board_.stretch(plan_.foot) * em_);
  }

  void draw_highlight(const Box& title) const {
    if (!is_highlighted_ && !offer_highlight(title)) return;
    board_.box({box_.x, box_.y, box_.width, box_.height + 0.42f * em_}, 0.9f * em_,
               {0, is_highlighted_ ? board_.theme().text : board_.theme().rail, 0.15f * em_});
  }

  // The panel's head is the named target, and the rest yields to its nodes. Returns whether it is hovered.
  bool offer_highlight(const Box& title) const {
    Canvas& canvas = board_.canvas();
    const Command choose{"topology", Value{id_of(topology_)}};
    if (!board_.allows(choose)) return false;
    Box body = box_;
    const Box head = cut_top(body, title.bottom() + 2.1f * em_ - box_.y);
    const Interaction touch = canvas.input().reach(
        {canvas.input().unnamed_key("panel"), board_.to_canvas(body), Area::Layer::backdrop});
    if (touch.clicked) canvas.set(choose.id, *choose.value);
    const std::string label = fill(texts::highlight, {{"topology", title_of(topology_)}});
    return touch::tap(canvas, model_, board_.to_canvas(head), {choose, label}).is_hovered ||
           touch.hovered;
  }

  // Seats the nodes between two heights.
  void seat_nodes(float ceiling, float floor) {
    const float room = floor - ceiling;
    radius_ = std::clamp(room / plan_.radii, plan_.least_radius, plan_.radius);
    if (has_regions_) radius_ *= plan_.regions_scale;
    const float top = ceiling + 0.13f * room + 1.5f * radius_, span = floor - 1.25f * radius_ - top;
    const float outer = box_.width / 2 - plan_.margin - radius_;
    const float inner = std::min(outer, 2.1f * radius_);
    // In a short panel, two leaders move inward to leave room for the arrows to their replicas.
    const bool is_short = span < 3.6f * radius_;
    const float side = is_short ? inner : (outer + inner) / 2;
    const auto at = [&](float x, float y) { return Point{box_.center().x + x, top + y * span}; };
    if (has_regions_) {
      const float coast = 0.42f * outer;
      seats_ = {at(-outer, 0), at(-outer, 1), at(coast, 0), at(coast, 1), at(outer, 0.5f)};
    } else if (topology_ == Topology::multi_leader) {
      seats_ = {at(-side, 0), at(-outer, plan_.shoulder), at(side, 0), at(0, 1),
                at(outer, plan_.shoulder)};
    } else if (topology_ == Topology::leaderless) {
      const bool is_flat = is_short && outer > 3 * radius_;
      const Point low = is_flat ? Point{2.6f * radius_, 0.95f} : Point{inner, 0.6f};
      seats_ = {at(-outer, 0), at(-low.x, low.y), at(0, 1), at(low.x, low.y), at(outer, 0)};
    } else {
      const float low = std::max(1.12f * radius_, 0.47f * outer);
      seats_ = {at(0, 0), at(-outer, 0.46f), at(-low, 1), at(low, 1), at(outer, 0.46f)};
    }
  }

  Route client_route(std::size_t client, NodeId node) const override {
    const Point seat = seats_[node], outlet = outlets_[client];
    const float middle = box_.center().x, offset = outlet.x - middle, across = seat.x - middle;
    Route route{outlet + Point{offset == 0 ? 0.13f * across : 0, 0}};
    const bool is_low = seat.y > seats_[0].y;
    const bool is_tree = topology_ == Topology::single_leader;
    // Only a lone client's wires to a ring of peers can be straight without crossing the upper nodes.
    const bool is_fan = topology_ == Topology::leaderless && !style_.shows_whose;
    const float neck = is_fan ? plan_.neck : std::max(plan_.neck, 0.24f);
    if (is_low && has_regions_) {
      // It passes the region's upper node, on the side where its own node is or else along the shore.
      const Point upper = seats_[World::is_in_region_b(node) ? 2 : 0];
      route.add(upper + Point{(node == 3 ? -1.4f : 1.4f) * radius_, -0.6f * radius_});
      if (node != 4) route.add(upper + Point{(node == 3 ? -1.4f : 1.4f) * radius_, radius_});
    } else if (is_low && is_tree) {
      const float aside = std::max(1.3f * radius_, 0.75f * std::abs(across));
      route.add({middle + std::copysign(aside, across), seats_[0].y - 0.7f * radius_});
    } else if (is_low && neck > 0) {
      route.add({middle + neck * across + 0.14f * offset, seats_[0].y + 0.3f * radius_});
    }
    route.add(seat + Point{across == 0 ? 0.2f * offset : 0, 0});
    const bool meets_crown = leads(node) && model_.is_up(node) && (offset == 0 || across != 0);
    return route.trimmed(0, (meets_crown ? 1.55f : 1.08f) * radius_);
  }
  Route node_route(NodeId from, NodeId to) const override {
    return Route{seats_[from], seats_[to]}.trimmed(radius_, radius_ + 1);
  }
  Point held_copy_at(NodeId from, NodeId to) const override {
    return node_route(from, to).at(0.55f);
  }

  // One of two clients, as a deposit in that client's color.
  Box draw_client_deposit(std::size_t client) const {
    const std::int64_t amount = model_.rules().amounts[client];
    const std::string label = board_.fitting(
        {phrase({name_of_client(client), " ", deposit_text(amount)}), dollars_text(amount)},
        0.47f * box_.width - 1.1f * em_);
    const Point at = outlets_[client] - Point{0, 0.8f * em_};
    if (receipt_of(clusters_, topology_, client).is_gone)
      return draw_dropped_envelope(board_, at, label);
    return draw_flying_envelope(board_, at, label, color_of(client));
  }

  // A burst where the two writes met: between the leaders, or on the peer that first had both.
  void draw_collision() const {
    const Clusters::Conflict* conflict = clusters_.last_conflict(topology_);
    if (!conflict) return;
    const Point at = topology_ == Topology::multi_leader
                         ? between(seats_[0], seats_[2], 0.5f)
                         : seats_[conflict->found_by] - Point{0, 1.42f * radius_};
    const float size = 0.58f * radius_ * board_.entrance(phrase({"collision ", id_of(topology_)}));
    if (size < 1) return;
    Route burst;
    bool is_tip = true;
    for (const Point point : ring(16, at, size)) {
      burst.add(between(at, point, is_tip ? 1 : 0.55f));
      is_tip = !is_tip;
    }
    const bool is_merged =
        clusters_.rules().policy == distributed::replication::ConflictPolicy::crdt;
    board_.polygon(burst, {board_.hue(is_merged ? Color::good : Color::bad).fill,
                           board_.theme().region, 1.5f});
  }

  // Returns a lone client's bounds. Two clients are only seated, because they go on top of their wires.
  Box draw_clients(const Box& title) {
    const Rules& rules = clusters_.rules();
    if (is_testing(TrialKind::geography)) return draw_cities(title);
    if (style_.shows_whose) {
      const Seats seats =
          row(2, {box_.center().x, title.bottom() + 2.3f * em_}, 0.47f * box_.width);
      for (const int client : {0, 1}) outlets_[client] = seats[client];
      return title;
    }
    std::string name = texts::client;
    std::string quorum = fill(texts::badge_w, {{"w", rules.w}});
    if (is_testing(TrialKind::reads)) {
      name = fill(texts::read_count, {{"count", Clusters::reads}});
      quorum = fill(texts::badge_r, {{"r", rules.allows_stale_reads ? 1 : rules.r}});
    }
    const Box client = draw_client(board_, below(title, 0.15f), name);
    Box outlet = client;
    // The leaderless wires start at their label, so that it covers none of them.
    if (topology_ == Topology::leaderless)
      outlet = draw_label(board_, below(client, 0), quorum, Color::peer);
    outlets_[0] = outlets_[1] = Point{outlet.bottom_middle()} + Point{0, 0.2f * em_};
    return client;
  }

  // The water between the two regions' nodes, from this height down.
  void draw_ocean(float top) const {
    const float shore = radius_ + 0.1f * em_;
    const float west = seats_[0].x + shore;
    const float floor = seats_[1].y + 1.2f * radius_;
    const Box sea{west, top, seats_[2].x - shore - west, floor - top};
    board_.box(sea, 0.5f * em_, {water_color()});
    for (const float share : {0.12f, 0.42f, 0.7f})
      draw_wave({sea.center().x, top + share * sea.height});
    if (board_.fits(texts::ocean, sea.width))
      board_.text(inside(sea, Side::below, 0.15f), texts::ocean);
  }

  // Ben's tag stands in for the name of his own city. Returns its bounds.
  Box draw_cities(const Box& title) {
    const Box line{box_.x + plan_.margin / 2, title.bottom() + 0.3f * em_,
                   box_.width - plan_.margin, 1.6f * em_};
    draw_ocean(line.bottom() + 0.15f * em_);
    const bool is_in_tokyo = clusters_.world().site == World::Site::tokyo;
    const float room = line.width / 2 - 0.2f * em_;
    const Text home = is_in_tokyo ? texts::tokyo : texts::new_york_short;
    const std::string name = fill(texts::ben_in, {{"name", texts::ben}, {"city", home}});
    const Box ben = draw_tag(board_, inside(line, is_in_tokyo ? Side::right : Side::left, 0),
                             board_.fitting({name, home}, room - 0.9f * em_), Color::down);
    outlets_[1] = Point{ben.bottom_middle()} + Point{0, 0.2f * em_};
    const Type quiet{.color = board_.theme().text_soft, .is_bold = false};
    const std::string abroad =
        is_in_tokyo ? board_.fitting({texts::new_york, texts::new_york_short, ""}, room, quiet)
                    : board_.fitting({texts::tokyo, ""}, room, quiet);
    board_.text(inside(line, is_in_tokyo ? Side::left : Side::right, 0.3f), abroad, quiet);
    return ben;
  }

  void draw_wires() const {
    if (!is_testing(TrialKind::reads)) draw_copy_wires(!style_.shows_whose);
    if (topology_ == Topology::multi_leader) draw_between_leaders();
    draw_write_wires();
    for (const NodeId node : World::all) {
      if (clusters_.reads_served(topology_, node) > 0)
        draw_arrow(client_route(0, node), Color::read, clusters_.up(node));
    }
  }

  // Two writes that meet head-on, or the acknowledgment that one leader has waited for.
  void draw_between_leaders() const {
    const bool has_collision = style_.shows_whose && clusters_.last_conflict(topology_);
    const bool has_waited = clusters_.rules().leaders_wait && database_.writes().back().confirmed;
    for (const std::size_t client : {0U, 1U}) {
      const Route route = node_route(Clusters::leaders[client], Clusters::leaders[1 - client]);
      if (has_collision) {
        board_.line({route.at(0), route.at(0.5f)}, board_.theme().board, 2.6f * wire_width(board_));
        draw_wire_segment(board_, {route.at(0), route.at(0.5f)}, color_of(client));
      } else if (has_waited && client == 1) {
        draw_arrow({route.at(0.5f), route.at(1)}, Color::good, true);
      }
    }
  }

  // An arrow that grows along the route until `phase` is 1, and has run off its end at 2.
  void draw_pulse_along(const Route& route, float phase) const {
    const float shaft = route.length() - 2 * wire_width(board_);
    if (phase <= 0 || phase >= 2 || shaft <= 0) return;
    draw_arrow(route.trimmed(std::max(0.f, phase - 1) * shaft, std::max(0.f, 1 - phase) * shaft),
               Color::write, true);
  }

  // Shows which way writes flow, first from the client and then between the nodes.
  void draw_pulse(float pulse) const {
    const float phase = 3 * (pulse - std::floor(pulse));
    draw_copy_wires(false);
    for (const NodeId from : World::all) {
      if (clusters_.up(from) && model_.is_usual_receiver(topology_, from))
        draw_pulse_along(client_route(0, from), phase);
      for (const NodeId to : World::all) {
        if (clusters_.copies_to(topology_, from, to) && clusters_.can_reach(from, to))
          draw_pulse_along(node_route(from, to), phase - 1);
      }
    }
  }

  // A tap crashes it or restarts it. Returns whether it is hovered.
  bool offer_crash(NodeId node) const {
    Canvas& canvas = board_.canvas();
    const bool is_up = model_.is_up(node);
    const touch::Action crash = crash_chip({node_id(node), !is_up}, is_up, node_name(node)).action;
    const Box target = board_.to_canvas(bounds_of(node));
    // The panels have no room for chips, so Node Actions circles the nodes, which are their own buttons.
    if (canvas.is_figure && !canvas.hides_chips && board_.offers(crash.command))
      board_.disc(seats_[node], 1.24f * radius_,
                  {board_.theme().region, board_.theme().text, 0.12f * em_});
    // A node crashes in all three panels, so the keyboard needs it in only one.
    if (topology_ != Topology::single_leader)
      return touch::tap_also(canvas, model_, target, crash.command).is_hovered;
    board_.invite(crash.command, bounds_of(node).inset_by(0.2f * radius_));
    return touch::tap(canvas, model_, target, crash).is_hovered;
  }

  void draw_node(NodeId node) const {
    Server server = server_for(node);
    server.glows = offer_crash(node);
    if (trial_ && !is_testing(TrialKind::conflicts)) server.value.clear();
    draw_token(node, server);
  }

  // How many reads the node has served, or a tick if it has the write.
  void draw_node_badge(NodeId node) const {
    if (const int reads = clusters_.reads_served(topology_, node)) draw_read_count(node, reads);
    // A test's result doesn't depend on who has the write by now.
    if (trial_ || style_.shows_whose || !ledger_.has_tick(node)) return;
    draw_badge(board_, Icon::check, seats_[node] + Point{outer_side(node), -1} * (0.76f * radius_),
               std::max(0.45f * em_, 0.33f * radius_), Color::write);
  }

  // -1 or 1, for the side of a token that faces away from the arrows that end at it.
  float outer_side(NodeId node) const {
    const float source = topology_ == Topology::single_leader ? box_.center().x : seats_[2].x;
    return seats_[node].x < source ? -1.f : 1.f;
  }

  void draw_read_count(NodeId node, int count) const {
    const std::string digits = number_text(count);
    const float width = board_.measure(digits).x + 0.45f * em_;
    const Point at =
        seats_[node] + Point{outer_side(node) * (0.45f * radius_ + width / 2), 0.4f * radius_};
    const Box badge = Box::around(at, width, 1.05f * em_);
    const Pen::Scope piece = board_.piece(badge, Color::read);
    board_.box(badge, badge.height, {board_.hue(Color::read).fill, board_.theme().region, 1.2f});
    board_.text(at, digits, {.color = board_.hue(Color::read).ink});
  }

  void draw_held_copies() const {
    for (const NodeId node : World::all) {
      const std::optional<NodeId> source = clusters_.copy_waits_at(topology_, node);
      if (!source || database_.version(*source) == 0) continue;
      constexpr float scale = 0.7f;  // so that four fit under one leader
      const Point at = held_copy_at(*source, node);
      const Pen::Scope smaller = board_.place(at * (1 - scale), scale);
      draw_flying_envelope(board_, at, "", Color::write);
    }
  }

  // The chips for whatever the highlighted panel is waiting for. Returns whether there are any.
  bool draw_choices() const {
    if (!is_highlighted_) return false;
    const Point at = foot().center();
    const std::vector<std::uint32_t> versions = clusters_.undecided(topology_);
    if (clusters_.is_cable_cut()) {
      draw_chip(board_, at, {texts::repair, {{"cable-cut", false}, texts::repair_cable}});
    } else if (board_.allows({"sync", {}})) {
      draw_chip(board_, at, {texts::sync, {{"sync", {}}}});
    } else if (!versions.empty() && board_.allows({texts::keeps[0].id, {}})) {
      for (const int which : {0, 1}) {
        const std::string balance =
            dollars_text(ledger_.balance_after(versions[static_cast<std::size_t>(which)]));
        const std::string label = fill(texts::keep_balance, {{"balance", balance}});
        draw_chip(board_, row(2, at, 0.5f * box_.width)[which],
                  {balance, {{texts::keeps[which].id, {}}, label}});
      }
    } else {
      return false;
    }
    return true;
  }

  // Draws the longest wording that the box has room for.
  void draw_words(const Box& box, std::initializer_list<std::string> wordings, Type type) const {
    type.width = box.width + plan_.margin;
    for (const std::string& each : wordings) {
      const Point size = board_.measure(each, type);
      if (size.x > type.width || size.y > box.height + 0.3f * em_) continue;
      board_.text(inside(box, Side::above, 0), each, type);
      return;
    }
  }

  // The client's wait, on a scale that all three panels share, or the busiest node's part of the reads.
  void draw_bar(const Box& track) const {
    const TrialResults results = model_.results();
    const TrialResult& result = results[static_cast<std::size_t>(topology_)];
    float share = std::min(1.f, static_cast<float>(result.busiest) / Clusters::reads);
    Color color = Color::read;
    if (is_timed(*trial_)) {
      Time longest = has_regions_ ? usual_remote_write : usual_local_write;
      for (const TrialResult& each : results) longest = std::max(longest, each.wait);
      share = static_cast<float>(result.wait) / static_cast<float>(longest);
      color = result.has_waited_for_failover ? Color::bad : Color::write;
    }
    board_.box(track, track.height, {board_.theme().region});
    board_.box({track.x, track.y, std::max(track.height, share * track.width), track.height},
               track.height, {board_.hue(color).fill});
  }

  void draw_balances(Point at) const {
    std::string words = balances_text(clusters_, topology_);
    if (ledger_.is_unanswered() && ledger_.fate(database_.writes().size()) == DepositFate::kept)
      words += texts::unacknowledged_mark.view();
    board_.text(at, board_.fitting({words, ""}, foot().width));
  }

  void draw_result() const {
    const auto [headline, reason, tone, counts_copies] =
        topology_sim::panel_words(model_, topology_);
    const bool has_bar = trial_ && !is_testing(TrialKind::conflicts);
    Box rest = foot();
    const bool has_small_tokens = radius_ < 1.5f * em_;  // with room for only their numbers
    const bool is_blocked = trial_ && model_.results()[static_cast<int>(topology_)].is_blocked();
    // A range that starts at $0 would seem to contradict "No loss", so the reason counts the copies instead.
    const bool needs_balances = has_small_tokens && !has_bar && !is_blocked && !counts_copies &&
                                !database_.writes().empty();
    if (needs_balances) draw_balances(cut_top(rest, 1.25f * em_).center());
    // Where nothing is missing, the total would only repeat the balances.
    const bool is_repetition = needs_balances && tone == Tone::plain;
    if (!headline.in_full.empty() && !is_repetition) {
      const Box line = cut_top(rest, 1.2f * em_);
      const Box strip = cut_top(rest, (has_bar || tone != Tone::plain ? 0.65f : 0.1f) * em_);
      if (tone != Tone::plain) {
        draw_tag(board_, inside(line, Side::above, 0.1f),
                 board_.fitting({headline.in_full, headline.in_short}, line.width - 0.9f * em_),
                 tone_color(tone), box_.width - 1.2f * em_);
      } else {
        draw_words(line, {headline.in_full, headline.in_short}, {});
        if (has_bar) draw_bar(Box::around(strip.center(), strip.width, 0.45f * em_));
      }
    }
    draw_words(rest, {reason}, {.color = board_.theme().text_soft, .is_bold = false});
  }

  const std::optional<TrialKind>& trial_ = model_.trial();
  bool is_highlighted_ = topology_ == model_.topology() && !board_.has_layout(Layout::race);
  bool has_regions_ = is_testing(TrialKind::geography);
  const PanelPlan& plan_;
  Box box_;
  Box inner_ = box_.middle(box_.width, plan_.margin);
  Point outlets_[2];  // where each client's wires start
};

}  // namespace

void draw_panel(Board& board, const ReplicationTopologyComparison& model, Topology topology,
                const PanelPlan& plan, const Box& box, float pulse) {
  const std::vector<Deposit>& deposits = model.clusters().deposits(topology);
  const bool is_race = deposits.empty() ? board.has_layout(Layout::race) && !model.trial()
                                        : deposits.back().is_concurrent;
  Panel{board, model, topology, plan, box, is_race}.draw(pulse);
}

}  // namespace microsims::topology_scene
