#pragma once
// The scene has two pictures: a ring of nodes with a tally for each recent term, and three logs that
// the learner runs by hand.

#include "leader_election/narrator/captions.hpp"
#include "leader_election/staging.hpp"
#include "stage/cast/cast.hpp"

namespace microsims::election_scene {

class SceneView : public ViewOf<LeaderElection> {
  void draw(Canvas& canvas, const Box& area, const LeaderElection& model) override;
};

void draw_cluster(cast::Board& board, const LeaderElection& model);
/// Raft's recent votes and downtime, or Bully's message counts. A finding replaces the downtime.
void draw_panel(cast::Board& board, const LeaderElection& model, const Finding* finding);
void draw_logs_by_hand(cast::Board& board, const LogsByHand& logs);

/// "term 2", or "t2" if that doesn't fit.
std::string term_label(const cast::Board& board, std::uint32_t term, float width);
void draw_caption(cast::Board& board, const cast::Anchor& at, const Caption& caption, float width);

}  // namespace microsims::election_scene
