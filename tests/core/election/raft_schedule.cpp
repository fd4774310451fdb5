#include "election/raft_schedule.hpp"

#include <catch2/catch_test_macros.hpp>

using namespace distributed;
using namespace distributed::election;

namespace {

// Sanitizers and unoptimized builds are at least ten times slower.
#if defined(__SANITIZE_ADDRESS__) || defined(MICROSIMS_QUICK) || !defined(NDEBUG)
constexpr int schedules = 5'000;
#else
constexpr int schedules = 100'000;
#endif

}  // namespace

TEST_CASE("Raft keeps its five promises at every step of random schedules", "[election]") {
  Generator rng{61};
  std::uint64_t leaders = 0, elections = 0, committed = 0, mishaps = 0;
  for (int i = 0; i < schedules; ++i) {
    const ScheduleResult result = run_random_schedule(rng);
    if (result.broken) FAIL("schedule " << i << " breaks a promise");
    leaders += result.leaders;
    elections += result.elections;
    committed += result.committed;
    mishaps += result.mishaps;
  }
  // The schedules are worth checking: most elect a leader, elections collide, things go wrong.
  CHECK(10 * leaders > 8u * schedules);
  CHECK(elections > 3 * leaders);
  CHECK(committed > 2u * schedules);
  CHECK(mishaps > 5u * schedules);
}

TEST_CASE("Leaving out a rule of Raft breaks the promise that the rule protects", "[election]") {
  const std::pair<RaftRule, RaftPromise> costs[] = {
      {RaftRule::durable_votes, RaftPromise::election_safety},
      {RaftRule::log_in_votes, RaftPromise::leader_completeness},
      {RaftRule::log_in_appends, RaftPromise::log_matching}};
  for (const auto& [rule, promise] : costs) {
    Generator rng{62};
    bool broken = false;
    for (int i = 0; i < 100'000 && !broken; ++i) {
      const auto breach = run_random_schedule(rng, rule).broken;
      broken = breach && breach->promise == promise;
    }
    CHECK(broken);
  }
}
