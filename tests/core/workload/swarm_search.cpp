#include "workload/swarm_search.hpp"

#include <catch2/catch_test_macros.hpp>

#include "changed.hpp"
#include "workload/nemesis.hpp"
#include "workload/round_nemesis.hpp"

namespace workload_test {

namespace {

FaultKinds every_fault() {
  FaultKinds kinds;
  for (const Fault::Kind kind : FaultKinds::all) kinds.add(kind);
  return kinds;
}

SwarmSearch swarm(Program& program, Workload workload, std::uint32_t runs = 100) {
  const Settings settings{.workload = workload, .recovery = seconds(10)};
  SwarmSearch search({settings, plain_schedule(settings)}, {.faults = every_fault(), .runs = runs});
  while (!search.done()) search.step(program);
  return search;
}

Schedule shrunk_failure(Program& program, Workload workload) {
  const SwarmSearch search = swarm(program, workload);
  const Scenario* failure = search.failure();
  REQUIRE(failure);
  return failure ? failure->schedule : Schedule{};
}

}  // namespace

TEST_CASE("The right programs survive a search with every kind of fault", "[workload]") {
  for (const Workload workload : all_workloads) {
    INFO(name_of(workload));
    const SwarmSearch search = swarm(*right_program(workload), workload, 50);
    CHECK_FALSE(search.failure());
    CHECK_FALSE(search.remarked());
    // Some short run of the register acknowledges no write, which calls for ambushes.
    CHECK(search.runs() == (workload == Workload::lin_kv ? 50 + 48 : 50));
    for (const Fault::Kind kind : FaultKinds::all) CHECK(search.tried().has(kind));
  }
}

TEST_CASE("What a nemesis did can be replayed from the schedule's text", "[workload]") {
  std::size_t reactions = 0;
  for (std::uint64_t seed = 1; seed <= 40; ++seed) {
    const Workload workload = seed % 2 ? Workload::broadcast : Workload::lin_kv;
    const auto program = right_program(workload);
    Nemesis nemesis(workload, 4, every_fault(), seconds(4), distributed::Generator{seed});
    Scenario scenario{{.workload = workload, .nodes = 4, .seed = seed}, nemesis.plan()};
    const std::size_t planned = scenario.schedule.faults.size();
    const Run watched = run_scenario(*program, scenario, nemesis);
    reactions += scenario.schedule.faults.size() - planned;
    scenario.schedule = parse_schedule(schedule_text(scenario.schedule)).value_or(Schedule{});
    CHECK(story(run_scenario(*program, scenario)) == story(watched));
  }
  CHECK(reactions > 40);
}

TEST_CASE("Rounds can be replayed, and a mutation keeps the start of its parent", "[workload]") {
  const auto program = right_program(Workload::lin_kv);
  const Settings settings{.workload = Workload::lin_kv};
  TrafficProfile profile;
  profile.learn(run_scenario(*program, {settings, plain_schedule(settings)}));
  distributed::Generator rng{1};
  const auto play = [&](Scenario& scenario) {
    RoundNemesis nemesis(3, every_fault(), profile, rng.split());
    nemesis.extend(scenario.schedule, seconds(4));
    // This program sends nothing unless it is asked.
    for (const double earlier : {3.9, 3.0, 2.0, 1.0}) {
      scenario.schedule.requests.push_back({scenario.schedule.duration - seconds(earlier),
                                            1 + distributed::uniform_below(rng, 2),
                                            Operation::read});
    }
    Run watched = run_scenario(*program, scenario, nemesis);
    scenario.schedule = parse_schedule(schedule_text(scenario.schedule)).value_or(Schedule{});
    const Run replayed = run_scenario(*program, scenario);
    CHECK(story(replayed) == story(watched));
    CHECK(replayed.faults == watched.faults);
    return watched;
  };
  std::size_t faults = 0;
  for (int i = 0; i < 30; ++i) {
    Scenario parent{.settings = settings, .schedule = {.duration = 0}};
    const Run run = play(parent);
    faults += run.faults.size();
    Corpus corpus;
    corpus.add(parent, run, profile);
    REQUIRE(corpus.size() > 0);
    Scenario child = corpus.pick(rng);
    const Time fork = child.schedule.duration;
    CHECK(story(play(child), fork) == story(run, fork));
  }
  CHECK(faults > 30);
}

TEST_CASE("Shrinking doesn't drift from one error in the program to another", "[workload]") {
  int echoes = 0;
  // The second request fails on line 1. With fewer, the final ones fail on line 2.
  Changed program(right_program(Workload::echo), [&](const Call& call, Effects& effects) {
    if (call.kind == Call::begin) echoes = 0;
    if (is(call, "echo") && ++echoes == 2) {
      effects.failure = Failure{.line = call.body->member("echo") == "\"Please echo 7\"" ? 1U : 2U};
    }
  });
  const Scenario scenario{.schedule =
                              parse_schedule("t900.100_e100.1.3_e200.1.7").value_or(Schedule{})};
  Shrinker shrinker(scenario, run_scenario(program, scenario));
  while (!shrinker.done()) shrinker.step(program);
  CHECK(run_scenario(program, shrinker.smallest()).verdict.line == 1);
}

TEST_CASE("Nothing can be removed from a shrunk failure", "[workload]") {
  for (const Workload workload :
       {Workload::unique_ids, Workload::broadcast, Workload::g_counter, Workload::lin_kv}) {
    INFO(name_of(workload));
    const auto program = naive_program(workload);
    const SwarmSearch search = swarm(*program, workload);
    const Scenario* failure = search.failure();
    CHECK(failure);
    if (!failure) continue;
    const Schedule& schedule = failure->schedule;
    CHECK(schedule.requests.size() + schedule.faults.size() <= 3);
    CHECK(schedule.duration < seconds(1));
    const Verdict::Kind kind = run_scenario(*program, *failure).verdict.kind;
    CHECK(kind != Verdict::ok);
    for (std::ptrdiff_t i = 0; i < std::ssize(schedule.requests); ++i) {
      Scenario less = *failure;
      less.schedule.requests.erase(less.schedule.requests.begin() + i);
      CHECK(run_scenario(*program, less).verdict.kind != kind);
    }
    for (const Fault& fault : schedule.faults) {
      const Scenario less{failure->settings, schedule.without(fault.kind)};
      CHECK(run_scenario(*program, less).verdict.kind != kind);
    }
  }
}

TEST_CASE("A search breaks IDs that come from the clock", "[workload]") {
  Changed program(right_program(Workload::unique_ids), answering("generate", [](const Call& call) {
                    return Body::of("generate_ok").with("id", call.now);
                  }));
  CHECK(shrunk_failure(program, Workload::unique_ids).requests.size() == 2);
}

TEST_CASE("A search breaks a register that takes 0 for a missing value", "[workload]") {
  Changed program(right_program(Workload::lin_kv), [](const Call&, Effects& effects) {
    for (Effects::Send& sent : effects.sent) {
      if (!sent.dest.starts_with('c') || sent.body.number("value") != 0) continue;
      sent.body =
          Body::of("error").with("code", 20).with("in_reply_to", sent.body.member("in_reply_to"));
    }
  });
  const Schedule schedule = shrunk_failure(program, Workload::lin_kv);
  REQUIRE(schedule.requests.size() == 1);
  CHECK(schedule.requests[0].value == 0);
}

TEST_CASE("An ambush replays a run up to an acknowledged write, and strikes right after it",
          "[workload]") {
  // It refuses all but the final operations.
  const auto refuse_early = [](const Call& call, Effects& effects) {
    if (is(call, "broadcast") && call.src.starts_with('c') && call.now < seconds(4)) {
      answering("broadcast", Body::of("error").with("code", 11))(call, effects);
    }
  };
  Changed program(right_program(Workload::broadcast), refuse_early);
  const Settings settings{.workload = Workload::broadcast, .recovery = seconds(10)};
  const Scenario scenario{.settings = settings, .schedule = plain_schedule(settings)};
  Ambush ambush;
  ambush.learn(scenario, run_scenario(*right_program(Workload::broadcast), scenario));
  CHECK_FALSE(ambush.is_ready());
  const Run run = run_scenario(program, scenario);
  ambush.learn(scenario, run);
  REQUIRE(ambush.is_ready());
  const Time acknowledged_at = ambush.earliest() - milliseconds(1);
  CHECK(acknowledged_at >= seconds(4));
  for (std::uint32_t turn = 0; turn < Ambush::full_turn; ++turn) {
    Scenario next = ambush.next(every_fault(), distributed::Generator{turn});
    next.schedule = parse_schedule(schedule_text(next.schedule)).value_or(Schedule{});
    const Run struck = run_scenario(program, next);
    CHECK(story(struck, acknowledged_at) == story(run, acknowledged_at));
    REQUIRE_FALSE(struck.faults.empty());
    CHECK(struck.faults.front().from == ambush.earliest());
    CHECK(struck.verdict.passed());
  }
}

TEST_CASE("An expensive program gets fewer runs", "[workload]") {
  Changed expensive(right_program(Workload::echo), [](const Call&, Effects& effects) {
    effects.steps = 1'000'000;
    effects = parse_effects(effects_text(effects));
  });
  const SwarmSearch search = swarm(expensive, Workload::echo);
  CHECK_FALSE(search.failure());
  CHECK((search.runs() >= 12 && search.runs() < 100));
}

TEST_CASE("A limit fails a program only if a small run reaches it", "[workload]") {
  const auto search_with_budget = [](int budget) {
    int calls = 0;
    Changed program(right_program(Workload::broadcast), [&](const Call& call, Effects& effects) {
      calls = call.kind == Call::begin ? 0 : calls + 1;
      if (calls > budget) effects.failure = Failure{.kind = Failure::steps, .text = "run"};
    });
    return swarm(program, Workload::broadcast, 40);
  };
  const SwarmSearch wasteful = search_with_budget(100);
  CHECK_FALSE(wasteful.failure());
  CHECK(wasteful.cut_short() > 0);
  CHECK(wasteful.limit() == Verdict::too_much_work);
  CHECK(search_with_budget(12).failure());
}

}  // namespace workload_test
