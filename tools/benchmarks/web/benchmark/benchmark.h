#pragma once
// The part of Google Benchmark that our benchmarks use, for WebAssembly, where there is no package
// of it: each benchmark runs five times for a little over a tenth of a second, and the medians are
// printed as JSON in Google Benchmark's format.

#include <algorithm>
#include <cstdint>
#include <cstdio>
#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

/// Processor time, as in Google Benchmark, so that other programs do not count.
extern "C" double cpu_seconds();

namespace benchmark {

class State {
 public:
  struct Unused {
    ~Unused() {}  // not trivial, so that no compiler warns of an unused variable
  };
  struct Iterator {
    std::int64_t left;
    State* state;
    bool operator!=(const Iterator&) {
      if (left > 0) return true;
      state->seconds_ = cpu_seconds() - state->started_;
      return false;
    }
    void operator++() { --left; }
    Unused operator*() const { return {}; }
  };

  explicit State(std::int64_t iterations) : iterations_(iterations) {}

  Iterator begin() {
    started_ = cpu_seconds();
    return {iterations_, this};
  }
  Iterator end() { return {0, this}; }

  void SetItemsProcessed(std::int64_t items) { items_ = items; }
  std::int64_t iterations() const { return iterations_; }
  double seconds() const { return seconds_; }
  std::int64_t items() const { return items_; }

  std::map<std::string, double> counters;  // only the native ones are reported

 private:
  std::int64_t iterations_, items_ = 0;
  double seconds_ = 0, started_ = 0;
};

struct Benchmark {
  std::string name;
  std::function<void(State&)> run;
};

inline std::vector<Benchmark>& all() {
  static std::vector<Benchmark> benchmarks;
  return benchmarks;
}

inline bool add(std::string name, std::function<void(State&)> run) {
  all().push_back({std::move(name), std::move(run)});
  return true;
}

template <typename T>
inline void DoNotOptimize(const T& value) {
  asm volatile("" : : "r"(&value) : "memory");
}
inline void ClobberMemory() {
  asm volatile("" : : : "memory");
}

inline double items_per_second(const Benchmark& benchmark) {
  std::int64_t iterations = 1;
  for (;;) {
    State state{iterations};
    benchmark.run(state);
    if (state.seconds() > 0.1) break;
    const double wanted = 0.12 / std::max(state.seconds(), 1e-7);
    iterations =
        static_cast<std::int64_t>(static_cast<double>(iterations) * std::clamp(wanted, 1.5, 10.0)) +
        1;
  }
  std::vector<State> states;
  for (int repetition = 0; repetition < 5; ++repetition) {
    states.emplace_back(iterations);
    benchmark.run(states.back());
  }
  std::sort(states.begin(), states.end(),
            [](const State& left, const State& right) { return left.seconds() < right.seconds(); });
  const State& median = states[2];
  return static_cast<double>(median.items()) / median.seconds();
}

inline int run_all() {
  std::printf("{\"benchmarks\": [");
  const char* separator = "";
  for (const Benchmark& benchmark : all()) {
    std::printf(R"(%s{"run_name": "%s", "aggregate_name": "median", "items_per_second": %.6g})",
                separator, benchmark.name.c_str(), items_per_second(benchmark));
    separator = ",\n";
  }
  std::printf("\n]}\n");
  return 0;
}

}  // namespace benchmark

#define BENCHMARK_JOIN_(a, b) a##b
#define BENCHMARK_JOIN(a, b) BENCHMARK_JOIN_(a, b)
#define BENCHMARK(function)                                                     \
  [[maybe_unused]] static const bool BENCHMARK_JOIN(registered_, __COUNTER__) = \
      benchmark::add(#function, function)
#define BENCHMARK_CAPTURE(function, name, ...)                                                  \
  [[maybe_unused]] static const bool BENCHMARK_JOIN(registered_, __COUNTER__) = benchmark::add( \
      #function "/" #name, [](benchmark::State& state) { function(state, __VA_ARGS__); })
