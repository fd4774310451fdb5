#include "sharding_strategies/view_countries.hpp"

#include <algorithm>
#include <optional>

#include "sharding_strategies/texts.hpp"
#include "stage/diagrams/kit/kit.hpp"
#include "stage/draw/layout.hpp"
#include "stage/draw/palette.hpp"

namespace microsims {

namespace texts = sharding_strategies_texts;
using distributed::Column, distributed::Users;

void draw_countries(Canvas& canvas, const Box& area, const ShardingStrategies& model) {
  const Theme& theme = canvas.theme();
  const kit::Sizes sizes{area};
  const Box all = area.inset_by(sizes.margin()).middle(660);
  const std::vector<Box> shards =
      columns_or_stacked(all, model.shards(), sizes.pick(16, 10, 6), false);
  const std::vector<std::size_t> counts = model.table().counts(),
                                 rows = model.table().users().rows_of_values(Column::country);
  constexpr float heading = 42, padding = 5, least_height = 18;
  const auto most = static_cast<float>(*std::max_element(counts.begin(), counts.end()));
  for (int shard = 1; shard <= model.shards(); ++shard) {
    const Box& box = shards[static_cast<std::size_t>(shard - 1)];
    const std::size_t count = counts[static_cast<std::size_t>(shard)];
    const Hue& hue = model.has_fair_share(shard) ? theme.green : theme.red;
    kit::draw_panel(canvas, box, {.hue = hue});
    canvas.text({box.center().x, box.y + 13}, fill(texts::shard_number, {{"shard", shard}}),
                {TextSize::small, theme.text_soft, Align::center, box.width - 4});
    canvas.text({box.center().x, box.y + 30}, fill(texts::shard_rows, {{"rows", count}}),
                {sizes.label_strong(), hue.text, Align::center, box.width - 4});
  }

  // Every country has room for its label, and the rest of the height is in proportion to its rows.
  std::vector<float> stacked(shards.size() + 1);
  for (std::uint32_t country = 0; country < Users::countries; ++country)
    stacked[model.table().placement().owner(country)] += least_height;
  const float room =
      all.height - heading - padding - *std::max_element(stacked.begin(), stacked.end());
  const float unit = std::max(0.f, room) / std::max(most, 30.f);
  std::fill(stacked.begin(), stacked.end(), padding);
  std::vector<kit::Draggable> blocks;
  for (std::uint32_t country = 0; country < Users::countries; ++country) {
    const auto owner = model.table().placement().owner(country);
    const Box& shard = shards[owner - 1];
    const float height = least_height + unit * static_cast<float>(rows[country]);
    stacked[owner] += height;
    const std::string id = phrase({"country-", country + 1});
    const Box box{canvas.tween(id + "x", shard.x + padding),
                  canvas.tween(id + "y", shard.bottom() - stacked[owner]),
                  shard.width - 2 * padding, height - 2};
    blocks.push_back({id, Users::text(Column::country, country), box, {}});
    for (int to = 1; to <= model.movable_shards; ++to) {
      blocks.back().spots.push_back(
          {shards[static_cast<std::size_t>(to - 1)],
           {{model.move_id(country, to), {}}, fill(texts::shard_number, {{"shard", to}})}});
    }
  }
  std::vector<kit::Drag> drags;
  for (const kit::Draggable& block : blocks) drags.push_back(kit::draggable(canvas, model, block));
  for (const bool is_lifted : {false, true}) {
    for (std::uint32_t country = 0; country < Users::countries; ++country) {
      const kit::Drag& drag = drags[country];
      if (drag.is_lifted != is_lifted) continue;
      const kit::Draggable& block = blocks[country];
      const Box box = Box::around(drag.at, block.box.width, block.box.height);
      const std::string label =
          fill(texts::country_rows, {{"country", block.label}, {"rows", rows[country]}});
      // A block that is passing over another goes unlabeled for the moment.
      const bool has_room = is_lifted || canvas.is_free(box.inset_by(1));
      kit::draw_pill_in(canvas, box,
                        {.text = has_room ? label : "",
                         .hue = drag.is_lifted || drag.is_hovered ? theme.accent
                                : country < 8                     ? node_hue(theme, country + 1)
                                                                  : theme.gold,
                         .look = kit::Look::solid,
                         .size = sizes.label_strong()});
    }
  }
}

}  // namespace microsims
