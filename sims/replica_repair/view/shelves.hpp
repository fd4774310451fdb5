#pragma once
// Where the shelves, the nodes and the wires between them go.

#include "replica_repair/model/model.hpp"
#include "replica_repair/view/tree.hpp"

namespace microsims::repair_scene {

inline constexpr NodeId replica_count = ReplicaRepair::replica_count;

struct AlbumPlan {
  ShelfPlan shelves;
  cast::Placement status;      // on a replica's shelf
  cast::Point stand_ins_size;  // of the row that they share, under the replicas
  cast::Point compare_chip, skip_days_chip;
  // Only for Layout::trees.
  cast::Placement hint_count{};  // on a stand-in's shelf
  TreePlan tree{};
  Box tree_caption{};
};
inline constexpr cast::Placement bottom_left{
    .side = cast::Side::below, .gap = 0, .flush = cast::Flush::start, .is_inside = true};
inline constexpr cast::Placement top_right{
    .side = cast::Side::above, .flush = cast::Flush::end, .is_inside = true};

inline constexpr AlbumPlan wide_shelves{.shelves = {.first = {66, 100, 930, 116},
                                                    .pitch = 130,
                                                    .photos_size = {714, 56},
                                                    .node_radius = 32},
                                        .status = bottom_left,
                                        .stand_ins_size = {620, 44},
                                        .compare_chip = {890, 26},
                                        .skip_days_chip = {930, 514}};
inline constexpr AlbumPlan narrow_shelves{.shelves = {.first = {28, 58, 360, 94},
                                                      .pitch = 102,
                                                      .photos_size = {354, 29},
                                                      .node_radius = 14},
                                          .status = top_right,
                                          .stand_ins_size = {250, 39},
                                          .compare_chip = {320, 17},
                                          .skip_days_chip = {345, 383}};
inline constexpr AlbumPlan wide_trees{
    .shelves = {.first = {66, 226, 930, 81},
                .pitch = 92,
                .photos_size = {714, 40},
                .node_radius = 22},
    .status = bottom_left,
    .stand_ins_size = {930, 49},
    .compare_chip = {635, 24},
    .skip_days_chip = {930, 24},
    .hint_count = {.side = cast::Side::right, .gap = 0, .is_inside = true},
    .tree = {.gap = 44, .level_height = 29, .hash_size = {26, 24}},
    .tree_caption = {66, 66, 280, 104}};
inline constexpr AlbumPlan narrow_trees{
    .shelves = {.first = {28, 153, 360, 63},
                .pitch = 69,
                .photos_size = {354, 24},
                .node_radius = 13},
    .status = top_right,
    .stand_ins_size = {360, 47},
    .compare_chip = {320, 53},
    .skip_days_chip = {345, 17},
    .hint_count = bottom_left,
    .tree = {.gap = 26, .level_height = 13, .hash_size = {14, 13}},
    .tree_caption = {18, 38, 192, 36}};

struct Shelves {
  const AlbumPlan& plan;
  float em;
  NodeId stand_ins;

  Box shelf_of(NodeId node) const {
    if (node < replica_count) return plan.shelves.shelf(node);
    const Box row = plan.shelves.shelf(replica_count);
    const float gap = 0.3f * em,
                pitch = (plan.stand_ins_size.x + gap) / static_cast<float>(stand_ins);
    return {row.x + pitch * static_cast<float>(node - replica_count), row.y, pitch - gap,
            plan.stand_ins_size.y};
  }

  float radius_of(NodeId node) const {
    return node < replica_count ? plan.shelves.node_radius : 0.8f * em;
  }

  cast::Point token_of(NodeId node) const {
    const Box shelf = shelf_of(node);
    return {shelf.x + 1.4f * plan.shelves.node_radius, shelf.y + 1.2f * radius_of(node)};
  }

  // From a message's sender or receiver to the vertical wire that all of them share. Endpoint 0 is
  // the client, and the nodes follow.
  cast::Route branch_of(int endpoint) const {
    const float bus = shelf_of(0).x / 3;
    if (endpoint == 0) return {cast::Point{bus, 2.2f * em}};
    const auto node = static_cast<NodeId>(endpoint - 1);
    const cast::Point token = token_of(node);
    if (node <= replica_count) return {{shelf_of(node).x, token.y}, {bus, token.y}};
    // The stand-ins share a row, so the wire passes above those that are in the way.
    const float y = shelf_of(node).y - 0.25f * em;
    return cast::Route{token, {token.x - 2 * em, y}, {bus, y}}.trimmed(radius_of(node), 0);
  }

  cast::Route route_of(int from, int to) const {
    cast::Route route = branch_of(from);
    const cast::Route arrival = branch_of(to).reversed();
    for (const cast::Point corner : arrival.points()) route.add(corner);
    return route;
  }
};

}  // namespace microsims::repair_scene
