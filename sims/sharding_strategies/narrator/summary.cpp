#include "sharding_strategies/narrator/summary.hpp"

#include "partition/fan_out.hpp"
#include "sharding_strategies/narrator/labels.hpp"
#include "sharding_strategies/text_lists.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::sharding_sim {

using namespace distributed;
namespace texts = sharding_strategies_texts;

std::string describe(const ShardingStrategies& model) {
  const std::vector<std::size_t> counts = model.table().counts();
  std::string text = fill(
      texts::told,
      {{"rows", model.table().users().size()}, {"shards", model.shards()}, {"rule", rule(model)}});
  const std::string rows =
      list_of_numbers({counts.begin() + 1, counts.begin() + 1 + model.shards()});
  append(text,
         {" ", fill(texts::told_counts, {{"counts", rows}}), " ", as_sentence(counter(model))});
  const ShardedTable::Change& change = model.table().change();
  if (change.kind == ShardingStrategies::Kind::joined) {
    const auto& [law, least] = change.expected;
    if (law) append(text, {" ", fill(texts::told_predicted, {{"rows", number_text(*law, 1)}})});
    append(text, {" ", fill(texts::told_least, {{"least", least}})});
    append(text, {" ", fill(texts::told_beside,
                            {{"beside", by_strategy(model, 1)}, {"others", model.landed(1)}})});
  }
  append(text, {" ", key_assessment(model)});
  if (model.hot_spot(1)) append(text, {" ", hot_spot_news(model, 1)});
  // The counter has already said how many rows moved.
  if (const Outcome last = outcome(model, 0);
      last.tone == Tone::bad ||
      (!model.asked() && change.kind == ShardingStrategies::Kind::inserted))
    append(text, {" ", as_sentence(last.words)});
  if (!model.asked()) return text;
  const std::string query = fill(texts::query_told, {{"answer", model.answer()}});
  return joined(text, as_sentence(query));
}

std::string describe_experiments(const ShardingStrategies& model) {
  std::string text = texts::explored_moves;
  for (std::size_t i = 0; i < model.comparison().methods.size(); ++i) {
    const double moved = model.comparison().methods[i].movement.moved;
    append(text, {" ", fill(texts::explored_method,
                            {{"method", texts::methods[i]}, {"share", percent_text(moved)}})});
  }
  std::vector<std::string> keys;
  for (const Fullest& full : model.comparison().keys) {
    keys.push_back(fill(texts::explored_key, {{"key", texts::key_names[keys.size()]},
                                              {"now", percent_text(full.rows)},
                                              {"next", percent_text(full.next)}}));
  }
  const double slow = slow_probability(model.slow_share(), 100);
  return phrase({text, " ", fill(texts::explored_keys, {{"list", list_of(keys)}}), " ",
                 fill(texts::explored_slow, {{"share", percent_text(slow)}}), " ",
                 metrics_as_sentences(model.lookups())});
}

}  // namespace microsims::sharding_sim
