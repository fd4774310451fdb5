// Formulas at zero, at tiny and huge values, and where the result is a whole number.

#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_floating_point.hpp>
#include <cmath>
#include <numbers>
#include <span>

#include "coordination/session_timeout.hpp"
#include "election/bully_process.hpp"
#include "election/split_vote.hpp"
#include "failure/phi_accrual.hpp"
#include "failure/swim_detection.hpp"
#include "gossip/memberlist.hpp"
#include "growth/scalability.hpp"
#include "lag/apply_queue_law.hpp"
#include "order/bisect.hpp"
#include "partition/balance.hpp"
#include "partition/fan_out.hpp"
#include "partition/hash_mod.hpp"
#include "partition/hot_keys.hpp"
#include "partition/query.hpp"
#include "partition/range.hpp"
#include "queueing/burst_law.hpp"
#include "queueing/erlang.hpp"
#include "queueing/read_ceiling.hpp"
#include "queueing/requests.hpp"
#include "queueing/two_choices.hpp"
#include "quorum/availability.hpp"
#include "quorum/staleness.hpp"
#include "quorum/wars.hpp"
#include "random/distributions.hpp"
#include "random/elementary.hpp"
#include "repair/hash_tree.hpp"
#include "repair/read_repair.hpp"
#include "replication/commit_wait.hpp"
#include "replication/lost_writes.hpp"
#include "replication/remedies.hpp"
#include "sharding/router.hpp"
#include "text/number.hpp"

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

void check_rows(std::span<const Row> rows) {
  for (const Row& row : rows) {
    INFO(row.formula);
    CHECK_THAT(row.result, Catch::Matchers::WithinRel(row.exact, 1e-12));
  }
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
  check_rows(rows);
}

// Nodes with the ids 1, 2, ...
Nodes weighing(std::initializer_list<double> weights) {
  Nodes nodes;
  NodeId id = 1;
  for (const double weight : weights) {
    nodes.add({id, std::to_string(id), weight});
    ++id;
  }
  return nodes;
}

// The long constants come from mpmath, at 60 digits.
TEST_CASE("The formulas of quorums and partitions agree with their exact values", "[edges]") {
  constexpr int billion = 1'000'000'000;
  const Row rows[] = {
      ROW(at_least_up_probability(3, 1, 0), 0),
      ROW(at_least_up_probability(3, 1, 1e-300), 3e-300),
      ROW(at_least_up_probability(3, 3, 1e-100), 1e-300),
      ROW(at_least_up_probability(3, 2, 0.5), 0.5),
      ROW(at_least_up_probability(1000, 900, 0.5), 6.7017177900062963e-162),
      ROW(at_least_up_probability(1001, 501, 0.25), 6.3944418481403604e-65),
      ROW(at_least_up_probability(2 * billion, 1'200'000'000, 0.5), 0),
      ROW(stale_read_probability({1000, 500, 300}), 9.3123010302044620e-120),
      ROW(stale_read_probability({2 * billion, billion / 2, billion / 2}), 0),
      ROW(k_staleness_probability({2, 1, 1}, 1010), 0x1p-1010),
      ROW(k_staleness_probability({billion, 1, 1}, billion), 0.36787944098750260),
      ROW(DelaySampler{constant_delay(1e300)}.at(0), 1e300),
      ROW(portable_exp(709.5), 1.3549863193146328e308),
      ROW(portable_exp(-1030 * std::numbers::ln2), 0x1p-1030),
      ROW(portable_pow(1e308, 1), 1e308),
      ROW(portable_pow(1, infinity), 1),
      ROW(Zipf(UINT32_MAX, 0).share(UINT32_MAX / 5), 0.2),
      ROW(Zipf(UINT32_MAX, 1).probability(1), 0.043940736273069187),
      ROW(Zipf(UINT32_MAX, 2).probability(1), 0.60792710194007510),
      ROW(bisect(-1e308, 1e308, [](double x) { return x < 5; }), 5),
      ROW(bisect_beyond(0, [](double x) { return x < 5; }), 5),
      ROW(balance(weighing({1e308, 1e308}), {0.5e308, 1.5e308}).max_over_mean(), 1.5),
      ROW(balance(weighing({1e-300, 1e300}), {0, 1}).max_over_mean(), 1),
      ROW(balance(weighing({5e-324, 5e-324}), {1, 3}).variation(), 0.5),
      ROW(expected_ring_variation(1, 1), 0),
      ROW(expected_ring_variation(UINT32_MAX, UINT32_MAX), 0x1p-16),
      ROW(lru_hit_share(std::vector(4, 1e308), 1), 0.25),
      ROW(lru_hit_share(std::vector(4, 5e-324), 1), 0.25),
      ROW(share_for_slowest(1e-300, 3), 1e-100),
      ROW(mean_slowest_exponential(1, 1001), 7.4864698615493459),
      ROW(mean_slowest_exponential(1e-300, 2), 1.5e-300),
      ROW(hash_mod_moves(weighing({1, 1}), weighing({1, 1})), 0),
      ROW(hash_mod_moves(weighing({1, 1}), weighing({1, 1, 1, 1})), 0.5),
      ROW(recut_share(1, 0), 0.5),
      ROW(recut_share(2, 1), 1.0 / 3),
      ROW(rows_travelling(1), 0),
  };
  check_rows(rows);
}

#undef ROW

TEST_CASE("A quantile whose rank is a whole number stays with that sample", "[edges]") {
  for (int fast = 1; fast < 100; ++fast) {
    CoarseLatencyHistogram latencies;
    for (int i = 0; i < 100; ++i) latencies.add(i < fast ? 1 : 1000);
    CAPTURE(fast);
    CHECK(latencies.quantile(fast / 100.0) < 1.1);
  }
}

TEST_CASE("A uniform draw stays within the narrowest and the widest range", "[edges]") {
  Generator rng{1};
  int negative = 0;
  for (int i = 0; i < 100; ++i) {
    CHECK(uniform_between(rng, 1, std::nextafter(1, 2)) == 1);
    const double wide = uniform_between(rng, -1e308, 1e308);
    CHECK(std::abs(wide) < 1e308);
    negative += wide < 0;
  }
  CHECK(std::abs(negative - 50) < 20);
}

TEST_CASE("Large numbers and late dates are written exactly", "[edges]") {
  CHECK(number_text(999'999'999'999, 6) == "999999999999");
  CHECK(number_text(1e15 + 0.5, 2) == "1000000000000000.5");
  CHECK(Users::text(Column::signup, 146'000) == "2423-09-26");
  CHECK(Users::text(Column::user_id, UINT32_MAX) == "4294967296");
}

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
