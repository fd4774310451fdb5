#include "consistent_hash_ring/view/labels.hpp"

#include "consistent_hash_ring/texts.hpp"

namespace microsims::ring_sim {

namespace texts = consistent_hash_ring_texts;

std::string capacity_text(const ConsistentHashRing& model) {
  const std::optional<int> capacity = model.capacity();
  if (!capacity) return "";
  const bool copies_too = model.settings().replicas() > 1 && !model.counts_sample();
  return fill(copies_too ? texts::most_without_copies : texts::most, {{"count", *capacity}});
}

std::string node_tooltip(const ConsistentHashRing& model, NodeId node) {
  const Outcome& outcome = model.outcome();
  if (!model.nodes().contains(node)) {
    if (node != outcome.change.node) return texts::not_on_ring;
    return fill(texts::node_left, {{"node", node_label(node)}});
  }
  std::string tip = fill(texts::node_tip, {{"node", node_label(node)},
                                           {"name", model.nodes().at(node).name},
                                           {"count", model.settings().vnodes},
                                           {"share", percent_text(model.share_of_ring(node))},
                                           {"keys", outcome.owned_by(node)},
                                           {"all", outcome.keys.size()}});
  if (model.counts_sample()) {
    append(tip, {"\n", fill(texts::node_tip_sample,
                            {{"count", number_text(model.sample().keys[node], 0)}})});
  }
  return tip;
}

}  // namespace microsims::ring_sim
