// Which positions the puzzle search may treat as one.

#include <algorithm>

#include "../puzzle_search.hpp"
#include "replication_lag/model/model.hpp"

namespace {

// Of all the reads so far, it matters only which nodes have shown the comment.
std::string site_position(const microsims::Model& model) {
  using namespace microsims;
  const ReplicaSet& set = dynamic_cast<const ReplicationLag&>(model).set();
  const auto& cluster = set.cluster();
  const auto reads = set.answered_reads();
  std::string key = phrase({"leader ", set.leader(), set.last_own()->lost ? " lost" : ""});
  for (NodeId node = 0; node < ReplicationLag::nodes; ++node) {
    const bool has_shown = std::any_of(reads.begin(), reads.end(), [&](const auto* read) {
      return read->node == node && set.outcome(*read).sees_last;
    });
    append(key,
           {cluster.up(node) ? ", up " : ", down ", cluster.log(node).size(), " ",
            cluster.log(node).back().write, " ", cluster.applied(node), has_shown ? " shown" : ""});
  }
  for (const Control& control : model.controls().all()) {
    if (control.place == ControlPlace::picture) key += control.is_enabled() ? '+' : '-';
  }
  return key;
}

const play::Merging unsaved_merging{"replication-lag", "unsaved", site_position};

}  // namespace
