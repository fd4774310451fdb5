// The story: the learner grows, queries and fills one table under each strategy, and then picks a design.

#include "sharding_strategies/story.hpp"

#include "sharding_strategies/model/model.hpp"
#include "sharding_strategies/staging.hpp"
#include "sharding_strategies/texts.hpp"

namespace microsims {
namespace {

namespace texts = sharding_strategies_texts;
using distributed::Column, distributed::QueryKind, distributed::Strategy;
using sharding_scene::Layout, sharding_scene::Part;
using tasks::Attempt, tasks::lost, tasks::miss, tasks::note, tasks::Status, tasks::won;

// The result of adding one shard, once its rows have arrived.
template <const Text& progress, const Text& result>
Status added_shard(const Attempt& attempt, const ShardingStrategies& table) {
  if (attempt.count("moved") > 0) {
    const int source = table.table().before()[table.table().moved_row(0)];
    return won(result, {{"moved", table.table().change().moved},
                        {"share", table.table().users().size() / table.shards()},
                        {"shard", ShardingStrategies::display_number(source)}});
  }
  return attempt.count("add-shard,split-*") > 0 ? note(progress, {{"shards", table.shards()}})
                                                : Status{};
}

Status scan_goal(const Attempt& attempt, const ShardingStrategies& table) {
  if (attempt.count("query-answered") == 0 || !table.asked() || table.query_in_flight()) return {};
  const QueryKind kind = table.asked()->query.kind;
  if (kind == QueryKind::join) return miss(texts::scan_join);
  if (kind != QueryKind::range)
    return miss(kind == QueryKind::one_key ? texts::scan_one_key : texts::scan_country);
  return won(texts::scan_result, {{"asked", table.asked()->shards.size()}});
}

Status signup_goal(const Attempt& attempt, const ShardingStrategies& table) {
  if (attempt.count("inserted") == 0 || table.asked() || table.moving()) return {};
  return table.shards_contacted(0) == 1 ? won(texts::signup_result) : miss(texts::signup_other_key);
}

Status lookup_goal(const Attempt& attempt, const ShardingStrategies& table) {
  if (attempt.count("query-failed") > 0) return won(texts::lookup_result);
  if (table.is_directory_down()) return note(texts::lookup_down);
  return attempt.count("query-answered") > 0 ? miss(texts::lookup_answered) : Status{};
}

Status balance_goal(const Attempt& attempt, const ShardingStrategies& table) {
  if (table.has_fair_share(1) && table.has_fair_share(2)) return won(texts::balance_result);
  if (attempt.count("move-*") < 3) return {};
  return lost(texts::balance_over);
}

// An attack plays the tests in order, and stops at the first one that the design fails.
std::string attack_design(const ShardingStrategies& table) {
  const distributed::Scheme& scheme = table.table().scheme();
  std::string script = "query=join run-query ...";
  if (scheme.column() != Column::user_id) return script;
  script += " +1800 insert ...";
  if (scheme.strategy == Strategy::range) return script;
  return script + (scheme.strategy == Strategy::directory
                       ? " +1800 query=one-key cache=0 directory-down=true run-query ..."
                       : " +1800 add-shard ...");
}

Status design_goal(const Attempt&, const ShardingStrategies& table) {
  const auto [join, inserts, outage, growth] = table.design_tests();
  if (join == Tone::bad) return lost(texts::design_join);
  if (inserts == Tone::bad) return lost(texts::design_hot);
  if (outage == Tone::bad) return lost(texts::design_directory);
  const NamedValues values = {{"moved", table.table().change().moved},
                              {"rows", table.table().users().size()}};
  if (growth == Tone::bad) return lost(texts::design_moves, values);
  return growth == Tone::good ? won(texts::design_result, values) : Status{};
}

}  // namespace

const tasks::Story& sharding_strategies_story() {
  using tasks::goal;
  static const tasks::Story story{
      .steps = {{.texts = texts::tasks::hash(),
                 .controls = "add-shard",
                 .shows = show(Layout::single, Part::empty_slot),
                 .goal = goal<added_shard<texts::hash_moving, texts::hash_result>>,
                 .solution = "add-shard ..."},
                {.texts = texts::tasks::ring(),
                 .settings = "hash-by=ring",
                 .controls = "add-shard",
                 .shows = show(Layout::single, Part::empty_slot),
                 .correct = 2,
                 .goal = goal<added_shard<texts::ring_moving, texts::ring_result>>,
                 .solution = "add-shard ..."},
                {.texts = texts::tasks::range(),
                 .settings = "strategy=range",
                 .controls = "split-*",
                 .shows = show(Layout::single, Part::empty_slot, Part::boundary),
                 .goal = goal<added_shard<texts::range_moving, texts::range_result>>,
                 .solution = "split-after-35 ..."},
                {.texts = texts::tasks::scan(),
                 .settings = "strategy=range&query=range",
                 .controls = "query,run-query",
                 .shows = show(Layout::compared),
                 .correct = 2,
                 .goal = goal<scan_goal>,
                 .solution = "query=range run-query ..."},
                {.texts = texts::tasks::signup(),
                 .settings = "strategy=range",
                 .controls = "insert,shard-key",
                 .shows = show(Layout::compared, Part::keys),
                 .correct = 2,
                 .goal = goal<signup_goal>,
                 .solution = "insert ..."},
                {.texts = texts::tasks::lookup(),
                 .settings = "strategy=directory&cache=0",
                 .start = "add-shard ...",
                 .controls = "directory-down,run-query",
                 .shows = show(Layout::single),
                 .hides_hand = true,
                 .goal = goal<lookup_goal>,
                 .solution = "directory-down=true +600 run-query ..."}},
      .puzzles =
          {{.texts = texts::tasks::balance(),
            .settings = "strategy=geographic&shards=3",
            .seed = 64,  // its countries can be evened out in only one way with three moves
            .controls =
                "move-1-*,move-2-*,move-3-*,move-4-*,move-5-*,move-6-*,move-7-*,move-8-*,move-9-*",
            .shows = show(Layout::countries),
            .goal = goal<balance_goal>,
            .solution = "move-1-to-3 +900 move-5-to-3 +900 move-9-to-2 ...",
            .budget = {"move-*", 3},
            .depth = 3},
           {.texts = texts::tasks::design(),
            .controls = "strategy,shard-key,hash-by",
            .shows = show(Layout::design),
            .goal = goal<design_goal>,
            .solution = "hash-by=ring +600",
            .attack = [](const ShardingStrategies& table) { return attack_design(table); },
            .depth = 3}},
      .recap = {texts::recap_rule, texts::recap_trade_off, texts::recap_fine_print,
                texts::recap_real_systems, texts::recap_question, texts::recap_answer},
      .drawn_controls = "add-shard,strategy,shard-key,hash-by"};
  return story;
}

}  // namespace microsims
