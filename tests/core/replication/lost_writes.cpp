#include "replication/lost_writes.hpp"

#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_floating_point.hpp>
#include <cmath>
#include <stdexcept>

#include "random/distributions.hpp"
#include "replication/single_leader.hpp"

using namespace distributed;
using namespace distributed::replication;
using Catch::Matchers::WithinAbs;
using Catch::Matchers::WithinRel;
using simulation::Latency;
using simulation::milliseconds;
using simulation::seconds;

TEST_CASE("A failover loses rate times lag writes on average, and the chance of none is Poisson's",
          "[replication]") {
  Generator rng{361};
  constexpr int failovers = 1500;
  std::size_t lost = 0;
  int none = 0;
  for (int run = 0; run < failovers; ++run) {
    SingleLeaderOptions options;
    options.nodes = 3;
    options.link = Latency::constant(milliseconds(80));
    SingleLeader database(options, rng.split());
    database.network().set_latency(0, 2, Latency::constant(milliseconds(30)));  // the least lag
    for (double at = exponential(rng, 100); at < 0.5; at += exponential(rng, 100)) {
      database.advance_to(seconds(at));
      database.write(1);
    }
    database.advance_to(seconds(0.5));
    database.crash(0);
    const Failover failover = database.fail_over().value();
    lost += failover.lost_confirmed.size();
    none += failover.lost_confirmed.empty();
  }
  // 100 writes a second, 30 ms: 3 on average.
  CHECK_THAT(static_cast<double>(lost) / failovers,
             WithinRel(expected_lost_writes(100, 0.03), 0.04));
  CHECK_THAT(none / double{failovers}, WithinAbs(none_lost_probability(100, 0.03), 0.012));
}

TEST_CASE("The law of lost writes refuses negative rates and lags", "[replication]") {
  CHECK(expected_lost_writes(200, 0.05) == 10);
  CHECK(none_lost_probability(0, 5) == 1);
  CHECK_THROWS_AS(expected_lost_writes(-1, 1), std::out_of_range);
  CHECK_THROWS_AS(expected_lost_writes(1, NAN), std::out_of_range);
  CHECK_THROWS_AS(none_lost_probability(1, -1), std::out_of_range);
}

TEST_CASE("How many writes failovers lose is Poisson; with an acknowledgement they lose none",
          "[replication]") {
  SingleLeaderOptions options;
  options.nodes = 3;
  SingleLeader database(options, Generator{1});
  database.advance_to(seconds(3));
  Generator rng{367};
  constexpr std::size_t failovers = 1500;
  const auto losses = losses_of_failovers(database, 50, seconds(0.5), failovers, rng);
  std::size_t all = 0;
  for (std::size_t k = 0; k < losses.size(); ++k) {
    CHECK_THAT(double(losses[k]) / failovers, WithinAbs(lost_probability(50, 0.04, k), 0.035));
    all += losses[k];
  }
  CHECK(all == failovers);
  CHECK(lost_probability(50, 0.04, 0) == none_lost_probability(50, 0.04));
  CHECK_THAT(lost_probability(50, 0.04, 2), WithinRel(2 * std::exp(-2.0), 1e-12));
  CHECK(database.writes().empty());  // they were copies

  database.change(ReplicationMode::semi_synchronous, 1, simulation::never);
  CHECK(losses_of_failovers(database, 50, seconds(0.5), 100, rng).size() == 1);
  CHECK_THROWS_AS(losses_of_failovers(database, 0, seconds(1), 1, rng), std::out_of_range);
}

// Walks outward from the mode with P(k) / P(k - 1) = mean / k, and then normalizes. Unlike the formula with
// logarithms, this subtracts no large numbers, so it needs no more precision than a double has.
static double poisson_by_ratios(double mean, int count) {
  const int mode = static_cast<int>(mean);
  double total = 1;
  double weight_of_count = count == mode ? 1 : 0;
  for (const int step : {1, -1}) {
    double weight = 1;
    for (int k = mode + step; k >= 0 && weight > 1e-100; k += step) {
      weight *= step > 0 ? mean / k : (k + 1) / mean;
      total += weight;
      if (k == count) weight_of_count = weight;
    }
  }
  return weight_of_count / total;
}

TEST_CASE("Poisson's law holds even where e to the minus mean underflows", "[replication]") {
  CHECK_THAT(lost_probability(1000, 1, 1000), WithinAbs(0.0126, 0.00005));
  for (const double mean : {0.5, 20.0, 699.0, 701.0, 720.0, 1000.0, 1e5, 1e9}) {
    const double width = std::sqrt(mean);
    for (const double off : {-5.0, -1.0, 0.0, 0.3, 4.0, 20.0}) {
      const int k = static_cast<int>(std::fmax(0, mean + off * width));
      CHECK_THAT(lost_probability(mean, 1, static_cast<std::size_t>(k)),
                 WithinRel(poisson_by_ratios(mean, k), mean > 1e6 ? 1e-7 : 1e-11));
    }
  }
  // A small number, far from the mean: e^-720 720^9 / 9!.
  const long double nine = std::exp(9 * std::log(720.0L) - 720 - std::log(362880.0L));
  CHECK_THAT(lost_probability(720, 1, 9), WithinRel(static_cast<double>(nine), 1e-11));
  double sum = 0;
  for (std::size_t writes = 0; writes < 2000; ++writes) sum += lost_probability(1000, 1, writes);
  CHECK_THAT(sum, WithinAbs(1, 1e-12));
  CHECK(lost_probability(10, 1, 1000000000000000000) == 0);
  CHECK(lost_probability(0, 1, 0) == 1);
  CHECK(lost_probability(0, 1, 1) == 0);
  CHECK_THROWS_AS(lost_probability(1e200, 1e200, 1), std::out_of_range);
}

TEST_CASE("Simulated failovers refuse more writes than there are microseconds", "[replication]") {
  Generator rng{1};
  const SingleLeader fresh({}, Generator{1});
  CHECK_THROWS_AS(losses_of_failovers(fresh, 1e9, seconds(1), 1, rng), std::out_of_range);
  CHECK_THROWS_AS(losses_of_failovers(fresh, 0, seconds(1), 1, rng), std::out_of_range);
}
