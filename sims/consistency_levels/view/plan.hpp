#pragma once
// Where everything stands on each board. A node has a phone and its owner above it, and a shelf of
// what it stores below it.

#include "stage/cast/anchor.hpp"

namespace microsims::levels_scene {

struct Plan {
  cast::Seats nodes;
  float radius;
  cast::Point phone_size;
  float phone_gap;              // from its node
  cast::Point feet_from_phone;  // from the middle of its top
  float person_height;
  cast::Placement name;  // by the person
  float outer_link_y;    // of the link between Nodes 1 and 3
  float wire_spread;     // how far two opposite wires are from the middle of their link
  float waiting_share;   // how far an update between neighbors gets before it is held
  cast::Point level;
  Box ground, first_score;
  int scores_per_row;
  bool has_room_for_bubble = false;

  Box node(unsigned i) const { return cast::box_around(nodes[static_cast<int>(i)], radius); }
  Box phone(unsigned i) const { return cast::above(node(i), phone_gap).box_for(phone_size, 1); }
  Box shelf(unsigned i, float em) const {
    return cast::below(node(i), 0.8f).box_for({0, 1.6f * em}, em);
  }
};

constexpr Plan wide_plan{.nodes = {.first = {220, 304}, .step = {325, 0}},
                         .radius = 48,
                         .phone_size = {160, 188},
                         .phone_gap = 64,
                         .feet_from_phone = {-138, 166},
                         .person_height = 96,
                         .name = {.side = cast::Side::below},
                         .outer_link_y = 475,
                         .wire_spread = 23,
                         .waiting_share = 0.32f,
                         .level = {4, 312},
                         .ground = {.x = 112, .y = 244, .width = 880, .height = 166},
                         .first_score = {.x = 2, .y = 509, .width = 246, .height = 50},
                         .scores_per_row = 4,
                         .has_room_for_bubble = true};

constexpr Plan narrow_plan{.nodes = {.first = {65, 238}, .step = {130, 0}},
                           .radius = 27,
                           .phone_size = {108, 128},
                           .phone_gap = 42,
                           .feet_from_phone = {-32, 20},
                           .person_height = 57,
                           .name = {.side = cast::Side::right, .flush = cast::Flush::start},
                           .outer_link_y = 346,
                           .wire_spread = 18,
                           .waiting_share = 0.5f,
                           .level = {3, 339},
                           .ground = {.x = 1, .y = 203, .width = 388, .height = 102},
                           .first_score = {.x = 2, .y = 367, .width = 191, .height = 20},
                           .scores_per_row = 2};

}  // namespace microsims::levels_scene
