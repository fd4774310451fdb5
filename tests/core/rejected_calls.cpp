// Every index and id is checked, and a call that throws leaves its object as it was.

#include "rejected_calls.hpp"

#include <string>
#include <vector>

#include "clocks/hybrid_clock.hpp"
#include "clocks/lamport_clock.hpp"
#include "clocks/stamped_events.hpp"
#include "crdt/g_counter.hpp"
#include "crdt/pn_counter.hpp"
#include "election/ballot.hpp"
#include "failure/phi_accrual.hpp"
#include "gossip/anti_entropy.hpp"
#include "gossip/rumor.hpp"
#include "gossip/spread_trials.hpp"
#include "lag/apply_queue.hpp"
#include "partition/bounded_loads.hpp"
#include "partition/cached_directory.hpp"
#include "partition/directory.hpp"
#include "partition/geographic.hpp"
#include "partition/hash_mod.hpp"
#include "partition/jump.hpp"
#include "partition/list.hpp"
#include "partition/maglev.hpp"
#include "partition/range.hpp"
#include "partition/rendezvous.hpp"
#include "queueing/arrivals.hpp"
#include "queueing/requests.hpp"
#include "queueing/routing.hpp"
#include "queueing/server.hpp"
#include "random/elementary.hpp"
#include "repair/hash_tree.hpp"
#include "replication/apply_schedule.hpp"
#include "replication/conflict.hpp"
#include "replication/replica_set.hpp"
#include "sharding/sharded_table.hpp"

namespace rejected_calls {

using namespace distributed;
using simulation::never;

TEST_CASE("Clocks and counters reject a call without a trace", "[edges]") {
  check_rejects("LamportClock", LamportClock{}, [](auto& clock) { return clock.tick(); },
                {[](auto& clock) { clock.receive(UINT64_MAX); }});
  check_rejects("HybridClock", HybridClock{}, [](auto& clock) { return clock.tick(5); },
                {[](auto& clock) {
                  clock.receive({never, UINT32_MAX}, 0);
                }});

  StampedEvents events({0, never});
  events.write(0, 10);
  check_rejects("StampedEvents", events,
                [](auto& each) { return each.events().at(each.write(0, 10)).lamport; },
                {[](auto& each) { each.write(2, 20); }, [](auto& each) { each.write(0, 9); },
                 [](auto& each) { each.write(1, 20); }, [](auto& each) { each.receive(0, 20, 0); },
                 [](auto& each) { each.set_offset(2, 0); },
                 [](auto& each) { each.compare(Stamp::wall, 0, 1); },
                 [](auto& each) { each.kept(Stamp::bounded, {1}); },
                 [](auto& each) { each.done(Stamp::wall, 1); }});

  const auto itself = [](auto& object) { return object; };
  GCounter full;
  full.increment(0, UINT64_MAX);
  check_rejects("GCounter", full, itself, {[](auto& counter) { counter.increment(0); }});
  PnCounter low;
  low.add(0, INT64_MIN);
  check_rejects("PnCounter", low, itself, {[](auto& counter) { counter.add(0, INT64_MIN); }});
}

TEST_CASE("Elections, detectors and gossip reject a call without a trace", "[edges]") {
  check_rejects("Ballot", election::Ballot{UINT32_MAX, 1},
                [](auto& ballot) {
                  return std::pair{ballot.term, ballot.voted_for};
                },
                {[](auto& ballot) { ballot.stand(0); }});
  check_rejects("Votes", election::Votes{},
                [](auto& votes) { return votes.count() + votes.has(64); },
                {[](auto& votes) { votes.add(64); }});

  const auto check_detector = [](auto detector) {
    detector.heartbeat(1000);
    check_rejects(
        "a phi detector", detector, [](auto& each) { return each.phi(3000); },
        {[](auto& each) { each.heartbeat(999); }, [](auto& each) { each.heartbeat(infinity); }});
  };
  check_detector(failure::PhiNormal{});
  check_detector(failure::PhiExponential{});
  CHECK_THROWS_AS(failure::PhiNormal({.first_estimate = 1.7e308}), std::invalid_argument);

  check_rejects("AntiEntropy", gossip::AntiEntropy{3, 1, gossip::Exchange::push},
                [](auto& replicas) { return replicas.cycle() + replicas.stale(0); },
                {[](auto& replicas) { replicas.write(3, 0, 1); },
                 [](auto& replicas) { replicas.write(0, 1, 1); },
                 [](auto& replicas) { replicas.version(0, 1); }});
  check_rejects("RumorMongering", gossip::RumorMongering{{.nodes = 3}},
                [](auto& rumor) { return rumor.susceptible(); },
                {[](auto& rumor) { rumor.start(3); }, [](auto& rumor) { rumor.interest(3); }});
  gossip::SpreadTrials trials;
  trials.begin({}, 1);
  check_rejects("SpreadTrials", trials,
                [](auto& each) { return each.tally(gossip::Exchange::push, 5).rounds; },
                {[](auto& each) { each.begin({.fanout = 0}, 2); }});
}

TEST_CASE("Queues reject a call without a trace", "[edges]") {
  using namespace queueing;
  ApplyQueue follower;
  follower.commit(1);
  check_rejects("ApplyQueue", follower, [](auto& each) { return each.advance(2).at(0).applied_at; },
                {[](auto& each) { each.commit(-1); }, [](auto& each) { each.advance(infinity); },
                 [](auto& each) { each.set_speed(-1); }});
  const auto second_arrival = [](Arrivals& arrivals) {
    arrivals.pop();
    return arrivals.next();
  };
  check_rejects(
      "Arrivals", Arrivals{{10}, Generator{1}}, second_arrival,
      {[](auto& each) { each.change({2e9}, 0); }, [](auto& each) { each.change({-1}, 0); }});
  check_rejects(
      "Server", Server{}, [](auto& server) { return server.done(Job::read); },
      {[](auto& server) { server.finish(); }, [](auto& server) { server.add({.work = -1}, 0); },
       [](auto& server) { server.set_speed(-1, 0); }});
  const std::vector<std::size_t> lengths{0, 0};
  check_rejects("Router", queueing::Router{Routing::round_robin, Generator{1}},
                [&](auto& router) { return router.pick(lengths, 0); },
                {[](auto& router) { router.pick({}, 0); }});
  check_rejects(
      "Requests", Requests{{}}, [](auto& requests) { return requests.open({}); },
      {[](auto& requests) { requests.attempt(0, 0); },
       [](auto& requests) { requests.pop_timeout(); }, [](auto& requests) { requests.pop_retry(); },
       [](auto& requests) { requests.give_up_attempt(0, 0); },
       [](auto& requests) { requests.close(0); }, [](auto& requests) { requests.is_current(0, 0); },
       [](auto& requests) { requests.set_retries({.attempts = 0}); }});
}

TEST_CASE("A request's slot is freed only once", "[edges]") {
  queueing::Requests requests{{}};
  requests.close(requests.open({}));
  check_rejects("Requests", requests,
                [](auto& each) {
                  return std::pair{each.open({}), each.open({})};
                },
                {[](auto& each) { each.close(0); }, [](auto& each) { each.attempt(0, 0); },
                 [](auto& each) { each.give_up_attempt(0, 0); }});
  check_rejects("Line", queueing::Line<int>{}, [](auto& line) { return line.size(); },
                {[](auto& line) { line.pop(); }, [](auto& line) { line.front(); },
                 [](auto& line) { static_cast<void>(line[0]); }});
}

template <typename Cluster>
void check_membership(const char* name, Cluster cluster) {
  cluster.join({.id = 1, .name = "a", .region = "eu"});
  const auto owners_after_join = [](Cluster& each) {
    each.join({.id = 2, .name = "b", .region = "eu"});
    std::vector<NodeId> owners;
    for (int key = 0; key < 50; ++key) owners.push_back(each.owner(std::to_string(key)));
    return std::pair{owners, each.nodes().total_weight()};
  };
  check_rejects(name, cluster, owners_after_join,
                {[](Cluster& each) { each.join({.id = 1, .name = "c", .region = "us"}); },
                 [](Cluster& each) { each.join({.id = 3, .name = "a", .region = "us"}); },
                 [](Cluster& each) {
                   each.join({3, "c", 0, "us"});
                 },
                 [](Cluster& each) { each.leave(9); }, [](Cluster& each) { each.reweight(9, 2); },
                 [](Cluster& each) { each.reweight(1, infinity); }});
}

TEST_CASE("Partitioners reject a call without a trace", "[edges]") {
  check_membership("Ring", Ring{});
  check_membership("BoundedLoads", BoundedLoads<>{});
  check_membership("Directory", Directory<>{});
  check_membership("GeographicPartitioner", GeographicPartitioner<>{});
  check_membership("HashModPartitioner", HashModPartitioner{});
  check_membership("JumpPartitioner", JumpPartitioner{});
  check_membership("ListPartitioner", ListPartitioner{{"1", "2"}});
  check_membership("LogicalShards", LogicalShards{});
  check_membership("MaglevPartitioner", MaglevPartitioner{{}, 101});
  check_membership("RangePartitioner", RangePartitioner{{"2"}});
  check_membership("RendezvousPartitioner", RendezvousPartitioner{});

  check_rejects("RangePartitioner", RangePartitioner{{"m"}, {{1, "a"}, {2, "b"}}},
                [](auto& each) {
                  return std::pair{each.splits(), each.ranges().shards_of(1)};
                },
                {[](auto& each) { each.split("m"); }, [](auto& each) { each.merge(1); },
                 [](auto& each) { each.move(2, 1); }, [](auto& each) { each.move(0, 9); }});
  check_rejects("CachedDirectory", CachedDirectory{{1}, 1},
                [](auto& each) { return each.look_up(0).requests + each.counts().requests; },
                {[](auto& each) { each.look_up(1); }, [](auto& each) { each.move(1, 1); }});
  check_rejects(
      "ShardedTable", ShardedTable{{1, 20, 0}, {Strategy::range}, 1},
      [](auto& table) {
        return std::pair{table.owners(), table.shards()};
      },
      {[](auto& table) { table.change_shards(false); }, [](auto& table) { table.split_at(99); },
       [](auto& table) { table.move_value(0, 1); }, [](auto& table) { table.moved(20); },
       [](auto& table) { table.placement().owner(20); }});
}

TEST_CASE("The records of replication check their indexes", "[edges]") {
  using namespace replication;
  check_rejects("HashTree", HashTree{1}, [](auto& tree) { return tree.hash(3); },
                {[](auto& tree) { tree.hash(4); }, [](auto& tree) { tree.hash(0); }});
  check_rejects("ApplySchedule", ApplySchedule{}, [](auto& schedule) { return schedule.size(); },
                {[](auto& schedule) { schedule.visible_at(0); }});
  check_rejects("ConflictLog", ConflictLog{}, [](auto& log) { return log.all().size(); },
                {[](auto& log) { log.add({}); }});
  check_rejects("WriteRecord", WriteRecord{.had_at = {never}},
                [](auto& write) { return write.had_at; },
                {[](auto& write) { write.had(1); }, [](auto& write) { write.arrived(1, 0); },
                 [](auto& write) {
                   figures_of(write, {true, true}, 1, 0);
                 }});
  check_rejects(
      "ReplicaSet", ReplicaSet{1}, [](auto& set) { return set.read(0); },
      {[](auto& set) { set.settings().way(0, 4); },
       [](auto& set) { set.change({.rate = INT32_MAX}); },
       [](auto& set) { set.outcome(NodeRead{}); }, [](auto& set) { set.cluster().acked(4); },
       [](auto& set) { set.cluster().is_newer(3, 0); }});
}

}  // namespace rejected_calls
