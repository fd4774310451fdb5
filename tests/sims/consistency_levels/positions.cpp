// Which positions the puzzle search may treat as one.

#include "../puzzle_search.hpp"
#include "consistency_levels/model/model.hpp"

namespace {

// Sequential consistency ignores real time, so only the order of each client's own calls matters.
std::string feed_position(const microsims::Model& model) {
  using namespace microsims;
  const auto& feed = dynamic_cast<const ConsistencyLevels&>(model);
  std::string key;
  for (NodeId client = 0; client < ConsistencyLevels::clients; ++client) {
    for (const StoreCall& call : feed.store().calls()) {
      if (ConsistencyLevels::client_of(call) != client) continue;
      append(key,
             {call.kind == Operation::write ? "w" : "r", call.key, call.write != 0 ? "+" : "-"});
      if (!call.answered()) append(key, {"@", call.node});
    }
    key += ", ";
  }
  for (NodeId node = 0; node < ConsistencyLevels::nodes; ++node) {
    for (const std::uint32_t written : {0U, 1U})
      key += feed.store().latest(node, written) != 0 ? '+' : '-';
    for (NodeId to = 0; to < ConsistencyLevels::nodes; ++to) {
      key += feed.can_deliver(ConsistencyLevels::lane_of_node(node),
                              ConsistencyLevels::lane_of_node(to))
                 ? 'd'
                 : ' ';
    }
  }
  return key;
}

const play::Merging first_merging{"consistency-levels", "first", feed_position};

}  // namespace
