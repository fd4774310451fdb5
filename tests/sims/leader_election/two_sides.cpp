#include <catch2/catch_test_macros.hpp>

#include "../play.hpp"
#include "leader_election/model/model.hpp"

TEST_CASE(
    "Leader Election: a partition into two sides leaves a majority, however many nodes there are",
    "[leader-election]") {
  for (microsims::NodeId nodes = 3; nodes <= microsims::LeaderElection::most_nodes; ++nodes) {
    CAPTURE(nodes);
    microsims::LeaderElection sim{1};
    play::set(sim, "nodes", std::to_string(nodes));
    play::press(sim, "two-sides");
    const microsims::NodeId majority = nodes / 2 + 1;
    microsims::NodeId in_majority = 0;
    for (microsims::NodeId node = 0; node < nodes; ++node)
      in_majority += sim.reaches_majority(node);
    CHECK(in_majority == majority);
    microsims::NodeId cut = 0;
    for (int link = 1; link <= sim.links(); ++link) cut += sim.is_cut(link);
    CHECK(cut == majority * (nodes - majority));
  }
}
