#include "write_a_node/model/challenges.hpp"

#include <utility>

namespace microsims::write_a_node_sim {
namespace {

// Gives each request a time slot of its own. Otherwise Register's starter would fail nearly every
// run, and never show that a wrong program can pass.
void spread_out(workload::Schedule& schedule) {
  constexpr std::int64_t first_ms = 100;
  const std::int64_t slot_ms =
      (whole_ms(schedule.duration) - first_ms) / std::ssize(schedule.requests);
  std::int64_t start_ms = first_ms;
  for (workload::Request& request : schedule.requests) {
    request.at = 1000 * (start_ms + whole_ms(request.at) % slot_ms);
    start_ms += slot_ms;
  }
}

}  // namespace

workload::Scenario Setup::scenario(std::uint64_t seed) const {
  using distributed::simulation::seconds;
  workload::Settings common = settings(seed);
  common.recovery = seconds(10);
  // Enough for 25 nodes to flood and acknowledge 50 broadcasts. Fewer nodes are stopped sooner.
  const std::uint32_t messages = std::max(30'000U, 4000 * nodes);
  common.limits = {
      .messages = messages, .timers = 2 * messages, .calls = 3 * messages, .bytes = 24'000'000};
  // Raft needs time to elect a leader, and to replace one.
  if (challenge == Challenge::raft) common.duration = seconds(5);
  auto given = workload::parse_schedule(schedule);
  workload::Schedule planned = given ? std::move(*given) : workload::plain_schedule(common);
  if (!given && challenge == Challenge::lin_kv) spread_out(planned);
  return {std::move(common), std::move(planned), challenge == Challenge::raft,
          rules == Rules::third ? 3U : 2U};
}

}  // namespace microsims::write_a_node_sim
