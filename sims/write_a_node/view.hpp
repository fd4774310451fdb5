#pragma once
// The parts of Write a Node's scene that view_screens.cpp draws.

#include <optional>

#include "stage/draw/canvas.hpp"
#include "write_a_node/model.hpp"

namespace microsims::write_a_node_sim {

/// The screen of that node's client, or one for all clients: their latest answers, and those that the
/// verdict names.
void draw_clients(Canvas& canvas, const Box& box, const WriteANode& model,
                  std::optional<NodeId> node);

/// What a search that found nothing has measured, beside the goals.
void draw_goals(const Canvas& canvas, const Box& box, const WriteANode& model);

void draw_search(const Canvas& canvas, const Box& box, const Search& search);

}  // namespace microsims::write_a_node_sim
