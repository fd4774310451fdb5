// The status line of the Simulation view.

#include <algorithm>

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

// The result of a finished join or removal.
std::string ConsistentHashRing::outcome() const {
  const std::string node = node_label(change_.node);
  const int moved = change_.moved;
  if (bound() != 0)
    return moved == 0 ? texts::limited
                      : fill(texts::moved_in_limits, {{"count", moved}, {"all", keys_.size()}});
  if (change_.kind == Kind::joined) {
    if (vnodes_ > 1) {
      std::vector<NodeId> givers;
      for (const Point point : ring_.points_of(change_.node)) {
        const NodeId giver = compared_.before.next(point).owner;
        if (std::count(givers.begin(), givers.end(), giver) == 0) givers.push_back(giver);
      }
      return fill(
          texts::many_joined,
          {{"count", moved}, {"all", keys_.size()}, {"node", node}, {"givers", givers.size()}});
    }
    if (moved == 0) return fill(texts::none_joined, {{"node", node}, {"all", keys_.size()}});
    return fill(texts::few_joined, {{"count", moved},
                                    {"all", keys_.size()},
                                    {"node", node},
                                    {"giver", node_label(neighbor())}});
  }
  if (vnodes_ > 1) {
    return fill(
        texts::shared_out,
        {{"node", node}, {"heirs", compared_.heirs()}, {"count", moved}, {"all", keys_.size()}});
  }
  if (moved == 0)
    return change_.already_leaving
               ? fill(texts::left_before, {{"node", node}})
               : fill(texts::none_left, {{"node", node}, {"all", keys_.size()}});
  return fill(texts::all_left,
              {{"count", moved}, {"node", node}, {"heir", node_label(neighbor())}});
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
    case Kind::placed:
      if (is_migrating() && change_.moved > 0) return texts::makes_move;
      return fill(
          texts::placed,
          {{"node", node_label(change_.node)}, {"count", change_.moved}, {"all", keys_.size()}});
    default:
      break;
  }
  if (is_comparing()) {
    return fill(texts::versus_hash_mod,
                {{"count", change_.by_hash_mod}, {"moved", change_.moved}, {"all", keys_.size()}});
  }
  if (!is_migrating())
    return replicas() > 1 ? phrase({outcome(), " ", texts::owners_only}) : outcome();
  if (change_.moved == 0) {
    return fill(change_.kind == Kind::joined ? texts::node_joins : texts::node_leaves,
                {{"node", node_label(change_.node)}});
  }
  if (bound() != 0) return texts::makes_move;
  return fill(change_.kind == Kind::joined ? texts::joins : texts::leaves,
              {{"node", node_label(change_.node)}});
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
