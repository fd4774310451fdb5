// The figure: three panels, a scorecard under each, and the conditions of two ratings.

#include "replication_topology_comparison/view_panel.hpp"
#include "stage/model/words.hpp"

namespace microsims::topology_scene {
namespace {

namespace texts = replication_topology_comparison_texts;
using namespace cast;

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
                                           .shoulder = 0.88f,
                                           .neck = 0,
                                           .title = Size::subhead},
                                 .score_height = {48, 64},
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

class ComparedPanel : Panel {
 public:
  using Panel::Panel;

  void draw() {
    const bool is_highlighted = topology_ == model_.topology();
    const Box title = draw_frame(title_of(topology_));
    const Box client = draw_client(board_, below(title, 0.3f), texts::client);
    if (is_highlighted || offer_highlight(client)) {
      board_.box({box_.x, box_.y, box_.width, box_.height + 0.42f * em_}, 0.9f * em_,
                 {0, is_highlighted ? board_.theme().text : board_.theme().rail, 0.15f * em_});
    }
    // The leaderless wires start at their label, so that it covers none of them.
    const Box outlet =
        topology_ != Topology::leaderless
            ? client
            : draw_label(board_, below(client, 0), fill(texts::badge_w, {{"w", model_.rules().w}}),
                         Color::peer);
    outlets_[0] = outlets_[1] = Point{outlet.bottom_middle()} + Point{0, 0.2f * em_};
    lay_out(client.bottom(), box_.bottom() - 0.6f * em_);
    draw_copy_wires();
    if (clusters_.moving(topology_)) draw_anti_entropy_wires();
    draw_write_wires();
    for (const NodeId node : World::all) draw_node(node);
    draw_messages();
    draw_held_copies(is_highlighted);
    draw_foot(is_highlighted);
    if (!is_highlighted) return;
    // The client is a supply of deposits to move.
    draw_movable(board_, deposit_in(client, 0), [&](const touch::Move& move) {
      if (move.is_lifted) draw_flying_envelope(board_, client.center(), "", Color::write);
    });
  }

 private:
  // The panel's head is the named target, and the rest yields to its nodes. Returns whether it is hovered.
  bool offer_highlight(const Box& client) const {
    Canvas& canvas = board_.canvas();
    const Command choose{"topology", Value{id_of(topology_)}};
    if (!board_.allows(choose)) return false;
    Box body = box_;
    const Box head = cut_top(body, client.bottom() - body.y);
    const Interaction touch = canvas.input().reach(
        {canvas.input().unnamed_key("panel"), board_.to_canvas(body), Area::Layer::backdrop});
    if (touch.clicked) canvas.set(choose.id, *choose.value);
    const std::string label = fill(texts::highlight, {{"topology", title_of(topology_)}});
    return touch::tap(canvas, model_, board_.to_canvas(head), {choose, label}).is_hovered ||
           touch.hovered;
  }

  void draw_node(NodeId node) const {
    Server server = server_for(node);
    const Chip chip = crash_chip_for(clusters_, node);
    if (board_.canvas().hides_chips) {
      server.chips.all = {chip};
    } else {
      touch::tap_also(board_.canvas(), model_, board_.to_canvas(bounds_of(node)),
                      chip.action.command);
    }
    draw_server(board_, server);
    // On a phone, there is room for a balance or a check mark, but not for both.
    const bool has_room = radius_ < 1.5f * em_ || box_.width > 7 * radius_;
    if (has_room && has_latest_write(clusters_, topology_, node) &&
        !clusters_.deposits(topology_).back().is_concurrent)
      draw_badge(board_, Icon::check, server.at + Point{0.76f, -0.76f} * radius_,
                 std::max(0.45f * em_, 0.33f * radius_), Color::write);
  }

  // On the panel's lower edge: what it is waiting for, or else anything unusual about its last write.
  void draw_foot(bool is_highlighted) const {
    const Point foot = Point{box_.bottom_middle()} + Point{0, 0.25f * em_};
    const TopologyOutcome outcome = model_.outcome(topology_);
    const std::vector<BalanceVersion> versions = clusters_.undecided(topology_);
    if (is_highlighted && clusters_.is_cable_cut()) {
      draw_chip(board_, foot, {texts::repair, {{"cable-cut", false}, texts::repair_cable}});
    } else if (is_highlighted && board_.allows({"sync", {}})) {
      draw_chip(board_, foot, {texts::sync, {{"sync", {}}}});
    } else if (is_highlighted && !versions.empty() && board_.allows({texts::keeps[0].id, {}})) {
      for (const int which : {0, 1}) {
        const std::string balance = dollars_text(versions[static_cast<std::size_t>(which)].value);
        const std::string label = fill(texts::keep_balance, {{"balance", balance}});
        draw_chip(board_, row(2, foot, 0.5f * box_.width)[which],
                  {balance, {{texts::keeps[which].id, {}}, label}});
      }
    } else if (outcome.kind > TopologyOutcome::replicated && !clusters_.moving(topology_)) {
      draw_label(board_, foot, outcome.headline, tone_color(outcome.tone, Color::down));
    } else if (const std::size_t count = clusters_.single().writes().size();
               count != clusters_.multi().writes().size() ||
               count != clusters_.leaderless().writes().size()) {
      // Unequal balances would otherwise look like lost deposits.
      draw_tag(board_, foot, fill(texts::writes_sent, {{"count", database_.writes().size()}}),
               Color::down);
    }
  }
};

void draw_score(Board& board, const FigurePlan& plan, const texts::Score& score, const Box& row) {
  for (const Topology topology : all_topologies) {
    const auto i = static_cast<std::size_t>(topology);
    const Box cell = third_of(row, topology, plan.panel.gap),
              text = cell.middle(cell.width, plan.indent);
    const Box middle{text.x, text.center().y - 0.1f * board.em(), text.width, 0};
    if (plan.repeats_headings || i == 0) {
      const Box rule = plan.repeats_headings ? text : row.middle(row.width, plan.indent);
      board.line({{rule.x, rule.bottom()}, rule.bottom_right()}, board.theme().board_edge, 1.5f);
      draw_note(board, above(middle, -0.05f, Flush::start), score.label, Align::left);
    }
    board.text(below(middle, -0.05f, Flush::start), phrase({score.ratings[i], score.footnotes[i]}),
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
  // The chips take their room from the scorecards first.
  const float em = board.em(),
              row_height = std::max(plan.score_height.least,
                                    board.stretch(plan.score_height) - (has_chips ? 0.6f * em : 0));
  Box area = board.bounds().inset_by(2);
  Box notes = cut_bottom(area, 2.7f * em).middle(area.width, plan.indent);
  cut_top(notes, 0.3f * em);
  for (const auto& [mark, in_full, in_short] : texts::footnotes) {
    const std::string words =
        board.fitting({phrase({mark, " ", in_full}), phrase({mark, " ", in_short})}, notes.width,
                      {.is_bold = false});
    draw_note(board, inside(cut_top(notes, 1.2f * em), Side::left, 0), words, Align::left);
  }
  Box scores = cut_bottom(area, 4 * row_height);
  for (const texts::Score& score : texts::scores)
    draw_score(board, plan, score, cut_top(scores, row_height));
  if (has_chips) draw_crash_chips(board, plan, model.clusters(), cut_bottom(area, 2.4f * em));
  cut_bottom(area, 1.15f * em);
  // The highlighted panel goes last, so that its deposit can be dragged over the others.
  for (const Topology topology : all_topologies) {
    if (topology != model.topology())
      ComparedPanel{board, model, topology, plan.panel, area}.draw();
  }
  ComparedPanel{board, model, model.topology(), plan.panel, area}.draw();
}

}  // namespace microsims::topology_scene
