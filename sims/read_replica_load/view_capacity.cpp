#include "read_replica_load/view_capacity.hpp"

#include <algorithm>

#include "queueing/read_replicas_law.hpp"
#include "read_replica_load/texts.hpp"
#include "stage/diagrams/kit/kit.hpp"

namespace microsims {

namespace texts = read_replica_load_texts;

void draw_capacity_bar(const Canvas& canvas, const Box& box, const ReadReplicaLoad& model) {
  const Theme& theme = canvas.theme();
  const kit::Sizes sizes{canvas.region()};
  const auto& options = model.options();
  const int replicas = model.nodes() - 1;
  const double total = model.nodes() * ReadReplicaLoad::service_rate,
               peak = model.peak_rate(replicas),
               repeated = replicas * peak * (1 - options.read_share);

  const float heading = sizes.pick(26, 19, 19), y = box.y + heading / 2 - 2;
  if (canvas.has_cue("capacity-hidden") && !canvas.has_cue("won")) {
    canvas.text({box.x, y}, texts::peak_unknown, {sizes.label_strong(), theme.text_soft});
    return;
  }
  const Text capacity = model.has_slow_replica() ? texts::peak_if_healthy : texts::peak;
  const std::string rate = fill(capacity, {{"rate", number_text(peak, 0)}}),
                    worth =
                        fill(texts::can_do, {{"times", number_text(model.speedup(replicas), 1)}});
  canvas.text({box.x, y}, rate, {sizes.label_strong(), theme.text, Align::left, box.width});
  float left = box.x + canvas.text_width(rate, sizes.label_strong()) + 8;
  if (!canvas.has_cue("task") && replicas > 0 && options.read_share > 0 && options.read_share < 1) {
    const double writes = peak * (1 - options.read_share);
    const std::string sum =
        fill(texts::peak_sum, {{"writes", number_text(writes, 0)},
                               {"readers", readers_of(options)},
                               {"reads", number_text(ReadReplicaLoad::service_rate - writes, 0)}});
    if (const float width = canvas.text_width(sum, sizes.label()); left + width < box.right()) {
      canvas.text({left, y}, sum, {sizes.label(), theme.text_soft});
      left += width + 8;
    }
  }
  if (replicas > 0 && left + canvas.text_width(worth, sizes.label()) < box.right())
    canvas.text({box.right(), y}, worth, {sizes.label(), theme.text, Align::right});
  if (box.height <= heading) return;

  struct Part {
    const char* key;
    double rate;
    Text name, short_name;
    ImU32 color, ink;
  };
  const bool replicas_idle = options.readers == distributed::queueing::Readers::leader;
  const Part parts[] = {{"useful", peak, texts::part_useful, texts::part_useful_short,
                         theme.green.fill, theme.green.ink},
                        {"repeated", repeated, texts::part_repeated, texts::part_repeated_short,
                         theme.orange.fill, theme.orange.ink},
                        {"idle", std::max(0.0, total - peak - repeated),
                         replicas_idle ? texts::part_idle_replicas : texts::part_idle_leader,
                         texts::idle, theme.track, theme.text}};
  float x = box.x;
  for (const Part& part : parts) {
    const float width =
        box.width * canvas.tween(part.key, static_cast<float>(part.rate / total), 0.5f);
    const Box segment{x, box.y + heading, width - 2, box.height - heading};
    x += width;
    if (segment.width < 2) continue;
    canvas.fill(segment, part.color, std::min(4.f, segment.width / 2));
    for (const Text label : {part.name, part.short_name}) {
      if (canvas.text_width(label, TextSize::small) + 4 > segment.width) continue;
      canvas.text(segment.center(), label, {TextSize::small, part.ink, Align::center});
      break;
    }
    if (canvas.is_hovered(segment)) canvas.tooltip(fill(texts::part_tip, {{"part", part.name}}));
  }
  canvas.obstacles().push_back(box);
}

}  // namespace microsims
