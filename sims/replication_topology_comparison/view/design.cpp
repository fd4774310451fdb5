// The choices that design a bank. The topologies are above it, and the rules for conflicts below.

#include "replication_topology_comparison/view/diagram.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::topology_scene {
namespace {

using namespace cast;

struct DesignPlan {
  Seats topologies;
  Point topology_note;
  float policies_y;
  /// A narrow board explains only the chosen rule, and gives the choices' room to an attack.
  bool is_tight;
};
constexpr DesignPlan wide_design{.topologies = {.first = {288, 23}, .step = {212, 0}},
                                 .topology_note = {500, 66},
                                 .policies_y = 490,
                                 .is_tight = false};
constexpr DesignPlan narrow_design{.topologies = {.first = {195, 18}, .step = {0, 36}},
                                   .topology_note = {195, 125},
                                   .policies_y = 370,
                                   .is_tight = true};

// Returns the chip's bounds.
Box draw_design_option(Board& board, Point at, const Control& choice, const Named& option) {
  const bool is_chosen = choice.chosen() == option.id;
  std::string name = labeled(choice.label, option.label);
  if (is_chosen) {
    name = fill(texts::switch_selected, {{"name", name}});
    const Box halo = board.box_at(at, chip_size(board, option.label)).inset_by(-0.22f * board.em());
    board.box(moved(halo, {0, 0.09f * board.em()}), halo.height, {board.hue(Color::read).fill});
  }
  const Box chip = draw_chip(
      board, at,
      {option.label, {{choice.id, Value{option.id}}, name}, is_chosen ? Color::read : Color::idle});
  if (is_chosen)
    draw_badge(board, Icon::check, {chip.right(), chip.y + 5}, 0.55f * board.em(), Color::read);
  return chip;
}

void draw_policies(Board& board, const DesignPlan& plan, const Control& choice) {
  const Box all = board.bounds();
  float spare = all.width;
  for (const Named& policy : texts::policies) spare -= chip_size(board, policy.label).x;
  float x = all.x;
  for (std::size_t i = 0; i < std::size(texts::policies); ++i) {
    const Named& policy = texts::policies[i];
    const float width =
        plan.is_tight ? chip_size(board, policy.label).x + spare / 3 : all.width / 3;
    const Box chip = draw_design_option(board, {x + width / 2, plan.policies_y}, choice, policy);
    x += width;
    if (!plan.is_tight) {
      draw_note(board, below(chip, 0.45f), texts::policy_notes[i], Align::center, width);
    } else if (choice.chosen() == policy.id) {
      draw_note(board, inside(all, Side::below, 0), texts::policy_notes[i]);
    }
  }
}

// The longest wording sets the gap, so that the keys stay under the pointer.
void draw_write_quorum(Board& board, Point at, std::size_t w) {
  const float gap = board.measure(fill(texts::design_leaderless, {{"w", World::nodes}})).x;
  draw_stepper(board, at, "w", Color::peer, gap + 0.4f * board.em());
  board.text(at, fill(texts::design_leaderless, {{"w", w}}));
}

}  // namespace

void draw_design(Board& board, const ReplicationTopologyComparison& model) {
  const DesignPlan& plan = board.pick(wide_design, narrow_design);
  const Topology chosen = model.topology();
  if (plan.is_tight && !model.clusters().of(chosen).writes().empty()) {
    // Any choice clears an attack away.
    draw_chip(board, inside(board.bounds(), Side::below, 0.6f, Flush::start),
              {texts::redesign, {{"topology", Value{id_of(chosen)}}}, Color::read});
    return;
  }
  for (const Topology topology : all_topologies) {
    const int index = static_cast<int>(topology);
    draw_design_option(board, plan.topologies[index], *model.controls().find("topology"),
                       texts::topologies[index]);
  }
  if (chosen == Topology::leaderless) {
    draw_write_quorum(board, plan.topology_note, model.rules().w);
  } else {
    draw_note(board, plan.topology_note, texts::design_notes[static_cast<std::size_t>(chosen)]);
  }
  draw_policies(board, plan, *model.controls().find("conflicts"));
}

}  // namespace microsims::topology_scene
