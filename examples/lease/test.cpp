#include <distributed/simulation/harness.hpp>
#include <iostream>

#include "lease.hpp"

int main(int argc, char** argv) {
  const bool is_fixed = argc > 1 && std::string{argv[1]} == "--fixed";
  const Fencing fencing = is_fixed ? Fencing::on : Fencing::off;
  HarnessOptions options{.clocks = ClockBounds{.max_offset = seconds(10), .max_drift = 0.01}};
  // Even on a network that is always fast, a lease isn't enough.
  if (!is_fixed) options.without = {Fault::delay, Fault::duplicate};

  const auto make = [&](Draw& draw) {
    return Lease{fencing, draw.latency("latency", milliseconds(5)), draw.rng()};
  };
  Harness harness{make, options};
  for (const NodeId worker : {2U, 3U}) {
    harness.operation(
        phrase({"increment at node ", worker}),
        [=](Lease& lease, Draw&) { lease.increment(worker); },
        [=](const Lease& lease) { return !lease.memory(worker).is_busy; });
  }
  harness.always("no increment is lost", [](const Lease& lease) {
    return lease.disk(Lease::store).counter == lease.increments;
  });
  const SearchResult result = harness.search(10'000);
  std::cout << result.text();
  return result.passed() ? 0 : 1;
}
