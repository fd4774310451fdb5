#pragma once
// Where everything stands, on each board. Node 2, Node 5 and Ben's side are mirror images.
//
//   Node 1 log   (1)──╳──(2)   Node 2 log
//               ↗   ╲ ¦   │  ↖
//   Ann ───────╯      ╳──(3)  ╰─────── Ben

#include "stage/cast/cast.hpp"

namespace microsims::split_brain {

using cast::Side, cast::Stretch;

/// A place that may move down as a figure's board grows. A plan leaves out what it has no room for.
struct Spot {
  float x = 0;
  Stretch y{};

  constexpr Spot() = default;
  constexpr Spot(float across, float down) : x(across), y{down, down} {}
  constexpr Spot(float across, Stretch down) : x(across), y(down) {}
  explicit operator bool() const { return x > 0; }
};

struct ClientPlan {
  Spot feet{};
  Stretch height{};
  bool is_bust = false;
  Side bubble_side = Side::above;
  float bubble_width = 0;
  Spot wire_start{}, wire_bend{};
  Spot reply{};           // without one, the reply goes above the bubble
  float reply_width = 0;  // a check mark stands in for a longer word
};

struct Plan {
  Spot node_1, node_3, node_4{};  // a cut link meets the tear only if its ends mirror in x
  Spot node_5{};                  // without one, it mirrors Node 3
  Stretch radius;
  float label_x, label_width, low_label_width;  // the top labels, and those of the other nodes
  Side lowest_label = Side::below;
  Spot timer{}, idle_timer = timer;
  float timer_width = 190;
  Spot legend{};  // explains the heartbeat arrows where a label doesn't fit beside them
  Spot power_legend = legend;  // explains the wire of a power cut, and replaces `legend`
  Spot verdict{}, banner{}, prompt{}, receipt{}, choose_again{}, log{};
  float log_width = 204;
  std::size_t log_entries = 3;
  Side copy_side = Side::below;  // where Node 1 shows its copy of a write
  ClientPlan client{};
  bool prompt_covers_clients = false;
  bool timer_covers_label = false;  // Node 2's
  bool has_low_logs = false;        // they are between the nodes, where a power cut goes
  bool logs_replace_writes = false;
};

struct Plans {
  Plan three, five;          // the cluster alone
  Plan bank;                 // the story's Ann and Ben
  Plan rivals;               // two rivals, with their three voters between them
  Plan figure, five_figure;  // the Simulation view
  Plan merging = figure;     // the same, from the leaders' sync on
  Plan five_merging = five_figure;
};

// clang-format off
constexpr ClientPlan wide_clients{
    .feet = {104, {508, 702}}, .height = {130, 176}, .bubble_width = 184,
    .wire_start = {202, {300, 394}}, .wire_bend = {202, {266, 330}}, .reply_width = 240};
constexpr Plans wide_plans{
    .three = {.node_1 = {330, 186}, .node_3 = {670, 416}, .radius = {70, 70},
              .label_x = 340, .label_width = 250, .low_label_width = 230,
              .timer = {836, 400}, .verdict = {500, 110}},
    .five = {.node_1 = {394, 152}, .node_3 = {671, 354}, .node_4 = {500, 478}, .radius = {48, 48},
             .label_x = 352, .label_width = 250, .low_label_width = 138, .lowest_label = Side::left,
             .timer = {836, 190}, .legend = {40, 36}, .verdict = {252, 172}},
    .bank = {.node_1 = {360, 180}, .node_3 = {640, 424}, .radius = {64, 64},
             .label_x = 370, .label_width = 230, .low_label_width = 230,
             .timer = {840, 226},
             .power_legend = {300, 516}, .banner = {500, 40}, .prompt = {360, 286},
             .receipt = {396, 316}, .choose_again = {764, 508}, .log = {134, 80},
             .copy_side = Side::left,
             .client = {.feet = {104, 530}, .height = {166, 166}, .bubble_width = 120,
                        .wire_start = {160, 424}, .wire_bend = {210, 330},
                        .reply = {218, 376}, .reply_width = 160}},
    .rivals = {.node_1 = {140, {276, 372}}, .node_3 = {500, {92, 124}}, .node_4 = {500, {276, 372}},
               .node_5 = {500, {460, 620}}, .radius = {54, 64},
               .label_x = 0, .label_width = 0, .low_label_width = 0, .legend = {40, {40, 44}}},
    .figure = {.node_1 = {356, {178, 206}}, .node_3 = {644, {424, 600}}, .radius = {64, 82},
               .label_x = 362, .label_width = 226, .low_label_width = 230,
               .timer = {860, {168, 212}}, .timer_width = 170, .power_legend = {210, {520, 716}},
               .banner = {500, 42},
               .prompt = {352, {286, 440}}, .receipt = {400, {316, 470}},
               .choose_again = {752, {280, 350}}, .log = {126, {20, 30}},
               .log_width = 196, .client = wide_clients},
    .five_figure = {.node_1 = {400, {146, 176}}, .node_3 = {664, {324, 430}},
                    .node_4 = {500, {436, 620}}, .radius = {48, 60},
                    .label_x = 368, .label_width = 220, .low_label_width = 150,
                    .timer = {860, {168, 212}}, .timer_width = 170, .legend = {210, {528, 724}},
                    .banner = {500, 40}, .prompt = {144, {286, 440}}, .receipt = {140, {286, 440}},
                    .choose_again = {850, {480, 640}}, .log = {126, {20, 30}},
                    .log_width = 196, .client = wide_clients, .prompt_covers_clients = true}};

constexpr ClientPlan narrow_clients{
    .feet = {28, {60, 92}}, .height = {50, 78}, .is_bust = true,
    .bubble_side = Side::right, .bubble_width = 96,
    .wire_start = {7, {84, 116}}, .wire_bend = {7, {184, 218}},
    .reply = {118, {82, 104}}, .reply_width = 120};
constexpr Plans narrow_plans{
    .three = {.node_1 = {108, 118}, .node_3 = {282, 276}, .radius = {44, 44},
              .label_x = 100, .label_width = 160, .low_label_width = 160, .lowest_label = Side::left,
              .timer = {262, 358}, .verdict = {195, 70}},
    .five = {.node_1 = {113, 92}, .node_3 = {328, 243}, .node_4 = {195, 340}, .radius = {28, 28},
             .label_x = 100, .label_width = 160, .low_label_width = 88, .lowest_label = Side::left,
             .timer = {300, 346}, .timer_width = 92, .legend = {12, 388}, .verdict = {195, 64}},
    .bank = {.node_1 = {116, 106}, .node_3 = {274, 258}, .radius = {38, 38},
             .label_x = 100, .label_width = 160, .low_label_width = 160,
             .timer = {262, 24}, .idle_timer = {350, 338},
             .power_legend = {150, 388}, .banner = {195, 26}, .prompt = {102, 200},
             .receipt = {118, 184}, .choose_again = {274, 321},
             .client = {.feet = {33, 392}, .height = {64, 64}, .is_bust = true,
                        .bubble_side = Side::right, .bubble_width = 80,
                        .wire_start = {22, 320}, .wire_bend = {22, 106}, .reply = {22, 210}},
             .prompt_covers_clients = true, .timer_covers_label = true},
    .rivals = {.node_1 = {52, {196, 270}}, .node_3 = {195, {56, 76}}, .node_4 = {195, {196, 270}},
               .node_5 = {195, {336, 464}}, .radius = {33, 35},
               .label_x = 0, .label_width = 0, .low_label_width = 0, .legend = {12, {20, 20}}},
    .figure = {.node_1 = {132, {184, 218}}, .node_3 = {258, {354, 486}}, .radius = {37, 40},
               .label_x = 110, .label_width = 154, .low_label_width = 150, .lowest_label = Side::left,
               .timer = {314, {150, 186}}, .idle_timer = {82, {324, 440}}, .timer_width = 88,
               .legend = {16, {388, 532}},
               .log = {68, {226, 286}}, .log_width = 112, .log_entries = 2,
               .client = narrow_clients, .has_low_logs = true},
    .five_figure = {.node_1 = {136, {184, 218}}, .node_3 = {300, {280, 380}},
                    .node_4 = {195, {362, 496}}, .radius = {25, 32},
                    .label_x = 110, .label_width = 154, .low_label_width = 100, .lowest_label = Side::left,
                    .timer = {310, {346, 476}}, .timer_width = 88, .legend = {14, {390, 536}},
                    .client = narrow_clients},
    .merging = {.node_1 = {132, {184, 218}}, .node_3 = {258, {354, 486}}, .radius = {37, 40},
                .label_x = 110, .label_width = 210, .low_label_width = 150, .lowest_label = Side::left,
                .legend = {16, {388, 532}}, .banner = {195, {91, 112}}, .prompt = {88, {241, 350}},
                .receipt = {90, {240, 350}}, .choose_again = {326, {270, 356}},
                .log = {127, {6, 14}}, .log_width = 128,
                .client = narrow_clients, .logs_replace_writes = true},
    .five_merging = {.node_1 = {132, {88, 104}}, .node_3 = {340, {150, 220}},
                     .node_4 = {195, {180, 290}}, .radius = {24, 32},
                     .label_x = 110, .label_width = 154, .low_label_width = 100,
                     .banner = {195, 28}, .prompt = {195, {216, 350}},
                     .receipt = {110, {236, 366}}, .choose_again = {290, {300, 430}}}};
// clang-format on

}  // namespace microsims::split_brain
