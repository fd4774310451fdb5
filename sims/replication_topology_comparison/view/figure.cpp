// The figure: three panels, and the scorecard under them. Outside a trial, the panels show the
// clusters.

#include <cmath>

#include "replication_topology_comparison/view/figure_panel.hpp"
#include "stage/model/words.hpp"

namespace microsims::topology_scene {

namespace texts = replication_topology_comparison_texts;
using namespace cast;

constexpr float pulse_seconds = 2;

constexpr PanelPlan wide_figure{.gap = 14,
                                .margin = 16,
                                .radius = 35,
                                .radii = 6.2f,
                                .least_radius = 30,
                                .shoulder = 1,
                                .neck = 0,
                                .title = Size::subhead};
constexpr PanelPlan narrow_figure{.gap = 4,
                                  .margin = 5,
                                  .radius = 19,
                                  .radii = 9.4f,
                                  .least_radius = 15,
                                  .shoulder = 0.74f,
                                  .neck = 0.26f,
                                  .title = Size::label};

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
  // Without a cause, the amount reads as what each node lacks.
  if (ledger.has_diverged()) return {texts::sum_differs, texts::sum_differs_short, Color::bad};
  return {texts::sum_missing_short, texts::sum_missing_short, Color::bad};
}

class ComparedPanel : FigurePanel {
 public:
  ComparedPanel(Board& board, const ReplicationTopologyComparison& model, Topology topology,
                const PanelPlan& plan, const Box& all)
      : FigurePanel(board, model, topology, plan, all,
                    has_two_clients(model.clusters(), topology)) {}

  /// `pulse` goes from 0 to 1 when the figure first comes into view.
  void draw(float pulse) {
    const bool is_highlighted = topology_ == model_.topology();
    const bool is_race = style_.shows_whose;
    const Box title = draw_selectable_frame(title_with_quorum(model_.rules().w));
    Box client;
    if (is_race) {
      seat_two_clients(title);
    } else {
      client =
          draw_lone_client(title, texts::client, fill(texts::badge_w, {{"w", model_.rules().w}}));
    }
    lay_out(ceiling_under(title), floor());
    draw_copy_wires(!is_race);
    if (clusters_.moving(topology_) && !is_race) draw_anti_entropy_wires();
    draw_write_wires();
    if (pulse > 0 && pulse < 1 && model_.record().marks().empty()) draw_pulse(pulse);
    for (const NodeId node : World::all) {
      draw_node(node, server_for(node));
      if (!database_.writes().empty()) draw_progress_badge(node);
    }
    if (is_race) {
      client = draw_client_deposit(0);
      draw_client_deposit(1);
    }
    draw_messages();
    draw_held_copies(is_highlighted);
    if (database_.writes().empty() && !clusters_.is_cable_cut()) {
      draw_note(board_, foot().center(), texts::descriptions[static_cast<std::size_t>(topology_)],
                Align::center, foot().width);
    } else {
      Box rest = foot();
      if (has_small_tokens()) draw_balances(cut_top(rest, 1.4f * em_).center(), Align::center);
      draw_foot(rest.center(), is_highlighted);
    }
    if (!is_highlighted) return;
    // The client is a supply of deposits to move.
    draw_movable(board_, deposit_in(client, 0), [&](const touch::Move& move) {
      if (move.is_lifted) draw_flying_envelope(board_, client.center(), "", Color::write);
    });
  }

 private:
  // An arrow that grows along the route until `phase` is 1, and has run off its end at 2.
  void draw_pulse_along(const Route& route, float phase) const {
    const float shaft = route.length() - 2 * wire_width(board_);
    if (phase <= 0 || phase >= 2 || shaft <= 0) return;
    draw_arrow(route.trimmed(std::max(0.f, phase - 1) * shaft, std::max(0.f, 1 - phase) * shaft),
               Color::write, true);
  }

  // Shows which way writes flow, first from the client and then between the nodes.
  void draw_pulse(float pulse) const {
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

  void draw_progress_badge(NodeId node) const {
    if (ledger_.is_behind(node) && !clusters_.moving(topology_)) {
      draw_node_badge(node, Icon::clock, Color::down);
    } else if (!style_.shows_whose && ledger_.has_tick(node)) {
      draw_node_badge(node, Icon::check, Color::write);
    }
  }

  // What the panel is waiting for, or else its bottom line.
  void draw_foot(Point at, bool is_highlighted) const {
    const std::vector<BalanceVersion> versions = clusters_.undecided(topology_);
    const Point edge = at + Point{0, 0.2f * em_};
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
      draw_bottom_line(at);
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

void draw_comparison(Board& board, const ReplicationTopologyComparison& model) {
  const PanelPlan& plan = board.pick(wide_figure, narrow_figure);
  Box area = board.bounds().inset_by(board.pick(10.f, 4.f));
  draw_scorecard(board, model, plan, area);
  cut_bottom(area, 0.55f * board.em());
  if (model.trial()) {
    for (const Topology topology : all_topologies)
      draw_trial_panel(board, model, topology, plan, area);
    return;
  }
  const float pulse =
      board.canvas().tween("pulse", board.canvas().has_been_seen ? 1 : 0, pulse_seconds);
  // The highlighted panel goes last, so that its deposit can be dragged over the others.
  for (const Topology topology : all_topologies) {
    if (topology != model.topology()) ComparedPanel{board, model, topology, plan, area}.draw(pulse);
  }
  ComparedPanel{board, model, model.topology(), plan, area}.draw(pulse);
}

}  // namespace microsims::topology_scene
