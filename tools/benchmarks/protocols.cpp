// The cost of an operation in a short run and in a long one, which should be about the same.
#include <benchmark/benchmark.h>

#include "coordination/lock_service.hpp"
#include "election/electorate.hpp"
#include "internal/paxos/cluster.hpp"
#include "internal/retries/checkout.hpp"
#include "repair/replicated_rows.hpp"
#include "replication/log_cluster.hpp"
#include "replication/multi_leader.hpp"
#include "replication/replica_set.hpp"
#include "replication/tunable_store.hpp"
#include "replication/two_sites.hpp"

using namespace distributed;
using namespace distributed::replication;
using simulation::Latency, simulation::milliseconds, simulation::seconds;

// Each operation gets `interval` to finish. operate() takes the cluster and the operation's number.
template <typename Protocol, typename Operate>
static void run_operations(benchmark::State& state, const Protocol& fresh, Time interval,
                           Operate operate) {
  const auto operations = static_cast<std::uint32_t>(state.range(0));
  for (auto _ : state) {
    Protocol cluster = fresh;
    for (std::uint32_t number = 0; number < operations; ++number) {
      operate(cluster, number);
      cluster.advance_to(cluster.now() + interval);
    }
    benchmark::DoNotOptimize(cluster.settled());
  }
  state.SetItemsProcessed(state.iterations() * operations);
}

static void single_leader_operations(benchmark::State& state) {
  run_operations(state, SingleLeader{{}, Generator{1}}, milliseconds(100),
                 [](SingleLeader& cluster, std::uint32_t number) { cluster.write(number); });
}
BENCHMARK(single_leader_operations)->Arg(2000)->Arg(20000);

static void multi_leader_operations(benchmark::State& state) {
  run_operations(
      state, MultiLeader{{}, Generator{1}}, milliseconds(100),
      [](MultiLeader& cluster, std::uint32_t number) { cluster.write(2 * (number % 2), number); });
}
BENCHMARK(multi_leader_operations)->Arg(2000)->Arg(20000);

static void leaderless_operations(benchmark::State& state) {
  run_operations(state, Leaderless{{}, Generator{1}}, milliseconds(100),
                 [](Leaderless& cluster, std::uint32_t number) {
                   number % 2 ? cluster.read() : cluster.write(number);
                 });
}
BENCHMARK(leaderless_operations)->Arg(2000)->Arg(20000);

static void tunable_store_operations(benchmark::State& state) {
  const simulation::Network network{4, Latency::constant(milliseconds(5))};
  run_operations(
      state, TunableStore{network, 3, 0, Generator{1}}, milliseconds(100),
      [](TunableStore& store, std::uint32_t number) {
        store.call({.client = 3,
                    .kind = number % 2 ? history::Operation::read : history::Operation::write});
      });
}
BENCHMARK(tunable_store_operations)->Arg(2000)->Arg(20000);

static void log_cluster_operations(benchmark::State& state) {
  run_operations(state, LogCluster{{}, Generator{1}}, seconds(1),
                 [](LogCluster& cluster, std::uint32_t number) { cluster.write(0, number); });
}
BENCHMARK(log_cluster_operations)->Arg(2000)->Arg(20000);

static void replica_set_operations(benchmark::State& state) {
  run_operations(state, ReplicaSet{1}, milliseconds(100),
                 [](ReplicaSet& set, std::uint32_t number) {
                   number % 2 ? set.read(std::nullopt) : set.write();
                 });
}
BENCHMARK(replica_set_operations)->Arg(2000)->Arg(20000);

static void two_sites_operations(benchmark::State& state) {
  run_operations(state, TwoSites{1}, milliseconds(300), [](TwoSites& sites, std::uint32_t number) {
    number % 2 ? sites.read(1) : sites.write(0);
  });
}
BENCHMARK(two_sites_operations)->Arg(2000)->Arg(20000);

static void replicated_rows_operations(benchmark::State& state) {
  run_operations(state, ReplicatedRows{{}, Generator{1}}, milliseconds(100),
                 [](ReplicatedRows& rows, std::uint32_t number) {
                   number % 2 ? rows.read(number % 15) : rows.write(number % 15);
                 });
}
BENCHMARK(replicated_rows_operations)->Arg(2000)->Arg(20000);

static void raft_operations(benchmark::State& state) {
  election::Raft elected{{}, Generator{1}};
  elected.advance_to(seconds(2));
  run_operations(state, elected, milliseconds(30),
                 [](election::Raft& raft, std::uint32_t) { raft.write(*raft.leader()); });
}
BENCHMARK(raft_operations)->Arg(2000)->Arg(20000);

static void bully_operations(benchmark::State& state) {
  run_operations(state, election::Bully{{}, Generator{1}}, milliseconds(300),
                 [](election::Bully& bully, std::uint32_t) { bully.start_election(0); });
}
BENCHMARK(bully_operations)->Arg(2000)->Arg(20000);

static void electorate_operations(benchmark::State& state) {
  run_operations(state, election::Electorate{{}, Generator{1}}, milliseconds(100),
                 [](election::Electorate& nodes, std::uint32_t) { nodes.write(); });
}
BENCHMARK(electorate_operations)->Arg(2000)->Arg(20000);

static void lock_service_operations(benchmark::State& state) {
  using coordination::LockService;
  run_operations(state, LockService{{.work = 0, .finish = 0}, Generator{1}}, milliseconds(150),
                 [](LockService& service, std::uint32_t number) { service.take_lock(number % 3); });
}
BENCHMARK(lock_service_operations)->Arg(2000)->Arg(20000);

static void paxos_operations(benchmark::State& state) {
  run_operations(
      state, paxos::Cluster{{}, Generator{1}}, milliseconds(300),
      [](paxos::Cluster& cluster, std::uint32_t number) { cluster.propose(number % 2); });
}
BENCHMARK(paxos_operations)->Arg(2000)->Arg(20000);

static void checkout_operations(benchmark::State& state) {
  run_operations(state, retries::Checkout{{.stock = 1000}, Generator{1}}, milliseconds(500),
                 [](retries::Checkout& checkout, std::uint32_t) { checkout.pay(true); });
}
BENCHMARK(checkout_operations)->Arg(2000)->Arg(20000);
