// Names each situation, and then words it for the status line and a screen reader.

#include "consistent_hash_ring/narrator/narrator.hpp"

#include "consistent_hash_ring/narrator/summary.hpp"
#include "consistent_hash_ring/texts.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::ring_sim {

namespace texts = consistent_hash_ring_texts;

namespace {

enum class Situation {
  // The ring hasn't changed.
  opening,
  goal_left,

  // The last change was to a setting.
  load_limited,
  limit_removed,
  arcs_each,
  load_evened,

  // A node is joining, leaving or moving.
  joining,
  joining_without_keys,
  leaving,
  leaving_without_keys,
  moving,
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
  compared_with_hash_mod,

  // It was moved by hand.
  node_placed,

  // A goal is about the sample.
  load_to_balance,
  worst_loss,
};

Situation situation_during_migration(const Change& change, const Settings& settings) {
  const bool has_joined = change.kind == Kind::joined;
  if (change.kind == Kind::placed) return Situation::moving;
  if (change.moved == 0)
    return has_joined ? Situation::joining_without_keys : Situation::leaving_without_keys;
  if (settings.has_limit()) return Situation::keys_migrating;
  return has_joined ? Situation::joining : Situation::leaving;
}

Situation situation_after_migration(const ConsistentHashRing& model) {
  const Change& change = model.outcome().change;
  const Settings& settings = model.settings();
  const bool has_joined = change.kind == Kind::joined;
  const bool has_moved_keys = model.turnover().moved > 0;
  if (change.kind == Kind::placed) return Situation::node_placed;
  if (settings.has_limit() && has_moved_keys) return Situation::keys_moved_within_limit;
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
  if (outcome.is_comparing()) return Situation::compared_with_hash_mod;
  const bool is_about_goal =
      model.shows_sample() && !change.is_membership() && !settings.has_limit();
  if (is_about_goal && model.sample().outlines == Sample::Outlines::worst_loss)
    return Situation::worst_loss;
  if (is_about_goal && (settings.vnodes == 1 || change.kind == Kind::vnodes))
    return Situation::load_to_balance;
  if (model.record().last_command_id() == Model::leave_goal) return Situation::goal_left;
  if (change.kind == Kind::none) return Situation::opening;
  if (change.kind == Kind::bound) return Situation::limit_removed;
  if (outcome.is_migrating()) return situation_during_migration(change, settings);
  if (model.compares_evenness()) return Situation::load_evened;
  if (change.kind == Kind::vnodes) return Situation::arcs_each;
  return situation_after_migration(model);
}

std::string spread_and_theory(const ConsistentHashRing& model) {
  return fill(texts::spread_and_theory,
              {{"measured", percent_text(model.variation(), 0)},
               {"expected", percent_text(model.expected_variation(), 0)}});
}

// A screen reader adds the reason that the picture shows.
Narration explained(const std::string& news, std::string_view reason = {}) {
  return {.status = {.news = news}, .spoken = joined(news, reason)};
}

// A screen reader waits for the result.
Narration pending(const std::string& news) {
  return {.status = {.news = news}, .spoken = ""};
}

// The counter is about the keys on the ring, so this adds what the bars show if they count others.
std::string with_bars(const std::string& news, const ConsistentHashRing& model) {
  if (model.outcome().is_migrating() || model.shows_sample()) return news;
  if (model.counts_sample())
    return joined(news, fill(texts::in_sample, {{"count", model.sample().moved}}));
  const bool omits_replicas =
      model.settings().replicas() > 1 && model.outcome().change.is_membership();
  return omits_replicas ? joined(news, texts::owners_only) : news;
}

// Fills in a sentence about the node that joined, left or moved.
std::string about_change(Text sentence, const ConsistentHashRing& model) {
  const Change& change = model.outcome().change;
  const std::string neighbor = change.handover ? node_label(change.neighbor) : "";
  const std::string news = fill(sentence, {{"node", node_label(change.node)},
                                           {"count", model.turnover().moved},
                                           {"all", model.turnover().all},
                                           {"giver", neighbor},
                                           {"heir", neighbor},
                                           {"givers", change.neighbors},
                                           {"heirs", change.neighbors}});
  return with_bars(news, model);
}

// "k5 and k10", or "7 keys" if there are too many to remember by ear.
std::string migrated_keys_text(const ConsistentHashRing& model) {
  constexpr int most_named = 4;
  const Outcome& outcome = model.outcome();
  if (const int count = model.turnover().moved; count > most_named || model.shows_sample())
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
                                  {"keys", migrated_keys_text(model)},
                                  {"count", model.turnover().moved}})};
}

std::string about_busiest_arc(const ConsistentHashRing& model) {
  if (model.settings().vnodes > 1) return {};
  const NodeId busiest = model.sample().busiest;
  const NodeId before = model.ring().next(arc_of(model.ring(), busiest).start).owner;
  return fill(texts::heard_arc, {{"before", node_label(before)}, {"node", node_label(busiest)}});
}

// What the last move has done, ahead of how the goal stands.
std::string about_move_in_goal(const ConsistentHashRing& model) {
  const Change& change = model.outcome().change;
  if (change.kind == Kind::placed && model.settings().vnodes == 1) {
    const std::string angle = degrees_text(model.home_of(model.nodes().at(change.node)));
    return fill(texts::node_is_at, {{"node", node_label(change.node)}, {"angle", angle}});
  }
  if (change.kind == Kind::vnodes)
    return fill(texts::vnodes_migrated, {{"count", model.turnover().moved}});
  // If the start has turned options off, the line needs the room to say so.
  if (change.kind != Kind::none || model.outcome().has_dropped_options) return {};
  return fill(texts::goal_ring, {{"count", model.nodes().size()}});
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
      return explained(joined(ownership_rule(settings), texts::opening));
    case Situation::goal_left:
      return explained(fill(texts::goal_left, {{"count", outcome.keys.size()}}));

    case Situation::load_limited:
      return explained(texts::limited);
    case Situation::limit_removed:
      return explained(texts::unlimited);
    case Situation::arcs_each:
      return explained(fill(texts::arc_per_vnode, {{"count", settings.vnodes}}),
                       ownership_rule(settings));
    case Situation::load_evened:
      return explained(joined(describe_evenness(model), spread_and_theory(model)),
                       joined(texts::heard_sample, texts::why_even));

    case Situation::joining:
      return pending(about_change(texts::joins, model));
    case Situation::joining_without_keys:
      return pending(about_change(texts::node_joins, model));
    case Situation::leaving:
      return pending(about_change(texts::leaves, model));
    case Situation::leaving_without_keys:
      return pending(about_change(texts::node_leaves, model));
    case Situation::moving:
      return pending(about_change(texts::node_moves, model));
    case Situation::keys_migrating:
      return pending(texts::makes_move);

    case Situation::took_keys_from_neighbor:
      return handed_over(texts::few_joined, texts::heard_joined, model);
    case Situation::took_no_keys:
      return explained(about_change(texts::none_joined, model), ownership_rule(settings));
    case Situation::took_arcs_from_several:
      return explained(about_change(texts::many_joined, model), ownership_rule(settings));
    case Situation::left_keys_to_neighbor:
      return handed_over(texts::all_left, texts::heard_left, model);
    case Situation::left_no_keys:
      return explained(about_change(texts::none_left, model), ownership_rule(settings));
    case Situation::left_during_migration:
      return explained(about_change(texts::left_before, model), ownership_rule(settings));
    case Situation::left_arcs_to_several:
      return explained(about_change(texts::shared_out, model), ownership_rule(settings));
    case Situation::keys_moved_within_limit:
      return explained(about_change(texts::moved_in_limits, model));
    case Situation::compared_with_hash_mod:
      return explained(fill(texts::versus_hash_mod, {{"count", outcome.change.by_hash_mod},
                                                     {"moved", outcome.change.moved},
                                                     {"all", outcome.keys.size()}}),
                       texts::why_remainders);

    case Situation::node_placed:
      return {.status = {.news = with_bars(describe_placement(model), model)},
              .spoken =
                  joined(model.counts_sample() ? describe_placement(model) : describe_change(model),
                         ownership_rule(settings))};

    case Situation::load_to_balance:
      return explained(
          joined(about_move_in_goal(model),
                 fill(texts::most_keys, {{"node", node_label(model.sample().busiest)},
                                         {"most", number_text(model.sample().most, 0)}})),
          about_busiest_arc(model));
    case Situation::worst_loss:
      return explained(joined(about_move_in_goal(model), describe_worst_loss(model)));
  }
  return {};
}

// What the reader may not expect of a control.
Text side_effect(const ConsistentHashRing& model) {
  const Outcome& outcome = model.outcome();
  if (model.moving() || outcome.is_comparing()) return {};
  // A line that goes on about the bars has no room for more.
  if (outcome.change.kind == Kind::left && with_bars({}, model).empty()) {
    if (!model.can_remove()) return texts::at_minimum;
    if (model.record().last_command_id() == "remove-node") return texts::picks_at_random;
  }
  const bool has_just_started = model.goal() != Goal::none && model.marks_in_goal().empty();
  return has_just_started && outcome.has_dropped_options ? texts::options_off : Text{};
}

// A command that leaves the ring unchanged needs a response of its own.
void respond_to(std::string_view command, Narration& narration, const ConsistentHashRing& model) {
  if (matches_any(command, "pick-*,find-owner")) {
    narration.spoken.reset();
  } else if (command == "follow-key") {
    const auto key = model.settings().followed();
    narration.spoken = key ? describe_key(model, *key) : std::string{texts::heard_no_key};
    if (key) narration.status.news = *narration.spoken;
  } else if (command == "replicas") {
    narration.spoken = fill(texts::heard_replicas, {{"count", model.settings().replicas()}});
    narration.status.news = *narration.spoken;
  } else if (command == "histogram" && (model.counts_sample() || !model.has_moved_slider())) {
    narration.spoken = describe_range(model);
  }
}

// NOLINTNEXTLINE(cppcoreguidelines-virtual-class-destructor): the check overlooks `final`
class RingNarrator final : public NarratorOf<ConsistentHashRing, Situation> {
  Situation situation_of(const ConsistentHashRing& model) const override {
    return situation_in(model);
  }

  Narration narrate(Situation situation, const ConsistentHashRing& model) const override {
    Narration narration = words_for(situation, model);
    narration.status.control = model.can_add() ? "add-node" : "remove-node";
    narration.status.news = joined(narration.status.news, side_effect(model));
    narration.spoken = joined(narration.spoken.value_or(""), side_effect(model));
    if (model.outcome().is_migrating()) {
      narration.spoken = "";
    } else {
      respond_to(model.record().last_command_id(), narration, model);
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
