// What is said agrees with the picture, over random play.

#include <regex>

#include "../wander.hpp"
#include "replication_topology_comparison/model.hpp"
#include "stage/model/words.hpp"

using namespace microsims;
namespace texts = replication_topology_comparison_texts;

TEST_CASE("Events and description name bids as the picture does",
          "[replication-topology-comparison]") {
  using Comparison = ReplicationTopologyComparison;
  const std::regex numbered{R"(\b([Ww]rites? |v)\d)"};
  int losses = 0;
  play::wander<Comparison>("replication-topology-comparison", 20, [&](const Comparison& sim) {
    CHECK_FALSE(std::regex_search(sim.describe(), numbered));
    const auto& marks = sim.record().marks();
    if (marks.empty() || marks.back().command) return;
    CHECK_FALSE(std::regex_search(marks.back().words, numbered));
    const auto& bids = sim.clusters().single().writes();
    if (bids.empty() || !bids.back().lost) return;
    ++losses;
    const std::string bid = bid_text(bids.back().value);
    CHECK(std::any_of(marks.begin(), marks.end(), [&](const Mark& mark) {
      return mark.words == fill(texts::lost_confirmed, {{"bid", bid}}) ||
             mark.words == fill(texts::lost_unconfirmed, {{"bid", bid}});
    }));
  });
  CHECK(losses > 0);
}

TEST_CASE("Leaderless keeps the bid whichever node dies at the chosen moment",
          "[replication-topology-comparison]") {
  for (std::uint64_t seed = 0; seed < 10; ++seed) {
    for (const NodeId node : World::all) {
      ReplicationTopologyComparison sim{seed};
      play::press(sim, "write-all");
      sim.advance(0.16);
      REQUIRE(sim.moment() == "only-leader-has-it");
      play::set(sim, node_id(static_cast<int>(node)), "false");
      sim.advance(play::long_enough);
      CHECK(sim.fate(Topology::leaderless).copies > 1);
    }
  }
}
