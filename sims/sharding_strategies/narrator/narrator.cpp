// Names each situation, and then words it for the status line.

#include "sharding_strategies/narrator/narrator.hpp"

#include "partition/query.hpp"
#include "sharding_strategies/narrator/labels.hpp"
#include "sharding_strategies/narrator/summary.hpp"
#include "sharding_strategies/text_lists.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::sharding_sim {

using namespace distributed;
namespace texts = sharding_strategies_texts;

namespace {

using Change = ShardingStrategies::Kind;

enum class Situation {
  // A query.
  asking_directory,
  asking_shards,
  lookup_failed,
  local_join,
  remote_join,
  join_differs,
  moving_row_found,
  directory_bypassed,
  cached_lookup,
  query_follows_key,
  range_scattered,
  query_answered,

  // The directory.
  directory_blocks_change,
  directory_down,
  directory_restarted,

  // Rows are in flight.
  inserting,
  moving_country,
  shard_joining,

  // They have arrived.
  hot_spot,
  inserted,
  country_moved,
  resharded,
  laid_out_again,
  opening,
};

bool is_hashing_worse(const ShardingStrategies& model) {
  if (model.asked()->query.column != Column::user_id) return false;
  for (int side = 0; side < 2; ++side) {
    if (model.table(side).scheme().strategy == Strategy::hash)
      return model.shards_contacted(side) > model.shards_contacted(1 - side);
  }
  return false;
}

bool has_ranges_of_ids(const ShardingStrategies& model) {
  for (int side = 0; side < 2; ++side) {
    const Scheme& scheme = model.table(side).scheme();
    if (scheme.strategy == Strategy::range && scheme.key == Column::user_id) return true;
  }
  return false;
}

Situation situation_after_query(const ShardingStrategies& model) {
  const ShardingStrategies::Asked& asked = *model.asked();
  if (asked.failed()) return Situation::lookup_failed;
  if (asked.query.kind == QueryKind::join) {
    if (model.has_remote_join(0) != model.has_remote_join(1)) return Situation::join_differs;
    return model.has_remote_join(0) ? Situation::remote_join : Situation::local_join;
  }
  // Only side 0 follows a moving row, so comparing the sides would mislead.
  if (asked.both_places) return Situation::moving_row_found;
  if (model.router().has_directory() && !asked.route.lookup) return Situation::directory_bypassed;
  if (model.is_directory_down()) return Situation::cached_lookup;
  // Every key would look equally good, because these queries are for whatever the shard key is.
  if (asked.query.kind != QueryKind::country && model.table().scheme().key != Column::user_id)
    return Situation::query_follows_key;
  return asked.query.kind == QueryKind::range && is_hashing_worse(model)
             ? Situation::range_scattered
             : Situation::query_answered;
}

Situation situation_of_table(const ShardingStrategies& model) {
  if (model.hot_spot(0) || model.hot_spot(1)) return Situation::hot_spot;
  const bool is_moving = model.has_rows_in_flight();
  switch (model.table().change().kind) {
    case Change::none:
      return model.has_grown() ? Situation::laid_out_again : Situation::opening;
    case Change::inserted:
      return is_moving ? Situation::inserting : Situation::inserted;
    case Change::moved_by_hand:
      return is_moving ? Situation::moving_country : Situation::country_moved;
    default:
      return is_moving ? Situation::shard_joining : Situation::resharded;
  }
}

// Fills in how many shards each side contacted.
std::string with_contacts(Text sentence, const ShardingStrategies& model) {
  return fill(sentence,
              {{"By", texts::By[static_cast<std::size_t>(model.table().scheme().strategy)]},
               {"asked", model.shards_contacted(0)},
               {"shards", model.shards()},
               {"beside", by_strategy(model, 1)},
               {"others", model.shards_contacted(1)}});
}

std::string news_of(Situation situation, const ShardingStrategies& model) {
  const int shards = model.shards();
  const std::uint32_t rows = model.table().users().size();
  switch (situation) {
    case Situation::asking_directory:
      return texts::query_steps;
    case Situation::asking_shards:
      return texts::query_goes;
    case Situation::lookup_failed:
      return texts::directory_silent;
    case Situation::local_join:
      return texts::joins_by_itself;
    case Situation::remote_join:
      return fill(texts::join_travels,
                  {{"share", percent_text(rows_travelling(static_cast<std::size_t>(shards)), 0)}});
    case Situation::join_differs:
      return texts::join_differs;
    case Situation::moving_row_found:
      return as_sentence(fill(texts::query_told, {{"answer", model.answer()}}));
    case Situation::directory_bypassed:
      return joined(with_contacts(texts::asked_by, model), texts::no_lookup);
    case Situation::cached_lookup:
      return joined(with_contacts(texts::asked_by, model), texts::used_cache);
    case Situation::query_follows_key:
      return joined(with_contacts(texts::asked_by, model),
                    with_contacts(texts::query_follows_key, model));
    case Situation::range_scattered:
      return joined(with_contacts(texts::asked_by, model), texts::hash_scatters);
    case Situation::query_answered:
      return with_contacts(texts::asked_by, model);

    case Situation::directory_blocks_change:
      return texts::directory_blocks;
    case Situation::directory_down:
      return texts::lookup_down;
    case Situation::directory_restarted:
      return texts::directory_is_back;

    case Situation::inserting:
      return texts::arrive;
    case Situation::moving_country:
      return texts::country_went;
    case Situation::shard_joining:
      return fill(texts::joined, {{"shard", ShardingStrategies::display_number(shards)}});

    case Situation::hot_spot: {
      const int other = model.hot_spot(0) ? 1 : 0;
      std::string news = hot_spot_news(model, 1 - other);
      if (model.table().change().kind != Change::inserted) return news;
      // The other side's answer matters too, if only this one is hot.
      if (!model.hot_spot(other) && model.table().scheme().key != Column::user_id &&
          model.shards_contacted(other) > 1) {
        return joined(fill(texts::inserts_spread, {{"by", by_strategy(model, other)},
                                                   {"count", model.shards_contacted(other)}}),
                      news);
      }
      return joined(fill(texts::table_grew, {{"rows", rows}}), news);
    }
    case Situation::inserted:
      if (has_ranges_of_ids(model)) return with_contacts(texts::new_rows, model);
      return joined(with_contacts(texts::new_rows, model), texts::advise_increasing_key);
    case Situation::country_moved:
      return joined(texts::country_went, as_sentence(counter(model)));
    case Situation::resharded:
      return as_sentence(model.change_summary());
    case Situation::laid_out_again:
      // Fresh ranges are even, which hides where the next rows will go.
      return joined(texts::laid_out_again, key_assessment(model));
    case Situation::opening:
      return fill(
          texts::same_rows,
          {{"rows", rows}, {"by", by_strategy(model, 0)}, {"beside", by_strategy(model, 1)}});
  }
  return {};
}

const char* next_control(const ShardingStrategies& model) {
  if (model.query_in_flight() || model.has_rows_in_flight()) return "";
  return model.shards() < ShardingStrategies::most_shards ? "add-shard" : "strategy";
}

// NOLINTNEXTLINE(cppcoreguidelines-virtual-class-destructor): the check overlooks `final`
class ShardingNarrator final : public NarratorOf<ShardingStrategies, Situation> {
  Situation situation_of(const ShardingStrategies& model) const override {
    const auto& asked = model.asked();
    if (model.query_in_flight())
      return asked->failed() || asked->route.lookup ? Situation::asking_directory
                                                    : Situation::asking_shards;
    if (model.change_failed()) return Situation::directory_blocks_change;
    if (asked) return situation_after_query(model);
    if (model.is_directory_down()) return Situation::directory_down;
    if (model.has_directory_restarted()) return Situation::directory_restarted;
    return situation_of_table(model);
  }

  Narration narrate(Situation situation, const ShardingStrategies& model) const override {
    return {.status = {.news = news_of(situation, model), .control = next_control(model)}};
  }

  SceneSummary summary_of(const ShardingStrategies&) const override { return {}; }
  std::string description_of(const ShardingStrategies& model) const override {
    return sharding_sim::describe(model);
  }
  std::string experiment_results_of(const ShardingStrategies& model) const override {
    return sharding_sim::describe_experiments(model);
  }
};

}  // namespace

const Narrator& narrator() {
  static constexpr ShardingNarrator instance{};
  return instance;
}

}  // namespace microsims::sharding_sim
