#pragma once
// The parts that the layouts are made of.

#include <functional>

#include "gossip_protocol_spread/model/names.hpp"
#include "gossip_protocol_spread/view/grid.hpp"
#include "gossip_protocol_spread/view/plan.hpp"

namespace microsims::gossip_sim {

struct Drawing {
  cast::Board& board;
  const Plan& plan;
  Grid& grid;
  const Outcome& outcome;
};

/// Gray doesn't know, orange has just heard, and green has passed the news on.
cast::Color color_of(NodeStatus status);
/// Whether the node is marked as the one that noticed the crash.
bool is_marked_first(const Drawing& drawing, std::uint32_t node);

/// Whether the reader can start the news at a node, or crash it.
bool offers_moves(const Drawing& drawing);
/// A small cluster's nodes and messages, and labels that say why, which stay within `area`.
void draw_cluster(const Drawing& drawing, const Box& area);

/// An orange arrow for a message that brings news, and a thin gray one for any other.
void draw_message_arrow(cast::Board& board, const cast::Route& route, bool brings_news);
/// A green arrow for a message that brought news in an earlier round.
void draw_branch(cast::Board& board, const cast::Route& route);
void draw_gray_envelope(cast::Board& board, cast::Point at, float width);
bool shows_gray_arrows(const Drawing& drawing);
/// Draws the wires, then calls `draw_nodes`, then draws the envelopes. The room must have the nodes in it.
void draw_messages(const Drawing& drawing, Room& room, const std::function<void()>& draw_nodes);

/// The ring around a selected node.
void draw_selection(cast::Board& board, cast::Point at, float radius);
/// A disc with the round in which a node heard the news.
void draw_round_heard(cast::Board& board, cast::Point at, std::uint32_t round, float radius);
/// Whether the selected node heard from another, so that everything off its path recedes.
bool has_traced_path(const Outcome& outcome);
bool is_on_traced_path(const Outcome& outcome, std::uint32_t node);
/// An arrow to each informed node of a small cluster, from the peer that told it first.
void draw_tree(const Drawing& drawing);
/// Lets the user select a node of a small cluster that has no moves, or touch the ground to select none.
void offer_traces(const Drawing& drawing, const Box& ground);
/// The dot of a crowd whose path is drawn: the selected one, or else the last one that heard.
std::optional<std::uint32_t> path_end(const Outcome& outcome);
void draw_crowd_trace(const Drawing& drawing, const Box& box);

/// A bar for the peak traffic of each run that is compared. The bars are also the chart's legend.
void draw_comparison(cast::Board& board, Box box, const Outcome& outcome);
/// The line chart of informed nodes by round.
void draw_growth_chart(cast::Board& board, Box box, const Outcome& outcome);

}  // namespace microsims::gossip_sim
