// Runs and judges a C++ program: what a run costs without an interpreter.
#include <benchmark/benchmark.h>

#include "workload/examples.hpp"

using namespace distributed::workload;

static void workload_broadcast(benchmark::State& state) {
  const Settings settings{.workload = Workload::broadcast, .nodes = 25, .operations = 100};
  const auto program = right_program(settings.workload);
  for (auto _ : state) benchmark::DoNotOptimize(run_workload(*program, settings).ended_at);
}
BENCHMARK(workload_broadcast);
