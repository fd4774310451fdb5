// Labels, tooltips, and descriptions for screen readers.

#include "consistent_hash_ring/model.hpp"
#include "consistent_hash_ring/texts.hpp"

#include "stage/model/words.hpp"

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
  if (!nodes().contains(node) && node != change_.node) return texts::not_on_ring;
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
