// The table of ../rejected_calls.cpp, for workloads.

#include "../rejected_calls.hpp"

#include "changed.hpp"
#include "workload/explanation.hpp"
#include "workload/judge.hpp"
#include "workload/nemesis.hpp"
#include "workload/round_nemesis.hpp"
#include "workload/swarm_search.hpp"

namespace workload_test {

TEST_CASE("A schedule that can't be played is rejected", "[workload][edges]") {
  using distributed::simulation::never;
  const Schedule schedules[] = {{.duration = never},
                                {.delay = -1},
                                {.jitter = -milliseconds(1)},
                                {.requests = {{.at = -1}}},
                                {.faults = {{Fault::restart, 0, 1000}}},
                                {.faults = {{Fault::skew, 0, 1000}}},
                                {.faults = {{Fault::crash, 0, 1000}}},
                                {.faults = {{Fault::restart, 0, never, {0}}}},
                                {.faults = {{Fault::cut, 2000, 1000, {0}}}},
                                {.faults = {{Fault::link, 0, 1000, {0}}}},
                                {.faults = {{Fault::late, 0, 1000, {}, -1000}}},
                                {.skips = {{0, never}}}};
  const auto program = right_program(Workload::echo);
  for (const Schedule& schedule : schedules) {
    CAPTURE(&schedule - schedules);
    CHECK_THROWS_AS(run_scenario(*program, {.schedule = schedule, .must_replicate = true}),
                    std::invalid_argument);
  }
  CHECK_THROWS_AS(run_scenario(*program, {.settings = {.recovery = never}}), std::invalid_argument);
}

TEST_CASE("The parts of a search check their arguments", "[workload][edges]") {
  distributed::Generator rng{1};
  REJECTS(plain_schedule({.nodes = 0}));
  REJECTS(plan_operations({.duration = 0}, rng));
  REJECTS(plan_faults({.nodes = 0, .restart = true}, rng));
  REJECTS(time_between(rng, 2000, 1000));
  REJECTS(grid_topology(0));
  REJECTS(Settings{.delay = distributed::simulation::never}.timeout());
  REJECTS(Nemesis(Workload::echo, 1, {}, seconds(1), rng));
  REJECTS(Nemesis(Workload::echo, 3, {}, 0, rng));
  const TrafficProfile profile;
  rejected_calls::check_rejects(
      "Schedule", Schedule{}, [](auto& schedule) { return schedule; },
      {[&](auto& schedule) { RoundNemesis(3, {}, profile, rng).extend(schedule, -1); }});
  REJECTS(Corpus{}.pick(rng));
  rejected_calls::check_rejects("Ambush", Ambush{}, [](auto& ambush) { return ambush.runs(); },
                                {[&](auto& ambush) { ambush.next({}, rng); }});

  REJECTS(Body::of("a\"b"));
  REJECTS(Body{}.with("a\\", 1));
  REJECTS(Body{.json = ""}.with("a", 1));
  REJECTS(call_text({.kind = Call::message}));
  REJECTS(right_program(Workload::echo)->handle({.kind = Call::start}));
  REJECTS(name_of(static_cast<Workload>(99)));
}

TEST_CASE("A run's indexes are checked before it is judged or explained", "[workload][edges]") {
  const Run run = run_workload(*right_program(Workload::echo), {});
  const auto verdict = [](Run& each) { return std::pair{each.verdict.kind, each.remarks.size()}; };
  rejected_calls::check_rejects("Run", run, verdict,
                                {[](Run& each) { each.message(0); },
                                 [](Run& each) { each.message(each.messages.size() + 1); },
                                 [](Run& each) { judge(each, each.operations.size()); },
                                 [](Run& each) { unserved(each, each.operations.size()); }});
  Run broken = run;
  broken.verdict = {.kind = Verdict::no_answer, .operations = {run.operations.size()}};
  REJECTS(judge(broken));
  REJECTS(explain_failure(broken));
  broken.verdict = {.kind = Verdict::no_answer, .node = 99};
  REJECTS(explain_failure(broken));
  broken.messages.front().cause = 5;
  REJECTS(measure(broken));
}

template <typename Search>
void check_outlasts_exceptions(const Search& fresh, auto outcome) {
  int runs = 0;
  int runs_per_exception = INT32_MAX;
  Changed program(naive_program(Workload::unique_ids), [&](const Call& call, Effects&) {
    if (call.kind == Call::begin && ++runs % runs_per_exception == 0) throw std::runtime_error("");
  });
  Search undisturbed = fresh;
  while (!undisturbed.done()) undisturbed.step(program);

  runs_per_exception = 3;
  int exceptions = 0;
  Search disturbed = fresh;
  while (!disturbed.done()) {
    try {
      disturbed.step(program);
    } catch (const std::runtime_error&) {
      ++exceptions;
    }
  }
  CHECK(exceptions > 5);
  CHECK(disturbed.runs() == undisturbed.runs());
  CHECK(outcome(disturbed) == outcome(undisturbed));
}

TEST_CASE("A program that throws doesn't change what a search finds", "[workload][edges]") {
  SwarmSearch::Plan plan;
  plan.faults.add(Fault::restart);
  check_outlasts_exceptions(SwarmSearch{scenario_for({.workload = Workload::unique_ids}), plan},
                            [](const SwarmSearch& search) {
                              REQUIRE(search.failure());
                              return schedule_text(search.failure()->schedule);
                            });
  check_outlasts_exceptions(
      FailureSearch{{.workload = Workload::unique_ids, .restart = true}},
      [](const FailureSearch& search) { return search.found().value().settings.schedule; });
}

TEST_CASE("A workload's numbers don't wrap around", "[workload][edges]") {
  CHECK(node_name(UINT32_MAX) == "n4294967296");
  CHECK(rounded_up(-1500) == -1000);
  CHECK(rounded_up(INT64_MAX) >= distributed::simulation::end_of_time);
  CHECK(is_inconclusive(UINT32_MAX / 2, UINT32_MAX));
  CHECK(parse_effects("fail\tsteps\t4294967296\tx").failure.value().kind == Failure::error);
  // Only a link has a direction.
  CHECK(schedule_text({.faults = {{Fault::cut, 0, 1000, {0}, 0, true}}}) == "t3000.100_P0.1.0.1");
}

}  // namespace workload_test
