#pragma once
// The numbers that differ between the two boards. Everything else hangs on what they place.

#include "stage/cast/cast.hpp"

namespace microsims::gossip_sim {

struct Plan {
  float margin, counter_height;
  struct {
    cast::Stretch ground_height, radius;
    float key_width;  // beside the counter; 0 gives the key a line of its own
  } figure;
  struct {
    float radius, tallied_radius, footer_height;
    cast::Point tally_size, shift_for_chips;
    cast::Side chip_side;
    bool has_long_labels;
  } cluster;
  struct {
    Box crowd, chart, controls;
  } growth;
  struct {
    Box broadcast;  // gossip mirrors it
    float cost_height;
    cast::Size stamp;
  } race;
  float ledger_height;
};

constexpr Plan wide_plan{
    .margin = 6,
    .counter_height = 46,
    .figure = {.ground_height = {338, 446}, .radius = {36, 45}, .key_width = 490},
    .cluster = {.radius = 46,
                .tallied_radius = 43,
                .footer_height = 50,
                .tally_size = {590, 48},
                .shift_for_chips = {-20, 0},
                .chip_side = cast::Side::right,
                .has_long_labels = true},
    .growth = {.crowd = {6, 46, 400, 452},
               .chart = {426, 46, 570, 450},
               .controls = {10, 506, 980, 48}},
    .race = {.broadcast = {6, 46, 482, 402}, .cost_height = 34, .stamp = cast::Size::heading},
    .ledger_height = 236};

constexpr Plan narrow_plan{
    .margin = 2,
    .counter_height = 29,
    .figure = {.ground_height = {232, 310}, .radius = {23, 28}, .key_width = 0},
    .cluster = {.radius = 25,
                .tallied_radius = 23,
                .footer_height = 54,
                .tally_size = {382, 19},
                .shift_for_chips = {0, -16},
                .chip_side = cast::Side::below,
                .has_long_labels = false},
    .growth = {.crowd = {2, 30, 386, 154},
               .chart = {4, 188, 384, 184},
               .controls = {6, 374, 380, 34}},
    .race = {.broadcast = {2, 30, 189, 264}, .cost_height = 35, .stamp = cast::Size::label},
    .ledger_height = 176};

}  // namespace microsims::gossip_sim
