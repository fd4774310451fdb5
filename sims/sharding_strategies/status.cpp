// The status line of the Simulation view, and the pace of playback.

#include "partition/query.hpp"
#include "sharding_strategies/model.hpp"
#include "sharding_strategies/text_lists.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

namespace microsims {

using namespace distributed;
namespace texts = sharding_strategies_texts;

bool ShardingStrategies::has_remote_join(int side) const {
  return asked_ && asked_->query.kind == QueryKind::join &&
         !asked_->query.joins_by_itself(table(side).placement());
}

std::string ShardingStrategies::join_news() const {
  if (has_remote_join(0) != has_remote_join(1)) return texts::join_differs;
  if (!has_remote_join(0)) return texts::joins_by_itself;
  return fill(texts::join_travels,
              {{"share", percent_text(rows_travelling(static_cast<std::size_t>(shards())), 0)}});
}

std::string ShardingStrategies::contacts_news(Text sentence) const {
  return fill(sentence, {{"By", texts::By[static_cast<std::size_t>(scheme_.strategy)]},
                         {"asked", shards_contacted(0)},
                         {"shards", shards()},
                         {"beside", texts::by[static_cast<std::size_t>(beside_)]},
                         {"others", shards_contacted(1)}});
}

std::string ShardingStrategies::query_news() const {
  if (asked_->failed()) return texts::directory_silent;
  if (asked_->query.kind == QueryKind::join) return join_news();
  // Only side 0 follows a moving row, so comparing the sides would mislead.
  if (asked_->both_places) return as_sentence(fill(texts::query_told, {{"answer", answer()}}));
  std::string counts = contacts_news(texts::asked_by);
  if (router_.has_directory() && !asked_->route.lookup) return joined(counts, texts::no_lookup);
  if (directory_down_) return joined(counts, texts::used_cache);
  return counts;
}

std::string ShardingStrategies::news() const {
  if (change_failed_) return texts::directory_blocks;
  if (asked_) return query_news();
  if (directory_down_) return texts::lookup_down;
  if (has_directory_restarted_) return texts::directory_is_back;
  const auto strategy = static_cast<std::size_t>(scheme_.strategy);
  const ShardedTable::Change& change = table().change();
  for (int side = 0; side < 2; ++side) {
    const auto hot = hot_spot(side);
    if (!hot) continue;
    if (change.kind != Kind::inserted) return hot->news;
    return joined(fill(texts::table_grew, {{"rows", table().users().size()}}), hot->news);
  }
  switch (change.kind) {
    case Kind::none:
      // Fresh ranges are even, which hides where the next rows will go.
      if (table().users().size() > rows_at_first_)
        return joined(texts::laid_out_again, assess_key().words);
      return fill(
          texts::same_rows,
          {{"rows", table().users().size()}, {"shards", shards()}, {"by", texts::by[strategy]}});
    case Kind::inserted:
      return contacts_news(texts::new_rows);
    case Kind::moved_by_hand:
      if (scheme_.strategy != Strategy::geographic) return texts::logical_went;
      return joined(texts::country_went, as_sentence(counter()));
    default:
      return as_sentence(change_summary());
  }
}

std::string ShardingStrategies::moving_news() const {
  switch (table().change().kind) {
    case Kind::inserted:
      return texts::arrive;
    case Kind::moved_by_hand:
      return scheme_.strategy == Strategy::geographic ? texts::country_went : texts::logical_goes;
    case Kind::left:
      return fill(texts::leaves, {{"shard", display_number(shards() + 1)}});
    default:
      return fill(texts::joined, {{"shard", display_number(shards())}});
  }
}

StatusLine ShardingStrategies::status_line() const {
  if (query_in_flight()) {
    const bool needs_lookup = asked_ && (asked_->failed() || asked_->route.lookup);
    return {.news = needs_lookup ? texts::query_steps : texts::query_goes};
  }
  if (clock_ < end_of_moves()) return {.news = moving_news()};
  return {.news = news(), .control = shards() < most_shards ? "add-shard" : "strategy"};
}

// Queries are brief, and many rows in flight are hard to follow at full speed.
double ShardingStrategies::time_scale() const {
  if (!moving()) return 2;  // the pauses between a design's tests
  if (query_in_flight()) return 0.4;
  return clock_ < departures().end() && departures().count > 20 ? 0.5 : 1;
}

}  // namespace microsims
