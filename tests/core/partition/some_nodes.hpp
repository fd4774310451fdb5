#pragma once

#include <string>
#include <vector>

#include "partition/nodes.hpp"

namespace testing {

/// Nodes of equal weight with the ids from `first` on. Node 7 has the name "node-7".
inline std::vector<distributed::Node> some_nodes(distributed::NodeId count,
                                                 distributed::NodeId first = 1) {
  std::vector<distributed::Node> nodes;
  for (auto id = first; id < first + count; ++id) {
    nodes.push_back({.id = id, .name = "node-" + std::to_string(id)});
  }
  return nodes;
}

}  // namespace testing
