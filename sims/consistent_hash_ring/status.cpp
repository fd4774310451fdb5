// The status line of the Simulation view.

#include <bitset>

#include "consistent_hash_ring/model.hpp"
#include "consistent_hash_ring/texts.hpp"
#include "stage/model/words.hpp"

namespace microsims {

namespace texts = consistent_hash_ring_texts;

// Uses the lengths of the arcs, since ten keys are too few to show a trend.
std::string ConsistentHashRing::describe_evenness() const {
  const auto largest = [](const Ring& ring) {
    return distributed::arc_balance(ring).max_over_mean() /
           static_cast<double>(ring.nodes().size());
  };
  const double most = largest(ring_);
  const double alone = largest(ring_with(1));
  const std::string now = percent_text(most, 0), before = percent_text(alone, 0);
  if (vnodes_ == 1) return fill(texts::one_arc, {{"most", now}});
  // Virtual nodes help on average, but a small ring can be unlucky. Claim a change only if the
  // histogram agrees.
  const bool bars_rose = spread_with(vnodes_).max_over_mean() > spread_with(1).max_over_mean();
  const bool same = now == before || bars_rose != (most > alone);
  return fill(same        ? texts::as_uneven
              : bars_rose ? texts::by_chance
                          : texts::many_arcs,
              {{"count", vnodes_}, {"most", now}, {"before", before}});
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

// Leads from one change to hash % N, then to virtual nodes, and to a removal that they soften.
Idea ConsistentHashRing::next_idea() const {
  if (moving() || change_.kind == Kind::none || bound() != 0 || replicas() > 1) return {};
  if (vnodes_ == 1) {
    if (change_.is_membership() && !is_comparing() && can_show_hash_mod())
      return {texts::compare_hash_mod, "compare-hash-mod"};
    return {texts::idea_vnodes, "vnodes=50"};
  }
  if (change_.kind == Kind::left) return {texts::idea_restart, "vnodes=1,reset"};
  return can_remove() ? Idea{texts::idea_remove, "remove-node"} : Idea{texts::idea_add, "add-node"};
}

StatusLine ConsistentHashRing::status_line() const {
  return {.news = news(),
          .control = nodes().size() < node_limit_ ? "add-node" : "remove-node",
          .idea = next_idea()};
}

}  // namespace microsims
