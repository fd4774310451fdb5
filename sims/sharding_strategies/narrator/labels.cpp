#include "sharding_strategies/narrator/labels.hpp"

#include "sharding_strategies/text_lists.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::sharding_sim {

using namespace distributed;
namespace texts = sharding_strategies_texts;

namespace {

std::string about_hot_spot(Text words, const ShardingStrategies& model, int side) {
  const int shard = model.hot_spot(side)->shard;
  return fill(words, {{"by", by_strategy(model, side)},
                      {"shard", ShardingStrategies::display_number(shard)},
                      {"rows", model.table().change().rows},
                      {"times", number_text(model.load_factor(shard, side), 1)}});
}

Text why_one_shard_takes_new_rows(const Scheme& scheme) {
  if (scheme.strategy != Strategy::range) return texts::hot_newest;
  if (scheme.column() == Column::user_id) return texts::hot_highest_user_id;
  return scheme.column() == Column::signup ? texts::hot_highest_signup : texts::hot_newest;
}

}  // namespace

Text by_strategy(const ShardingStrategies& model, int side) {
  return texts::by[static_cast<std::size_t>(model.table(side).scheme().strategy)];
}

std::string counter(const ShardingStrategies& model) {
  return fill(texts::counter, {{"moved", model.table().change().moved > 0 ? model.landed() : 0},
                               {"rows", model.table().users().size()}});
}

std::string rule(const ShardingStrategies& model, int side) {
  const Scheme& scheme = model.table(side).scheme();
  Text rule = scheme.strategy == Strategy::hash
                  ? texts::hash_rules[static_cast<std::size_t>(scheme.hash_by)]
                  : texts::rules[static_cast<std::size_t>(scheme.strategy)];
  if (scheme.strategy == Strategy::range && scheme.key == Column::country)
    rule = texts::rule_range_country;
  return fill(rule, {{"key", texts::key_names[static_cast<int>(scheme.column())]},
                     {"shards", model.shards()}});
}

// A row's tooltip, which works through the modulo when there is one.
std::string row_tooltip(const ShardingStrategies& model, std::uint32_t row, int side) {
  const auto text = [&](Column column) {
    return Users::text(column, model.table().users().value(row, column));
  };
  std::string words = fill(texts::row_told, {{"id", text(Column::user_id)},
                                             {"name", text(Column::name)},
                                             {"country", text(Column::country)},
                                             {"signup", text(Column::signup)}});
  const ShardedTable& placed = model.table(side);
  const Scheme& scheme = placed.scheme();
  const bool by_mod = model.uses_modulo(side);
  const std::uint64_t hash = model.hash_of(row, side);
  if (by_mod)
    append(words, {"\n", fill(texts::row_hash,
                              {{"key", text(scheme.column())}, {"hash", std::to_string(hash)}})});
  const auto place = [&](std::uint8_t shard, int of) {
    const int number = ShardingStrategies::display_number(shard);
    return fill(by_mod ? texts::row_mod : texts::row_shard,
                {{"shards", of}, {"rest", number}, {"shard", number}});
  };
  append(words, {"\n", place(placed.owners()[row], model.shards())});
  if (!placed.moved(row)) return words;
  append(words, {"\n", fill(texts::row_before,
                            {{"place", place(placed.before()[row], model.shards() - 1)}})});
  return words;
}

std::string shard_tooltip(const ShardingStrategies& model, int shard, std::size_t rows, int side) {
  std::string words = fill(texts::shard_told, {{"shard", ShardingStrategies::display_number(shard)},
                                               {"rows", rows},
                                               {"contents", model.contents(shard, side)}});
  const std::size_t next = model.table(side).next_hundred()[static_cast<std::size_t>(shard)];
  append(words, {"\n", fill(texts::shard_next, {{"rows", next}})});
  const ShardingStrategies::Asked::Shard* asked = model.asked_of(shard, side);
  if (asked && side == 0) {
    append(words, {"\n", fill(texts::shard_answered, {{"ms", number_text(asked->ms, 0)}})});
  }
  return words;
}

std::string key_assessment(const ShardingStrategies& model) {
  const auto [hot, takes_new_rows] = model.assess_key();
  const int shard = ShardingStrategies::display_number(hot);
  const Scheme& scheme = model.table().scheme();
  if (takes_new_rows) {
    const std::size_t rows = model.table().next_hundred()[static_cast<std::size_t>(hot)];
    return fill(why_one_shard_takes_new_rows(scheme), {{"shard", shard}, {"rows", rows}});
  }
  const bool names = scheme.column() == Column::name;
  if (!names && scheme.column() != Column::country) return texts::good_key;
  if (hot == 0) return names ? texts::even_by_luck_name : texts::even_by_luck_country;
  return fill(names ? texts::hot_together_name : texts::hot_together_country,
              {{"shard", shard}, {"times", number_text(model.load_factor(hot), 1)}});
}

std::string hot_spot_news(const ShardingStrategies& model, int side) {
  return about_hot_spot(model.hot_spot(side)->is_skewed ? texts::hot_by_skew : texts::runs_hot,
                        model, side);
}

Outcome outcome(const ShardingStrategies& model, int side) {
  const auto failure = [](Text words) { return Outcome{words, words, Tone::bad}; };
  if (model.change_failed() && side == 1) return {texts::needs_no_directory, "", Tone::good};
  if (model.change_failed()) return failure(texts::change_failed);
  if (model.lookup_failed() && side == 0) return failure(texts::lookup_failed);
  if (model.has_remote_join(side) && !model.query_in_flight())
    return failure(texts::join_is_remote);
  if (const auto hot = model.hot_spot(side)) {
    if (hot->is_skewed)
      return {about_hot_spot(texts::hot_skew_label, model, side), texts::skewed_key, Tone::bad};
    return {about_hot_spot(texts::hot_inserts_label, model, side), texts::hot_spot, Tone::bad};
  }
  if (!model.asked() && model.table().change().kind == ShardingStrategies::Kind::none) return {};
  const bool counts_shards =
      model.asked() || model.table().change().kind == ShardingStrategies::Kind::inserted;
  const NamedValues values = {
      {"part", counts_shards ? model.shards_contacted(side) : model.landed(side)},
      {"whole", counts_shards ? model.shards() : model.table().users().size()}};
  const Text words = model.asked()   ? texts::figure_queried
                     : counts_shards ? texts::figure_written
                                     : texts::figure_moved;
  return {fill(words, values), fill(texts::part_of, values)};
}

}  // namespace microsims::sharding_sim
