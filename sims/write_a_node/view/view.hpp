#pragma once
// The parts of Write a Node's scene. view.cpp lays them out.

#include <optional>

#include "stage/cast/cast.hpp"
#include "write_a_node/model/model.hpp"

namespace microsims::write_a_node_sim {

/// The scene shares its page with the editor, so it has no board to scale. These are in pixels.
struct Plan {
  float gap;  // between cards, and inside their edges
  float state_row_height, request_row_height;
  float footer_height;
  TextSize name_size, value_size;
};

/// A row of a card, with a name on the left and its value on the right.
struct CardRow {
  std::string_view name, value;
  ImU32 name_color, value_color;
};
void draw_card_row(const Canvas& canvas, const Plan& plan, const Box& box, const CardRow& row);
/// Draws a note under `owner` if the scene is tall enough, and returns whether it is.
bool draw_note_if_room(cast::Board& board, const Box& owner, std::string_view words);

void draw_scene(Canvas& canvas, const Box& area, const WriteANode& model);

/// The most fields that any node has during the run, so that the cards never change size.
std::size_t most_state_fields(const Run& run);
/// Whether the node currently shows the role "leader".
bool shows_leader_role(const WriteANode& model, NodeId node);
/// The node's current state, with a line break before each field. The model must have a run.
std::string state_lines(const WriteANode& model, NodeId node);
/// A node's fields at the current moment, as many as fit. Returns whether one is drawn as a log.
bool draw_state(cast::Board& board, const Plan& plan, const Box& box, const WriteANode& model,
                NodeId node);

/// The latest requests at one node or at all of them, and those that the verdict names.
void draw_requests(cast::Board& board, const Plan& plan, const Box& box, const WriteANode& model,
                   std::optional<NodeId> node);

/// The measurements of a program that passed the search, beside the goals.
void draw_goals(cast::Board& board, const Box& box, const WriteANode& model);
void draw_progress(cast::Board& board, const Box& box, std::string_view words, double share,
                   cast::Color color);
void draw_search(cast::Board& board, const Box& box, const Search& search);

}  // namespace microsims::write_a_node_sim
