// How a scenario is judged: recovery, services, limits and keys.

#include <catch2/catch_test_macros.hpp>

#include "changed.hpp"
#include "workload/judge.hpp"
#include "workload/scenario.hpp"
#include "workload/store.hpp"

namespace workload_test {

namespace {

Scenario judged_scenario(Workload workload, std::string_view text, bool must_replicate = false) {
  const auto schedule = parse_schedule(text);
  REQUIRE(schedule);
  return {{.workload = workload, .recovery = seconds(10)},
          schedule.value_or(Schedule{}),
          must_replicate};
}

Verdict::Kind kind_of_run(Program& program, const Scenario& scenario) {
  return run_scenario(program, scenario).verdict.kind;
}

// All nodes share one store, so the register is linearizable and survives any crash.
class SharedRegister : public Program {
  Effects handle(const Call& call) override {
    if (call.kind == Call::begin) store_ = {};
    if (call.kind != Call::message) return {};
    const Body answer = is(call, "init")
                            ? Body::of("init_ok").with("in_reply_to", call.body->member("msg_id"))
                            : store_.answer(*call.body);
    return {.sent = {{std::string(call.src), answer}}};
  }

  Store store_;
};

Changed shared_register(Change change) {
  return {std::make_unique<SharedRegister>(), std::move(change)};
}

}  // namespace

TEST_CASE("Recovery takes a write, and the verdict names one that went unanswered", "[workload]") {
  const Scenario scenario =
      judged_scenario(Workload::lin_kv, "t1000.100_w100.1.5_R500.900.0.1", true);
  const auto silent_until = [](double until) {
    return shared_register([=](const Call& call, Effects& effects) {
      if (is(call, "write") && call.now > seconds(1) && call.now < seconds(until)) effects = {};
    });
  };
  Changed slow = silent_until(9.5), stuck = silent_until(11.5);
  CHECK(kind_of_run(slow, scenario) == Verdict::ok);
  const Run run = run_scenario(stuck, scenario);
  REQUIRE(run.verdict.kind == Verdict::no_recovery);
  const Operation& blamed = run.operations[run.verdict.operations[0]];
  CHECK((blamed.kind == Operation::write && blamed.answer == 0));
}

TEST_CASE("A cas that was rightly refused isn't blamed for a write that hangs", "[workload]") {
  Changed program = shared_register([](const Call& call, Effects& effects) {
    if (is(call, "write") && call.now > seconds(1)) effects = {};
  });
  const Run run =
      run_scenario(program, judged_scenario(Workload::lin_kv, "t1000.100_c100.1.4_w200.1.5.1"));
  REQUIRE(run.verdict.kind == Verdict::no_answer);
  CHECK(run.operations[run.verdict.operations[0]].kind == Operation::write);
}

TEST_CASE("A register must outlive any minority of its nodes, but no more", "[workload]") {
  const auto single_copy = right_program(Workload::lin_kv);
  const Scenario scenario =
      judged_scenario(Workload::lin_kv, "t1000.100_w100.2.5_X500.1000.0.1", true);
  CHECK(kind_of_run(*single_copy, scenario) == Verdict::no_recovery);

  SharedRegister replicated;
  const Run run = run_scenario(
      replicated,
      judged_scenario(Workload::lin_kv, "t1000.100_c100.2.5_X500.1000.0.1_X600.1000.0.2", true));
  CHECK(run.verdict.passed());
  CHECK(run.faults.size() == 1);
}

TEST_CASE("A message to a service fails a scenario that lacks it", "[workload]") {
  for (const std::string service : {"lin-kv", "seq-kv"}) {
    Changed program = shared_register([&](const Call& call, Effects& effects) {
      if (is(call, "write")) effects.sent.push_back({service, *call.body});
    });
    Scenario scenario = judged_scenario(Workload::lin_kv, "t1000.100_w100.1.5");
    scenario.has_lin_kv = service == "lin-kv";
    scenario.has_seq_kv = service == "seq-kv";
    CHECK(kind_of_run(program, scenario) == Verdict::ok);
    std::swap(scenario.has_lin_kv, scenario.has_seq_kv);
    CHECK(kind_of_run(program, scenario) == Verdict::service_is_off);
  }
}

TEST_CASE("A run is checked up to the limit that ends it", "[workload]") {
  const auto runs_out = [](const Call& call, Effects& effects) {
    if (call.now >= milliseconds(900)) effects.failure = Failure{.kind = Failure::memory};
  };
  Changed stale(naive_program(Workload::lin_kv), runs_out);
  const Scenario scenario = judged_scenario(Workload::lin_kv, "t1000.100_w100.1.5_r150.2_r900.1");
  CHECK(kind_of_run(stale, scenario) == Verdict::not_linearizable);

  // A read that comes before the broadcast has arrived proves nothing.
  Changed spreading(right_program(Workload::broadcast), runs_out);
  CHECK(kind_of_run(spreading,
                    judged_scenario(Workload::broadcast, "t1000.100_b100.1.5_r150.2_r900.1")) ==
        Verdict::too_much_memory);
}

TEST_CASE("A key that is too hard to decide doesn't excuse another", "[workload]") {
  Run run{.settings = {.workload = Workload::lin_kv}};
  const auto add = [&](Operation operation, int called_ms, int ended_ms) {
    operation.called_at = milliseconds(called_ms);
    operation.ended_at = milliseconds(ended_ms);
    operation.final = true;
    operation.answer = run.operations.size() + 1;
    run.operations.push_back(std::move(operation));
  };
  const auto write = [](int value, std::uint32_t key) {
    return Operation{.kind = Operation::write,
                     .outcome = Operation::ok,
                     .argument = std::to_string(value),
                     .key = key};
  };
  const auto read = [](int value) {
    return Operation{
        .kind = Operation::read, .outcome = Operation::ok, .result = std::to_string(value)};
  };
  for (int value = 1; value <= 40; ++value) {
    add(write(value, 0), 0, 100);
    add(read(value), 0, 100);
  }
  add(read(1), 200, 210);
  add(read(2), 220, 230);
  Run undecided = run;
  judge(undecided);
  REQUIRE(undecided.remarks.size() == 1);
  CHECK(undecided.remarks[0].kind == Verdict::undecided);

  add(write(7, 1), 300, 310);
  add({.kind = Operation::read, .outcome = Operation::failed, .code = 20, .key = 1}, 320, 330);
  judge(run);
  CHECK(run.verdict.kind == Verdict::not_linearizable);
}

TEST_CASE("A breakdown of the interpreter has a verdict of its own", "[workload]") {
  TextProgram broken([](const std::string&) { return "fail\tinternal\t0\tunreachable"; });
  CHECK(kind_of_run(broken, judged_scenario(Workload::echo, "t1000.100")) ==
        Verdict::internal_error);
}

}  // namespace workload_test
