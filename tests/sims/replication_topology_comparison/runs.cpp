// What the scenarios' links lead to.

#include <catch2/catch_test_macros.hpp>

#include "played.hpp"

using namespace microsims;

namespace {

TopologyOutcome fate(const Session& session, Topology topology) {
  return play::model_of<ReplicationTopologyComparison>(session).outcome(topology);
}

}  // namespace

TEST_CASE("A failover loses an acknowledged write, unless the leader waited for a replica",
          "[replication-topology-comparison]") {
  const std::string crash = "&seed=7&do=simulate-write@0,node-1=false@0.3&at=33";
  const auto async = play::open(played_comparison, "?topology=single-leader" + crash);
  CHECK(fate(*async, Topology::single_leader) == TopologyOutcome::lost);
  const auto semi = play::open(played_comparison, "?replication=semi-synchronous" + crash);
  CHECK(fate(*semi, Topology::single_leader) == TopologyOutcome::replicated);
}

TEST_CASE("A slow replica serves stale reads without delaying the client",
          "[replication-topology-comparison]") {
  const auto session =
      play::open(played_comparison, "?seed=7&do=simulate-write@0,delay=m10@0.1,delay=m10@0.1&at=2");
  const auto metrics = session->model().metrics();
  CHECK(find_metric(metrics, "clientLatencyMs").value == 10.);
  CHECK_FALSE(find_metric(metrics, "everywhereMs").value);
  CHECK(find_metric(metrics, "staleShare").value == 0.2);
}

TEST_CASE("The last write wins, and two acknowledgments are not a quorum",
          "[replication-topology-comparison]") {
  const auto conflict =
      play::open(played_comparison, "?topology=multi-leader&seed=8&do=ann-to-1@0,ben-to-3@0&at=3");
  CHECK(fate(*conflict, Topology::multi_leader) == TopologyOutcome::overwritten);
  const auto hangs = play::open(played_comparison,
                                "?topology=leaderless&seed=7&do=node-2=false@0,node-4=false@0,node-"
                                "5=false@0,simulate-write@0.5&at=6");
  CHECK(fate(*hangs, Topology::leaderless) == TopologyOutcome::unanswered);
  CHECK_FALSE(hangs->model().moving());
  CHECK(find_metric(hangs->model().metrics(), "everywhereMs").value.has_value());
}

TEST_CASE("An overwritten balance doesn't win when two copies are dropped",
          "[replication-topology-comparison]") {
  const auto session = play::open(
      played_comparison, "?topology=multi-leader&do=ann-to-1@0,ben-to-3@0,ben-to-3@0&at=0.09");
  const auto last_copy = [&](NodeId from, NodeId to) {
    MessageNumber number = 0;
    for (const Message& message : session->timeline().record().messages()) {
      if (message.from == Clusters::lane(Topology::multi_leader, from) &&
          message.to == Clusters::lane(Topology::multi_leader, to))
        number = message.number;
    }
    return phrase({"drop=m", number, "@0.09"});
  };
  const auto dropped = play::open(
      played_comparison, phrase({"?topology=multi-leader&do=ann-to-1@0,ben-to-3@0,ben-to-3@0,",
                                 last_copy(0, 2), ",", last_copy(2, 0), "&at=60"}));
  const Clusters& clusters = play::model_of<ReplicationTopologyComparison>(*dropped).clusters();
  for (const NodeId node : World::all) CHECK(clusters.value(Topology::multi_leader, node) == "400");
}

TEST_CASE("A leaderless write is acknowledged although two of its nodes crash in turn",
          "[replication-topology-comparison]") {
  for (const char* first : {"0", "0.1", "0.3"}) {
    for (const char* second : {"1", "1.1", "1.3"}) {
      const auto session =
          play::open(played_comparison,
                     phrase({"?topology=leaderless&seed=3&do=simulate-write@0,node-3=false@", first,
                             ",node-4=false@", second, "&at=60"}));
      INFO("crashes at " << first << " and " << second);
      CHECK(find_metric(session->model().metrics(), "clientLatencyMs").value);
    }
  }
}
