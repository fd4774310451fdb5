// The story: the learner doubles the traffic, and picks the remedy for each new bottleneck.

#include "grow_a_database/story.hpp"

#include "grow_a_database/model/model.hpp"
#include "grow_a_database/narrator/labels.hpp"
#include "grow_a_database/staging.hpp"
#include "grow_a_database/texts.hpp"

namespace microsims {
namespace {

namespace texts = grow_a_database_texts;
using tasks::Attempt, tasks::lost, tasks::miss, tasks::note, tasks::Status, tasks::won;

std::string load_of(const GrowADatabase& store) {
  return percent_text(store.load().busy(), 0);
}

// Whether the learner has changed something, and its effect is known.
bool is_measured(const Attempt& attempt, const GrowADatabase& store) {
  return attempt.count("kept,broken") > 0 && !store.measuring();
}

Status overload_goal(const Attempt& attempt, const GrowADatabase& store) {
  if (!is_measured(attempt, store)) return {};
  if (store.queue().refused > 0) return won(texts::overload_result);
  return note(texts::overload_fine, {{"load", load_of(store)}});
}

Status scans_goal(const Attempt& attempt, const GrowADatabase& store) {
  if (attempt.count("grow,toggle-index,add-cores") == 0) return {};
  const bool has_index = store.database().setup().index;
  if (store.load().busy() > 1) {
    const bool has_remedy_left = !has_index || store.changes(Remedy::machine, false);
    return (has_remedy_left ? miss : lost)(has_index ? texts::scans_too_far : texts::scans_behind,
                                           {{"load", load_of(store)}});
  }
  if (store.database().demand().requests < 4000) return note(texts::scans_for_now);
  if (!is_measured(attempt, store)) return note(texts::watch_change);
  if (has_index) return won(texts::scans_result);
  return won(texts::scans_costly, {{"count", store.database().setup().cores}});
}

Status tune_goal(const Attempt& attempt, const GrowADatabase& store) {
  const auto& setup = store.database().setup();
  const bool has_pool = is_in_use(setup, Remedy::pool);
  if (has_pool && setup.copied_column && setup.cache) return miss(texts::tune_too_many);
  if (is_measured(attempt, store) && store.meets_targets()) return won(texts::tune_result);
  // Explains the remedy that the learner applied last, of those still in use.
  Text words;
  for (const Mark& mark : attempt.marks) {
    if (mark.id == "toggle-pool" && has_pool) words = texts::tune_pool;
    if (mark.id == "toggle-column" && setup.copied_column) words = texts::tune_column;
    if (mark.id == "toggle-cache" && setup.cache) words = texts::tune_cache;
  }
  return words.empty() ? Status{} : note(words);
}

Status replica_goal(const Attempt& attempt, const GrowADatabase& store) {
  if (!is_measured(attempt, store) || store.database().setup().replicas == 0) return {};
  if (store.load().busy() >= 0.9) return note(texts::replica_one, {{"load", load_of(store)}});
  return won(texts::replica_result);
}

Status shard_goal(const Attempt& attempt, const GrowADatabase& store) {
  if (attempt.count("add-*,remove-*") == 0) return {};
  const auto& setup = store.database().setup();
  if (setup.machines() > 4) return miss(texts::shard_too_many, {{"count", setup.machines()}});
  if (setup.shards == 1) {
    return miss(setup.replicas > 0 ? texts::shard_replicas : texts::shard_behind,
                {{"load", load_of(store)}});
  }
  if (!is_measured(attempt, store)) return note(texts::watch_change);
  return store.meets_targets() ? won(texts::shard_result, {{"load", load_of(store)}})
                               : miss(texts::shard_behind, {{"load", load_of(store)}});
}

Status forum_goal(const Attempt& attempt, const GrowADatabase& store) {
  // Counts the design rather than the moves, so that one remedy can be swapped for another.
  const auto& setup = store.database().setup();
  const auto changes =
      setup.replicas + setup.cache + setup.copied_column + amount_of(setup, Remedy::pool);
  if (changes > 2) return (attempt.was_attacked ? lost : miss)(texts::forum_too_many, {});
  if (!attempt.was_attacked)
    return changes == 2 && !store.event() ? note(texts::forum_ready) : Status{};
  const auto load = store.load_after_crash();
  if (!load) return lost(texts::forum_no_copy);
  const std::string busy = percent_text(load->busy(), 0);
  if (load->busy() > 1) return lost(texts::forum_overloaded, {{"load", busy}});
  return won(texts::forum_result, {{"time", growth_sim::duration_text(store.lost_seconds())}});
}

Status likes_goal(const Attempt& attempt, const GrowADatabase& store) {
  const int changes = attempt.count("applied,taken-back");
  if (changes == 0) return {};
  const bool is_last = changes >= 3;
  if (!is_measured(attempt, store)) return note(is_last ? texts::last_change : texts::watch_change);
  const auto& setup = store.present().setup;
  const auto& gauges = store.present().gauges;
  const std::string cost = growth_sim::hourly_cost_text(gauges.cost_per_hour);
  if (store.meets_targets()) return won(texts::likes_result, {{"cost", cost}});
  if (!is_last) return note(texts::likes_missed, {{"load", load_of(store)}, {"cost", cost}});
  if (gauges.cost_per_hour > store.budget())
    return lost(texts::likes_costly, {{"count", setup.machines()}, {"cost", cost}});
  if (setup.replicas == 0) return lost(texts::likes_no_copy);
  return lost(setup.shards == 1 ? texts::likes_replayed : texts::likes_small,
              {{"load", load_of(store)}});
}

}  // namespace

const tasks::Story& grow_a_database_story() {
  using growth_scene::Layout, growth_scene::Part, tasks::goal;
  // Random incidents would interrupt a task.
  constexpr std::string_view no_incidents = "by-itself=false";
  static const tasks::Story story{
      .steps = {{.texts = texts::tasks::overload(),
                 .controls = "grow",
                 .shows = show(Layout::store, Part::customer),
                 .goal = goal<overload_goal>,
                 .solution = "grow ... grow ..."},
                {.texts = texts::tasks::scans(),
                 .settings = no_incidents,
                 .start = "grow grow ...",
                 .controls = "grow,toggle-index,add-cores,remove-cores",
                 .shows = show(Layout::store, Part::customer, Part::cores),
                 .correct = 2,
                 .goal = goal<scans_goal>,
                 .solution = "add-cores ... grow ... remove-cores toggle-index ..."},
                {.texts = texts::tasks::tune(),
                 .settings = no_incidents,
                 .start = "toggle-index grow grow grow grow ...",
                 .controls = "toggle-pool,toggle-column,toggle-cache",
                 .shows = show(Layout::store, Part::customer),
                 .hides_hand = true,
                 .goal = goal<tune_goal>,
                 .solution = "toggle-pool ... toggle-cache ..."},
                {.texts = texts::tasks::replica(),
                 .settings = no_incidents,
                 .start = "toggle-index toggle-pool toggle-column toggle-cache add-cores grow grow "
                          "grow grow grow ...",
                 .controls = "add-replica,remove-replica",
                 .shows = show(Layout::store, Part::replicas),
                 .correct = 2,
                 .goal = goal<replica_goal>,
                 .solution = "add-replica ... add-replica ..."},
                {.texts = texts::tasks::shard(),
                 .settings = no_incidents,
                 .start =
                     "toggle-index toggle-pool toggle-column toggle-cache add-cores add-replica "
                     "grow grow grow grow grow grow ...",
                 .controls = "add-replica,remove-replica,add-shards,remove-shards",
                 .shows = show(Layout::store, Part::replicas, Part::shards),
                 .hides_hand = true,
                 .goal = goal<shard_goal>,
                 .solution = "add-shards ..."}},
      .puzzles =
          {{.texts = texts::tasks::forum(),
            // Cheap cores keep every design within the challenge's budget, so money decides nothing.
            .settings = "core-price=0.02",
            .start = "challenge=forum ...",
            .controls = "toggle-pool,toggle-column,toggle-cache,add-replica,remove-replica",
            .shows = show(Layout::store, Part::replicas),
            .goal = goal<forum_goal>,
            .solution = "add-replica ... toggle-cache ...",
            .attack = [](const GrowADatabase&) { return std::string{"... happen ..."}; },
            .depth = 2},
           {.texts = texts::tasks::likes(),
            .start = "challenge=photos ...",
            .controls = "toggle-cache,add-*,remove-*",
            .shows = show(Layout::dashboard, Part::cores, Part::replicas, Part::shards),
            .goal = goal<likes_goal>,
            .solution = "remove-replica remove-replica ... add-shards ...",
            .budget = {"applied,taken-back", 3},
            .depth = 3}},
      .recap = {texts::recap_rule, texts::recap_trade_off, texts::recap_fine_print,
                texts::recap_real_systems, texts::recap_question, texts::recap_answer},
      .unrelated_controls = "show-hint,keep,remedy"};
  return story;
}

}  // namespace microsims
