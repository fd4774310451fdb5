// Raft schedules checked per second.
#include <benchmark/benchmark.h>

#include "election/raft.hpp"
#include "election/raft_schedule.hpp"

using namespace distributed;
using namespace distributed::election;

static void raft_schedule(benchmark::State& state) {
  Generator rng{1};
  for (auto _ : state) benchmark::DoNotOptimize(run_random_schedule(rng).events);
  state.SetItemsProcessed(state.iterations());
}
BENCHMARK(raft_schedule);
