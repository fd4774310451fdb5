// Names each situation, and then words it for the status line and a screen reader.

#include "consistent_hash_ring/narrator/narrator.hpp"

#include <algorithm>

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

  // The dare.
  ring_uneven,
  ring_even,
  heir_overloaded,
  heir_had_room,
  virtual_nodes_won,
  hand_held_its_own,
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

Situation situation_in_dare(const ConsistentHashRing& model) {
  const Dare& dare = model.outcome().dare;
  const int vnodes = model.settings().vnodes;
  if (!dare.has_lost_node())
    return model.awaits_removal() ? Situation::ring_even : Situation::ring_uneven;
  if (vnodes == 1)
    return model.exceeds_even_load(dare.heir) ? Situation::heir_overloaded
                                              : Situation::heir_had_room;
  if (vnodes < max_vnodes) return Situation::sample_with_several_arcs_each;
  return model.sample().most < model.sample().most_without_vnodes ? Situation::virtual_nodes_won
                                                                  : Situation::hand_held_its_own;
}

Situation situation_in(const ConsistentHashRing& model) {
  const Outcome& outcome = model.outcome();
  const Settings& settings = model.settings();
  const Change& change = outcome.change;
  if (change.node == 0 && settings.has_limit()) return Situation::load_limited;
  if (change.kind == Kind::none) return Situation::opening;
  if (change.kind == Kind::bound) return Situation::limit_removed;
  if (outcome.is_comparing()) return Situation::compared_with_hash_mod;
  // The goal stays on screen from one drag to the next.
  if (outcome.dare.stage == Dare::Stage::balancing) return situation_in_dare(model);
  if (outcome.is_migrating()) return situation_during_migration(change, settings);
  if (outcome.dare.is_on()) return situation_in_dare(model);
  if (change.kind == Kind::vnodes) return situation_after_slider(model);
  return situation_after_migration(model);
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
                                     {"count", model.turnover().moved},
                                     {"all", model.turnover().all},
                                     {"giver", neighbor},
                                     {"heir", neighbor},
                                     {"givers", change.neighbors},
                                     {"heirs", change.neighbors}});
  if (model.settings().replicas() > 1 && change.is_membership() && !outcome.is_migrating())
    append(news, {" ", texts::owners_only});
  return news;
}

// "k5 and k10", or "7 keys" if there are too many to remember by ear.
std::string migrated_keys_text(const ConsistentHashRing& model) {
  constexpr int most_named = 4;
  const Outcome& outcome = model.outcome();
  if (const int count = model.turnover().moved; count > most_named || model.counts_sample())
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

std::string about_balance(Text sentence, const ConsistentHashRing& model) {
  return fill(sentence, {{"node", node_label(model.sample().busiest)},
                         {"most", number_text(model.sample().most, 0)},
                         {"idlest", node_label(model.sample().idlest)},
                         {"fewest", number_text(model.sample().keys[model.sample().idlest], 0)},
                         {"goal", model.even_load().value_or(0)}});
}

std::string about_removal(Text sentence, const ConsistentHashRing& model) {
  const Dare& dare = model.outcome().dare;
  const Sample& sample = model.sample();
  return fill(sentence, {{"gone", node_label(dare.gone)},
                         {"node", node_label(dare.heir)},
                         {"count", number_text(sample.keys[dare.heir], 0)},
                         {"heirs", model.compared_change().heirs()},
                         {"most", number_text(sample.most, 0)},
                         {"before", number_text(sample.most_without_vnodes, 0)}});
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
    case Situation::moving:
      return pending(about_change(texts::node_moves, model));
    case Situation::keys_migrating:
      return pending(texts::makes_move);

    case Situation::took_keys_from_neighbor:
      // The sample's numbers are longer, and an invitation may follow.
      return handed_over(model.counts_sample() ? texts::took_of_sample : texts::few_joined,
                         texts::heard_joined, model);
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
      return explained(about_hash_mod(outcome), texts::why_remainders);

    case Situation::node_placed:
      return {.status = {.news = describe_placement(model)},
              .spoken =
                  joined(model.counts_sample() ? describe_placement(model) : describe_change(model),
                         ownership_rule(settings))};

    case Situation::ring_uneven:
      return {
          .status = {.news = joined(about_balance(texts::dare_uneven, model), texts::dare_goal)},
          .spoken = joined(about_balance(texts::heard_uneven, model), about_busiest_arc(model))};
    case Situation::ring_even:
      return {.status = {.news = texts::dare_even},
              .spoken = about_balance(texts::heard_even, model)};
    case Situation::heir_overloaded:
      return explained(about_removal(texts::dare_hot_spot, model), texts::why_owner);
    case Situation::heir_had_room:
      return explained(about_removal(texts::dare_had_room, model), texts::why_owner);
    case Situation::virtual_nodes_won:
      return explained(about_removal(texts::dare_lost, model));
    case Situation::hand_held_its_own:
      return explained(about_removal(texts::dare_held, model));
  }
  return {};
}

// The next move that spaces the nodes evenly, for a script that follows the status line. A reader
// sees only which node the hand is on.
Command spacing_move(const ConsistentHashRing& model) {
  const std::size_t count = model.nodes().size();
  for (std::size_t place = count; place > 0; --place) {
    const NodeId node = model.nodes().begin()[place - 1].id;
    const int degrees = static_cast<int>(360 / Placements::step * place / count) * Placements::step;
    if (model.placements().degrees[node - 1][0] != degrees)
      return {placement_id(node, 0), static_cast<double>(degrees)};
  }
  return {placement_id(model.nodes().begin()->id, 0), double{Placements::step}};
}

void invite_removal(StatusLine& line, const ConsistentHashRing& model) {
  line.words = texts::invite_removal;
  line.control = "remove-node";
  line.invitation = Command{removal_id(model.nodes().end()[-1].id), {}};
}

void invite_slide(StatusLine& line, const ConsistentHashRing& model) {
  line.words = model.settings().vnodes == 1 ? texts::invite_slide : texts::slide_on;
  line.control = "vnodes";
  line.value = double{max_vnodes};
  line.invitation = Command{line.control, line.value};
}

void lead_through_dare(StatusLine& line, const ConsistentHashRing& model) {
  const Dare::Stage stage = model.outcome().dare.stage;
  if (stage == Dare::Stage::judged) {
    line.idea = {stage_texts::story_start, "story"};
  } else if (stage == Dare::Stage::node_left) {
    invite_slide(line, model);
  } else if (model.awaits_removal()) {
    invite_removal(line, model);
  } else {
    const Command move = spacing_move(model);
    line.control = move.id;
    line.value = move.value;
  }
}

// There is room for only one offer. The comparison with hash % N is the main lesson, so it follows the first
// join, and the dare follows later ones.
bool offers_hash_mod(const ConsistentHashRing& model) {
  const Change& change = model.outcome().change;
  if (change.kind == Kind::joined && model.offers_dare() && model.outcome().nodes_added != 1)
    return false;
  const Settings& settings = model.settings();
  return change.is_membership() && !change.was_compared && model.can_show_hash_mod() &&
         !model.counts_sample() && !settings.has_limit() && settings.replicas() == 1;
}

void lead_to_dare(StatusLine& line, const ConsistentHashRing& model) {
  const Dare::Stage stage = model.outcome().dare.stage;
  if (offers_hash_mod(model)) {
    line.idea = {texts::compare_hash_mod, "compare-hash-mod"};
  } else if (model.offers_dare()) {
    line.words = texts::invite_drag;
    line.invitation = spacing_move(model);
  } else if (stage == Dare::Stage::over) {
    line.idea = {stage_texts::story_start, "story"};
  } else if (stage == Dare::Stage::offered && model.suits_dare()) {
    line.idea = {texts::idea_by_hand, "vnodes=1"};
  } else if (model.can_add() && (stage == Dare::Stage::unset || !model.can_remove())) {
    line.words = texts::try_adding;
  }
}

void add_next_step(Narration& narration, const ConsistentHashRing& model) {
  const Outcome& outcome = model.outcome();
  StatusLine& line = narration.status;
  line.control = model.can_add() ? "add-node" : "remove-node";
  if (model.moving() || outcome.change.kind == Kind::none || outcome.is_comparing()) return;
  if (outcome.dare.is_on()) {
    lead_through_dare(line, model);
    return;
  }
  lead_to_dare(line, model);
  // Remove Node has just been disabled. The reason is news, since a page may leave out advice.
  if (outcome.change.kind == Kind::left && !model.can_remove()) {
    const Text reason =
        is_fixed(model.nodes().end()[-1].id) ? texts::fixed_nodes : texts::at_minimum;
    line.news = joined(line.news, reason);
    narration.spoken = joined(narration.spoken.value_or(""), reason);
  }
  // The Announcer adds only invitations and links.
  if (!line.invitation) narration.spoken = joined(narration.spoken.value_or(""), line.words);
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
    add_next_step(narration, model);
    if (model.outcome().is_migrating()) {
      narration.spoken = "";
    } else if (const std::string_view command = model.record().last_command_id();
               !command.empty()) {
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
