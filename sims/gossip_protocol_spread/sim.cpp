// The scene: the cluster with its costs beside it, and below it the counter and the chart.

#include <algorithm>

#include "gossip_protocol_spread/story.hpp"
#include "gossip_protocol_spread/view_chart.hpp"
#include "gossip_protocol_spread/view_cluster.hpp"
#include "gossip_protocol_spread/view_costs.hpp"
#include "gossip_protocol_spread/view_experiments.hpp"
#include "gossip_protocol_spread/view_tools.hpp"
#include "stage/diagrams/kit/kit.hpp"
#include "stage/draw/view.hpp"
#include "stage/model/words.hpp"

namespace microsims {
namespace {

namespace texts = gossip_protocol_spread_texts;
namespace figures = gossip_figures;

std::string counter_text(const GossipProtocolSpread& model) {
  const std::uint32_t live = model.spread().live();
  if (!model.active_broadcast()) {
    return fill(
        texts::counter,
        {{"round", model.spread().round()}, {"informed", model.shown_informed()}, {"live", live}});
  }
  std::uint32_t informed = 0;
  for (std::uint32_t node = 0; node < model.nodes().size(); ++node) {
    informed += model.shown(node) >= GossipProtocolSpread::Status::fresh;
  }
  return fill(texts::broadcast_counter, {{"informed", informed}, {"live", live}});
}

class GossipProtocolSpreadView : public ViewOf<GossipProtocolSpread> {
  void draw(Canvas& canvas, const Box& area, const GossipProtocolSpread& model) override {
    const Theme& theme = canvas.theme();
    const kit::Sizes sizes{area};
    const Box inner = area.middle(1100, sizes.margin());
    const bool has_chart = !canvas.has_cue("task") || canvas.has_cue("chart");
    const bool has_tools = has_gossip_tools(canvas, model);
    const bool is_wide = area.width >= 600;

    // From the bottom up. A crowd of dots needs less room than nodes with labels and arrows.
    const float chart_share = model.small() || has_tools ? 0.3f : 0.4f;
    const float chart_height = has_chart ? std::min(chart_share * area.height, 220.f) : 4;
    const Box chart{inner.x, area.bottom() - chart_height, inner.width, chart_height - 3};
    const float counter_height = sizes.pick(38, 24, 22);
    const float counter_top = chart.y - counter_height, top = area.y + sizes.pick(10, 3, 3);
    Box field{inner.x, top, inner.width, counter_top - top};
    Box tools;
    if (has_tools) {
      field.height -= 44;
      tools = Box{inner.x, field.bottom() + 4, inner.width, 38}.middle(640);
    }
    const bool has_table = model.broadcast().has_value();
    Box side;
    if (is_wide && (has_table || (model.small() && !model.is_rumor()))) {
      // The pile has a matching margin on the left, where there is room, so that the nodes are centered.
      const float width = has_table ? 310 : 116, left = has_table ? 0 : sizes.pick(70, 30, 0);
      side = {field.right() - width, field.y, width, field.height};
      field = {field.x + left, field.y, field.width - left - width - 8, field.height};
    }
    grid_.lay_out(field, model);

    const bool is_done = model.converged_in().has_value();
    canvas.text({inner.x, counter_top + counter_height / 2}, counter_text(model),
                {sizes.pick(TextSize::large, TextSize::strong, TextSize::medium_strong),
                 is_done ? theme.green.text : 0, Align::left, inner.width});
    if (has_chart) draw_gossip_chart(canvas, chart, model);
    if (side.width > 0)
      has_table ? draw_gossip_costs(canvas, side, model) : draw_gossip_pile(canvas, side, model);
    // The cluster's messages steer around the text above, and the hand points at its targets first.
    draw_gossip_cluster(canvas, grid_, model);
    if (has_tools) draw_gossip_tools(canvas, tools, model);
  }

  GossipGrid grid_;
};

constexpr Question questions[] = {
    {"costs", texts::ask_costs, "compare-styles", draw_with_model<figures::draw_styles>, 220},
    {"scaling", texts::ask_scaling, "", draw_with_model<figures::draw_scaling>, 220},
    {"phi-normal", texts::ask_normal, "threshold", draw_with_model<figures::draw_normal_phi>, 220},
    {"rounds", texts::ask_rounds, "run-many", draw_with_model<figures::draw_distribution>, 220,
     false},
    {"phi-exponential", texts::ask_exponential, "", draw_with_model<figures::draw_exponential_phi>,
     220, false},
    {"rumors", texts::ask_rumors, "", draw_with_model<figures::draw_rumors>, 220, false},
    {"anti-entropy", texts::ask_repair, "", draw_with_model<figures::draw_repair>, 220, false}};

constexpr Named moments[] = {{"noticed", texts::moment_noticed},
                             {"all", texts::moment_converged},
                             {"broadcast-sent", texts::moment_broadcast}};

std::array<Text, 3> things_to_try() {
  return {texts::try_1, texts::try_2, texts::try_3};
}

}  // namespace

extern const Sim gossip_protocol_spread;
const Sim gossip_protocol_spread = sim_of<GossipProtocolSpread, GossipProtocolSpreadView>(
    {.id = "gossip-protocol-spread",
     .title = texts::title,
     .texts = texts::all_texts,
     .step = 0.25,
     .first = "start,fanout,reset,down-node",
     .first_screen_override = "fanout,start,next-round,reset",
     .moved_from_experiments = "exchange,nodes,loss",
     .extra_scene_height = 120,
     .questions = questions,
     .tasks = gossip_protocol_spread_story,
     .moments = moments,
     .defaults = "next-round-pauses=true",
     .opens_in_simulation = true,
     .things_to_try = things_to_try});

}  // namespace microsims
