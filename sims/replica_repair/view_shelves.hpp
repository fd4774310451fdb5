#pragma once
// Where the shelves, the nodes and the wires between them go.

#include <algorithm>

#include "replica_repair/model.hpp"
#include "replica_repair/view_tree.hpp"

namespace microsims::repair_scene {

inline constexpr NodeId replica_count = ReplicaRepair::replica_count;

struct ShelfPlan {
  cast::Point client;
  float bus;  // every message travels along this vertical wire
  Columns columns;
  float numbers;
  Box shelf;  // the top one
  float pitch;
  // These are measured from a shelf's top left corner.
  cast::Point node, status;
  Align status_align;
  float radius, photos, photo_height, remark;
  float remark_left;  // from the board's edge
  Box stand_ins;
  cast::Point stand_in,
      stand_in_status;  // from the corner of its share of `stand_ins`, and from itself
  float stand_in_radius;
  cast::Point clock{};
};
inline constexpr ShelfPlan wide_shelves{.client = {56, 34},
                                        .bus = 22,
                                        .columns = {300, 44.6f, 39},
                                        .numbers = 82,
                                        .shelf = {66, 100, 930, 116},
                                        .pitch = 130,
                                        .node = {46, 44},
                                        .status = {14, 99},
                                        .status_align = Align::left,
                                        .radius = 32,
                                        .photos = 76,
                                        .photo_height = 56,
                                        .remark = 25,
                                        .remark_left = 280,
                                        .stand_ins = {66, 490, 620, 60},
                                        .stand_in = {46, 28},
                                        .stand_in_status = {40, 2},
                                        .stand_in_radius = 22,
                                        .clock = {800, 522}};
inline constexpr ShelfPlan narrow_shelves{.client = {36, 21},
                                          .bus = 8,
                                          .columns = {42, 22.2f, 19},
                                          .numbers = 48,
                                          .shelf = {28, 58, 360, 94},
                                          .pitch = 102,
                                          .node = {22, 18},
                                          .status = {352, 18},
                                          .status_align = Align::right,
                                          .radius = 14,
                                          .photos = 53,
                                          .photo_height = 29,
                                          .remark = 82,
                                          .remark_left = 30,
                                          .stand_ins = {28, 364, 220, 39},
                                          .stand_in = {22, 18},
                                          .stand_in_status = {22, 2},
                                          .stand_in_radius = 13,
                                          .clock = {268, 385}};
inline constexpr ShelfPlan wide_trees{.client = {56, 34},
                                      .bus = 22,
                                      .columns = {300, 44.6f, 39},
                                      .numbers = 212,
                                      .shelf = {66, 226, 930, 81},
                                      .pitch = 92,
                                      .node = {40, 28},
                                      .status = {14, 68},
                                      .status_align = Align::left,
                                      .radius = 22,
                                      .photos = 56,
                                      .photo_height = 40,
                                      .remark = 17,
                                      .remark_left = 280,
                                      .stand_ins = {66, 502, 930, 49},
                                      .stand_in = {40, 23},
                                      .stand_in_status = {150, 2},
                                      .stand_in_radius = 18};
inline constexpr ShelfPlan narrow_trees{.client = {36, 21},
                                        .bus = 8,
                                        .columns = {42, 22.2f, 19},
                                        .numbers = 142,
                                        .shelf = {28, 151, 360, 63},
                                        .pitch = 69,
                                        .node = {18, 16},
                                        .status = {352, 16},
                                        .status_align = Align::right,
                                        .radius = 12,
                                        .photos = 48,
                                        .photo_height = 24,
                                        .remark = 16,
                                        .remark_left = 150,
                                        .stand_ins = {28, 358, 360, 47},
                                        .stand_in = {18, 14},
                                        .stand_in_status = {-12, 27},
                                        .stand_in_radius = 11};

struct Shelves {
  ShelfPlan plan;
  float em;
  NodeId stand_ins;

  Box shelf_of(NodeId node) const {
    if (node < replica_count)
      return cast::moved(plan.shelf, {0, plan.pitch * static_cast<float>(node)});
    Box share = plan.stand_ins;
    const float gap = 0.3f * em;
    const float pitch = (share.width + gap) / static_cast<float>(std::max(stand_ins, NodeId{1}));
    share.width = pitch - gap;
    return cast::moved(share, {pitch * static_cast<float>(node - replica_count), 0});
  }

  cast::Point token_of(NodeId node) const {
    return cast::Point{shelf_of(node).top_left()} +
           (node < replica_count ? plan.node : plan.stand_in);
  }

  // The way from a lane's piece to the bus. Lane 0 is the client, and the nodes follow.
  cast::Route branch_of(int lane) const {
    if (lane == 0) return {cast::Point{plan.bus, plan.client.y + em}};
    const auto node = static_cast<NodeId>(lane - 1);
    const cast::Point token = token_of(node);
    if (node <= replica_count) return {{plan.shelf.x, token.y}, {plan.bus, token.y}};
    // The stand-ins share a row, so the wire passes above those that are in the way.
    const float gap = (shelf_of(replica_count - 1).bottom() + plan.stand_ins.y) / 2;
    const cast::Point bend{token.x - 1.5f * (token.y - gap), gap};
    return cast::Route{token, bend, {plan.bus, gap}}.trimmed(plan.stand_in_radius, 0);
  }

  cast::Route route_of(int from, int to) const {
    cast::Route route = branch_of(from);
    const cast::Route arrival = branch_of(to).reversed();
    for (const cast::Point corner : arrival.points()) route.add(corner);
    return route;
  }
};

}  // namespace microsims::repair_scene
