// Names each situation, and then words it for the status line and a screen reader.

#include "consistent_hash_ring/narrator/narrator.hpp"

#include "consistent_hash_ring/narrator/summary.hpp"
#include "consistent_hash_ring/texts.hpp"
#include "stage/text/sentences.hpp"
#include "stage/texts.hpp"

namespace microsims::ring_sim {

namespace texts = consistent_hash_ring_texts;

namespace {

enum class Situation {
  // The ring hasn't changed.
  opening,
  rule_shown,

  // The last change was to a setting.
  load_limited,
  limit_removed,
  one_arc_each,
  several_arcs_each,
  sample_with_one_arc_each,
  sample_with_several_arcs_each,

  // A node is joining, leaving or moving.
  joining,
  joining_without_keys,
  leaving,
  leaving_without_keys,
  keys_migrating,

  // It has joined or left.
  took_keys_from_neighbor,
  took_no_keys,
  took_arcs_from_several,
  left_keys_to_neighbor,
  left_no_keys,
  left_during_migration,
  left_arcs_to_several,
  keys_moved_within_limit,
  no_keys_moved_within_limit,
  compared_with_hash_mod,

  // It was placed by hand.
  node_placed,
  busiest_relieved,
  relief_missed,
};

Situation situation_after_slider(const ConsistentHashRing& model) {
  const bool has_one_arc = model.settings().vnodes == 1;
  if (!model.compares_evenness())
    return has_one_arc ? Situation::one_arc_each : Situation::several_arcs_each;
  return has_one_arc ? Situation::sample_with_one_arc_each
                     : Situation::sample_with_several_arcs_each;
}

Situation situation_during_migration(const Change& change, const Settings& settings) {
  const bool has_joined = change.kind == Kind::joined;
  if (change.kind == Kind::placed)
    return change.moved > 0 ? Situation::keys_migrating : Situation::node_placed;
  if (change.moved == 0)
    return has_joined ? Situation::joining_without_keys : Situation::leaving_without_keys;
  if (settings.has_limit()) return Situation::keys_migrating;
  return has_joined ? Situation::joining : Situation::leaving;
}

Situation situation_after_migration(const Change& change, const Settings& settings) {
  const bool has_joined = change.kind == Kind::joined;
  const bool has_moved_keys = change.moved > 0;
  if (change.kind == Kind::placed) return Situation::node_placed;
  if (settings.has_limit()) {
    return has_moved_keys ? Situation::keys_moved_within_limit
                          : Situation::no_keys_moved_within_limit;
  }
  if (settings.vnodes > 1)
    return has_joined ? Situation::took_arcs_from_several : Situation::left_arcs_to_several;
  if (has_joined)
    return has_moved_keys ? Situation::took_keys_from_neighbor : Situation::took_no_keys;
  if (has_moved_keys) return Situation::left_keys_to_neighbor;
  return change.already_leaving > 0 ? Situation::left_during_migration : Situation::left_no_keys;
}

Situation situation_in(const ConsistentHashRing& model) {
  const Outcome& outcome = model.outcome();
  const Settings& settings = model.settings();
  const Change& change = outcome.change;
  if (change.node == 0 && settings.has_limit()) return Situation::load_limited;
  if (change.kind == Kind::none)
    return outcome.example && model.moving() ? Situation::rule_shown : Situation::opening;
  if (change.kind == Kind::bound) return Situation::limit_removed;
  if (change.kind == Kind::vnodes) return situation_after_slider(model);
  if (outcome.is_comparing()) return Situation::compared_with_hash_mod;
  if (outcome.is_migrating()) return situation_during_migration(change, settings);
  if (const auto relief = model.relief()) {
    return relief->verdict == Relief::Verdict::relieved ? Situation::busiest_relieved
                                                        : Situation::relief_missed;
  }
  return situation_after_migration(change, settings);
}

// A screen reader adds the reason that the picture shows.
Narration explained(const std::string& news, std::string_view reason = {}) {
  return {.status = {.news = news}, .spoken = joined(news, reason)};
}

// A screen reader waits for the result.
Narration pending(const std::string& news) {
  return {.status = {.news = news}, .spoken = ""};
}

// Fills in a sentence about the node that joined, left or moved.
std::string about_change(Text sentence, const ConsistentHashRing& model) {
  const Outcome& outcome = model.outcome();
  const Change& change = outcome.change;
  const std::string neighbor = change.handover ? node_label(change.neighbor) : "";
  std::string news = fill(sentence, {{"node", node_label(change.node)},
                                     {"count", change.moved},
                                     {"all", outcome.keys.size()},
                                     {"giver", neighbor},
                                     {"heir", neighbor},
                                     {"givers", change.neighbors},
                                     {"heirs", change.neighbors}});
  if (model.settings().replicas() > 1 && change.is_membership() && !outcome.is_migrating())
    append(news, {" ", texts::owners_only});
  return news;
}

// "k5 and k10", or "7 keys" if there are too many to remember by ear.
std::string migrated_keys_text(const Outcome& outcome) {
  constexpr int most_named = 4;
  if (const int count = outcome.change.moved; count > most_named)
    return fill(texts::count_keys, {{"count", count}});
  std::vector<std::string> labels;
  for (std::size_t i = 0; i < outcome.keys.size(); ++i) {
    if (outcome.keys[i].migrates()) labels.push_back(key_label(i));
  }
  return list_of(labels);
}

Narration handed_over(Text status, Text spoken, const ConsistentHashRing& model) {
  const Change& change = model.outcome().change;
  return {.status = {.news = about_change(status, model)},
          .spoken = fill(spoken, {{"node", node_label(change.node)},
                                  {"neighbor", node_label(change.neighbor)},
                                  {"keys", migrated_keys_text(model.outcome())},
                                  {"count", change.moved}})};
}

std::string about_example(const Outcome& outcome) {
  const std::size_t key = outcome.example.value_or(0);
  return fill(texts::rule_shown,
              {{"key", key_label(key)}, {"node", node_label(outcome.keys[key].owner)}});
}

std::string about_arcs(const Settings& settings) {
  return fill(texts::arc_per_vnode, {{"count", settings.vnodes}});
}

std::string about_busiest_arc(const ConsistentHashRing& model) {
  const NodeId busiest = model.sample().busiest;
  const NodeId before = model.ring().next(arc_of(model.ring(), busiest).start).owner;
  return fill(texts::heard_arc, {{"before", node_label(before)}, {"node", node_label(busiest)}});
}

std::string about_hash_mod(const Outcome& outcome) {
  return fill(texts::versus_hash_mod, {{"count", outcome.change.by_hash_mod},
                                       {"moved", outcome.change.moved},
                                       {"all", outcome.keys.size()}});
}

// A load limit makes exceptions to the rule.
Text ownership_rule(const Settings& settings) {
  if (settings.has_limit()) return {};
  return settings.vnodes > 1 ? texts::why_virtual : texts::why_owner;
}

Narration words_for(Situation situation, const ConsistentHashRing& model) {
  const Outcome& outcome = model.outcome();
  const Settings& settings = model.settings();
  switch (situation) {
    case Situation::opening:
      return explained(texts::opening);
    case Situation::rule_shown:
      return explained(about_example(outcome));

    case Situation::load_limited:
      return explained(texts::limited);
    case Situation::limit_removed:
      return explained(texts::unlimited);
    case Situation::one_arc_each:
      return explained(about_arcs(settings));
    case Situation::several_arcs_each:
      return explained(about_arcs(settings), texts::why_virtual);
    case Situation::sample_with_one_arc_each:
      return explained(describe_evenness(model), about_busiest_arc(model));
    case Situation::sample_with_several_arcs_each:
      return explained(describe_evenness(model), joined(texts::heard_sample, texts::why_even));

    case Situation::joining:
      return pending(about_change(texts::joins, model));
    case Situation::joining_without_keys:
      return pending(about_change(texts::node_joins, model));
    case Situation::leaving:
      return pending(about_change(texts::leaves, model));
    case Situation::leaving_without_keys:
      return pending(about_change(texts::node_leaves, model));
    case Situation::keys_migrating:
      return pending(texts::makes_move);

    case Situation::took_keys_from_neighbor:
      return handed_over(texts::few_joined, texts::heard_joined, model);
    case Situation::took_no_keys:
      return explained(about_change(texts::none_joined, model), texts::why_owner);
    case Situation::took_arcs_from_several:
      return explained(about_change(texts::many_joined, model), texts::why_virtual);
    case Situation::left_keys_to_neighbor:
      return handed_over(texts::all_left, texts::heard_left, model);
    case Situation::left_no_keys:
      return explained(about_change(texts::none_left, model), texts::why_owner);
    case Situation::left_during_migration:
      return explained(about_change(texts::left_before, model), texts::why_owner);
    case Situation::left_arcs_to_several:
      return explained(about_change(texts::shared_out, model), texts::why_virtual);
    case Situation::keys_moved_within_limit:
      return explained(about_change(texts::moved_in_limits, model));
    case Situation::no_keys_moved_within_limit:
      return explained(about_change(texts::limited, model));
    case Situation::compared_with_hash_mod:
      return explained(about_hash_mod(outcome), texts::why_remainders);

    case Situation::node_placed:
      return explained(about_change(texts::placed, model), ownership_rule(settings));
    case Situation::busiest_relieved:
    case Situation::relief_missed:
      if (const auto relief = model.relief()) return explained(describe_relief(model, *relief));
      break;
  }
  return {};
}

// The tour leads from one change to hash % N and two virtual nodes, and the reader slides on to fifty.
// It ends back at one, because dragging one of fifty virtual nodes would hardly change the load.
Idea next_idea(const ConsistentHashRing& model) {
  const Outcome& outcome = model.outcome();
  const Settings& settings = model.settings();
  const Change& change = outcome.change;
  if (model.awaits_new_node() || model.relief()) return {stage_texts::story_start, "story"};
  if (settings.vnodes == 1) {
    const bool has_compared = outcome.is_comparing() || change.was_compared;
    if (change.is_membership() && !has_compared && model.can_show_hash_mod())
      return {texts::compare_hash_mod, "compare-hash-mod"};
    // The bars go on counting the same keys, so that only one thing changes.
    return {texts::idea_two_vnodes,
            model.counts_sample() ? "vnodes=2" : "vnodes=2,histogram=shown"};
  }
  if (settings.vnodes < max_vnodes) return {};
  const std::size_t nodes = model.nodes().size();
  if (!model.counts_sample() || !outcome.has_named_keys() || nodes > default_max_nodes)
    return {stage_texts::story_start, "story"};
  // A full ring has no spare, so one of its nodes comes off for the reader to put back.
  if (nodes == default_max_nodes) return {texts::idea_move_node, "remove-node,vnodes=1"};
  return {texts::idea_by_hand, "vnodes=1"};
}

void invite_slide(StatusLine& line, const ConsistentHashRing& model) {
  line.words = model.counts_sample() ? texts::slide_on : texts::move_slider;
  line.control = "vnodes";
  line.value = double{max_vnodes};
  line.invitation = Command{line.control, line.value};
}

// The hand rests on the node. Its command needs an angle, which is arbitrary so as not to be a hint.
void invite_drag(StatusLine& line, const ConsistentHashRing& model) {
  line.words = fill(texts::invite_drag, {{"node", node_label(model.spare())},
                                         {"busiest", node_label(model.sample().busiest)}});
  line.invitation = Command{placement_id(model.spare(), 0), 360.0};
}

void invite_another_drag(StatusLine& line, const ConsistentHashRing& model) {
  const NodeId node = model.outcome().change.node;
  const bool is_at_top = model.placements().degrees[node - 1][0] == 360;
  line.words = fill(texts::invite_again, {{"node", node_label(node)}});
  line.invitation = Command{placement_id(node, 0), is_at_top ? 180.0 : 360.0};
}

void add_next_step(StatusLine& line, Situation situation, const ConsistentHashRing& model) {
  const Outcome& outcome = model.outcome();
  const Settings& settings = model.settings();
  line.control = model.can_add() ? "add-node" : "remove-node";
  if (model.moving() || outcome.change.kind == Kind::none) return;
  const bool is_on_tour = !settings.has_limit() && settings.replicas() == 1;
  if (is_on_tour) line.idea = next_idea(model);
  if (situation == Situation::compared_with_hash_mod || !outcome.has_named_keys()) return;
  if (is_on_tour && settings.vnodes > 1 && settings.vnodes < max_vnodes) {
    invite_slide(line, model);
  } else if (model.awaits_new_node()) {
    invite_drag(line, model);
  } else if (situation == Situation::relief_missed) {
    invite_another_drag(line, model);
  }
}

std::string_view last_command_in(const Record& record) {
  for (auto mark = record.marks().rbegin(); mark != record.marks().rend(); ++mark) {
    if (mark->command) return mark->id;
  }
  return {};
}

// A command that leaves the ring unchanged also leaves the status line, so it needs a response of its own.
void respond_to(std::string_view command, Narration& narration, const ConsistentHashRing& model) {
  if (matches_any(command, "pick-*,find-owner")) {
    narration.spoken.reset();
  } else if (command == "follow-key") {
    const auto key = model.settings().followed();
    narration.spoken = key ? describe_key(model, *key) : std::string{texts::heard_no_key};
  } else if (command == "replicas") {
    narration.spoken = fill(texts::heard_replicas, {{"count", model.settings().replicas()}});
  } else if (command == "histogram" && (model.counts_sample() || !model.has_moved_slider())) {
    narration.spoken = describe_range(model);
  } else if (command == "show-ring") {
    narration.spoken = joined(texts::heard_ring, narration.status.news);
  }
}

// NOLINTNEXTLINE(cppcoreguidelines-virtual-class-destructor): the check overlooks `final`
class RingNarrator final : public NarratorOf<ConsistentHashRing, Situation> {
  Situation situation_of(const ConsistentHashRing& model) const override {
    return situation_in(model);
  }

  Narration narrate(Situation situation, const ConsistentHashRing& model) const override {
    Narration narration = words_for(situation, model);
    add_next_step(narration.status, situation, model);
    if (model.outcome().is_migrating()) {
      narration.spoken = "";
    } else if (const std::string_view command = last_command_in(model.record()); !command.empty()) {
      respond_to(command, narration, model);
    }
    return narration;
  }

  SceneSummary summary_of(const ConsistentHashRing& model) const override {
    return summarize(model);
  }
  std::string description_of(const ConsistentHashRing& model) const override {
    return describe_scene(model);
  }
  std::string experiment_results_of(const ConsistentHashRing& model) const override {
    return describe_findings(model);
  }
};

}  // namespace

const Narrator& narrator() {
  static constexpr RingNarrator instance{};
  return instance;
}

}  // namespace microsims::ring_sim
