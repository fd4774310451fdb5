#include <algorithm>
#include <set>

#include "../simulation/seeds.hpp"
#include "replication/replica_set.hpp"
#include "text/phrase.hpp"

namespace replica_set_faults {

using namespace distributed;
using namespace distributed::replication;
using simulation::Draw, simulation::Harness, simulation::never;

struct Set : ReplicaSet {
  using ReplicaSet::ReplicaSet;
  bool has_lost_a_write = false;  // at any time, because a later failover can bring it back
};

ReplicaSetSettings any_settings(Draw& draw) {
  return {
      .mode = draw.one_of("mode", {ReplicationMode::asynchronous, ReplicationMode::semi_synchronous,
                                   ReplicationMode::synchronous}),
      .acks = draw.number("acks", 1, 3),
      .ack_timeout_ms = draw.one_of("timeout", {50, 10'000}),
      .link_ms = draw.one_of("link", {0, 10, 40}),
      .far = draw.flag("far"),
      .apply_ms = draw.one_of("apply", {0, 10, 50})};
}

Harness<Set> harness_with(Remedy remedy) {
  const auto make = [remedy](Draw& draw) {
    Set set{draw.rng()()};
    set.change(any_settings(draw));
    set.set_remedy(remedy);
    return set;
  };
  Harness<Set> harness{make, {.steps = 40}};
  harness.operation(
      "write", [](Set& set, Draw& draw) { draw.flag("long") ? set.write_long() : set.write(); },
      [](const Set& set) { return set.last_own()->latency() != never; });
  harness.operation(
      "read", [](Set& set, Draw& draw) { set.read(draw.node()); },
      [](const Set& set) { return set.cluster().reads().back().done(); });
  harness.operation("crash the leader", [](Set& set, Draw&) { set.crash_leader(); });
  harness.operation("set",
                    [](Set& set, Draw& draw) { set.cut_off_leader(draw.flag("leader cut off")); });
  harness.operation("change", [](Set& set, Draw& draw) { set.change(any_settings(draw)); });
  harness.invalid_call("wait for 4 replicas",
                       [](Set& set, Draw&) { set.change({.acks = 4, .link_ms = 500}); });
  harness.invalid_call("set a negative latency",
                       [](Set& set, Draw&) { set.change({.link_ms = -1}); });
  harness.invalid_call("read from node 9", [](Set& set, Draw&) { set.read(9); });
  harness.invalid_call("crash node 9", [](Set& set, Draw&) { set.crash(9); });
  harness.repair([](Set& set, Draw&) { set.cut_off_leader(false); });
  harness.state([](const Set& set) {
    return phrase({"acks ", set.settings().acks, ", link ", set.settings().link_ms});
  });
  harness.always(
      "lost() lists each write at most once, and only if it is lost", [](const Set& set) {
        std::set<std::uint32_t> seen;
        return std::all_of(set.lost().begin(), set.lost().end(), [&](std::uint32_t write) {
          return seen.insert(write).second && set.cluster().writes()[write - 1].lost;
        });
      });
  harness.at_rest("no read still waits at a node", [](const Set& set) {
    const std::vector<NodeRead>& reads = set.cluster().reads();
    return std::none_of(reads.begin(), reads.end(), [](const NodeRead& read) {
      return read.arrived_at != never && read.served_at == never && read.discarded_at == never;
    });
  });
  harness.at_rest("every node has applied everything",
                  [](const Set& set) { return set.furthest_behind() == 0; });
  return harness;
}

TEST_CASE("A replica set holds under random faults", "[harness]") {
  Harness<Set> harness = harness_with(Remedy::wait_for_position);
  harness.always("a read that waited successfully is neither stale nor backwards", [](Set& set) {
    const std::vector<const NodeRead*> reads = set.answered_reads();
    return set.failovers() > 0 ||
           std::none_of(reads.begin(), reads.end(), [&](const NodeRead* read) {
             return read->satisfied && (set.outcome(*read).stale || set.outcome(*read).backwards);
           });
  });
  check_seeds(harness, 200);
}

TEST_CASE("A read from the leader is stale only after a failover has lost a write", "[harness]") {
  Harness<Set> harness = harness_with(Remedy::leader);
  harness.always("the client reads its writes", [](Set& set) {
    const std::vector<WriteRecord>& writes = set.cluster().writes();
    set.has_lost_a_write |= std::any_of(writes.begin(), writes.end(),
                                        [](const WriteRecord& write) { return write.lost; });
    return set.has_lost_a_write || set.reads_that_are(&ReplicaSet::Outcome::stale) == 0;
  });
  harness.always("without a failover, reads are monotonic", [](const Set& set) {
    return set.failovers() > 0 || set.reads_that_are(&ReplicaSet::Outcome::backwards) == 0;
  });
  check_seeds(harness, 200);
}

TEST_CASE("A read from the leader sees the client's write, even across failovers") {
  for (const int failovers : {1, 2}) {
    ReplicaSet set{1};
    set.change({.link_ms = 0});
    set.set_remedy(Remedy::leader);
    set.write_long();
    set.advance_to(set.now() + simulation::milliseconds(30));  // acknowledged, but not yet applied
    set.crash_leader();
    const std::uint32_t read = set.read(std::nullopt);
    if (failovers == 2) {
      set.crash_leader();
      set.restart(1);
    }
    set.advance_to(set.now() + simulation::seconds(5));
    CHECK(set.cluster().reads()[read - 1].version == set.last_own()->number);
  }
}

TEST_CASE("A replica set settles after a crash has discarded a waiting read") {
  ReplicaSet set{1};
  set.set_remedy(Remedy::wait_for_position);
  set.write_long();
  set.advance_to(set.now() + simulation::milliseconds(20));
  set.read(3);
  set.advance_to(set.now() + simulation::milliseconds(20));
  set.crash(3);
  set.restart(3);
  set.advance_to(set.now() + simulation::seconds(60));
  CHECK(set.cluster().reads().back().discarded_at != never);
  CHECK(set.settled());
}

}  // namespace replica_set_faults
