#pragma once
// The parts that the layouts are made of.

#include <functional>

#include "gossip_protocol_spread/plan.hpp"
#include "gossip_protocol_spread/view_grid.hpp"

namespace microsims::gossip_scene {

struct Drawing {
  cast::Board& board;
  const Plan& plan;
  Grid& grid;
  const GossipProtocolSpread& model;
};

/// Gray doesn't know, orange has just heard, and green has passed the news on.
cast::Color color_of(GossipProtocolSpread::Status status);
/// Whether the node is marked as the one that noticed the crash.
bool is_marked_first(const Drawing& drawing, std::uint32_t node);

/// A small cluster's nodes and messages, and labels that say why, which stay within `area`.
void draw_cluster(const Drawing& drawing, const Box& area);

/// An orange arrow for a message that brings news, and a thin gray one for any other.
void draw_message_arrow(cast::Board& board, const cast::Route& route, bool brings_news);
bool shows_gray_arrows(const Drawing& drawing);
/// Draws the wires, then calls `draw_nodes`, then draws the envelopes. The room must have the nodes in it.
void draw_messages(const Drawing& drawing, Room& room, const std::function<void()>& draw_nodes);

/// The line chart of informed nodes by round.
void draw_growth_chart(cast::Board& board, Box box, const GossipProtocolSpread& model);

}  // namespace microsims::gossip_scene
