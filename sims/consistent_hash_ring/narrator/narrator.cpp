// Names each situation, and then words it for the status line and a screen reader.

#include "consistent_hash_ring/narrator/narrator.hpp"

#include "consistent_hash_ring/narrator/summary.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::ring_sim {

namespace {

enum class Situation {
  opening,
  load_limited,
  keys_reassigned,  // by a setting
  load_evened,
  migrating,
  joined,
  left,
  node_placed,
  compared_with_hash_mod,
  few_vnodes,  // and the labeled keys
  sample_counted,
  tokens_swapped,
};

Situation situation_in(const ConsistentHashRing& model) {
  const Outcome& outcome = model.outcome();
  const Settings& settings = model.settings();
  const Change& change = outcome.change;
  if (change.node == 0 && settings.has_limit()) return Situation::load_limited;
  if (outcome.is_comparing()) return Situation::compared_with_hash_mod;
  if (change.kind == Kind::none) return Situation::opening;
  if (change.kind == Kind::swapped) return Situation::tokens_swapped;
  if (outcome.is_migrating()) return Situation::migrating;
  if (change.kind == Kind::vnodes && settings.vnodes > 1) {
    if (!model.counts_sample()) return Situation::few_vnodes;
    return model.sample().has_outlines ? Situation::load_evened : Situation::sample_counted;
  }
  if (change.node == 0) return Situation::keys_reassigned;
  if (change.kind == Kind::placed) return Situation::node_placed;
  return change.kind == Kind::joined ? Situation::joined : Situation::left;
}

// A screen reader adds the reason that the picture shows.
Narration explained(const std::string& news, std::string_view reason = {}) {
  return {.status = {.news = news}, .spoken = joined(news, reason)};
}

// Fills in a sentence about the node that joined, left or moved.
std::string about_change(Text sentence, const ConsistentHashRing& model) {
  const Change& change = model.outcome().change;
  const std::string neighbor = change.handover ? model.names().node(change.neighbor) : "";
  return fill(sentence, {{"node", model.names().node(change.node)},
                         {"count", model.turnover().moved},
                         {"all", model.turnover().all},
                         {"giver", neighbor},
                         {"heir", neighbor},
                         {"givers", change.neighbors},
                         {"heirs", change.neighbors},
                         {"vnodes", model.settings().vnodes}});
}

Text news_of_migration(Kind kind) {
  if (kind == Kind::placed) return texts::node_moves;
  return kind == Kind::joined ? texts::joins : texts::leaves;
}

// What a change has done, once its keys have landed.
Text result_of_change(const ConsistentHashRing& model, Text with_vnodes, Text with_moves,
                      Text without_moves) {
  const bool has_moved_keys = model.turnover().moved > 0;
  if (model.settings().has_limit() && has_moved_keys) return texts::moved_in_limits;
  if (model.settings().vnodes > 1) return with_vnodes;
  return has_moved_keys ? with_moves : without_moves;
}

// A load limit makes exceptions to the rule.
Text ownership_rule(const Settings& settings) {
  if (settings.has_limit()) return {};
  return settings.vnodes > 1 ? texts::why_virtual : texts::why_owner;
}

Narration words_for(Situation situation, const ConsistentHashRing& model) {
  const Outcome& outcome = model.outcome();
  const Text rule = ownership_rule(model.settings());
  const auto result = [&](Text with_vnodes, Text with_moves, Text without_moves) {
    const Text news = result_of_change(model, with_vnodes, with_moves, without_moves);
    return explained(about_change(news, model), rule);
  };
  switch (situation) {
    case Situation::opening:
      return explained(joined(rule, texts::opening));
    case Situation::load_limited:
      return explained(texts::limited);
    case Situation::keys_reassigned:
      return explained(describe_change(model), rule);
    case Situation::load_evened:
      return explained(describe_evenness(model), texts::why_even);
    case Situation::migrating:
      return explained(about_change(news_of_migration(outcome.change.kind), model));
    case Situation::joined:
      return result(texts::many_joined, texts::few_joined, texts::none_joined);
    case Situation::left:
      return result(texts::shared_out, texts::all_left, texts::none_left);
    case Situation::node_placed:
      return result(texts::placed_one_of_many, texts::placed, texts::placed_past_none);
    case Situation::compared_with_hash_mod:
      return explained(fill(texts::versus_hash_mod, {{"count", outcome.change.by_hash_mod},
                                                     {"moved", outcome.change.moved},
                                                     {"all", outcome.keys.size()}}),
                       texts::why_remainders);
    case Situation::few_vnodes:
      return explained(joined(fill(texts::few_vnodes, {{"count", model.settings().vnodes}}),
                              describe_change(model)),
                       rule);
    case Situation::sample_counted:
      return explained(
          fill(texts::sample_counted, {{"node", model.names().node(model.sample().busiest)},
                                       {"most", number_text(model.sample().most, 0)}}),
          rule);
    case Situation::tokens_swapped:
      return explained(describe_change(model));
  }
  return {};
}

// What the reader may not expect of a control.
std::string side_effect(const ConsistentHashRing& model) {
  const Change& change = model.outcome().change;
  if (model.moving() || model.outcome().is_comparing() || !change.is_membership()) return {};
  if (change.was_random)
    return fill(texts::picked_at_random, {{"first", model.names().node(1)},
                                          {"last", model.names().node(model.fixed_nodes())}});
  if (change.kind == Kind::left && !model.can_remove())
    return fill(texts::at_minimum, {{"count", model.fixed_nodes()}});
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
    const std::size_t count = model.replicas_of(model.outcome().keys.front()).size();
    narration.spoken = fill(texts::heard_replicas, {{"count", count}});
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
