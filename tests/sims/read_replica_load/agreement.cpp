// Checks the status lines against the model during random play.

#include "../keys.hpp"
#include "../narrated.hpp"
#include "../wander.hpp"
#include "read_replica_load/model/model.hpp"
#include "read_replica_load/texts.hpp"

using namespace microsims;

TEST_CASE("The hint blames writes only when they saturate a node, and throttling is detected",
          "[read-replica-load]") {
  const play::ShowKeys keys{*find_sim("read-replica-load")};
  int filled = 0;
  play::wander<ReadReplicaLoad>("read-replica-load", 6, [&](const ReadReplicaLoad& sim) {
    const auto& options = sim.options();
    if (sim.throttles_writes()) CHECK(options.replicas > 0);
    if (!play::says(play::narrated(sim).status_line().news, read_replica_load_texts::writes_fill))
      return;
    ++filled;
    CHECK(options.traffic.mean_rate * (1 - options.read_share) >= ReadReplicaLoad::service_rate);
  });
  CHECK(filled > 0);

  ReadReplicaLoad sim{1};
  play::set(sim, "read-share", "49");
  play::set(sim, "replicas", "1");
  play::press(sim, "measure");
  sim.advance(10);
  REQUIRE(sim.diagnosis().view() == read_replica_load_texts::stamp_throttled.view());
  REQUIRE(sim.test().figures(0).busy() < 0.9);
  CHECK(sim.throttles_writes());
}
