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

  // The last change was to a setting.
  load_limited,
  keys_reassigned,
  load_evened,

  // A node is joining, leaving or moving.
  joining,
  leaving,
  moving,

  // It has joined or left.
  took_keys_from_neighbor,
  took_no_keys,
  took_arcs_from_several,
  left_keys_to_neighbor,
  left_no_keys,
  left_arcs_to_several,
  keys_moved_within_limit,
  compared_with_hash_mod,

  // It was moved by hand.
  node_placed,

  // A goal is about the sample.
  load_to_balance,
  worst_loss,
};

Situation situation_during_migration(const Change& change) {
  if (change.kind == Kind::placed) return Situation::moving;
  return change.kind == Kind::joined ? Situation::joining : Situation::leaving;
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
  return has_moved_keys ? Situation::left_keys_to_neighbor : Situation::left_no_keys;
}

Situation situation_in(const ConsistentHashRing& model) {
  const Outcome& outcome = model.outcome();
  const Settings& settings = model.settings();
  const Change& change = outcome.change;
  if (change.node == 0 && settings.has_limit()) return Situation::load_limited;
  if (outcome.is_comparing()) return Situation::compared_with_hash_mod;
  if (model.is_load_goal() && !change.is_membership() && !settings.has_limit())
    return model.sample().losses.worst != 0 ? Situation::worst_loss : Situation::load_to_balance;
  if (change.kind == Kind::none) return Situation::opening;
  if (outcome.is_migrating()) return situation_during_migration(change);
  if (model.counts_sample() && model.sample().outlines == Sample::Outlines::without_vnodes)
    return Situation::load_evened;
  if (change.node == 0) return Situation::keys_reassigned;
  return situation_after_migration(model);
}

// A screen reader adds the reason that the picture shows.
Narration explained(const std::string& news, std::string_view reason = {}) {
  return {.status = {.news = news}, .spoken = joined(news, reason)};
}

// Fills in a sentence about the node that joined, left or moved.
std::string about_change(Text sentence, const ConsistentHashRing& model) {
  const Change& change = model.outcome().change;
  const std::string neighbor = change.handover ? node_label(change.neighbor) : "";
  return fill(sentence, {{"node", node_label(change.node)},
                         {"count", model.turnover().moved},
                         {"all", model.turnover().all},
                         {"giver", neighbor},
                         {"heir", neighbor},
                         {"givers", change.neighbors},
                         {"heirs", change.neighbors},
                         {"vnodes", model.settings().vnodes}});
}

std::string about_placement(const ConsistentHashRing& model) {
  if (model.settings().vnodes > 1) return about_change(texts::placed_one_of_many, model);
  return about_change(model.turnover().moved > 0 ? texts::placed : texts::placed_past_none, model);
}

std::string about_busiest_arc(const ConsistentHashRing& model) {
  if (model.settings().vnodes > 1) return {};
  const NodeId busiest = model.sample().busiest;
  const NodeId before = model.ring().next(arc_of(model.ring(), busiest).start).owner;
  return fill(texts::heard_arc, {{"before", node_label(before)}, {"node", node_label(busiest)}});
}

// What the last move has done, ahead of how the goal stands.
std::string about_move_in_goal(const ConsistentHashRing& model) {
  if (model.outcome().change.kind != Kind::none) return describe_change(model);
  if (model.outcome().has_dropped_options) return std::string{texts::options_off};
  return fill(texts::goal_ring,
              {{"count", model.nodes().size()}, {"vnodes", model.settings().vnodes}});
}

// A load limit makes exceptions to the rule.
Text ownership_rule(const Settings& settings) {
  if (settings.has_limit()) return {};
  return settings.vnodes > 1 ? texts::why_virtual : texts::why_owner;
}

Narration words_for(Situation situation, const ConsistentHashRing& model) {
  const Outcome& outcome = model.outcome();
  const Text rule = ownership_rule(model.settings());
  switch (situation) {
    case Situation::opening:
      return explained(joined(rule, texts::opening));

    case Situation::load_limited:
      return explained(texts::limited);
    case Situation::keys_reassigned:
      return explained(describe_change(model), rule);
    case Situation::load_evened:
      return explained(describe_evenness(model), texts::why_even);

    case Situation::joining:
      return explained(about_change(texts::joins, model));
    case Situation::leaving:
      return explained(about_change(texts::leaves, model));
    case Situation::moving:
      return explained(about_change(texts::node_moves, model));

    case Situation::took_keys_from_neighbor:
      return explained(about_change(texts::few_joined, model), rule);
    case Situation::took_no_keys:
      return explained(about_change(texts::none_joined, model), rule);
    case Situation::took_arcs_from_several:
      return explained(about_change(texts::many_joined, model), rule);
    case Situation::left_keys_to_neighbor:
      return explained(about_change(texts::all_left, model), rule);
    case Situation::left_no_keys:
      return explained(about_change(texts::none_left, model), rule);
    case Situation::left_arcs_to_several:
      return explained(about_change(texts::shared_out, model), rule);
    case Situation::keys_moved_within_limit:
      return explained(about_change(texts::moved_in_limits, model));
    case Situation::compared_with_hash_mod:
      return explained(fill(texts::versus_hash_mod, {{"count", outcome.change.by_hash_mod},
                                                     {"moved", outcome.change.moved},
                                                     {"all", outcome.keys.size()}}),
                       texts::why_remainders);

    case Situation::node_placed:
      return explained(about_placement(model), rule);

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
  const Change& change = model.outcome().change;
  if (model.moving() || model.outcome().is_comparing() || !change.is_membership()) return {};
  if (change.kind == Kind::left && !model.can_remove()) return texts::at_minimum;
  if (change.node == change.worst_loss) return texts::was_worst_loss;
  return model.settings().replicas() > 1 ? texts::owners_only : Text{};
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
  } else if (command == "histogram") {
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
      narration.spoken = "";  // a screen reader waits for the result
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
