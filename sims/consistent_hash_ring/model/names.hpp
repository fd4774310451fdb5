#pragma once
// Our own names for nodes, keys and positions, and the ids of their controls. To call a node or a key what
// the page calls it, use ConsistentHashRing::names().

#include <span>
#include <string>

#include "consistent_hash_ring/model/outcome.hpp"
#include "consistent_hash_ring/texts.hpp"
#include "stage/model/words.hpp"

namespace microsims::ring_sim {

namespace texts = consistent_hash_ring_texts;

/// "A" to "H" for the first eight nodes, "A2" to "H2" for the next eight, and so on up to "H8".
std::string node_label(NodeId node);
/// The label of the key at this index: "k3".
std::string key_label(std::size_t index);
/// The names that are hashed to place the keys: "key_1", "key_2" and so on. The keys on the ring
/// are the first of the sample's.
std::span<const std::string> key_names(std::size_t count = max_keys);
/// The id of the slider that places a token: "place-5", or "place-5b" for a second token.
std::string placement_id(NodeId node, unsigned token);
/// The id of the button that removes a node: "remove-node-5".
std::string removal_id(NodeId node);
/// The id of the button that swaps two nodes' second tokens, in either order: "swap-1-3".
std::string swap_id(NodeId one, NodeId other);
/// The name of the scheme at this index in ConsistentHashRing::methods().
Text method_name(std::size_t method);
/// A position on the ring in whole degrees: "142°".
std::string degrees_text(Hash point);
/// "Keys migrated: 3 / Total keys: 10"
std::string counter_text(Turnover turnover);

}  // namespace microsims::ring_sim
