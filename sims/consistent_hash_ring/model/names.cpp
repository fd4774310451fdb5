#include "consistent_hash_ring/model/names.hpp"

#include <algorithm>

namespace microsims::ring_sim {

std::string node_label(NodeId node) {
  const std::string letter(1, static_cast<char>('A' + (node - 1) % 8));
  return node > 8 ? phrase({letter, (node - 1) / 8 + 1}) : letter;
}

std::string key_label(std::size_t index) {
  return phrase({"k", index + 1});
}

std::span<const std::string> key_names(std::size_t count) {
  static std::vector<std::string> names;
  names.reserve(max_keys);  // so that earlier spans stay valid
  while (names.size() < count) names.push_back(phrase({"key_", names.size() + 1}));
  return std::span{names}.first(count);
}

std::string placement_id(NodeId node, unsigned token) {
  return phrase({"place-", node, token == 0 ? "" : "b"});
}

std::string removal_id(NodeId node) {
  return phrase({"remove-node-", node});
}

std::string swap_id(NodeId one, NodeId other) {
  return phrase({"swap-", std::min(one, other), "-", std::max(one, other)});
}

Text method_name(std::size_t method) {
  constexpr Text names[] = {texts::this_ring, texts::method_rendezvous, texts::method_maglev,
                            texts::method_jump, texts::method_hash_mod};
  return names[method];
}

std::string degrees_text(Hash point) {
  return phrase({number_text(distributed::Ring::degrees(point), 0), "°"});
}

std::string counter_text(Turnover turnover) {
  return fill(texts::counter, {{"moved", turnover.moved}, {"all", turnover.all}});
}

}  // namespace microsims::ring_sim
