// Fails unless the core rejects NaN and infinity, and prints results that depend on rounding. Both
// must be the same with and without -ffast-math and fused multiply-adds.

#include <cstdio>
#include <cstdlib>
#include <distributed/failure/phi_accrual.hpp>
#include <distributed/failure/phi_course.hpp>
#include <distributed/partition/bounded_loads.hpp>
#include <distributed/quorum/delay_sampler.hpp>
#include <distributed/random/distributions.hpp>
#include <distributed/simulation/time.hpp>
#include <stdexcept>
#include <string>

#if defined(__FAST_MATH__) != defined(WANTS_FAST_MATH)
#error "The core must leave the options of this project's own files alone"
#endif

namespace {

using namespace distributed;

template <typename Call>
void expect_rejected(const char* name, Call call) {
  for (const char* text : {"nan", "inf"}) {
    try {
      call(std::strtod(text, nullptr));
    } catch (const std::invalid_argument&) {
      continue;
    }
    std::fprintf(stderr, "%s accepts %s\n", name, text);
    std::exit(1);
  }
}

Ring ring_with(double weight) {
  return Ring{{}, {{.id = 1, .name = "a", .weight = weight}, {.id = 2, .name = "b", .weight = 7}}};
}

}  // namespace

int main() {
  expect_rejected("a node's weight", ring_with);
  expect_rejected("the load factor", [](double x) { return BoundedLoads<>{ring_with(1), x}; });
  expect_rejected("watch()", [](double x) { failure::watch(failure::PhiNormal{}, {1}, 1, x); });

  for (const char* text : {"nan", "-nan", "inf", "-inf"})
    std::puts(std::to_string(simulation::seconds(std::strtod(text, nullptr))).c_str());
  for (const double factor : {1.0, 1.1, 1.2, 1.4}) {
    BoundedLoads<> cluster{ring_with(3), factor};
    for (int key = 0; key < 100; ++key) {
      cluster.add({std::to_string(key)});
      std::printf("%zu %zu\n", cluster.capacity(1), cluster.capacity(2));
    }
  }
  Generator rng{1};
  for (int draw = 0; draw < 100; ++draw) std::printf("%a\n", exponential(rng, 3));
  const DelaySampler delay{lnkd_disk().write};
  for (int draw = 0; draw < 100; ++draw) {
    const double ms = delay.draw(rng);
    std::printf("%a %s\n", ms, std::to_string(simulation::milliseconds(ms)).c_str());
  }
}
