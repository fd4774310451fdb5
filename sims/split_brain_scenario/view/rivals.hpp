#pragma once
// What Layout::rivals adds to the cluster: each rival's side, its supporters, and the node that refuses it.

#include <array>

#include "split_brain_scenario/model/outcome.hpp"
#include "stage/cast/cast.hpp"

namespace microsims::split_brain {

/// Whether the layout draws this link. It leaves out those among the voters, and between the rivals.
constexpr bool is_contested(NodePair link) {
  return link.first < 2 && link.second >= 2;
}

/// Where the nodes' tokens are.
struct Seats {
  std::array<cast::Point, max_nodes> at;
  float radius;
};

/// Goes under the links and the nodes.
void draw_sides(cast::Board& board, const Outcome& outcome, const Seats& seats);
/// Goes over them.
void draw_contest(cast::Board& board, const Outcome& outcome, const Seats& seats);
/// How a message between a rival and a voter looks, if it is worth showing.
std::optional<cast::Flight> contest_flight(const Message& message, const Outcome& outcome,
                                           const cast::Route& route);

}  // namespace microsims::split_brain
