// The status line of the Simulation view.

#include <bitset>

#include "consistent_hash_ring/model.hpp"
#include "consistent_hash_ring/texts.hpp"
#include "stage/model/words.hpp"
#include "stage/texts.hpp"

namespace microsims {

namespace texts = consistent_hash_ring_texts;

// Quotes only numbers that the slider and the histogram show.
std::string ConsistentHashRing::describe_evenness() const {
  if (!compares_evenness()) return fill(texts::arcs_each, {{"count", vnodes_}});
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

// The tour leads from one change to hash % N, then to virtual nodes, and to a join that they spread out.
Idea ConsistentHashRing::next_idea() const {
  if (moving() || change_.kind == Kind::none || bound() != 0 || replicas() > 1) return {};
  if (vnodes_ == 1) {
    if (change_.is_membership() && !is_comparing() && can_show_hash_mod())
      return {texts::compare_hash_mod, "compare-hash-mod"};
    return {texts::idea_vnodes, "vnodes=50"};
  }
  if (change_.kind == Kind::vnodes && nodes().size() < node_limit_)
    return {texts::idea_add, "add-node"};
  return {stage_texts::story_start, "story"};
}

StatusLine ConsistentHashRing::status_line() const {
  return {.news = news(),
          .control = nodes().size() < node_limit_ ? "add-node" : "remove-node",
          .idea = next_idea()};
}

}  // namespace microsims
