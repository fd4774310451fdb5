// The law of growing machines, the shop's laws, and the same simulated.
#include <catch2/catch_approx.hpp>
#include <catch2/catch_test_macros.hpp>
#include <cmath>
#include <limits>
#include <stdexcept>
#include <vector>

#include "growth/claims.hpp"
#include "growth/grown_database.hpp"
#include "growth/scalability.hpp"
#include "growth/shop.hpp"
#include "random/zipf.hpp"

using namespace distributed;
using namespace distributed::growth;
using Catch::Approx;
using simulation::seconds;

TEST_CASE("Capacity is linear without contention, and Amdahl's law without coherency", "[growth]") {
  for (const double n : {1., 2., 10., 1000.}) {
    CHECK(capacity({0, 0}, n) == Approx(n));
    const double serial = 0.1;
    CHECK(capacity({serial, 0}, n) == Approx(1 / (serial + (1 - serial) / n)));
  }
  CHECK(best_size({0.1, 0}) == std::numeric_limits<double>::infinity());
}

TEST_CASE("Capacity is largest at the best size", "[growth]") {
  for (const Scalability law : {Scalability{0.02, 0.00005}, {0.1, 0.001}, {0, 0.01}}) {
    const double best = best_size(law);
    for (const double other : {0.5, 0.9, 1.1, 2.}) {
      CHECK(capacity(law, best) > capacity(law, best * other));
    }
  }
  CHECK_THROWS_AS(capacity({-0.1, 0}, 4), std::out_of_range);
  CHECK_THROWS_AS(capacity({0, 0}, 0.5), std::out_of_range);
}

TEST_CASE("A lookup reads as many pages as a tree over the rows has levels", "[growth]") {
  for (const int fan_out : {2, 3, 300}) {
    for (int rows = 1; rows < 5000; rows += 7) {
      int levels = 1;  // pages of the level below, until one page names them all
      for (int pages = (rows + fan_out - 1) / fan_out; pages > 1; ++levels) {
        pages = (pages + fan_out - 1) / fan_out;
      }
      REQUIRE(pages_of_lookup(rows, fan_out) == levels);
    }
  }
  CHECK_THROWS_AS(pages_of_lookup(0, 300), std::out_of_range);
}

namespace {

// All set-ups with an index that differ in what the law has to know.
template <typename Check>
void for_each_setup(const Check& check) {
  for (const std::uint32_t replicas : {0u, 1u, 2u, 4u}) {
    for (const std::uint32_t shards : {1u, 4u}) {
      for (const int kind : {0, 1, 2, 3, 4, 5, 6, 7}) {
        const bool second_region = (kind & 4) != 0;
        if (second_region && replicas == 0) continue;
        check(Setup{4, true, false, 20, replicas, shards, second_region, (kind & 1) != 0,
                    (kind & 2) != 0});
      }
    }
  }
}

}  // namespace

TEST_CASE("Simulated machines are as busy as the law says, and answer as fast", "[growth]") {
  int compared = 0;
  for_each_setup([&](const Setup& setup) {
    for (const Demand& demand : {Demand{2000, 0.2, 4e6}, {8000, 0.2, 1e7, 0.4}, {5000, 0.6, 1e7}}) {
      const double busy = load_of(setup, demand).busy();
      if (busy > 0.9) continue;
      GrownDatabase database(setup, demand, Generator{7});
      database.advance_to(seconds(30));
      CAPTURE(setup.replicas, setup.shards, setup.second_region, setup.cache, setup.majority,
              demand.requests, busy);
      CHECK(database.busy(0) == Approx(busy).epsilon(0.05));
      const Gauges law = gauges(setup, demand), measured = database.gauges();
      CHECK(measured.p99_ms == Approx(law.p99_ms).epsilon(0.15));
      CHECK(measured.stale_share == Approx(law.stale_share).margin(0.05));
      CHECK(measured.at_risk == law.at_risk);
      CHECK(measured.answered_share == 1);
      CHECK(law.answered_share == Approx(1));
      ++compared;
    }
  });
  CHECK(compared > 100);
}

TEST_CASE("Overloaded machines answer as many requests as the law says", "[growth]") {
  int compared = 0;
  for_each_setup([&](const Setup& setup) {
    const Demand demand{12000, 0.3, 1e6, 0.2};
    if (load_of(setup, demand).busy() < 1.1) return;
    GrownDatabase database(setup, demand, Generator{7});
    database.advance_to(seconds(10));
    database.measure_anew();
    database.advance_to(seconds(14));
    const Gauges law = gauges(setup, demand);
    CAPTURE(setup.replicas, setup.shards, setup.cache, setup.majority);
    CHECK(database.gauges().answered_share == Approx(law.answered_share).margin(0.1));
    CHECK(law.p99_ms == std::numeric_limits<double>::infinity());
    CHECK(database.busy(0) > 0.99);
    CHECK(database.refused(0) > 0);
    ++compared;
  });
  CHECK(compared > 20);
}

TEST_CASE("After a failure simulated machines do what the law says", "[growth]") {
  int compared = 0;
  for_each_setup([&](const Setup& setup) {
    for (const Failure failure : {Failure::machine, Failure::region, Failure::cache}) {
      const Demand demand{4000, 0.3, 8e6, 0.2};
      const Gauges law = gauges_after(setup, demand, failure);
      GrownDatabase database(setup, demand, Generator{7});
      if (failure == Failure::machine) database.crash(0);
      if (failure != Failure::machine) database.set_cache_up(false);
      for (std::uint32_t i = 0; failure == Failure::region && i < database.machines(); ++i) {
        if (!database.is_far(i)) database.crash(i);
      }
      database.advance_to(seconds(20));
      const Gauges measured = database.gauges();
      CAPTURE(setup.replicas, setup.shards, setup.second_region, setup.cache, setup.majority,
              static_cast<int>(failure));
      CHECK(measured.answered_share == Approx(law.answered_share).margin(0.1));
      CHECK(measured.at_risk == law.at_risk);
      CHECK(measured.cost_per_hour == law.cost_per_hour);
      // Close to their limit machines need longer to settle.
      if (law.p99_ms > 15 || law.answered_share == 0) continue;
      CHECK(measured.p99_ms == Approx(law.p99_ms).epsilon(0.2));
      CHECK(measured.stale_share == Approx(law.stale_share).margin(0.05));
      ++compared;
    }
  });
  CHECK(compared > 80);
}

TEST_CASE("A cache answers the reads that Zipf's law gives to the most popular rows", "[growth]") {
  for (const std::uint32_t rows : {100u, 1600u, 50'000u, 2'000'000u}) {
    const Zipf popular(rows, 1);
    const CacheHits hits = cache_hits({.cache = true}, {1000, 0, double(rows)});
    CHECK(hits.others == Approx(popular.share(rows / 100)).epsilon(1e-6));
    CHECK(hits.hot == 1);
  }
  CHECK(cache_hits({}, {1000, 0, 1e6}).others == 0);
  CHECK(cache_hits({.cache = true}, {1000, 0, 50}).others == 0);  // it has no room for a whole row
  CHECK(cache_hits({.cache = true}, {1000, 1, 1e6}).others == 0);
}

TEST_CASE("A read finds its row in the cache if nobody has written it since the last read",
          "[growth]") {
  constexpr std::uint32_t rows = 10'000, cached = 100;
  for (const double write_share : {0.1, 0.5}) {
    Generator rng{5};
    const Zipf popular(rows, 1);
    std::vector<bool> has(rows + 1);
    int reads = 0, hits = 0;
    for (int i = 0; i < 400'000; ++i) {
      const std::uint32_t row = popular.draw(rng);
      const bool writes = bernoulli(rng, write_share);
      if (!writes && i > 100'000) {
        ++reads;
        hits += has[row];
      }
      has[row] = !writes && row <= cached;
    }
    const CacheHits law =
        cache_hits({.cache = true}, {1000, write_share, rows}, {.search_share = 0});
    CHECK(double(hits) / reads == Approx(law.others).epsilon(0.01));
  }
}

TEST_CASE("A cache answers no more than it can, and the database gets the rest", "[growth]") {
  const Costs costs;
  const Demand demand{1e6, 0.1, 1e9, 0.3};
  const auto [hot, others] = cache_hits({.cache = true}, demand);
  const double reads = demand.requests * (1 - demand.write_share) * (1 - costs.search_share);
  CHECK(reads * (0.3 * hot + 0.7 * others) == Approx(costs.cache_requests));
}

TEST_CASE("A cache relieves the shard whose row everybody wants, as no other remedy does",
          "[growth]") {
  const Demand demand{30000, 0.1, 1e6, 0.7};
  const Setup setup{4, true, true, 20, 0, 4, false};
  Setup sharded = setup, cached = setup;
  sharded.shards *= 8;
  cached.cache = true;
  const Goals goals{.p99_ms = 20};
  CHECK_FALSE(reached(goals, gauges(setup, demand), demand));
  CHECK_FALSE(reached(goals, gauges(sharded, demand), demand));
  CHECK(reached(goals, gauges(cached, demand), demand));
  CHECK(most_requests(cached, demand, goals) > 2 * most_requests(sharded, demand, goals));
  CHECK_FALSE(survives(cached, demand, goals, Failure::cache));
}

TEST_CASE("With majorities no read is old, and no confirmed write is on one machine alone",
          "[growth]") {
  const Demand demand{3000, 0.3, 6e6};
  for (std::uint32_t replicas = 0; replicas <= 4; ++replicas) {
    const Setup setup{8, true, true, 20, replicas, 1, false, false, true};
    const Quorum quorum = setup.quorum();
    CHECK(quorum.consistent());
    CHECK(quorum.write_conflict_free());
    CHECK(gauges(setup, demand).stale_share == 0);
    CHECK((gauges(setup, demand).at_risk_seconds == 0) == (replicas > 0));

    GrownDatabase database(setup, demand, Generator{3});
    for (int down = 1; down <= quorum.write_tolerance() + 1; ++down) {
      database.crash(static_cast<std::uint32_t>(down - 1));
      database.measure_anew();
      database.advance_to(database.now() + seconds(1));
      CHECK(database.gauges().answered_share == (down <= quorum.write_tolerance() ? 1 : 0));
    }
  }
}

TEST_CASE("A majority waits for the second region only if the first has none", "[growth]") {
  const Demand demand{500, 0.5, 1e6};
  for (const std::uint32_t replicas : {1u, 2u}) {
    const Setup setup{4, true, true, 20, replicas, 1, true, false, true};
    CHECK((gauges(setup, demand).p99_ms > Costs{}.far_ms) == (replicas == 1));
  }
}

TEST_CASE("Replicas do not help writes, and an index helps more than twice the cores", "[growth]") {
  const Demand writes{10000, 1, 1e6};
  Setup setup;
  const double alone = load_of(setup, writes).busy();
  setup.replicas = 5;
  CHECK(load_of(setup, writes).busy() == Approx(alone));

  const Demand grown{2000, 0.2, 4e6};
  Setup larger, indexed;
  larger.cores = 8;
  indexed.index = true;
  CHECK(load_of(indexed, grown).busy() < load_of(larger, grown).busy());
}

TEST_CASE("A shard without a leader answers nobody until a machine is back", "[growth]") {
  for (const std::uint32_t replicas : {0u, 1u}) {
    GrownDatabase database({16, true, true, 20, replicas, 2, false}, {1000, 0.5, 1e6},
                           Generator{3});
    database.crash(0);
    database.advance_to(seconds(10));
    const double answered = database.gauges().answered_share;
    CHECK(answered == (replicas > 0 ? Approx(1) : Approx(0.5).margin(0.03)));
    CHECK(database.is_leader(1));
    database.restart(0);
    database.measure_anew();
    database.advance_to(seconds(20));
    CHECK(database.gauges().answered_share == 1);
  }
}

TEST_CASE("Shards do not share a row that everybody wants", "[growth]") {
  const Setup setup{4, true, true, 20, 0, 8, false};
  const Demand demand{10000, 0.1, 1e6, 0.5};
  GrownDatabase database(setup, demand, Generator{3});
  database.advance_to(seconds(10));
  CHECK(database.busy(0) > 3 * database.busy(1));
  CHECK(database.busy(0) == Approx(load_of(setup, demand).busy()).epsilon(0.05));
}

TEST_CASE("With a second region a shop goes on when the first is cut off", "[growth]") {
  for (const bool second : {false, true}) {
    GrownDatabase database({16, true, true, 20, 2, 2, second}, {1000, 0.5, 1e6}, Generator{3});
    for (std::uint32_t i = 0; i < database.machines(); ++i) {
      if (!database.is_far(i)) database.crash(i);
    }
    database.advance_to(seconds(10));
    CHECK(database.gauges().answered_share == (second ? 1 : 0));
  }
}

TEST_CASE("A shop survives the failures that its set-up allows for", "[growth]") {
  const Demand demand{3000, 0.2, 6e6};
  const Goals goals{.p99_ms = 10, .at_risk_seconds = 1};
  const auto survived = [&](const Setup& setup, Failure failure) {
    return survives(setup, demand, goals, failure);
  };
  const Setup alone{8, true, true, 20, 0, 1, false};
  Setup copied = alone, second = alone, two = alone, three = alone;
  copied.replicas = 1;
  second.replicas = 1;
  second.second_region = true;
  two.replicas = 1;
  two.majority = true;
  three.replicas = 2;
  three.majority = true;
  CHECK_FALSE(survived(alone, Failure::machine));
  CHECK(survived(copied, Failure::machine));
  CHECK_FALSE(survived(copied, Failure::region));
  CHECK(survived(second, Failure::region));
  CHECK_FALSE(survived(two, Failure::machine));  // one of two is not a majority
  CHECK(survived(three, Failure::machine));
  three.second_region = true;
  CHECK_FALSE(survived(three, Failure::region));  // nor is the lesser part of three
  CHECK(survived(alone, Failure::cache));

  // Two machines can handle what one cannot, until one of them stops.
  const Demand grown{20000, 0.1, 6e6};
  CHECK(reached(goals, gauges(copied, grown), grown));
  CHECK_FALSE(survives(copied, grown, goals, Failure::machine));
}

TEST_CASE("A set-up reaches its goals up to the most requests, and not beyond", "[growth]") {
  for_each_setup([](const Setup& setup) {
    const Goals goals{.p99_ms = 50, .stale_share = 0.5};
    Demand demand{1, 0.2, 1e7, 0.1};
    const double most = most_requests(setup, demand, goals);
    CAPTURE(most, setup.replicas, setup.shards, setup.cache, setup.majority);
    REQUIRE(most > 1000);
    demand.requests = most * 0.9999;
    CHECK(reached(goals, gauges(setup, demand), demand));
    demand.requests = most * 1.0001;
    CHECK_FALSE(reached(goals, gauges(setup, demand), demand));
  });
  CHECK(most_requests({}, {1, 0.2, 1e7}, {.at_risk_seconds = 1}) == 0);
  CHECK(most_requests({}, {1, 0.2, 1e7}, {.p99_ms = 0}) == 0);
  const Costs free{.page = 0, .log = 0, .connection = 0};
  CHECK(most_requests({.index = true}, {1, 0.2, 1e7}, {}, free) >= 1e12 / 2);
}

TEST_CASE("Some requests of the last second are kept to be drawn", "[growth]") {
  for (const double requests : {20., 60., 5000.}) {
    GrownDatabase database({4, true, true, 20, 1, 2, false, true}, {requests, 0.3, 1e6},
                           Generator{3});
    database.advance_to(seconds(30));
    const auto& recent = database.recent();
    CHECK(double(recent.size()) == Approx(std::min(4 * requests, 40.)).margin(15));
    for (std::size_t i = 0; i < recent.size(); ++i) {
      CHECK(recent[i].at > seconds(26));
      CHECK(recent[i].answered_at > recent[i].at);
      CHECK(recent[i].machine < database.machines());
      if (i > 0) CHECK(recent[i].at >= recent[i - 1].at);
    }
    database.crash(0);
    database.crash(1);
    database.crash(2);
    database.crash(3);
    database.set_cache_up(false);
    database.advance_to(seconds(35));
    for (const SampledRequest& each : recent) CHECK((each.refused && !each.cached));
  }
}

TEST_CASE("A shop refuses figures that make no sense", "[growth]") {
  const Demand demand;
  CHECK_THROWS_AS(gauges({.cores = 0}, demand), std::out_of_range);
  CHECK_THROWS_AS(gauges({.replicas = 4'000'000'000}, demand), std::out_of_range);
  CHECK_THROWS_AS(load_of({.shards = 0}, demand), std::out_of_range);
  CHECK_THROWS_AS(load_of({.shards = 1001}, demand), std::out_of_range);
  CHECK_THROWS_AS(gauges({}, {-1}), std::out_of_range);
  CHECK_THROWS_AS(gauges({}, {.write_share = 1.1}), std::out_of_range);
  CHECK_THROWS_AS(gauges({}, {.hot_share = std::nan("")}), std::out_of_range);
  CHECK_THROWS_AS(gauges({}, demand, {.page = -1}), std::out_of_range);
  CHECK_THROWS_AS(cheapest(demand, {}, {.cache_rows = 2}), std::out_of_range);
  CHECK_THROWS_AS(GrownDatabase({.shards = 0}, demand, Generator{1}), std::out_of_range);
  CHECK_THROWS_AS(GrownDatabase({}, {1e7}, Generator{1}), std::out_of_range);
  GrownDatabase idle({}, {0}, Generator{1});
  idle.advance_to(simulation::never);
  CHECK(idle.gauges().answered_share == 1);
}

TEST_CASE("The cheapest set-up reaches the goals, and no cheaper one does", "[growth]") {
  for (const Goals& goals : {Goals{}, {10, 0.999, 0.1, 1}, {10, 0.999, 0, 1}, {5, 0.999, 0.1}}) {
    double last = 0;
    for (const double requests : {500., 8000., 50000., 200000.}) {
      const Demand demand{requests, 0.2, requests * 2000, requests == 8000 ? 0.3 : 0};
      const auto found = cheapest(demand, goals);
      REQUIRE(found);
      CHECK(reached(goals, gauges(*found, demand), demand));
      const double price = cost_per_hour(*found);
      CHECK(price >= last);
      last = price;
      for (std::uint32_t cores = 4; cores <= 64; cores *= 2) {
        for (std::uint32_t shards = 1; shards <= 64; shards *= 2) {
          for (std::uint32_t replicas = 0; replicas <= 8; ++replicas) {
            for (const int kind : {0, 1, 2, 3}) {
              const Setup other{cores,           true,           true, 20, replicas, shards, false,
                                (kind & 1) != 0, (kind & 2) != 0};
              if (cost_per_hour(other) >= price) continue;
              REQUIRE_FALSE(reached(goals, gauges(other, demand), demand));
            }
          }
        }
      }
    }
  }
  CHECK_FALSE(cheapest({1e9, 1, 1e6}, {}));
}

TEST_CASE("Replicas help as much as is claimed up to a share of writes", "[growth]") {
  for (const double times : {2., 3., 5.}) {
    Setup alone{8, true, false, 20}, copied = alone;
    copied.replicas = 5;
    Demand demand{1000, 0, 1e7};
    demand.write_share = most_writes(5, times, alone, demand);
    CHECK(demand.write_share > 0);
    CHECK(load_of(alone, demand).busy() == Approx(times * load_of(copied, demand).busy()));
  }
  CHECK(most_writes(5, 6, {}, {}) == Approx(0).margin(1e-12));
  CHECK_THROWS_AS(most_writes(5, 6.1, {}, {}), std::out_of_range);
  CHECK_THROWS_AS(most_writes(5, 1, {}, {}), std::out_of_range);
}

TEST_CASE("A server takes as many writes as is claimed if a write is short", "[growth]") {
  const Demand writes{10000, 1, 10e6};
  for (const std::uint32_t cores : {4u, 16u, 64u}) {
    const Setup setup{cores, true, false, 20};
    const double most = longest_write(writes.requests, cores);
    CHECK(sum(costs_of(setup, writes).write) / most == Approx(load_of(setup, writes).busy()));
  }
  CHECK_THROWS_AS(longest_write(0, 4), std::out_of_range);
}

// Connections share one line for the cores. Each works for one step, and then waits for several.
TEST_CASE("Two connections per core and one per disk keep all cores busy up to some wait",
          "[growth]") {
  constexpr std::uint32_t cores = 4, disks = 4;
  REQUIRE(longest_wait(cores, disks) == 2);
  for (const std::uint32_t wait : {1u, 2u, 3u, 4u}) {
    std::vector<std::uint32_t> ready_at(2 * cores + disks);
    std::uint32_t worked = 0;
    constexpr std::uint32_t steps = 1000;
    for (std::uint32_t step = 0; step < steps; ++step) {
      std::uint32_t busy = 0;
      for (std::uint32_t& ready : ready_at) {
        if (ready > step || busy == cores) continue;
        ready = step + 1 + wait;
        ++busy;
      }
      worked += busy;
    }
    CHECK((worked == steps * cores) == (wait <= longest_wait(cores, disks)));
  }
  CHECK_THROWS_AS(longest_wait(0, 1), std::out_of_range);
}

TEST_CASE("From some size on, twice the cores do less than is claimed", "[growth]") {
  for (const Scalability law : {Scalability{0.02, 0.00005}, {0.1, 0}, {0.001, 0.001}}) {
    for (const double times : {1.2, 1.5, 1.8}) {
      const double size = size_worth_doubling(times, law);
      REQUIRE(size > 1);
      CHECK(capacity(law, 2 * size) == Approx(times * capacity(law, size)));
      CHECK(capacity(law, 4 * size) < times * capacity(law, 2 * size));
    }
    CHECK(size_worth_doubling(2, law) == 1);
  }
  CHECK(size_worth_doubling(1.5, {0, 0}) == std::numeric_limits<double>::infinity());
  CHECK_THROWS_AS(size_worth_doubling(2.5, {0, 0}), std::out_of_range);
}

TEST_CASE("An idle connection costs what was measured before PostgreSQL 14", "[growth]") {
  // A. Freund, 2020: 33,457 requests a second without idle connections, 16,034 beside 10,000.
  const auto read = [](std::uint32_t open) {
    return sum(costs_of({.connections = open}, {}).read);
  };
  CHECK(read(10'001) - read(1) == Approx(1e6 / 16'034 - 1e6 / 33'457).epsilon(0.1));

  const Demand calm{2000, 0.2, 4e6};
  CHECK(load_of({.index = true, .connections = 400}, calm).busy() ==
        Approx(load_of({.index = true, .connections = 20}, calm).busy()).epsilon(0.01));
}

TEST_CASE("Many active connections on few cores cost what was measured", "[growth]") {
  const auto gain_of_pool = [](std::uint32_t cores) {
    return most_requests({cores, true, false, 20}, {}, {}) /
           most_requests({cores, true, false, 400}, {}, {});
  };
  CHECK(gain_of_pool(4) == Approx(291. / 212).epsilon(0.02));  // docs/sources.md
  CHECK(gain_of_pool(64) < 1.01);
  CHECK_THROWS_AS(gauges({}, {}, {.crowding = -1}), std::out_of_range);
  CHECK_THROWS_AS(gauges({}, {}, {.active_per_core = -1}), std::out_of_range);
}

TEST_CASE("A failure crowds the machines that remain, unless they have a pool", "[growth]") {
  const Demand demand{5500, 0.2, 8e6};
  for (const Failure failure : {Failure::machine, Failure::cache}) {
    for (const std::uint32_t connections : {20u, 400u}) {
      const bool cache = failure == Failure::cache;
      const Setup setup{
          .index = true, .connections = connections, .replicas = !cache, .cache = cache};
      GrownDatabase database(setup, demand, Generator{7});
      database.advance_to(seconds(5));
      CHECK(database.gauges().p99_ms < 10);
      cache ? database.set_cache_up(false) : database.crash(0);
      database.advance_to(seconds(15));
      database.measure_anew();
      database.advance_to(seconds(20));
      CHECK(database.gauges().answered_share ==
            Approx(gauges_after(setup, demand, failure).answered_share).margin(0.02));
      CHECK(survives(setup, demand, {}, failure) == (connections == 20));
    }
  }
}

TEST_CASE("Only the shard whose row everybody wants is crowded", "[growth]") {
  const Setup setup{.index = true, .shards = 4};
  const Demand demand{12000, 0.1, 1e6, 0.5};
  CHECK(slowdown(setup, demand, 0, {1}) > 1);
  CHECK(slowdown(setup, demand, 1, {1}) == 1);
}

TEST_CASE("A report takes its machine from customers, but not the whole shop if there is a replica",
          "[growth]") {
  for (const bool with_replica : {false, true}) {
    GrownDatabase database({.index = true, .replicas = with_replica}, {.requests = 500},
                           Generator{1});
    for (int i = 0; i < 100; ++i) database.scan(with_replica ? 1 : 0);
    database.advance_to(seconds(2));
    const double answered = database.gauges().answered_share;
    if (with_replica) {
      CHECK(answered == 1);
    } else {
      CHECK(answered < 0.6);
    }
  }
}
