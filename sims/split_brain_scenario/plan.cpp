#include "split_brain_scenario/plan.hpp"

namespace microsims::split_brain {
namespace {

// Nodes 1 and 2 stay on top, and the labels go around the outside.
void seat_five(Plan& plan, Point center, float reach, float radius) {
  constexpr Point labels[] = {
      {-0.8f, -2.1f}, {0.8f, -2.1f}, {0.5f, 1.9f}, {-2.7f, 0.7f}, {-0.5f, 1.9f}};
  constexpr Side chips[] = {Side::above, Side::above, Side::below, Side::right, Side::below};
  for (NodeId node = 0; node < max_nodes; ++node) {
    const Point at =
        cast::polar(center, reach, cast::full_turn * (0.2f * static_cast<float>(node) - 0.35f));
    plan.seats[node] = {at, at + labels[node] * radius, chips[node]};
  }
  plan.radius = radius;
  plan.receipt.reset();
}

}  // namespace

Plan wide_plan(const Needs& needs) {
  Plan plan{.seats = {{{{360, 178}, {352, 46}},
                       {{640, 178}, {648, 46}, Side::above},
                       {{640, 420}, {640, 520}}}},
            .radius = 64,
            .label_width = 250,
            .timer = {812, 290},
            .verdict = {500, 106},
            .banner = {500, 44},
            .prompt = {{340, 312}, {0, 50}},
            .receipt = Point{392, 318},
            .client = {76, 530},
            .bubble = {92, 318},
            .reply = {215, 388},
            .missed = {150, 246},
            .person_height = 166,
            .text_width = 120,
            .wire = {{138, 440}, {215, 440}, {215, 323}},
            .log = {150, 104},
            .log_width = 220,
            .log_entries = 3};
  if (needs.client_b) plan.timer = {835, 44}, plan.timer_chip = Side::left;
  if (needs.programs) {
    plan.has_clients = !needs.prompt;
    plan.client = {156, 498}, plan.text_width = 220;
    plan.wire = {{215, 470}, {215, 323}};
  }
  if (needs.five) {
    seat_five(plan, {500, 292}, 180, 50);
    plan.verdict = {268, 176}, plan.prompt.first.x = 146;
    if (!needs.programs) plan.timer = {835, 250};
  }
  return plan;
}

Plan narrow_plan(const Needs& needs) {
  Plan plan{.seats = {{{{116, 100}, {100, 24}}, {{274, 100}, {290, 24}}, {{274, 258}, {284, 320}}}},
            .radius = 38,
            .label_width = 160,
            .timer = {312, 170},
            .verdict = {195, 56},
            .banner = {195, 24},
            .prompt = {{98, 236}, {0, 35}},
            .receipt = Point{112, 190},
            .has_clients = !needs.prompt,
            .client = {33, 392},
            .bubble = {128, 366},
            .reply = {17, 250},
            .missed = {104, 166},
            .person_height = 64,
            .text_width = 90,
            .wire = {{17, 320}, {17, 100}}};
  if (!needs.client_b && (needs.people || needs.five)) plan.timer = {310, 346};
  if (needs.programs && !needs.prompt) {
    plan.seats = {
        {{{128, 160}, {112, 82}}, {{262, 160}, {278, 82}, Side::above}, {{242, 348}, {120, 376}}}};
    plan.radius = 37, plan.label_width = 140, plan.timer = {312, 348}, plan.receipt.reset();
    plan.client = {95, 32}, plan.reply = {26, 122}, plan.text_width = 156;
    plan.wire = {{26, 50}, {26, 160}};
    plan.log = {69, 210}, plan.log_width = 118, plan.log_entries = needs.five ? 0 : 2;
  }
  if (needs.five) {
    needs.prompt     ? seat_five(plan, {262, 168}, 92, 23)
    : needs.programs ? seat_five(plan, {195, 238}, 108, 26)
                     : seat_five(plan, {195, 200}, 140, 28);
    plan.verdict = {50, 136};
  }
  return plan;
}

}  // namespace microsims::split_brain
