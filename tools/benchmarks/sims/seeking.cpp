// Going to any moment of a long run, as the timeline does: time for each jump.

#include <benchmark/benchmark.h>

#include <string>

#include "gossip_protocol_spread/model/model.hpp"
#include "read_replica_load/model/model.hpp"
#include "replication_topology_comparison/model/model.hpp"
#include "stage/session/link.hpp"

using namespace microsims;

namespace {

template <typename M>
std::unique_ptr<Model> make(std::uint64_t seed) {
  return std::make_unique<M>(seed);
}

// A write in each second of a minute, but every sixth second a failure or its repair.
std::string writes_and_failures() {
  std::string query = "?seed=7&do=write-all@0";
  for (int second = 1; second < 60; ++second) {
    const char* deed = second % 12 == 5    ? ",node-1=false@"
                       : second % 12 == 11 ? ",node-1=true@"
                                           : ",write-all@";
    query += deed + std::to_string(second);
  }
  return query + "&at=60";
}

void place_sought(benchmark::State& state, std::unique_ptr<Model> (*make_model)(std::uint64_t),
                  const std::string& query) {
  Sim sim{.id = "any", .title = "Any", .step = 1};
  sim.make_model = make_model;
  std::vector<std::string> warnings;
  const auto session = open_link(sim, query, warnings);
  if (!warnings.empty()) state.SkipWithError(warnings.front().c_str());
  std::int64_t place = 0;
  for (auto _ : state) {
    place = (place + 17) % 40;
    (void)session->seek(seconds_of(session->timeline().end().at * place / 40));
  }
}

BENCHMARK_CAPTURE(place_sought, gossip, make<gossip_sim::GossipProtocolSpread>,
                  "?nodes=2000&exchange=push-pull&loss=80&fanout=4&do=start@0,run-many@1&at=60");
BENCHMARK_CAPTURE(place_sought, replication, make<ReplicationTopologyComparison>,
                  writes_and_failures());
BENCHMARK_CAPTURE(place_sought, read_replicas, make<ReadReplicaLoad>,
                  "?rate=20000&replicas=6&do=measure@0&at=61");

}  // namespace
