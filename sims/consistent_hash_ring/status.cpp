// The status line of the Simulation view.

#include <bitset>

#include "consistent_hash_ring/model.hpp"
#include "consistent_hash_ring/texts.hpp"
#include "stage/model/words.hpp"
#include "stage/texts.hpp"

namespace microsims {

namespace texts = consistent_hash_ring_texts;

namespace {

using Verdict = ConsistentHashRing::Relief::Verdict;

Text sentence_for(Verdict verdict) {
  switch (verdict) {
    case Verdict::wrong_arc:
      return texts::relief_wrong_arc;
    case Verdict::too_little:
      return texts::relief_too_little;
    case Verdict::too_much:
      return texts::relief_too_much;
    case Verdict::relieved:
      break;
  }
  return texts::relieved;
}

}  // namespace

std::string ConsistentHashRing::describe_relief(const Relief& result) const {
  return fill(sentence_for(result.verdict), {{"node", node_label(change_.node)},
                                             {"neighbor", node_label(result.neighbor)},
                                             {"busiest", node_label(busiest())},
                                             {"had", number_text(result.had, 0)},
                                             {"taken", number_text(result.taken, 0)}});
}

// Quotes only numbers that the slider and the histogram show.
std::string ConsistentHashRing::describe_evenness() const {
  if (!compares_evenness()) return fill(texts::arc_per_vnode, {{"count", vnodes_}});
  if (vnodes_ == 1) return fill(texts::busiest_is, {{"node", node_label(busiest())}});
  double most = 0;
  double before = 0;
  for (const Node& node : nodes()) {
    most = std::max(most, background_keys()[node.id]);
    before = std::max(before, background_keys_with(1, node.id));
  }
  Text sentence = texts::busiest_has;
  if (most < before) sentence = texts::busiest_fell;
  // Virtual nodes help on average, but a small ring can be unlucky.
  if (most > before) sentence = texts::busiest_rose;
  return fill(
      sentence,
      {{"count", vnodes_}, {"most", number_text(most, 0)}, {"before", number_text(before, 0)}});
}

// The sentence about a node that has joined, left or moved.
Text ConsistentHashRing::outcome() const {
  const bool has_joined = change_.kind == Kind::joined, moves_keys = change_.moved > 0;
  if (change_.kind == Kind::placed)
    return is_migrating() && moves_keys ? texts::makes_move : texts::placed;
  if (is_migrating()) {
    if (!moves_keys) return has_joined ? texts::node_joins : texts::node_leaves;
    return bound() != 0 ? texts::makes_move : has_joined ? texts::joins : texts::leaves;
  }
  if (bound() != 0) return moves_keys ? texts::moved_in_limits : texts::limited;
  if (vnodes_ > 1) return has_joined ? texts::many_joined : texts::shared_out;
  if (has_joined) return moves_keys ? texts::few_joined : texts::none_joined;
  if (moves_keys) return texts::all_left;
  return change_.already_leaving ? texts::left_before : texts::none_left;
}

std::string ConsistentHashRing::news() const {
  switch (change_.kind) {
    case Kind::none:
      if (const auto key = example(); key && moving()) {
        return fill(texts::rule_shown,
                    {{"key", key_label(*key)}, {"node", node_label(keys_[*key].owner)}});
      }
      return bound() == 0 ? texts::opening : texts::limited;
    case Kind::bound:
      return bound() == 0 ? texts::unlimited : texts::limited;
    case Kind::vnodes:
      return bound() == 0 ? describe_evenness() : texts::limited;
    default:
      break;
  }
  if (is_comparing()) {
    return fill(texts::versus_hash_mod,
                {{"count", change_.by_hash_mod}, {"moved", change_.moved}, {"all", keys_.size()}});
  }
  if (const auto result = relief(); result && !is_migrating()) return describe_relief(*result);
  // The nodes that gave up or inherited the changed node's arcs.
  std::bitset<max_nodes + 1> neighbors;
  const Ring& with = compared_.joined() ? compared_.after : compared_.before;
  const Ring& without = compared_.joined() ? compared_.before : compared_.after;
  for (const Point point : with.points_of(compared_.node.id))
    neighbors[without.next(point).owner] = true;
  const std::string other = node_label(neighbor());
  std::string news = fill(outcome(), {{"node", node_label(change_.node)},
                                      {"count", change_.moved},
                                      {"all", keys_.size()},
                                      {"giver", other},
                                      {"heir", other},
                                      {"givers", neighbors.count()},
                                      {"heirs", neighbors.count()}});
  if (replicas() > 1 && change_.is_membership() && !is_migrating())
    append(news, {" ", texts::owners_only});
  return news;
}

// The tour leads from one change to hash % N and two virtual nodes, and the reader slides on to fifty.
// It ends back at one, because dragging one of fifty virtual nodes would hardly change the load.
Idea ConsistentHashRing::next_idea() const {
  if (moving() || change_.kind == Kind::none || bound() != 0 || replicas() > 1) return {};
  if (awaits_new_node() || relief()) return {stage_texts::story_start, "story"};
  if (vnodes_ == 1) {
    if (change_.is_membership() && !is_comparing() && !change_.was_compared && can_show_hash_mod())
      return {texts::compare_hash_mod, "compare-hash-mod"};
    // The bars go on counting the same keys, so that only one thing changes.
    return {texts::idea_two_vnodes, counts_background() ? "vnodes=2" : "vnodes=2,histogram=shown"};
  }
  if (vnodes_ < 50) return {};
  if (!counts_background() || keys_.size() > max_named_keys || nodes().size() > default_max_nodes)
    return {stage_texts::story_start, "story"};
  // A full ring has no spare, so one of its nodes comes off for the reader to put back.
  if (nodes().size() == default_max_nodes) return {texts::idea_move_node, "remove-node,vnodes=1"};
  return {texts::idea_by_hand, "vnodes=1"};
}

StatusLine ConsistentHashRing::status_line() const {
  StatusLine status{.news = news(),
                    .control = nodes().size() < node_limit_ ? "add-node" : "remove-node",
                    .idea = next_idea()};
  if (moving() || is_comparing() || keys_.size() > max_named_keys) return status;
  if (vnodes_ > 1 && vnodes_ < 50 && change_.kind != Kind::none && bound() == 0 &&
      replicas() == 1) {
    status.words = counts_background() ? texts::slide_on : texts::move_slider;
    status.control = "vnodes";
    status.value = 50.0;
    status.invitation = Command{status.control, status.value};
    return status;
  }
  // The hand rests on the node. Its command needs an angle, which is arbitrary so as not to be a hint.
  if (awaits_new_node()) {
    status.words = fill(texts::invite_drag,
                        {{"node", node_label(spare())}, {"busiest", node_label(busiest())}});
    status.invitation = Command{placement_id(spare(), 0), 360.0};
  } else if (const auto result = relief(); result && result->verdict != Verdict::relieved) {
    const bool is_at_top = placements_.degrees[change_.node - 1][0] == 360;
    status.words = fill(texts::invite_again, {{"node", node_label(change_.node)}});
    status.invitation = Command{placement_id(change_.node, 0), is_at_top ? 180.0 : 360.0};
  }
  return status;
}

}  // namespace microsims
