// Lays out the scene: the ring, its histogram and the readouts.

#include <algorithm>

#include "consistent_hash_ring/story.hpp"
#include "consistent_hash_ring/texts.hpp"
#include "consistent_hash_ring/view_buckets.hpp"
#include "consistent_hash_ring/view_experiments.hpp"
#include "consistent_hash_ring/view_histogram.hpp"
#include "consistent_hash_ring/view_readouts.hpp"
#include "consistent_hash_ring/view_ring.hpp"
#include "stage/diagrams/kit/sizes.hpp"
#include "stage/draw/easing.hpp"
#include "stage/draw/view.hpp"

namespace microsims {

namespace texts = consistent_hash_ring_texts;

namespace {

constexpr Question questions[] = {
    {"methods", texts::ask_methods, "", draw_with_model<ring_experiments::draw_methods>, 160},
    {"evenness", texts::ask_evenness, "", draw_with_model<ring_experiments::draw_evenness>, 220},
    {"limit", texts::ask_limit, "bound", draw_with_model<ring_experiments::draw_limit>, 200},
    {"copies", texts::ask_copies, "", draw_with_model<ring_experiments::list_replicas>, 0, false}};

constexpr Named moments[] = {{"moved", texts::moment_moved}};

struct RingLayout {
  Box ring, histogram, readouts;
};

RingLayout layout_of(const Canvas& canvas, const Box& scene) {
  const kit::Sizes sizes{scene};
  const float margin = sizes.margin(), top = scene.y + 2, left = scene.x + margin;
  const float width = scene.width - 2 * margin;
  // The specification has the histogram below the ring. Later tasks trade that for larger ones.
  if (canvas.has_cue("beside") && scene.width > 1.6f * scene.height && !sizes.is_phone()) {
    const float side = std::min(scene.height - 8, width * 0.54f), gap = sizes.pick(36, 24, 0);
    const float bars = std::min(width - side - gap, 400.f),
                x = scene.center().x - (side + gap + bars) / 2;
    const Box ring{x, scene.center().y - side / 2, side, side};
    const float inset = sizes.is_laptop() ? side * 0.1f : 4;
    return {ring,
            {ring.right() + gap, ring.y + inset + 34, bars, side - 2 * inset - 34},
            {ring.right() + gap, ring.y + inset, bars, 26}};
  }
  const float flat = std::clamp(scene.height * 0.22f, 60.f, 112.f);
  const Box histogram = Box{left, scene.bottom() - flat - 2, width, flat}.middle(560);
  const float height = histogram.y - top;
  constexpr float column = 118, header = 40;
  if (scene.width - height < column - 12) {
    const float side = std::min(height - header, scene.width - 8);
    return {Box::around({scene.center().x, top + header + (height - header) / 2}, side, side),
            histogram,
            {left, top, width, header}};
  }
  const float x =
      std::min(std::max(scene.center().x - height / 2, left + column), scene.right() - height);
  const float corner = sizes.pick(30, 0, 0);  // of the ring's box, which a large ring leaves empty
  return {{x, top, height, height},
          histogram,
          {left, top + sizes.pick(12, 6, 2), std::max(x - left - 4 + corner, column - 8), height}};
}

// The selected key, or the one that the lookup demonstrates.
RingFocus resting_focus(const ConsistentHashRing& model) {
  const float progress = model.progress_of(ConsistentHashRing::Demo::lookup);
  if (progress < 1)
    return {.key = model.example(), .walked = ease_in_out((progress - 0.2f) / 0.7f)};
  return {.key = model.followed(), .dims_others = false};
}

class ConsistentHashRingView : public ViewOf<ConsistentHashRing> {
  void draw(Canvas& canvas, const Box& scene, const ConsistentHashRing& model) override {
    if (shows_buckets(canvas, model)) return draw_buckets(canvas, scene, model);
    const bool is_phone = kit::Sizes{scene}.is_phone();
    const TextSize label = is_phone ? TextSize::small : TextSize::medium;
    const RingLayout layout = layout_of(canvas, scene);
    RingPicture ring{canvas, model, layout.ring, is_phone};
    ring.add_targets();
    RingFocus focus = ring.handle_pointer();
    // A finger stays where it tapped, so a tooltip or dimming would hide the migration.
    if (canvas.still_over_clicked() || model.arrived() < model.change().moved) focus.node = 0;
    if (focus.node != 0) canvas.tooltip(model.node_tooltip(focus.node));
    if (focus.key) canvas.tooltip(model.describe_key(*focus.key));

    const auto hovered_bar =
        draw_load_histogram(canvas, layout.histogram, model, focus.node, label);
    if (!focus.is_set() && model.nodes().contains(hovered_bar)) focus.node = hovered_bar;
    if (!focus.is_set()) focus = resting_focus(model);
    ring.draw(focus, key_directions_);
    draw_readouts(canvas, layout.readouts, model, is_phone);
    ring.draw_callout();
    canvas.set_control_bounds("follow-key", layout.ring);
  }

  KeyDirections key_directions_;
};

std::array<Text, 3> things_to_try() {
  return {texts::try_1, texts::try_2, texts::try_3};
}

}  // namespace

extern const Sim consistent_hash_ring;
const Sim consistent_hash_ring = sim_of<ConsistentHashRing, ConsistentHashRingView>({
    .id = "consistent-hash-ring",
    .title = texts::title,
    .texts = texts::all_texts,
    .step = 0.5,
    .first = "add-node,reset,remove-node-1,remove-node-2,remove-node-3,remove-node-4,remove-node-5,"
             "remove-node-6,remove-node-7,remove-node-8",
    .first_screen_override = "add-node,remove-node,vnodes",
    .moved_from_experiments = "replicas,histogram",
    .extra_scene_height = 130,
    .questions = questions,
    .tasks = consistent_hash_ring_story,
    .moments = moments,
    .opens_in_simulation = true,
    .things_to_try = things_to_try,
});

}  // namespace microsims
