// How the reader's moves lead through the figure's dare. It changes what the bars count, and never the ring.

#include "consistent_hash_ring/model/model.hpp"

namespace microsims::ring_sim {

bool ConsistentHashRing::suits_dare() const {
  return !settings_.has_limit() && settings_.replicas() == 1 && can_remove() &&
         node_limit_ <= Placements::nodes;
}

// Dragging one of many virtual nodes would hardly change the load.
bool ConsistentHashRing::offers_dare() const {
  const Dare::Stage stage = outcome_.dare.stage;
  const bool is_open = stage == Dare::Stage::offered || stage == Dare::Stage::balancing ||
                       stage == Dare::Stage::node_left;
  return is_open && settings_.vnodes == 1 && suits_dare();
}

std::optional<int> ConsistentHashRing::even_load() const {
  if (!outcome_.dare.is_on() || settings_.vnodes > 1) return std::nullopt;
  return static_cast<int>(Dare::tolerance * max_keys / static_cast<double>(nodes().size()));
}

bool ConsistentHashRing::exceeds_even_load(NodeId node) const {
  const std::optional<int> most = even_load();
  return most && sample().keys[node] > *most;
}

bool ConsistentHashRing::awaits_removal() const {
  return outcome_.dare.stage == Dare::Stage::balancing && !exceeds_even_load(sample().busiest);
}

// A dare that was dropped halfway stays open, but it isn't set again after its verdict.
void ConsistentHashRing::offer_dare() {
  Dare::Stage& stage = outcome_.dare.stage;
  const bool was_judged = stage == Dare::Stage::judged || stage == Dare::Stage::over;
  stage = was_judged ? Dare::Stage::over : Dare::Stage::offered;
  sample_.reset();
  preview_.reset();
}

// The bars go back to the keys that the setting names.
void ConsistentHashRing::leave_dare() {
  outcome_.change.keeps_sample = false;
  preview_.reset();
  if (outcome_.dare.is_on()) offer_dare();
}

void ConsistentHashRing::follow_dare_to_drag() {
  if (offers_dare()) {
    outcome_.dare = {.stage = Dare::Stage::balancing};
    outcome_.change.keeps_sample = true;
  } else if (outcome_.dare.is_on()) {
    offer_dare();
  }
}

// Once a node has left, the slider shows the same removal with another number of virtual nodes.
void ConsistentHashRing::follow_dare_to_slider() {
  if (!outcome_.dare.has_lost_node()) {
    offer_dare();
    return;
  }
  earlier_ring_ = compared_.before;
  if (settings_.vnodes == max_vnodes) outcome_.dare.stage = Dare::Stage::judged;
}

}  // namespace microsims::ring_sim
