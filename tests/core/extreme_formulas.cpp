// Formulas at tiny and huge values, and simulations at the end of time.

#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_floating_point.hpp>
#include <cmath>
#include <numbers>

#include "coordination/lock_service.hpp"
#include "coordination/session_timeout.hpp"
#include "election/electorate.hpp"
#include "failure/phi_accrual.hpp"
#include "gossip/convergence.hpp"
#include "gossip/memberlist.hpp"
#include "growth/claims.hpp"
#include "growth/grown_database.hpp"
#include "queueing/erlang.hpp"
#include "queueing/load_test.hpp"
#include "queueing/read_ceiling.hpp"
#include "queueing/read_replicas_law.hpp"
#include "random/elementary.hpp"
#include "replication/lag_course.hpp"
#include "replication/lost_writes.hpp"
#include "replication/replica_set.hpp"

namespace extreme_formulas {

using namespace distributed;
using simulation::end_of_time, simulation::never, simulation::seconds;

double mean_of_two(double interval) {
  failure::IntervalWindow window{2};
  window.add(interval);
  window.add(interval);
  return window.mean();
}

double akka_phi(double first_estimate, double silence) {
  failure::PhiNormal detector{{.least_deviation = 1, .first_estimate = first_estimate}};
  detector.heartbeat(0);
  return detector.phi(silence);
}

TEST_CASE("Formulas keep their digits at tiny and huge values", "[edges]") {
  using gossip::Exchange;
  struct Row {
    const char* formula;
    double result;
    double exact;
  };
  // The long numbers come from mpmath, with 60 digits.
  const Row rows[] = {
      // Erlang C is 128/231 here, and the fastest requests are those that don't wait.
      {"M/M/5 quantile", time_quantile({4, 1, 5}, 1e-20), 1e-20 * 231 / 103},
      {"M/M/1 quantile", time_quantile({1, 2, 1}, 0.25), std::log(4.0 / 3)},
      {"replicas' quantile", *queueing::time_quantile_law({.traffic = {500}, .replicas = 0}, 1e-20),
       1e-20 / 500},
      {"request ceiling", request_ceiling({1e308, 0.2}, 3), 1e308 / 2.6 * 3},
      {"speedup", speedup({1e308, 1}, 4), 4},
      {"push", gossip::expected_curve(Exchange::push, 4'000'000'000, 1, 0.3, 1)[1], 1.7},
      {"pull", gossip::expected_curve(Exchange::pull, 4'000'000'000, 1, 0.3, 1)[1], 1.7},
      {"push-pull", gossip::expected_curve(Exchange::push_pull, 4'000'000'000, 1, 0.3, 1)[1],
       2.4 - 0.49 / 3'999'999'999},
      {"suspicion timeout", gossip::suspicion_timeout(1, 999'999'999, 1), 8.999},
      {"remaining suspicion", gossip::remaining_suspicion(0, 3, 0, 1, 1e307), 1e307},
      {"scalability", growth::capacity({0, 0.5}, 1e300), 2e-300},
      {"best size", growth::best_size({0, 0x1p-1060}), 0x1p530},
      {"size worth doubling", growth::size_worth_doubling(1.5, {0.01, 1e-300}), 49.5},
      {"cost", growth::cost_per_hour({.cores = 1u << 31, .replicas = 1}, {.core_hour = 1}), 0x1p32},
      {"stale share", growth::gauges({.replicas = 1}, {}, {.near_ms = 1e-20}).stale_share,
       1e-20 / 20 / 2},
      {"exponential phi", failure::phi_exponential(1e308, 1e308), 1 / std::numbers::ln10},
      {"normal phi", failure::phi_normal(0, 10, 1), 1.1299813052103724e-38},
      {"mean interval", mean_of_two(1e308), 1e308},
      {"Akka's first deviation is whole", akka_phi(10, 14), failure::phi_normal(14, 10, 2)},
      {"endless session", coordination::SessionTimeout{infinity, 1}.ended_for_nothing(infinity), 0},
      {"lost writes", replication::lost_probability(1e15, 1, 1'000'000'100'000'000),
       8.5003675942297863e-11},
      {"missed share", replication::missed_share({0}, -never, never), 0.5},
  };
  for (const Row& row : rows) {
    INFO(row.formula);
    CHECK_THAT(row.result, Catch::Matchers::WithinRel(row.exact, 1e-12));
  }
  for (std::uint32_t nodes = 10, digits = 1; digits <= 9; nodes *= 10, ++digits) {
    CHECK(gossip::suspicion_timeout(1, nodes, 1) == digits);
  }
  CHECK(queueing::readers_of({.replicas = UINT32_MAX, .readers = queueing::Readers::all}) ==
        UINT32_MAX);
  CHECK_FALSE(
      growth::survives({.index = true}, {}, {.p99_ms = std::nan("")}, growth::Failure::cache));
}

TEST_CASE("Advancing to `never` ends, however late the last event is", "[edges]") {
  coordination::LockService service{{.servers = 1}, Generator{1}};
  service.crash(0);
  service.advance_to(never);
  CHECK(service.now() == end_of_time);

  replication::ReplicaSet set{1};
  set.write();
  set.cluster().delay(set.cluster().messages_sent(), end_of_time);
  set.advance_to(never);
  CHECK(set.now() == end_of_time);

  growth::GrownDatabase shop{{}, {.requests = 1e-300}, Generator{1}};
  shop.advance_to(never);
  CHECK(shop.now() == end_of_time);

  queueing::ReadReplicas slow{{.traffic = {0}, .read_share = 0, .service_rate = 1e-300},
                              Generator{1}};
  slow.burst(5);
  slow.advance_to(never);
  CHECK(slow.committed() == 1);
}

TEST_CASE("A delay of `never` doesn't wrap around into the past", "[edges]") {
  queueing::ReadReplicas replicas{{.replication_delay = never}, Generator{1}};
  replicas.advance_to(seconds(0.1));
  CHECK(replicas.committed() > 0);
  CHECK(replicas.applied(1) == 0);

  election::Raft raft{{.nodes = 1, .timeout_high = never, .heartbeat_interval = never},
                      Generator{1}};
  raft.set_timeout(0, 1);
  raft.advance_to(seconds(1));
  CHECK(raft.leader() == 0u);
  CHECK(raft.deadline(0) == never);

  using namespace replication;
  Generator rng{1};
  const NodeId replica[] = {1};
  Session session{Remedy::leader_after_write, 0, never};
  CHECK(session.next_read(0, replica, rng, 5).node == 1);
  session.wrote(1, 5);
  CHECK(session.next_read(0, replica, rng, end_of_time).node == 0);

  SingleLeader cluster{{.link = simulation::Latency::pareto(1, 1)}, rng};
  CHECK(cluster.law().everywhere_ms > 1e15);
  cluster.crash(1);
  cluster.write(1);
  cluster.advance_to(never);
  CHECK(lag_course(cluster, 1, 0, end_of_time, 8).back() > 2e12);
}

TEST_CASE("A node that never got a write doesn't have it at `never` either", "[edges]") {
  CHECK(replication::WriteRecord{.had_at = {0, never}}.copies(never) == 1);
  CHECK_FALSE(replication::figures_by_law({0, never}, 0).everywhere_ms);
}

TEST_CASE("A request is pending once, whatever its id", "[edges]") {
  replication::Retries retries;
  retries.add(UINT32_MAX);
  retries.add(UINT32_MAX);
  CHECK_FALSE(retries.take_due(UINT32_MAX, never));
  retries.finish(UINT32_MAX);
  CHECK(retries.pending().empty());
}

TEST_CASE("A load never runs backward, and a replica that comes back is still slow", "[edges]") {
  queueing::LoadTest test{{}, Generator{1}};
  CHECK(test.advance(-1) == 0);
  queueing::ReadReplicas replicas{{.replicas = 0, .first_replica_speed = 0.5}, Generator{1}};
  replicas.set_replicas(1);
  CHECK(replicas.server(1).speed() == 0.5);
}

}  // namespace extreme_formulas
