// Registers Write a Node.

#include "stage/draw/view.hpp"
#include "write_a_node/narrator/narrator.hpp"
#include "write_a_node/story.hpp"
#include "write_a_node/view/view.hpp"
#include "write_a_node/workbench.hpp"

namespace microsims {
namespace write_a_node_sim {
namespace {

constexpr Named moments[] = {
    {"crashed", texts::moment_crashed}, {"restarted", texts::moment_restarted},
    {"cut", texts::moment_cut},         {"link-cut", texts::moment_link_cut},
    {"healed", texts::moment_healed},   {"judged", texts::moment_judged}};

class WriteANodeView : public ViewOf<WriteANode> {
  void draw(Canvas& canvas, const Box& area, const WriteANode& model) override {
    draw_scene(canvas, area, model);
  }
};

std::unique_ptr<Session> make_workbench(const Sim& sim, std::uint32_t seed) {
  return std::make_unique<Workbench>(sim, seed);
}

std::array<Text, 3> things_to_try() {
  return {texts::try_1, texts::try_2, texts::try_3};
}

}  // namespace
}  // namespace write_a_node_sim

extern const Sim write_a_node;
const Sim write_a_node = sim_of<write_a_node_sim::WriteANode, write_a_node_sim::WriteANodeView>({
    .id = "write-a-node",
    .title = write_a_node_texts::title,
    .texts = write_a_node_texts::all_texts,
    .step = 0.1,
    .narrator = write_a_node_sim::narrator,
    .only_first = "challenge,run,find,reset",
    .tasks = write_a_node_sim::node_story,
    .moments = write_a_node_sim::moments,
    .make_session = write_a_node_sim::make_workbench,
    .starts_runs_afresh = true,
    .things_to_try = write_a_node_sim::things_to_try,
});

}  // namespace microsims
