// The figure: three panels, and a scorecard under each.

#include <cmath>

#include "replication_topology_comparison/view_panel.hpp"
#include "stage/model/words.hpp"

namespace microsims::topology_scene {
namespace {

namespace texts = replication_topology_comparison_texts;
using namespace cast;

constexpr float pulse_seconds = 2;

struct FigurePlan {
  PanelPlan panel;
  Stretch score_height;  // of one row
  float indent, chip_pitch;
  bool repeats_headings;  // in each scorecard; otherwise a heading runs across all three
};
constexpr FigurePlan wide_figure{.panel = {.gap = 14,
                                           .margin = 16,
                                           .radius = 35,
                                           .radii = 6.2f,
                                           .shoulder = 1,
                                           .neck = 0,
                                           .title = Size::subhead},
                                 .score_height = {47, 64},
                                 .indent = 16,
                                 .chip_pitch = 58,
                                 .repeats_headings = true};
constexpr FigurePlan narrow_figure{.panel = {.gap = 4,
                                             .margin = 6,
                                             .radius = 21,
                                             .radii = 8,
                                             .shoulder = 0.62f,
                                             .neck = 0.26f,
                                             .title = Size::label},
                                   .score_height = {35, 46},
                                   .indent = 7,
                                   .chip_pitch = 37,
                                   .repeats_headings = false};

Chip crash_chip_for(const Clusters& clusters, NodeId node) {
  return crash_chip({node_id(node), !clusters.up(node)}, clusters.up(node), node_name(node));
}

bool has_two_clients(const Clusters& clusters, Topology topology) {
  const std::vector<Deposit>& deposits = clusters.deposits(topology);
  return !deposits.empty() && deposits.back().is_concurrent;
}

// A panel's bottom line, with a shorter wording for a narrow panel.
struct BottomLine {
  Text in_full;
  Text in_short;
  Color color;
};

BottomLine shortfall_line(const Ledger& ledger, std::int64_t missing) {
  if (missing == ledger.total(DepositFate::lost))
    return {texts::sum_lost, texts::fate_lost, Color::bad};
  if (missing == ledger.total(DepositFate::stranded))
    return {texts::sum_stranded, texts::sum_stranded_short, Color::bad};
  if (missing == ledger.total(DepositFate::failed))
    return {texts::sum_failed, texts::sum_failed_short, Color::bad};
  // Without a cause, the amount reads as what each node lacks.
  if (ledger.has_diverged()) return {texts::sum_differs, texts::sum_differs_short, Color::bad};
  return {texts::sum_missing, texts::sum_missing_short, Color::bad};
}

class ComparedPanel : Panel {
 public:
  ComparedPanel(Board& board, const ReplicationTopologyComparison& model, Topology topology,
                const PanelPlan& plan, const Box& all)
      : Panel(board, model, topology, plan, all, has_two_clients(model.clusters(), topology)) {}

  /// `pulse` goes from 0 to 1 when the figure first comes into view.
  void draw(float pulse) {
    const bool is_highlighted = topology_ == model_.topology();
    const bool is_race = style_.shows_whose;
    const Box title = draw_frame(title_text());
    Box body = box_;
    const Box head = cut_top(body, title.bottom() + 2.3f * em_ - box_.y);
    if (is_highlighted || offer_highlight(head, body)) {
      board_.box({box_.x, box_.y, box_.width, box_.height + 0.42f * em_}, 0.9f * em_,
                 {0, is_highlighted ? board_.theme().text : board_.theme().rail, 0.15f * em_});
    }
    Box client;
    if (is_race) {
      seat_two_clients(title);
    } else {
      client = draw_lone_client(title);
    }
    const Box foot = cut_bottom(body, 1.7f * em_);
    lay_out(body.y, body.bottom());
    draw_copy_wires(!is_race);
    if (clusters_.moving(topology_) && !is_race) draw_anti_entropy_wires();
    draw_write_wires();
    if (pulse > 0 && pulse < 1 && model_.record().marks().empty()) draw_pulse(pulse);
    for (const NodeId node : World::all) draw_node(node);
    if (is_race) {
      client = draw_client_deposit(0);
      draw_client_deposit(1);
    }
    draw_messages();
    draw_held_copies(is_highlighted);
    if (!database_.writes().empty() || clusters_.is_cable_cut())
      draw_foot(Point{foot.center()} + Point{0, 0.1f * em_}, is_highlighted);
    if (!is_highlighted) return;
    // The client is a supply of deposits to move.
    draw_movable(board_, deposit_in(client, 0), [&](const touch::Move& move) {
      if (move.is_lifted) draw_flying_envelope(board_, client.center(), "", Color::write);
    });
  }

 private:
  // Two clients have too many wires to put the W label on them.
  std::string title_text() const {
    if (!style_.shows_whose || topology_ != Topology::leaderless) return title_of(topology_);
    return board_.fitting(
        {fill(texts::title_with_w, {{"w", model_.rules().w}}), title_of(topology_)},
        box_.width - 0.4f * em_, {plan_.title});
  }

  Box draw_lone_client(const Box& title) {
    const Box client = draw_client(board_, below(title, 0.3f), texts::client);
    Box outlet = client;
    // The leaderless wires start at their label, so that it covers none of them.
    if (topology_ == Topology::leaderless) {
      outlet = draw_label(board_, below(client, 0), fill(texts::badge_w, {{"w", model_.rules().w}}),
                          Color::peer);
    }
    outlets_[0] = outlets_[1] = Point{outlet.bottom_middle()} + Point{0, 0.2f * em_};
    return client;
  }

  // An arrow that grows along the route until `phase` is 1, and has run off its end at 2.
  void draw_pulse_along(const Route& route, float phase) const {
    const float shaft = route.length() - 2 * wire_width(board_);
    if (phase <= 0 || phase >= 2 || shaft <= 0) return;
    draw_arrow(route.trimmed(std::max(0.f, phase - 1) * shaft, std::max(0.f, 1 - phase) * shaft),
               Color::write, true);
  }

  // Shows which way writes flow, first from the client and then between the nodes.
  [[gnu::noinline]] void draw_pulse(float pulse) const {
    // A tween eases out, and this undoes that.
    const float phase = 3 * (1 - std::cbrt(1 - pulse));
    for (const NodeId from : World::all) {
      if (clusters_.up(from) && model_.is_usual_receiver(topology_, from, std::nullopt))
        draw_pulse_along(client_route(0, from), phase);
      for (const NodeId to : World::all) {
        if (clusters_.copies_to(topology_, from, to) && clusters_.can_reach(from, to))
          draw_pulse_along(node_route(from, to), phase - 1);
      }
    }
  }

  // The panel's head is the named target, and the rest yields to its nodes. Returns whether it is hovered.
  bool offer_highlight(const Box& head, const Box& body) const {
    Canvas& canvas = board_.canvas();
    const Command choose{"topology", Value{id_of(topology_)}};
    if (!board_.allows(choose)) return false;
    const Interaction touch = canvas.input().reach(
        {canvas.input().unnamed_key("panel"), board_.to_canvas(body), Area::Layer::backdrop});
    if (touch.clicked) canvas.set(choose.id, *choose.value);
    const std::string label = fill(texts::highlight, {{"topology", title_of(topology_)}});
    return touch::tap(canvas, model_, board_.to_canvas(head), {choose, label}).is_hovered ||
           touch.hovered;
  }

  void draw_node(NodeId node) const {
    Server server = server_for(node);
    // A small token has room for one line, and the balance says more than the node's number.
    // Held copies would cover it, though.
    if (radius_ < 1.5f * em_ && clusters_.up(node) && !server.value.empty() &&
        !model_.rules().holds_copies) {
      server.group += server.number;  // keeps the nodes' animations apart
      server.number =
          board_.fitting({server.value, phrase({ledger_.balance(node)})}, 2.1f * radius_);
    }
    const Chip chip = crash_chip_for(clusters_, node);
    if (board_.canvas().hides_chips) {
      server.chips.all = {chip};
    } else {
      touch::tap_also(board_.canvas(), model_, board_.to_canvas(bounds_of(node)),
                      chip.action.command);
    }
    draw_server(board_, server);
    if (!database_.writes().empty()) draw_node_badge(node);
  }

  // On the upper corner that faces away from the arrows that end at this node.
  Point badge_place(NodeId node) const {
    float source = box_.center().x;
    for (const NodeId from : World::all) {
      if (clusters_.copies_to(topology_, from, node)) source = seats_[from].x;
    }
    return seats_[node] + Point{source > seats_[node].x ? -0.76f : 0.76f, -0.76f} * radius_;
  }

  [[gnu::noinline]] void draw_node_badge(NodeId node) const {
    const float size = std::max(0.45f * em_, 0.33f * radius_);
    if (ledger_.is_behind(node) && !clusters_.moving(topology_)) {
      draw_badge(board_, Icon::clock, badge_place(node), size, Color::down);
      return;
    }
    // On a phone, there is room for a balance or a tick, but not for both.
    const bool has_room = radius_ < 1.5f * em_ || box_.width > 7 * radius_;
    if (has_room && !style_.shows_whose && ledger_.has_tick(node))
      draw_badge(board_, Icon::check, badge_place(node), size, Color::write);
  }

  // What the panel is waiting for, or else its bottom line.
  [[gnu::noinline]] void draw_foot(Point foot, bool is_highlighted) const {
    const std::vector<BalanceVersion> versions = clusters_.undecided(topology_);
    const Point edge = foot + Point{0, 0.2f * em_};
    if (is_highlighted && clusters_.is_cable_cut()) {
      draw_chip(board_, edge, {texts::repair, {{"cable-cut", false}, texts::repair_cable}});
    } else if (is_highlighted && board_.allows({"sync", {}})) {
      draw_chip(board_, edge, {texts::sync, {{"sync", {}}}});
    } else if (!versions.empty() && asks_for_choice() && board_.allows({texts::keeps[0].id, {}})) {
      for (const int which : {0, 1}) {
        const std::string balance =
            dollars_text(ledger_.balance_after(versions[static_cast<std::size_t>(which)].write));
        const std::string label = fill(texts::keep_balance, {{"balance", balance}});
        draw_chip(board_, row(2, edge, 0.5f * box_.width)[which],
                  {balance, {{texts::keeps[which].id, {}}, label}});
      }
    } else {
      draw_bottom_line(foot);
    }
  }

  // One choice resolves both databases, so only one panel offers it.
  bool asks_for_choice() const {
    for (const Topology topology : {model_.topology(), Topology::multi_leader}) {
      if (!clusters_.undecided(topology).empty()) return topology == topology_;
    }
    return true;
  }

  BottomLine bottom_line(std::int64_t missing) const {
    const TopologyOutcome::Kind kind = model_.outcome(topology_).kind;
    if (kind == TopologyOutcome::conflict)
      return {texts::fate_conflict, texts::fate_conflict, Color::bad};
    if (missing > 0) return shortfall_line(ledger_, missing);
    if (ledger_.is_unanswered())
      return {texts::fate_unanswered, texts::fate_unanswered, Color::bad};
    if (kind == TopologyOutcome::ordered)
      return {texts::sum_ordered, texts::fate_no_conflict, Color::good};
    if (kind == TopologyOutcome::merged)
      return {texts::sum_merged, texts::fate_merged, Color::good};
    return {texts::sum_deposited, texts::sum_deposited_short, Color::idle};
  }

  // Accounts for the balances: everything that was deposited, and how much of it they lack.
  void draw_bottom_line(Point at) const {
    const std::int64_t missing =
        ledger_.total() - ledger_.total(DepositFate::kept) - ledger_.total(DepositFate::in_flight);
    const BottomLine line = bottom_line(missing);
    const std::string amount = dollars_text(missing);
    const std::string total = dollars_text(ledger_.total());
    const NamedValues sums = {{"amount", amount}, {"total", total}};
    const std::string last_resort = missing > 0 ? phrase({"−", amount}) : fill(line.in_short, sums);
    const std::string words = board_.fitting(
        {fill(line.in_full, sums), fill(line.in_short, sums), last_resort}, box_.width - em_);
    if (line.color == Color::idle) {
      draw_note(board_, at, words);
    } else {
      draw_label(board_, at, words, line.color);
    }
  }
};

std::string score_heading(const Board& board, const FigurePlan& plan, const texts::Score& score,
                          std::size_t column, float width) {
  const Text label = plan.repeats_headings || column == 0 ? score.label : Text{};
  const Text condition = score.conditions[column];
  if (condition.empty()) return label;
  if (label.empty()) return condition;
  return board.fitting({phrase({label, " ", condition}), condition}, width, {.is_bold = false});
}

void draw_score(Board& board, const FigurePlan& plan, const texts::Score& score, const Box& row) {
  for (const Topology topology : all_topologies) {
    const auto i = static_cast<std::size_t>(topology);
    const Box cell = third_of(row, topology, plan.panel.gap),
              text = cell.middle(cell.width, plan.indent);
    const Box middle{text.x, text.center().y - 0.1f * board.em(), text.width, 0};
    if (plan.repeats_headings || i == 0) {
      const Box rule = plan.repeats_headings ? text : row.middle(row.width, plan.indent);
      board.line({{rule.x, rule.bottom()}, rule.bottom_right()}, board.theme().board_edge, 1.5f);
    }
    draw_note(board, above(middle, -0.05f, Flush::start),
              score_heading(board, plan, score, i, cell.right() - text.x), Align::left);
    board.text(below(middle, -0.05f, Flush::start), score.ratings[i],
               {row.height > 2.7f * board.em() ? plan.panel.title : Size::label});
    touch::explain(
        board.canvas(), board.to_canvas(cell),
        fill(texts::score_said, {{"rating", score.ratings[i]}, {"reason", score.reasons[i]}}));
  }
}

// A crash affects all three panels, so its chips hang on none of them.
[[gnu::noinline]] void draw_crash_chips(Board& board, const FigurePlan& plan,
                                        const Clusters& clusters, const Box& strip) {
  const Box caption =
      board.text(inside(strip, Side::left, plan.indent / board.em()), texts::crash_or_restart);
  for (const NodeId node : World::all) {
    Chip chip = crash_chip_for(clusters, node);
    chip.text = number_text(node + 1);
    chip.color = clusters.up(node) ? Color::idle : Color::bad;
    const Box key = draw_chip(
        board, right_of(caption) + Point{plan.chip_pitch * static_cast<float>(node), 0}, chip);
    if (!clusters.up(node))
      draw_badge(board, Icon::cross, {key.right(), key.y + 3}, 0.5f * board.em(), Color::bad);
  }
}

}  // namespace

void draw_comparison(Board& board, const ReplicationTopologyComparison& model) {
  const FigurePlan& plan = board.pick(wide_figure, narrow_figure);
  const bool has_chips = !board.canvas().hides_chips && board.offers({node_id(0), false});
  const float em = board.em();
  const float row_height = board.stretch(plan.score_height);
  const float chips_height = 2.3f * em;
  Box area = board.bounds().inset_by(2);
  // Room is kept for the chips, so that nothing shrinks and no node moves when they appear.
  if (!has_chips && !board.canvas().for_print()) cut_bottom(area, chips_height);
  Box scores = cut_bottom(area, 4 * row_height);
  for (const texts::Score& score : texts::scores)
    draw_score(board, plan, score, cut_top(scores, row_height));
  if (has_chips) draw_crash_chips(board, plan, model.clusters(), cut_bottom(area, chips_height));
  cut_bottom(area, 0.6f * em);
  const float pulse =
      board.canvas().tween("pulse", board.canvas().has_been_seen ? 1 : 0, pulse_seconds);
  // The highlighted panel goes last, so that its deposit can be dragged over the others.
  for (const Topology topology : all_topologies) {
    if (topology != model.topology())
      ComparedPanel{board, model, topology, plan.panel, area}.draw(pulse);
  }
  ComparedPanel{board, model, model.topology(), plan.panel, area}.draw(pulse);
}

}  // namespace microsims::topology_scene
