#include "write_a_node/model/challenges.hpp"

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

void turn_off_services(workload::Scenario& scenario) {
  scenario.has_lin_kv = false;
  // Gossip Glomers sets the counter as an exercise in using seq-kv.
  scenario.has_seq_kv = scenario.settings.workload == workload::Workload::g_counter;
}

}  // namespace

workload::Scenario Setup::scenario(std::uint64_t seed) const {
  // Enough for 25 nodes to flood and acknowledge 50 broadcasts. Fewer nodes are stopped sooner.
  const std::uint32_t messages = std::max(30'000U, 4000 * nodes);
  workload::Settings settings{.workload = workload_of(challenge),
                              .nodes = nodes,
                              .operations = operations,
                              .lose = lose,
                              .cut = cut,
                              .restart = restart,
                              .seed = seed,
                              .limits = {.messages = messages,
                                         .timers = 2 * messages,
                                         .calls = 3 * messages,
                                         .bytes = 24'000'000}};
  const bool is_raft = challenge == Challenge::raft;
  // Raft needs time to elect a leader, and to replace one.
  if (is_raft) settings.duration = distributed::simulation::seconds(5);
  if (has_schedule()) settings.schedule = schedule;
  workload::Scenario result = workload::scenario_for(settings);
  result.must_replicate = is_raft;
  if (!has_schedule() && challenge == Challenge::lin_kv) spread_out(result.schedule);
  // A schedule repeats a run of a search, so it must fail in the same way.
  if (has_schedule() || is_raft) turn_off_services(result);
  return result;
}

workload::Scenario Setup::observed_scenario(std::uint64_t seed) const {
  workload::Scenario result = scenario(seed);
  result.settings.observe = true;
  return result;
}

workload::Scenario Setup::scenario_for_search(std::uint64_t seed) const {
  workload::Scenario result = scenario(seed);
  turn_off_services(result);
  return result;
}

}  // namespace microsims::write_a_node_sim
