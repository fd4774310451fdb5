#pragma once
// The user's side of the scene: a phone with a photo and its comments, and the outcome of the latest
// request.

#include "replication_lag/model/model.hpp"
#include "stage/cast/cast.hpp"

namespace microsims::replication_lag_sim {

/// Places for comments, on the phone or in a log. With several columns, each comment is just a letter.
struct CommentGrid {
  Box first_row;
  std::size_t columns;
};
/// Draws a comment in the place with this index. If `tile` has no words, it shows the comment's.
void draw_comment(cast::Board& board, const ReplicationLag& model, const CommentGrid& grid,
                  std::size_t index, std::uint32_t write, cast::Tile tile);

struct PhonePlan {
  Box body;
  Box photo, first_row;  // relative to the body's top left corner, like `ann`
  cast::Point ann;
  float ann_height;
  cast::Placement outcome;
  float bubble_width = 0;  // 0 if there is no room for one
};
void draw_phone(cast::Board& board, const ReplicationLag& model, const PhonePlan& plan,
                std::size_t columns);

}  // namespace microsims::replication_lag_sim
