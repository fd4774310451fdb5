#include "sharding_strategies/view/countries.hpp"

#include <algorithm>

#include "sharding_strategies/texts.hpp"
#include "sharding_strategies/view/rows.hpp"
#include "stage/cast/cast.hpp"

namespace microsims::sharding_scene {

using namespace cast;
using distributed::Column, distributed::Users;
namespace texts = sharding_strategies_texts;

void draw_countries(Board& board, const ShardingStrategies& model, const Box& room,
                    std::span<const Box> tokens) {
  const int shards = model.shards();
  const float em = board.em(), floor = room.bottom(),
              pitch = room.width / static_cast<float>(shards), width = 0.54f * pitch;
  const std::vector<std::size_t> counts = model.table().counts(),
                                 rows = model.table().users().rows_of_values(Column::country);
  const std::size_t fair = model.table().users().size() / static_cast<std::size_t>(shards);
  // Every row is equally high, so stacks with the same number of rows are too.
  const auto most = static_cast<float>(*std::max_element(counts.begin(), counts.end()));
  const float unit = room.height / board.canvas().tween("most", std::max(most, 30.f));
  const Box goal{0, floor - unit * static_cast<float>(fair), board.bounds().width, 0};
  board.dashes({goal.left_middle(), goal.right_middle()}, board.hue(Color::good).text, 2.5f, 8, 8);
  draw_text(board, above(goal, usual_gap, Flush::start),
            board.fitting({fill(texts::fair_share, {{"rows", fair}}), phrase({fair})},
                          room.x + (pitch - width) / 2),
            Color::good);

  // By shard: the top of its stack, and of the labels beside it for blocks that are too thin.
  std::vector<float> tops(counts.size(), floor), label_tops(counts.size(), floor + em);
  for (std::uint32_t country = 0; country < Users::countries; ++country) {
    const auto owner = static_cast<int>(model.table().placement().owner(country));
    const std::string id = phrase({"country-", country + 1}),
                      name = Users::text(Column::country, country),
                      label =
                          fill(texts::country_rows, {{"country", name}, {"rows", rows[country]}});
    const float height = unit * static_cast<float>(rows[country]);
    const Point home{tokens[owner - 1].center().x, (tops[owner] -= height) + height / 2};
    const Point at{board.canvas().tween(id + "x", home.x), board.canvas().tween(id + "y", home.y)};
    const Box block = Box::around(at, width, height - 3);
    const bool is_thin = height < 1.1f * em;
    if (is_thin) label_tops[owner] = std::min(home.y, label_tops[owner] - 1.1f * em);
    const Anchor label_at =
        is_thin ? right_of(block, 0.1f) + Point{0, label_tops[owner] - home.y} : at;
    touch::Movable object{id, name, block, {}, {}, texts::not_on_shard};
    for (int to = 1; to <= shards; ++to) {
      if (to != owner)
        object.spots.push_back(
            {tokens[to - 1], {{model.move_id(country, to), {}}, model.shard_name(to)}});
    }
    object.command_at = [&](ImVec2 point) -> std::optional<Command> {
      const int to = 1 + static_cast<int>((point.x - room.x) / pitch);
      if (to < 1 || to > shards || to == owner) return std::nullopt;
      return Command{model.move_id(country, to), {}};
    };
    draw_movable(board, object, [&](const touch::Move& move) {
      // A country that has left its first shard is orange.
      const bool has_moved = owner != 1 + static_cast<int>(country * shards / Users::countries);
      const Color color = move.is_lifted || has_moved ? Color::write : Color::idle;
      draw_slab(board, block, color, true);
      // A block that is passing over another goes unlabeled for the moment.
      if ((at - home).length() > 1 && !move.is_lifted) return;
      board.text(label_at, label, {.color = is_thin ? 0 : board.hue(color).ink});
    });
  }
}

}  // namespace microsims::sharding_scene
