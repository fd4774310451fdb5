#pragma once
// The figures under Experiments.

#include "gossip_protocol_spread/model/model.hpp"
#include "stage/draw/canvas.hpp"

namespace microsims::gossip_sim {

/// Expected rounds to converge, for clusters of 10 to a million nodes.
void draw_scaling(Canvas& canvas, const Box& box, const GossipProtocolSpread& model);
/// The expected curves for push, pull and push-pull, and their measured costs.
void draw_styles(Canvas& canvas, const Box& box, const GossipProtocolSpread& model);
/// How many rounds the trials took.
void draw_distribution(Canvas& canvas, const Box& box, const GossipProtocolSpread& model);
/// How suspicion rises after the last heartbeat, for each assumed distribution of intervals.
void draw_normal_phi(Canvas& canvas, const Box& box, const GossipProtocolSpread& model);
void draw_exponential_phi(Canvas& canvas, const Box& box, const GossipProtocolSpread& model);

}  // namespace microsims::gossip_sim
