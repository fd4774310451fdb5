// The story: the learner places and removes nodes by hand, and watches which keys have to move.

#include "consistent_hash_ring/story.hpp"

#include "consistent_hash_ring/balancing.hpp"
#include "consistent_hash_ring/model/model.hpp"
#include "consistent_hash_ring/narrator/narrator.hpp"
#include "consistent_hash_ring/staging.hpp"

namespace microsims::ring_sim {
namespace {

using namespace tasks;

constexpr NodeId node_c = 3, node_f = 6;

// A task's sentences call the first six nodes {a} to {f}, since the author may have named them.
Status won_by_name(Text sentence, const ConsistentHashRing& model) {
  const Names& names = model.names();
  return won(sentence, {{"a", names.node(1)},
                        {"b", names.node(2)},
                        {"c", names.node(3)},
                        {"d", names.node(4)},
                        {"f", names.node(6)},
                        {"count", model.outcome().change.moved}});
}

bool has_one_arc_each(const ConsistentHashRing& model) {
  return model.settings().vnodes == 1 && !model.settings().has_limit();
}

bool has_lost_node(const ConsistentHashRing& model) {
  return model.outcome().change.kind == Kind::left && !model.outcome().is_migrating();
}

// Only a URL or a script can change these.
bool was_rebuilt(const Attempt& attempt) {
  return attempt.count("nodes,keys,layout,node-names,key-names") > 0;
}

Status look_up_goal(const Attempt& attempt, const ConsistentHashRing& model) {
  const Outcome& outcome = model.outcome();
  if (outcome.picked == 0 && attempt.marks.empty()) return {};
  // A move that has nothing to do with the goal gets the Simulation view's sentence.
  if (outcome.picked == 0) return {Status::Kind::note, {}, narrator().status_line(model).news};
  if (model.settings().has_limit()) return note(texts::needs_one_position);
  const std::string node = model.names().node(outcome.picked);
  if (outcome.found >= 2) return model.moving() ? Status{} : won(texts::look_up_result);
  if (outcome.found == 0) return miss(texts::look_up_wrong, {{"node", node}});
  if (outcome.missed != 0) return miss(texts::look_up_wrong_again, {{"node", node}});
  return note(texts::look_up_right,
              {{"node", node}, {"key", model.names().key(model.probe(0).index)}});
}

Status add_node_goal(const Attempt& attempt, const ConsistentHashRing& model) {
  if (!has_one_arc_each(model)) return note(texts::needs_one_position);
  if (was_rebuilt(attempt) || attempt.count("remove-node*") > 0 || model.nodes().size() > 6 ||
      attempt.count("place-*") > attempt.count("place-6*"))
    return note(texts::needs_restart);
  if (!model.nodes().contains(node_f) || model.outcome().is_migrating()) return {};
  const int taken = model.outcome().owned_by(node_f);
  const NodeId giver = arc_of(model.ring(), node_f).neighbor;
  if (taken == 2 && giver == node_c) return won_by_name(texts::add_node_result, model);
  return miss(taken == 0 ? texts::add_node_none : texts::add_node_wrong,
              {{"node", model.names().node(node_f)},
               {"count", taken},
               {"c", model.names().node(node_c)},
               {"giver", model.names().node(giver)}});
}

Status hash_mod_goal(const Attempt& attempt, const ConsistentHashRing& model) {
  const Outcome& outcome = model.outcome();
  if (was_rebuilt(attempt) || model.nodes().size() > 6) return note(texts::needs_restart);
  const auto& change = outcome.change;
  if (change.kind != Kind::joined || change.node != node_f || model.nodes().size() != 6)
    return model.nodes().size() == 6 ? note(texts::needs_restart) : Status{};
  if (outcome.is_migrating()) return {};
  return won(
      texts::hash_mod_n_result,
      {{"by_hash_mod", change.by_hash_mod}, {"moved", change.moved}, {"all", outcome.keys.size()}});
}

Status hot_spot_goal(const Attempt& attempt, const ConsistentHashRing& model) {
  const Outcome& outcome = model.outcome();
  if (!has_one_arc_each(model)) return note(texts::needs_one_position);
  if (was_rebuilt(attempt)) return note(texts::needs_restart);
  if (attempt.count("remove-node*") > 1) return lost(texts::remove_node_twice);
  if (!has_lost_node(model)) return {};
  const NodeId heir = outcome.change.neighbor;
  const int keys = outcome.owned_by(heir);
  const auto say = [&](auto status, Text sentence) {
    return status(sentence, {{"heir", model.names().node(heir)},
                             {"node", model.names().node(outcome.change.node)},
                             {"count", outcome.change.moved},
                             {"keys", keys},
                             {"all", outcome.keys.size()}});
  };
  return keys > most_keys ? say(won, texts::remove_node_result)
                          : say(lost, texts::remove_node_fine);
}

Status virtual_nodes_goal(const Attempt&, const ConsistentHashRing& model) {
  if (!model.counts_sample() || model.settings().has_limit()) return note(texts::needs_no_limit);
  if (model.settings().vnodes == 1) return {};
  const std::string times = number_text(model.sample().peak_load, 2);
  if (model.settings().vnodes < 50)
    return note(texts::virtual_nodes_progress,
                {{"count", model.settings().vnodes}, {"times", times}});
  return won(texts::virtual_nodes_result,
             {{"times", times}, {"before", number_text(model.spread_with(1).max_over_mean(), 2)}});
}

Status share_load_goal(const Attempt&, const ConsistentHashRing& model) {
  if (!model.counts_sample() || model.settings().has_limit()) return note(texts::needs_no_limit);
  if (!has_lost_node(model)) return {};
  const std::size_t heirs = model.outcome().change.neighbors, survivors = model.nodes().size();
  if (heirs < survivors)
    return miss(texts::share_load_too_few, {{"heirs", heirs}, {"survivors", survivors}});
  return won(texts::share_load_result, {{"node", model.names().node(model.outcome().change.node)},
                                        {"count", model.settings().vnodes},
                                        {"survivors", survivors},
                                        {"times", number_text(model.sample().peak_load, 2)}});
}

Status one_move_goal(const Attempt&, const ConsistentHashRing& model) {
  const Outcome& outcome = model.outcome();
  if (outcome.change.kind != Kind::placed || outcome.is_migrating()) return {};
  const NodeId node = outcome.fullest, mover = outcome.change.node;
  const int keys = outcome.owned_by(node);
  if (keys <= even_share) return won_by_name(texts::one_move_result, model);
  Text reason = texts::one_move_still;
  if (outcome.pile_of(node).gained > 0)
    reason = node == mover ? texts::one_move_took : texts::one_move_inherited;
  return lost(
      reason,
      {{"node", model.names().node(node)}, {"mover", model.names().node(mover)}, {"keys", keys}});
}

Status replicas_goal(const Attempt&, const ConsistentHashRing& model) {
  const Outcome& outcome = model.outcome();
  if (!model.nodes().contains(node_f) || outcome.is_migrating()) return {};
  const NodeId node = outcome.fullest;
  const int keys = outcome.stored_at(node), own = outcome.owned_by(node);
  if (keys <= most_keys) return won_by_name(texts::count_replicas_result, model);
  return lost(
      texts::count_replicas_over,
      {{"node", model.names().node(node)}, {"own", own}, {"copies", keys - own}, {"keys", keys}});
}

// Removes the node that leaves the most keys on one survivor.
std::string worst_failure(const ConsistentHashRing& model) {
  return phrase({removal_id(worst_loss(model.ring(), model.outcome().keys)), " ..."});
}

Status survive_goal(const Attempt&, const ConsistentHashRing& model) {
  const Outcome& outcome = model.outcome();
  if (!has_lost_node(model)) return {};
  const NodeId node = outcome.fullest, gone = outcome.change.node;
  const int keys = outcome.owned_by(node);
  const auto inherited = static_cast<int>(outcome.pile_of(node).gained);
  if (keys <= most_keys) return won(texts::survive_result);
  return lost(inherited > 0 ? texts::survive_over : texts::survive_full,
              {{"gone", model.names().node(gone)},
               {"node", model.names().node(node)},
               {"had", keys - inherited},
               {"count", inherited},
               {"keys", keys}});
}

// The scene offers one beat's moves at a time, but a script or the text-only view can make any.
bool keeps_to_beats(const Attempt& attempt) {
  constexpr std::string_view beats[] = {"place-*", "remove-node-*", "split-nodes", "swap-*",
                                        "remove-worst"};
  const auto* beat = std::begin(beats);
  for (const Mark& mark : attempt.marks) {
    if (!mark.command || mark.id == "follow-key") continue;
    // After a test, a new split takes back only the swaps.
    if (*beat == "remove-worst" && mark.id == "split-nodes") beat = std::begin(beats);
    while (beat != std::end(beats) && !matches_any(mark.id, *beat)) ++beat;
    if (beat == std::end(beats)) return false;
  }
  return attempt.count("remove-node-*") <= 1;
}

bool was_balanced_before_loss(const ConsistentHashRing& model) {
  if (model.settings().vnodes > 1) return model.outcome().peak_before_split <= balanced_load;
  const Sample& sample = model.sample();
  for (NodeId node = 1; node <= balanced_nodes; ++node) {
    if (sample.keys[node] - sample.gains[node] > balanced_load) return false;
  }
  return true;
}

Status balance_goal(const Attempt& attempt, const ConsistentHashRing& model) {
  const Outcome& outcome = model.outcome();
  if (!keeps_to_beats(attempt)) return lost(texts::balance_out_of_order);
  if (outcome.swaps > max_swaps) return lost(texts::balance_too_many_swaps);
  if (attempt.count("remove-node-*") > 0 && !was_balanced_before_loss(model))
    return lost(texts::balance_too_early);
  const auto say = [&](auto status, Text sentence) {
    return status(sentence, {{"node", model.names().node(outcome.change.node)},
                             {"busiest", model.names().node(model.sample().busiest)},
                             {"keys", number_text(model.sample().most, 0)}});
  };
  switch (balancing_of(model)) {
    case Balancing::uneven:
      return outcome.change.node == 0 ? Status{} : say(note, texts::balance_uneven);
    case Balancing::even:
      return note(texts::balance_even);
    case Balancing::ruined:
      return say(note, texts::balance_ruined);
    case Balancing::split:
      return note(outcome.swaps < max_swaps ? texts::balance_split : texts::balance_last_swap);
    case Balancing::tested:
      return model.sample().most <= survivable_load ? say(won, texts::balance_result)
                                                    : say(miss, texts::balance_one_heir);
  }
  return {};
}

Text aim_of_beat(const ConsistentHashRing& model) {
  switch (balancing_of(model)) {
    case Balancing::uneven:
      return texts::balance_task;
    case Balancing::even:
      return texts::balance_aim_remove;
    case Balancing::ruined:
      return texts::balance_aim_split;
    case Balancing::split:
      return texts::balance_aim_swap;
    case Balancing::tested:
      return model.sample().most <= survivable_load ? texts::balance_aim_swap
                                                    : texts::balance_aim_swap_again;
  }
  return {};
}

// Balancing has a task and hints for each beat.
Text for_beat(Text sentence, const ConsistentHashRing& model) {
  const auto is = [sentence](Text other) { return sentence.view() == other.view(); };
  if (is(texts::balance_task)) return aim_of_beat(model);
  const bool is_first_hint = is(texts::balance_hint_1);
  const bool is_hint = is_first_hint || is(texts::balance_hint_2);
  if (!is_hint || model.settings().vnodes > 1) return sentence;
  if (balancing_of(model) == Balancing::uneven)
    return is_first_hint ? texts::balance_early_hint_1 : texts::balance_early_hint_2;
  return is_first_hint ? texts::balance_loss_hint_1 : texts::balance_loss_hint_2;
}

std::string filled(Text sentence, const ConsistentHashRing& model) {
  const Names& names = model.names();
  const auto probe = model.probe(model.outcome().found);
  return fill(for_beat(sentence, model), {{"key", names.key(probe.index)},
                                          {"angle", degrees_text(probe.point)},
                                          {"a", names.node(1)},
                                          {"b", names.node(2)},
                                          {"c", names.node(3)},
                                          {"d", names.node(4)},
                                          {"e", names.node(5)},
                                          {"f", names.node(6)},
                                          {"balanced", balanced_load},
                                          {"survivable", survivable_load}});
}

}  // namespace

const tasks::Story& story() {
  // Sentences that name a node's keys need the ring of one seed. The author's names would set the
  // counts and the layout, so each task states all three.
  static const tasks::Story all{
      .steps = {{.texts = texts::tasks::look_up(),
                 .settings = "nodes=5&keys=10&layout=hashed",
                 .controls = "pick-*",
                 .shows = show(Layout::alone, Part::lookup),
                 .shows_once_won = parts(Part::rule),
                 .goal = goal<look_up_goal>,
                 .solution = "find-owner ... +600 find-owner ..."},
                {.texts = texts::tasks::add_node(),
                 .settings = "nodes=5&keys=12&layout=hashed",
                 .seed = 1,
                 .controls = "place-6",
                 .shows = show(Layout::alone, Part::newcomer, Part::movable),
                 .goal = goal<add_node_goal>,
                 .solution = "place-6=200 ..."},
                {.texts = texts::tasks::hash_mod_n(),
                 .settings = "nodes=5&keys=12&layout=hashed",
                 .seed = 1,
                 .controls = "add-node",
                 .shows = show(Layout::buckets),
                 .correct = 3,
                 .goal = goal<hash_mod_goal>,
                 .solution = "add-node ..."},
                {.texts = texts::tasks::remove_node(),
                 .settings = "nodes=6&keys=12&layout=hashed",
                 .seed = 1,
                 .controls = "remove-node-*",
                 .shows = show(Layout::with_load, Part::limit_four),
                 .correct = 1,
                 .goal = goal<hot_spot_goal>,
                 .solution = "remove-node-3 ..."},
                {.texts = texts::tasks::virtual_nodes(),
                 .settings = "histogram=background&nodes=5&keys=10&layout=hashed",
                 .seed = 1,
                 .controls = "vnodes",
                 .shows = show(Layout::with_load, Part::positions, Part::split),
                 .correct = 2,
                 .goal = goal<virtual_nodes_goal>,
                 .solution = "vnodes=2 +1500 vnodes=5 +1500 vnodes=15 +1500 vnodes=50 +600"},
                {.texts = texts::tasks::share_load(),
                 .settings = "vnodes=50&nodes=5&keys=10&layout=hashed",
                 .seed = 1,
                 .controls = "remove-node-*",
                 .shows = show(Layout::with_load, Part::positions),
                 .correct = 3,
                 .goal = goal<share_load_goal>,
                 .solution = "remove-node-3 ..."}},
      .puzzles =
          {{.texts = texts::tasks::one_move(),
            .settings = "nodes=4&keys=12&layout=lopsided",
            .controls = "place-1,place-2,place-3,place-4",
            .shows = show(Layout::with_load, Part::movable, Part::limit_three),
            .goal = goal<one_move_goal>,
            .solution = "place-3=50 ...",
            .budget = {"place-*", 1},
            .depth = 1},
           {.texts = texts::tasks::count_replicas(),
            .settings = "replicas=2&nodes=5&keys=12&layout=alternating",
            .controls = "place-6",
            .shows = show(Layout::with_load, Part::movable, Part::limit_four),
            .goal = goal<replicas_goal>,
            .solution = "place-6=10 ...",
            .budget = {"place-*", 1},
            .depth = 1},
           {.texts = texts::tasks::survive(),
            .settings = "vnodes=2&histogram=shown&nodes=5&keys=12&layout=interleaved",
            .controls = "place-5,place-5b",
            .shows = show(Layout::with_load, Part::movable, Part::limit_four, Part::failure),
            .goal = goal<survive_goal>,
            .solution = "place-5=160 ... place-5b=350 ...",
            .attack = [](const ConsistentHashRing& model) { return worst_failure(model); },
            .depth = 2},
           {.texts = texts::tasks::balance(),
            .settings = "histogram=background&nodes=4&keys=10&layout=bunched",
            .controls = "place-3,place-4,remove-node-*,split-nodes,swap-*,remove-worst",
            .shows = show(Layout::with_load, Part::movable, Part::balancing),
            .goal = goal<balance_goal>,
            .solution =
                "place-4=360 ... place-3=270 ... +800 remove-node-1 ... +1500 split-nodes +1500 "
                "swap-1-3 ... swap-2-4 ... remove-worst ...",
            .depth = 7,
            .is_bonus = true}},
      .recap = {texts::recap_rule, texts::recap_trade_off, texts::recap_fine_print,
                texts::recap_real_systems, texts::recap_question, texts::recap_answer},
      .fill = [](Text sentence,
                 const ConsistentHashRing& model) { return filled(sentence, model); },
      .authors_example = "node-names,key-names",
      .unrelated_controls = "follow-key",
      .drawn_controls = "add-node,vnodes"};
  return all;
}

}  // namespace microsims::ring_sim
