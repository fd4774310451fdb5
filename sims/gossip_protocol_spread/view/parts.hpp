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

/// A small cluster's nodes and messages, and labels that say why, which stay within `area`.
void draw_cluster(const Drawing& drawing, const Box& area);

/// An orange arrow for a message that brings news, and a thin gray one for any other.
void draw_message_arrow(cast::Board& board, const cast::Route& route, bool brings_news);
/// A green arrow for a message that brought news in an earlier round.
void draw_branch(cast::Board& board, const cast::Route& route);
void draw_small_envelope(cast::Board& board, cast::Point at, float width, cast::Color color);
/// The cast's wires have one width, and a round can have dozens. So these are drawn to a smaller scale.
void at_scale(cast::Board& board, const cast::Route& route, float scale,
              const std::function<void(const cast::Route&)>& draw);
/// A flood's links, which light up as the news crosses them.
void draw_fixed_links(const Drawing& drawing, Room& room);
/// Draws the wires, then calls `draw_nodes`, then draws the envelopes. The room must have the nodes in it.
void draw_messages(const Drawing& drawing, Room& room, const std::function<void()>& draw_nodes);

/// What the rounds have cost against the budget, and the choice of the next one.
void draw_ledger(const Drawing& drawing, Box area);

/// The line chart of informed nodes by round.
void draw_growth_chart(cast::Board& board, Box box, const Outcome& outcome);

}  // namespace microsims::gossip_sim
