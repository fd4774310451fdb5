// Labels, tooltips, and descriptions for screen readers.

#include <algorithm>

#include "consistent_hash_ring/model.hpp"
#include "consistent_hash_ring/texts.hpp"

#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

namespace microsims {

namespace texts = consistent_hash_ring_texts;

std::string node_label(distributed::NodeId node) {
  const std::string letter(1, static_cast<char>('A' + (node - 1) % 8));
  return node > 8 ? phrase({letter, (node - 1) / 8 + 1}) : letter;
}

std::string key_label(std::size_t index) {
  return phrase({"k", index + 1});
}

Text method_name(std::size_t method) {
  constexpr Text names[] = {texts::this_ring, texts::method_rendezvous, texts::method_maglev,
                            texts::method_jump, texts::method_hash_mod};
  return names[method];
}

std::string degrees_text(ConsistentHashRing::Point point) {
  return phrase({number_text(distributed::Ring::degrees(point), 0), "°"});
}

std::string ConsistentHashRing::counter() const {
  const int moved = change_.kind == Kind::bound ? change_.reassigned : arrived();
  return fill(texts::counter, {{"moved", moved}, {"all", keys_.size()}});
}

std::string ConsistentHashRing::capacity_text() const {
  if (!capacity()) return "";
  const bool copies_too = replicas() > 1 && !counts_background();
  return fill(copies_too ? texts::most_without_copies : texts::most, {{"count", *capacity()}});
}

std::string ConsistentHashRing::describe_key(std::size_t index) const {
  const Key& key = keys_[index];
  const NodeId first = ring_.next(key.point).owner;
  std::string words = fill(first == key.owner ? texts::way_of_key : texts::way_past_full_node,
                           {{"key", key_label(index)},
                            {"node", node_label(first)},
                            {"at", number_text(Ring::degrees(key.point), 1)},
                            {"owner", node_label(key.owner)},
                            {"way", number_text(Ring::degrees(key.distance()), 1)}});

  std::vector<std::string> copies;
  for (const NodeId node : replicas_of(key)) copies.push_back(node_label(node));
  copies.erase(copies.begin());
  if (!copies.empty()) append(words, {" ", fill(texts::copies_on, {{"nodes", list_of(copies)}})});
  return words;
}

std::string ConsistentHashRing::node_tooltip(NodeId node) const {
  if (!nodes().contains(node)) return fill(texts::node_left, {{"node", node_label(node)}});
  const std::string tip = fill(texts::node_tip, {{"node", node_label(node)},
                                                 {"name", nodes().at(node).name},
                                                 {"count", vnodes_},
                                                 {"share", percent_text(share_of_ring(node))},
                                                 {"keys", keys_at(node).size()},
                                                 {"all", keys_.size()}});
  if (!counts_background()) return tip;
  return phrase(
      {tip, "\n",
       fill(texts::node_tip_sample, {{"count", number_text(background_keys()[node], 0)}})});
}

std::string ConsistentHashRing::describe_move(Text sentence, std::size_t index) const {
  const Key& key = keys_[index];
  return fill(
      sentence,
      {{"key", key_label(index)}, {"from", node_label(key.from)}, {"to", node_label(key.owner)}});
}

std::string ConsistentHashRing::describe_change() const {
  if (change_.kind == Kind::none) return "";
  const int reassigned = change_.reassigned;
  if (change_.kind == Kind::vnodes) {
    return fill(reassigned ? texts::vnodes_moved_some : texts::vnodes_moved_none,
                {{"vnodes", vnodes_}, {"count", reassigned}, {"before", change_.vnodes_before}});
  }
  if (change_.kind == Kind::bound && bound() == 0) {
    return fill(reassigned ? texts::no_limit_moved_some : texts::no_limit_moved_none,
                {{"count", reassigned}});
  }
  if (change_.kind == Kind::bound) {
    return fill(reassigned ? texts::limit_moved_some : texts::limit_moved_none,
                {{"times", bound()}, {"count", reassigned}});
  }
  const std::string change = fill(change_.kind == Kind::joined ? texts::node_joined
                                  : change_.kind == Kind::left ? texts::node_left
                                                               : texts::node_moved,
                                  {{"node", node_label(change_.node)}});
  if (change_.moved == 0) return fill(texts::no_key_moves, {{"change", change}});
  if (is_migrating()) return fill(texts::under_way, {{"change", change}, {"count", change_.moved}});
  if (change_.moved > max_named_keys)
    return fill(texts::many_moves, {{"change", change}, {"count", change_.moved}});
  std::vector<std::string> moves;
  for (std::size_t i = 0; i < keys_.size(); ++i) {
    if (keys_[i].migrates()) moves.push_back(describe_move(texts::move_in_list, i));
  }
  return fill(texts::these_moves, {{"change", change}, {"moves", list_of(moves)}});
}

// The bars of the histogram while it counts the background keys.
std::string ConsistentHashRing::describe_sample() const {
  std::vector<std::string> bars;
  double fewest = max_keys, most = 0;
  for (const Node& node : nodes()) {
    const double keys = background_keys()[node.id];
    fewest = std::min(fewest, keys);
    most = std::max(most, keys);
    bars.push_back(
        fill(texts::sample_bar, {{"node", node_label(node.id)}, {"count", number_text(keys, 0)}}));
  }
  std::string text = nodes().size() <= default_max_nodes
                         ? fill(texts::sample_bars, {{"bars", list_of(bars)}})
                         : fill(texts::sample_between, {{"fewest", number_text(fewest, 0)},
                                                        {"most", number_text(most, 0)}});
  if (const double gain = background_gain(change_.node); gain != 0) {
    append(text, {" ", fill(gain > 0 ? texts::sample_joined : texts::sample_left,
                            {{"node", node_label(change_.node)},
                             {"count", number_text(gain > 0 ? gain : -gain, 0)}})});
  }
  return text;
}

std::string ConsistentHashRing::describe() const {
  std::string text;
  if (is_comparing() && can_show_hash_mod())
    text =
        fill(texts::told_comparing, {{"count", change_.by_hash_mod}, {"all", keys_.size()}}) + " ";
  // The story draws the sample in place of the keys on the ring, so their counts would mislead.
  if (counts_background()) {
    return phrase({text, fill(texts::ring_of_sample, {{"nodes", nodes().size()}}), " ",
                   fill(texts::vnodes_now, {{"count", vnodes_}}), " ", describe_sample(),
                   followed() ? " " + describe_key(*followed()) : ""});
  }
  text += fill(texts::ring_now, {{"nodes", nodes().size()}, {"keys", keys_.size()}});
  if (change_.kind != Kind::vnodes)
    append(text, {" ", fill(texts::vnodes_now, {{"count", vnodes_}})});
  std::vector<std::string> parts;
  std::size_t fewest = max_keys, most = 0;
  std::vector<std::vector<std::size_t>> keys_by_node(max_nodes + 1);
  for (std::size_t i = 0; i < keys_.size(); ++i) keys_by_node[holder(keys_[i])].push_back(i);
  for (const Node& node : nodes()) {
    const std::vector<std::size_t>& held = keys_by_node[node.id];
    fewest = std::min(fewest, held.size());
    most = std::max(most, held.size());
    std::vector<std::string> names;
    for (const std::size_t key : held) {
      if (keys_.size() <= max_named_keys) names.push_back(key_label(key));
    }
    parts.push_back(
        fill(names.empty() ? texts::owns : texts::owns_these,
             {{"node", node_label(node.id)}, {"count", held.size()}, {"keys", list_of(names)}}));
  }
  append(text, {" ", nodes().size() <= default_max_nodes
                         ? as_sentence(list_of(parts))
                         : fill(texts::owns_between, {{"fewest", fewest}, {"most", most}})});
  if (!has_moved_slider()) append(text, {" ", as_sentence(counter())});
  const std::string change = describe_change();
  if (!change.empty()) append(text, {" ", change});
  if (const auto key = followed()) append(text, {" ", describe_key(*key)});
  return text;
}

std::string ConsistentHashRing::describe_methods() const {
  const auto share = [](const distributed::MethodMoves& method) {
    return percent_text(static_cast<double>(method.moved) / max_keys, 1);
  };
  return fill(texts::told_methods, {{"before", compared_.before.nodes().size()},
                                    {"after", compared_.after.nodes().size()},
                                    {"ring", share(methods().front())},
                                    {"hash_mod", share(methods().back())}});
}

std::string ConsistentHashRing::describe_spread() const {
  return fill(texts::told_spread, {{"count", vnodes_},
                                   {"measured", percent_text(variation(), 0)},
                                   {"expected", percent_text(expected_variation(), 0)}});
}

std::string ConsistentHashRing::describe_experiments() const {
  std::string text;
  if (change_.is_membership()) {
    text = phrase(
        {fill(texts::ring_moved, {{"count", change_.moved}, {"all", keys_.size()}}), " ",
         fill(texts::hash_mod_moved, {{"count", change_.by_hash_mod}, {"all", keys_.size()}}),
         " "});
  }
  text += describe_methods();
  std::size_t index = 0;
  for (const auto& method : methods()) {
    append(text, {" ", fill(texts::told_method,
                            {{"method", method_name(index++)},
                             {"share", percent_text(static_cast<double>(method.moved) / max_keys)},
                             {"times", number_text(method.max_over_mean, 2)}})});
  }
  append(text, {" ",
                fill(texts::told_laws, {{"share", percent_text(compared_.least())},
                                        {"hash_mod", percent_text(compared_.hash_mod_law())}}),
                " ", describe_spread()});
  for (const int vnodes : {1, 10, 50}) {
    append(
        text,
        {" ", fill(texts::told_spread_with,
                   {{"count", vnodes}, {"share", percent_text(spread_with(vnodes).variation())}})});
  }
  return text;
}

}  // namespace microsims
