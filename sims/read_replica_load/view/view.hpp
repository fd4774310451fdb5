#pragma once
// The scene: the traffic flows through a queue into each node, whose ring shows where its time goes.
//
//    writes/s        reads/s
//       |         ┌─────┼─────┐      a line is as thick as its traffic
//      |_|       |_|   |_|   |_|     queues
//      (L)       (1)   (2)   (3)
//       └─────────┴─────┴─────┘      every replica repeats every write
//    [writes | reads    ]|           the busiest node's load, against its limit

#include "read_replica_load/model/model.hpp"
#include "stage/cast/board.hpp"
#include "stage/draw/view.hpp"

namespace microsims::replica_scene {

class ReadReplicaLoadView : public ViewOf<ReadReplicaLoad> {
  void draw(Canvas& canvas, const Box& area, const ReadReplicaLoad& model) override;
};

struct FooterPlan {
  float height;
  Box bar;  // relative to the footer's top left corner, like `readings`
  cast::Seats readings;
  cast::Size reading_size;
};

/// The board's footer: the busiest node's load against its limit, and the cluster's metrics.
void draw_capacity(cast::Board& board, const ReadReplicaLoad& model, const FooterPlan& plan);

/// Fills in a text's {rate} with a whole number.
std::string rate_text(Text words, double rate);

}  // namespace microsims::replica_scene
