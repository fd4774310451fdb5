#include "replication_topology_comparison/view/figure_panel.hpp"

#include "stage/model/words.hpp"

namespace microsims::topology_scene {

namespace texts = replication_topology_comparison_texts;
using namespace cast;

Box FigurePanel::draw_selectable_frame(std::string_view title) const {
  const Box bounds = draw_frame(title);
  const bool is_highlighted = topology_ == model_.topology();
  // In a test of all three, an outline would look like the winner's, unless the reader just chose it.
  const std::vector<Mark>& marks = model_.record().marks();
  const bool was_just_chosen = !marks.empty() && marks.back().id == "topology";
  if (is_highlighted && model_.trial() && !was_just_chosen) return bounds;
  if (is_highlighted || offer_highlight(bounds)) {
    board_.box({box_.x, box_.y, box_.width, box_.height + 0.42f * em_}, 0.9f * em_,
               {0, is_highlighted ? board_.theme().text : board_.theme().rail, 0.15f * em_});
  }
  return bounds;
}

// The panel's head is the named target, and the rest yields to its nodes. Returns whether it is hovered.
bool FigurePanel::offer_highlight(const Box& title) const {
  Canvas& canvas = board_.canvas();
  const Command choose{"topology", Value{id_of(topology_)}};
  if (!board_.allows(choose)) return false;
  Box body = box_;
  const Box head = cut_top(body, ceiling_under(title) - box_.y);
  const Interaction touch = canvas.input().reach(
      {canvas.input().unnamed_key("panel"), board_.to_canvas(body), Area::Layer::backdrop});
  if (touch.clicked) canvas.set(choose.id, *choose.value);
  const std::string label = fill(texts::highlight, {{"topology", title_of(topology_)}});
  return touch::tap(canvas, model_, board_.to_canvas(head), {choose, label}).is_hovered ||
         touch.hovered;
}

std::string FigurePanel::title_with_quorum(std::size_t w) const {
  if (!style_.shows_whose || topology_ != Topology::leaderless) return title_of(topology_);
  return board_.fitting({fill(texts::title_with_w, {{"w", w}}), title_of(topology_)},
                        box_.width - 0.4f * em_, {plan_.title});
}

Box FigurePanel::draw_lone_client(const Box& title, std::string_view name,
                                  std::string_view quorum) {
  const Box client = draw_client(board_, below(title, 0.15f), name);
  Box outlet = client;
  // The leaderless wires start at their label, so that it covers none of them.
  if (topology_ == Topology::leaderless)
    outlet = draw_label(board_, below(client, 0), quorum, Color::peer);
  outlets_[0] = outlets_[1] = Point{outlet.bottom_middle()} + Point{0, 0.2f * em_};
  return client;
}

void FigurePanel::draw_node(NodeId node, Server server) const {
  Canvas& canvas = board_.canvas();
  const bool is_up = model_.is_up(node);
  const touch::Action crash = crash_chip({node_id(node), !is_up}, is_up, node_name(node)).action;
  const Box target = board_.to_canvas(bounds_of(node));
  // A node crashes in all three panels, so the keyboard needs it in only one.
  if (topology_ == Topology::single_leader) {
    server.glows = touch::tap(canvas, model_, target, crash).is_hovered;
    board_.invite(crash.command, bounds_of(node).inset_by(0.2f * radius_));
  } else {
    server.glows = touch::tap_also(canvas, model_, target, crash.command).is_hovered;
  }
  // The panels have no room for chips, so Node Actions circles the nodes, which are their own buttons.
  if (canvas.is_figure && !canvas.hides_chips && board_.offers(crash.command))
    board_.disc(seats_[node], 1.24f * radius_,
                {board_.theme().region, board_.theme().text, 0.12f * em_});
  if (model_.is_doomed(node))
    board_.disc(seats_[node] + Point{0, 0.1f * radius_}, 1.24f * radius_,
                {0, board_.hue(Color::bad).fill, 0.16f * em_});
  draw_server(board_, server);
  if (ledger_.has_unanswered(node)) draw_node_badge(node, Icon::wait, Color::down);
}

void FigurePanel::draw_balances(Point at, Align align) const {
  std::string words = balances_text(clusters_, topology_);
  if (ledger_.is_unanswered() && ledger_.fate(database_.writes().size()) == DepositFate::kept)
    words += texts::unknown_balance.view();
  board_.text(at, board_.fitting({words, ""}, foot().width), {.align = align});
}

float FigurePanel::outer_side(NodeId node) const {
  const float source = topology_ == Topology::single_leader ? box_.center().x : seats_[2].x;
  return seats_[node].x < source ? -1.f : 1.f;
}

void FigurePanel::draw_node_badge(NodeId node, Icon icon, Color color) const {
  draw_badge(board_, icon, seats_[node] + Point{outer_side(node), -1} * (0.76f * radius_),
             std::max(0.45f * em_, 0.33f * radius_), color);
}

Box FigurePanel::foot() const {
  Box rest = box_.middle(box_.width, plan_.margin);
  return cut_bottom(rest,
                    board_.stretch(board_.pick(Stretch{3.3f, 3.8f}, Stretch{4.15f, 4.4f})) * em_);
}

}  // namespace microsims::topology_scene
