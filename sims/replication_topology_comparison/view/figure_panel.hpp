#pragma once
// What the figure's panels have in common, whether they show the reader's writes or a trial.

#include "replication_topology_comparison/view/panel.hpp"

namespace microsims::topology_scene {

class FigurePanel : protected Panel {
 public:
  using Panel::Panel;

 protected:
  /// Draws the ground and the highlight, and returns the title's bounds.
  Box draw_selectable_frame(std::string_view title) const;
  /// Two clients have too many wires to put the W label on them, so the title takes it.
  std::string title_with_quorum(std::size_t w) const;
  /// Only Leaderless shows `quorum`.
  Box draw_lone_client(const Box& title, std::string_view name, std::string_view quorum);
  /// A token that crashes or restarts when it is tapped.
  void draw_node(NodeId node, cast::Server server) const;
  /// -1 or 1, for the side of a token that faces away from the arrows that end at it.
  float outer_side(NodeId node) const;
  void draw_node_badge(NodeId node, cast::Icon icon, Color color) const;
  /// Such tokens have room for only their numbers, so one line gives their balances.
  bool has_small_tokens() const { return radius_ < 1.5f * em_; }
  void draw_balances(Point at, Align align) const;

  /// Where the nodes may start and end.
  float ceiling_under(const Box& title) const { return title.bottom() + 2.1f * em_; }
  float floor() const { return foot().y - board_.stretch({0, 0.4f}) * em_; }
  /// The room for a result. It is always kept, so that no node moves when a result appears.
  Box foot() const;

 private:
  bool offer_highlight(const Box& title) const;
};

void draw_trial_panel(cast::Board& board, const ReplicationTopologyComparison& model,
                      Topology topology, const PanelPlan& plan, const Box& all);
/// Draws the scorecard at the bottom of `area`, and removes that part from it.
void draw_scorecard(cast::Board& board, const ReplicationTopologyComparison& model,
                    const PanelPlan& panels, Box& area);

}  // namespace microsims::topology_scene
