#include "consistent_hash_ring/narrator/summary.hpp"

#include <algorithm>

#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::ring_sim {

namespace {

bool lists_nodes(const ConsistentHashRing& model) {
  return model.nodes().size() <= default_max_nodes;
}

// In the order in which a walk from 0° first meets them.
std::vector<NodeId> nodes_clockwise(const distributed::Ring& ring) {
  std::vector<NodeId> order;
  for (std::size_t i = 0; i < ring.table().size(); ++i) {
    const NodeId node = ring.table().owner(i);
    if (std::find(order.begin(), order.end(), node) == order.end()) order.push_back(node);
  }
  return order;
}

std::string describe_order(const ConsistentHashRing& model) {
  const distributed::Ring& ring = model.ring();
  std::vector<std::string> labels;
  for (std::size_t i = 0; i < ring.table().size(); ++i)
    labels.push_back(model.names().node(ring.table().owner(i)));
  return fill(texts::clockwise_order, {{"nodes", list_of(labels)}});
}

int load_of(const ConsistentHashRing& model, NodeId node) {
  if (model.counts_sample()) return static_cast<int>(model.sample().keys[node]);
  return model.outcome().owned_by(node);
}

std::string keys_text(const ConsistentHashRing& model, NodeId node) {
  std::vector<std::string> keys;
  for (std::size_t i = 0; i < model.outcome().keys.size(); ++i) {
    const Key& key = model.outcome().keys[i];
    if (model.outcome().holder(key) == node)
      keys.push_back(
          fill(texts::key_at, {{"key", model.names().key(i)}, {"angle", degrees_text(key.point)}}));
  }
  return list_of(keys);
}

std::string positions_text(const ConsistentHashRing& model, NodeId node) {
  std::vector<std::string> angles;
  for (const auto point : model.ring().points_of(node)) angles.push_back(degrees_text(point));
  return list_of(angles);
}

SummaryTable table_of_nodes(const ConsistentHashRing& model) {
  const bool has_positions = model.settings().vnodes <= 2;
  const bool has_keys = !model.counts_sample() && model.outcome().has_named_keys();
  SummaryTable table{.caption = texts::per_node, .headings = {texts::node_axis}};
  if (has_positions) table.headings.push_back(texts::head_position);
  table.headings.push_back(texts::head_owned);
  if (has_keys) table.headings.push_back(texts::keys);
  for (const NodeId node : nodes_clockwise(model.ring())) {
    std::vector<std::string>& row = table.rows.emplace_back(1, model.names().node(node));
    if (has_positions) row.push_back(positions_text(model, node));
    row.push_back(number_text(load_of(model, node), 0));
    if (has_keys) row.push_back(keys_text(model, node));
  }
  return table;
}

// The bars as one sentence.
std::string describe_nodes(const ConsistentHashRing& model) {
  std::vector<std::string> parts;
  for (const NodeId node : nodes_clockwise(model.ring()))
    parts.push_back(
        fill(texts::owns, {{"node", model.names().node(node)}, {"count", load_of(model, node)}}));
  return as_sentence(list_of(parts));
}

Text sentence_for(Kind kind) {
  if (kind == Kind::joined) return texts::node_joined;
  return kind == Kind::left ? texts::node_left : texts::node_moved;
}

}  // namespace

SceneSummary summarize(const ConsistentHashRing& model) {
  std::vector<std::string> items;
  const auto add = [&](std::string item) {
    if (!item.empty()) items.push_back(std::move(item));
  };
  if (model.outcome().is_comparing() && model.can_show_hash_mod())
    add(fill(texts::told_comparing, {{"count", model.outcome().change.by_hash_mod},
                                     {"all", model.outcome().keys.size()}}));
  add(describe_change(model));
  add(as_sentence(counter_text(model.turnover())));
  if (model.counts_sample() && model.sample().has_outlines) add(describe_evenness(model));
  if (const auto key = model.settings().followed()) add(describe_key(model, *key));
  add(joined(
      fill(texts::ring_now, {{"nodes", model.nodes().size()}, {"keys", model.turnover().all}}),
      fill(texts::vnodes_now, {{"count", model.settings().vnodes}})));
  add(lists_nodes(model) && model.settings().vnodes <= 2 ? describe_order(model)
                                                         : describe_range(model));
  return {std::move(items), lists_nodes(model) ? table_of_nodes(model) : SummaryTable{}};
}

std::string describe_scene(const ConsistentHashRing& model) {
  const std::string text = summarize(model).text();
  return lists_nodes(model) ? joined(text, describe_nodes(model)) : text;
}

std::string describe_findings(const ConsistentHashRing& model) {
  std::string text = describe_methods(model);
  std::size_t index = 0;
  for (const auto& method : model.methods()) {
    append(text, {" ", fill(texts::told_method,
                            {{"method", method_name(index++)},
                             {"share", percent_text(static_cast<double>(method.moved) / max_keys)},
                             {"times", number_text(method.max_over_mean, 2)}})});
  }
  append(text, {" ",
                fill(texts::told_laws,
                     {{"share", percent_text(model.compared_change().least())},
                      {"hash_mod", percent_text(model.compared_change().hash_mod_law())}}),
                " ", describe_spread(model)});
  for (const int vnodes : {1, 10, 50}) {
    append(text, {" ", fill(texts::told_spread_with,
                            {{"count", vnodes},
                             {"share", percent_text(model.spread_with(vnodes).variation())}})});
  }
  return text;
}

std::string describe_key(const ConsistentHashRing& model, std::size_t index) {
  const Key& key = model.outcome().keys[index];
  const NodeId first = model.ring().next(key.point).owner;
  std::string words = fill(first == key.owner ? texts::way_of_key : texts::way_past_full_node,
                           {{"key", model.names().key(index)},
                            {"node", model.names().node(first)},
                            {"at", number_text(distributed::Ring::degrees(key.point), 1)},
                            {"owner", model.names().node(key.owner)},
                            {"way", number_text(distributed::Ring::degrees(key.distance()), 1)}});

  std::vector<std::string> copies;
  for (const NodeId node : model.replicas_of(key)) copies.push_back(model.names().node(node));
  copies.erase(copies.begin());
  if (!copies.empty()) append(words, {" ", fill(texts::copies_on, {{"nodes", list_of(copies)}})});
  return words;
}

std::string describe_change(const ConsistentHashRing& model) {
  const Outcome& outcome = model.outcome();
  const Change& change = outcome.change;
  if (change.kind == Kind::none) return "";
  if (change.node == 0) {
    return fill(change.kind == Kind::vnodes ? texts::vnodes_migrated : texts::limit_migrated,
                {{"count", model.turnover().moved}});
  }
  if (change.kind == Kind::swapped)
    return fill(texts::swapped, {{"node", model.names().node(change.node)},
                                 {"other", model.names().node(change.partner)}});
  const std::string event =
      fill(sentence_for(change.kind), {{"node", model.names().node(change.node)}});
  const int moved = model.counts_sample() ? model.sample().moved : change.moved;
  if (moved == 0) return fill(texts::no_key_moves, {{"change", event}});
  if (model.counts_sample() || (moved > max_named_keys && !outcome.is_migrating()))
    return fill(texts::many_moves, {{"change", event}, {"count", moved}});
  if (outcome.is_migrating()) return fill(texts::under_way, {{"change", event}, {"count", moved}});
  std::vector<std::string> moves;
  for (std::size_t i = 0; i < outcome.keys.size(); ++i) {
    if (outcome.keys[i].migrates()) moves.push_back(model.describe_move(texts::move_in_list, i));
  }
  return fill(texts::these_moves, {{"change", event}, {"moves", list_of(moves)}});
}

std::string describe_range(const ConsistentHashRing& model) {
  double fewest = max_keys;
  double most = 0;
  for (const Pile& pile : model.piles()) {
    // A removed node counts until its keys have left.
    if (!model.nodes().contains(pile.node) && !model.outcome().is_migrating()) continue;
    fewest = std::min(fewest, pile.owned());
    most = std::max(most, pile.owned());
  }
  return fill(texts::owns_between,
              {{"fewest", number_text(fewest, 0)}, {"most", number_text(most, 0)}});
}

std::string describe_evenness(const ConsistentHashRing& model) {
  return fill(texts::peak_load, {{"most", number_text(model.sample().most, 0)},
                                 {"before", number_text(model.sample().tallest_outline, 0)}});
}

std::string describe_methods(const ConsistentHashRing& model) {
  const auto share = [](const distributed::MethodMoves& method) {
    return percent_text(static_cast<double>(method.moved) / max_keys, 1);
  };
  return fill(texts::told_methods, {{"before", model.compared_change().before.nodes().size()},
                                    {"after", model.compared_change().after.nodes().size()},
                                    {"ring", share(model.methods().front())},
                                    {"hash_mod", share(model.methods().back())}});
}

std::string describe_spread(const ConsistentHashRing& model) {
  return fill(texts::told_spread, {{"count", model.settings().vnodes},
                                   {"measured", percent_text(model.variation(), 0)},
                                   {"expected", percent_text(model.expected_variation(), 0)}});
}

}  // namespace microsims::ring_sim
