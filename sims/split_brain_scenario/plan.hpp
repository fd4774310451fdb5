#pragma once
// Where everything stands, on each board.
//
//   Node 1 log   (1)──╳──(2)   Node 2 log
//               ↗   ╲ ¦   │  ↖
//   Ann ───────╯      ╳──(3)  ╰─────── Ben

#include "stage/cast/cast.hpp"

namespace microsims::split_brain {

/// What has to fit on the board. The prompt is "Which write wins?"
struct Needs {
  bool five_nodes, people, programs, client_b, prompt;
};

struct Plan {
  using Point = cast::Point;
  std::array<Point, 5> nodes, labels;
  float radius, label_width;
  Point timer, verdict, banner, receipt;  // a place at (0, 0) means that there is no room
  cast::Seats prompt;
  // Client A's side. Client B's is its mirror image.
  Point client, bubble, reply, missed, wire[3], log;
  float person_height, text_width, log_width;
  std::size_t log_entries;

  // Nodes 1 and 2 stay on top, and the labels go around the outside.
  void seat_five(Point center, float reach, float node_radius) {
    constexpr Point sides[] = {{-.9f, -2.1f}, {.9f, -2.1f}, {.6f, 2}, {-2.9f, .5f}, {-.6f, 2}};
    radius = node_radius, receipt = {};
    for (std::size_t i = 0; i < nodes.size(); ++i) {
      nodes[i] = cast::polar(center, reach, cast::full_turn * (static_cast<float>(i) / 5 - 0.35f));
      labels[i] = nodes[i] + sides[i] * radius;
    }
  }
};

inline Plan wide_plan(const Needs& needs) {
  Plan plan{.nodes = {{{360, 178}, {640, 178}, {640, 420}}},
            .labels = {{{352, 46}, {648, 46}, {640, 520}}},
            .radius = 64,
            .label_width = 250,
            .timer = {812, 280},
            .verdict = {500, 106},
            .banner = {500, 44},
            .receipt = {392, 318},
            .prompt = {{340, 312}, {0, 50}},
            .client = {76, 530},
            .bubble = {92, 318},
            .reply = {215, 388},
            .missed = {150, 246},
            .wire = {{138, 440}, {215, 440}, {215, 323}},
            .log = {150, 104},
            .person_height = 166,
            .text_width = 120,
            .log_width = 220,
            .log_entries = 3};
  if (needs.client_b) plan.timer = {850, 40};
  if (needs.programs) plan.client = {156, 498}, plan.wire[0] = {215, 470}, plan.text_width = 220;
  if (needs.programs && needs.prompt) plan.client = {};
  if (needs.five_nodes) {
    plan.seat_five({500, 292}, 180, 50);
    plan.verdict = {268, 176}, plan.prompt.first.x = 146;
  }
  return plan;
}

inline Plan narrow_plan(const Needs& needs) {
  Plan plan{.nodes = {{{116, 100}, {274, 100}, {274, 258}}},
            .labels = {{{100, 24}, {290, 24}, {284, 320}}},
            .radius = 38,
            .label_width = 160,
            .timer = {312, 166},
            .verdict = {195, 56},
            .banner = {195, 24},
            .receipt = {112, 190},
            .prompt = {{98, 236}, {0, 35}},
            .client = {33, 392},
            .bubble = {128, 366},
            .reply = {17, 250},
            .missed = {104, 166},
            .wire = {{17, 320}, {17, 320}, {17, 100}},
            .log = {},
            .person_height = 64,
            .text_width = 90,
            .log_width = 112,
            .log_entries = 2};
  if (needs.five_nodes || (needs.people && !needs.client_b)) plan.timer = {316, 346};
  if (needs.prompt) {
    plan.client = {};
  } else if (needs.programs) {
    plan.nodes = {{{132, 160}, {258, 160}, {258, 350}}};
    plan.labels = {{{116, 82}, {274, 82}, {130, 376}}};
    plan.radius = 36, plan.label_width = 140, plan.timer = {318, 346}, plan.receipt = {};
    plan.client = {95, 32}, plan.reply = {26, 122}, plan.text_width = 156;
    plan.wire[0] = plan.wire[1] = {26, 50}, plan.wire[2] = {26, 160};
    if (!needs.five_nodes) plan.log = {64, 210};
  }
  if (!needs.five_nodes) return plan;
  plan.verdict = {50, 136};
  needs.prompt     ? plan.seat_five({262, 168}, 92, 23)
  : needs.programs ? plan.seat_five({195, 238}, 108, 26)
                   : plan.seat_five({195, 200}, 140, 28);
  return plan;
}

}  // namespace microsims::split_brain
