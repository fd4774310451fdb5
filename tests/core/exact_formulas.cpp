// Formulas at zero, at tiny and huge values, and where the result is a whole number.

#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_floating_point.hpp>
#include <cmath>
#include <numbers>

#include "coordination/session_timeout.hpp"
#include "election/bully_process.hpp"
#include "election/split_vote.hpp"
#include "failure/phi_accrual.hpp"
#include "failure/swim_detection.hpp"
#include "gossip/memberlist.hpp"
#include "growth/scalability.hpp"
#include "lag/apply_queue_law.hpp"
#include "partition/fan_out.hpp"
#include "partition/hot_keys.hpp"
#include "partition/query.hpp"
#include "queueing/burst_law.hpp"
#include "queueing/erlang.hpp"
#include "queueing/read_ceiling.hpp"
#include "queueing/requests.hpp"
#include "queueing/two_choices.hpp"
#include "repair/hash_tree.hpp"
#include "repair/read_repair.hpp"
#include "replication/commit_wait.hpp"
#include "replication/lost_writes.hpp"
#include "replication/remedies.hpp"
#include "sharding/router.hpp"

namespace exact_formulas {

using namespace distributed;
using simulation::never;

struct Row {
  const char* formula;
  double result;
  double exact;
};

#define ROW(formula, exact)  \
  Row {                      \
#formula, formula, exact \
  }

TEST_CASE("Formulas agree with their exact values at the edges", "[edges]") {
  const Row rows[] = {
      ROW((coordination::SessionTimeout{1, 1}.ended_for_nothing(1e300)), 1),
      ROW((coordination::SessionTimeout{1, 1}.ended_for_nothing(1e-300)), 1e-300),
      ROW(election::split_vote_probability(3, 3, 0), 0),
      ROW(election::split_vote_probability(3, 3, 1e-100), 3e-200),
      ROW(election::split_vote_probability(3, 3, 0.5), 0.5),
      ROW(election::expected_first_timeout(1, -1.5e308, 1.7e308), 1e307),
      ROW(failure::phi_exponential(0, 1e-300), 0),
      ROW(failure::phi_exponential(8 * std::numbers::ln10, 1), 8),
      ROW(failure::phi_normal(1e50, 0, 1), 0.070566e150 / std::numbers::ln10),
      ROW(failure::expected_detection(1e-300), 1e300),
      ROW(failure::detection_probability(3), 0.75),
      ROW(gossip::suspicion_timeout(4, 1000, 1), 12),
      ROW(gossip::suspicion_timeout(4, 1'000'000'000, 1), 36),
      ROW(gossip::push_pull_scale(1, 64), 2),
      ROW(growth::capacity({0.5, 0}, 1e300), 2),
      ROW(growth::best_size({0, 0.0001}), 100),
      ROW(growth::best_size({1, 0.5}), 1),
      ROW(lag_quantile({0, 1}, 1e-300), 1e-300),
      ROW(mean_lag({1 - 0x1p-53, 1}), 0x1p53),
      ROW(mean_backlog({0, 1e-300}), 0),
      ROW(slow_probability(1e-300, 1000), 1e-297),
      ROW(slow_probability(1, 1), 1),
      ROW(expected_shards(1, 5), 1),
      ROW(expected_shards(1'000'000'000, 1), 1),
      ROW(hot_shard_share(0, 4), 0.25),
      ROW(mean_time_of_bursts({0, 1, 0}, 1e300), 1e-300),
      ROW(loss_probability({1e-100, 1, 2}), 0.5e-200),
      ROW(loss_probability({1e300, 1, 2}), 1),
      ROW(wait_probability({0, 1, 3}), 0),
      ROW(mean_requests({1, 2, 1}), 1),
      ROW(read_ceiling(3, 1e-300, 0), 3e-300),
      ROW(speedup({.capacity = 1e300}, 4), 4),
      ROW(mean_time_of_choices(1e-300, 2), 1),
      ROW(queue_at_least_probability(0.5, 2, 3), 0x1p-7),
      ROW(hashes_by_law(24, 1), 49),
      ROW(hashes_by_law(3, 1e300), 15),
      ROW(still_old_by_law(1, 0, 0), 1),
      // Only the last of ten rows is left, and a read picks it with probability 10^-20 / H(10, 20).
      ROW(10 * still_old_by_law(10, 20, 1e21),
          std::exp(-10 / 1.0000009539620338) +
              std::exp(-1e21 / std::pow(9, 20) / 1.0000009539620338)),
      ROW(replication::misordered_by_law(1e-300, 0), 0.5),
      ROW(replication::misordered_by_law(1e300, 2e300), 0),
      ROW(replication::lost_probability(1e-150, 1e-150, 1), 1e-300),
      ROW(replication::leader_read_share(1e-150, 1e-150), 1e-300),
  };
  for (const Row& row : rows) {
    INFO(row.formula);
    CHECK_THAT(row.result, Catch::Matchers::WithinRel(row.exact, 1e-12));
  }
}

#undef ROW

TEST_CASE("Read repair gets to the rarest row in the end", "[edges]") {
  const double reads = reads_until_none_is_old(10, 20);
  CHECK_THAT(10 * still_old_by_law(10, 20, reads), Catch::Matchers::WithinRel(0.5, 1e-12));
}

TEST_CASE("A cache whose share is a whole number of values holds them all", "[edges]") {
  const Users users{1, 730, 0};
  CHECK(Router({users, {Strategy::directory}, 2}, 0.7, false).directory().capacity() == 511);
}

TEST_CASE("A range of shard keys may be empty, or reach beyond the last", "[edges]") {
  const Placement placement{{1, 20, 0}, {Strategy::range}, 2};
  CHECK(placement.asked(Query::key_range, 15, UINT32_MAX) == std::vector<NodeId>{2});
  CHECK(placement.asked(Query::key_range, 5, 4).empty());
}

TEST_CASE("The longest durations don't wrap around", "[edges]") {
  Generator rng{1};
  CHECK(simulation::Latency::uniform(never - 1, never).draw(rng) == never - 1);

  election::BullyProcess process;
  process.start(0, 2);
  process.answered(process.round());
  CHECK(process.patience(never) == never);

  queueing::Requests requests{{.timeout = never - 1, .attempts = 2, .pause = never}};
  const std::uint32_t slot = requests.open({});
  requests.attempt(slot, 10);
  requests.give_up_attempt(slot, 10);
  CHECK(requests.next_timeout() == never);
  CHECK(requests.next_retry() == never);
}

}  // namespace exact_formulas
