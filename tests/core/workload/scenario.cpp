#include "workload/scenario.hpp"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <map>
#include <set>

#include "changed.hpp"
#include "workload/explanation.hpp"

namespace workload_test {

namespace {

Scenario scenario_of(Workload workload, std::string_view text) {
  const auto schedule = parse_schedule(text);
  REQUIRE(schedule);
  return {{.workload = workload, .recovery = seconds(10)}, schedule.value_or(Schedule{})};
}

Run play_naive(Workload workload, std::string_view text) {
  return run_scenario(*naive_program(workload), scenario_of(workload, text));
}

Run play_changed(const Scenario& scenario, Change change) {
  Changed program(right_program(scenario.settings.workload), std::move(change));
  return run_scenario(program, scenario);
}

const Message& first_from_to(const Run& run, NodeId from, NodeId to) {
  const auto found = std::find_if(
      run.messages.begin(), run.messages.end(),
      [&](const Message& message) { return message.from == from && message.to == to; });
  REQUIRE(found != run.messages.end());
  return *found;
}

// Passes each new number on to all neighbors but its sender, without acknowledgments.
class Flood : public Program {
 public:
  using Adjacent = bool (*)(NodeId, NodeId);
  explicit Flood(Adjacent adjacent) : adjacent_(adjacent) {}

  Effects handle(const Call& call) override {
    if (call.kind != Call::message) return {};
    Effects effects;
    std::set<std::string>& seen = seen_[call.node];
    if (is(call, "broadcast") && seen.emplace(call.body->member("message")).second) {
      for (NodeId to = 0; to < call.nodes; ++to) {
        if (to == call.node || node_name(to) == call.src) continue;
        if (!adjacent_(std::min(to, call.node), std::max(to, call.node))) continue;
        effects.sent.push_back({node_name(to), *call.body});
      }
    }
    if (!call.src.starts_with('c')) return effects;
    Body answer = Body::of(std::string(call.body->type()) + "_ok");
    if (is(call, "read")) answer = answer.with("messages", json_list({seen.begin(), seen.end()}));
    effects.sent.push_back(
        {std::string(call.src), answer.with("in_reply_to", call.body->member("msg_id"))});
    return effects;
  }

 private:
  Adjacent adjacent_;
  std::map<NodeId, std::set<std::string>> seen_;
};

}  // namespace

TEST_CASE("A cut link loses only its own messages, in one direction or both", "[workload]") {
  const Run one_way = play_naive(Workload::broadcast, "t900.100_b200.1.1_b200.2.2_O250.800.0.1.2");
  CHECK(first_from_to(one_way, 0, 1).lost_at == milliseconds(250));
  CHECK_FALSE(first_from_to(one_way, 1, 0).lost());
  CHECK_FALSE(first_from_to(one_way, 0, 2).lost());
  const Run both = play_naive(Workload::broadcast, "t900.100_b200.1.1_b200.2.2_K100.800.0.1.2");
  CHECK(first_from_to(both, 1, 0).loss == Loss::cut);
}

TEST_CASE("A late message is overtaken, and final reads wait for it", "[workload]") {
  const Run run = play_naive(Workload::broadcast, "t500.100_b100.1.1_b400.1.2_D150.200.2000.1");
  CHECK(first_from_to(run, 0, 1).arrives_at >= milliseconds(1200));
  CHECK(run.verdict.passed());
  CHECK(run.remarks.empty());
}

TEST_CASE("A skewed clock is ahead at its node only", "[workload]") {
  std::map<NodeId, Time> times;
  play_changed(scenario_of(Workload::unique_ids, "t500.100_g100.1_g100.2_S0.500.30.2"),
               [&](const Call& call, Effects&) {
                 if (is(call, "generate")) times.emplace(call.node, call.now);
               });
  CHECK(times[0] == milliseconds(100));
  CHECK(times[1] == milliseconds(130));
}

TEST_CASE("Overlapping restarts keep a node down until the last one ends", "[workload]") {
  std::vector<Time> starts;
  play_changed(scenario_of(Workload::unique_ids, "t900.100_R100.400.0.1_R200.600.0.1"),
               [&](const Call& call, Effects&) {
                 if (call.kind == Call::start && call.node == 0) starts.push_back(call.now);
               });
  CHECK(starts == std::vector<Time>{0, milliseconds(600)});
}

TEST_CASE("Removing a request or idle time leaves the other random numbers alone", "[workload]") {
  const auto seed_of_second_node = [](std::string_view text) {
    std::uint32_t seed = 0;
    play_changed(scenario_of(Workload::unique_ids, text), [&](const Call& call, Effects&) {
      if (is(call, "generate") && call.node == 1 && seed == 0) seed = call.seed;
    });
    return seed;
  };
  const std::uint32_t original = seed_of_second_node("t900.100_g100.1_g800.2");
  CHECK(seed_of_second_node("t900.100_g800.2") == original);
  CHECK(seed_of_second_node("t400.100_g300.2_j200.500") == original);
  CHECK(seed_of_second_node("t400.100_g300.2") != original);
}

TEST_CASE("Each key is a register of its own", "[workload]") {
  const Scenario scenario = scenario_of(Workload::lin_kv, "t900.100_w100.1.5_w200.1.6.1_r300.1");
  CHECK(run_scenario(*right_program(Workload::lin_kv), scenario).verdict.passed());
  const Run mixed_up =
      play_changed(scenario, answering("read", Body::of("read_ok").with("value", 6)));
  CHECK(mixed_up.verdict.kind == Verdict::not_linearizable);
}

TEST_CASE("Claiming that a written key doesn't exist fails a scenario", "[workload]") {
  bool has_lied = false;
  const Change lie = answering("read", Body::of("error").with("code", 20));
  const Run run = play_changed(scenario_of(Workload::lin_kv, "t900.100_w100.1.5_r300.1"),
                               [&](const Call& call, Effects& effects) {
                                 if (is(call, "read") && !std::exchange(has_lied, true))
                                   lie(call, effects);
                               });
  CHECK(run.verdict.kind == Verdict::not_linearizable);
  CHECK(run.verdict.at == milliseconds(300));
}

TEST_CASE("A register must answer again within the recovery time", "[workload]") {
  const auto verdict_if_silent_until = [](double until) {
    const Scenario scenario =
        scenario_of(Workload::lin_kv, "t1000.100_w100.1.5_r200.1_R500.1000.0.1");
    const Change silence = [&](const Call& call, Effects& effects) {
      if (is(call, "read") && call.now > seconds(1) && call.now < seconds(until)) effects = {};
    };
    return play_changed(scenario, silence).verdict.kind;
  };
  CHECK(verdict_if_silent_until(9.5) == Verdict::ok);
  CHECK(verdict_if_silent_until(11.5) == Verdict::no_recovery);
}

TEST_CASE("Only a fault excuses an unanswered echo", "[workload]") {
  const Change ignore_first = [](const Call& call, Effects& effects) {
    if (is(call, "echo") && call.now == milliseconds(200)) effects = {};
  };
  const auto verdict = [&](std::string_view text) {
    return play_changed(scenario_of(Workload::echo, text), ignore_first).verdict.kind;
  };
  CHECK(verdict("t900.100_e200.1.1_P100.300.0.1") == Verdict::ok);
  CHECK(verdict("t900.100_e200.1.1_P100.150.0.1") == Verdict::no_answer);
}

TEST_CASE("Nodes that are still busy get the whole recovery time", "[workload]") {
  const Run run = play_changed(scenario_of(Workload::broadcast, "t900.100_b200.1.1"),
                               [](const Call& call, Effects& effects) {
                                 if (call.kind == Call::start)
                                   effects.set.push_back({9, seconds(60)});
                               });
  CHECK(run.operations[1].final);
  CHECK(run.operations[1].called_at >= milliseconds(10'900));
}

TEST_CASE("Messages per operation match Maelstrom's published figures", "[workload]") {
  const std::pair<Flood::Adjacent, double> topologies[] = {
      {[](NodeId a, NodeId b) { return b == a + 5 || (b == a + 1 && b % 5 != 0); }, 27.8},
      {[](NodeId a, NodeId b) { return (b - 1) / 4 == a; }, 12.0},
      {[](NodeId, NodeId) { return true; }, 290.6}};
  const Settings settings{.workload = Workload::broadcast, .nodes = 25, .operations = 20};
  for (const auto& [adjacent, published] : topologies) {
    Flood flood(adjacent);
    const Run run = run_scenario(flood, {settings, plain_schedule(settings)});
    CHECK(run.verdict.passed());
    CHECK(run.figures.per_request > 0.98 * published);
    CHECK(run.figures.per_request < 1.02 * published);
  }
}

TEST_CASE("Observing records states without changing the run", "[workload]") {
  Scenario scenario = scenario_of(Workload::broadcast, "t900.10.90_b200.1.1_L0.900");
  bool was_asked = false;
  const Change report = [&](const Call& call, Effects& effects) {
    if (call.kind == Call::begin) was_asked = call.observe;
    if (is(call, "broadcast")) effects.state = "{\"shown\":1}";
  };
  const Run unobserved = play_changed(scenario, report);
  CHECK((!was_asked && unobserved.states.empty()));
  scenario.settings.observe = true;
  const Run observed = play_changed(scenario, report);
  CHECK(was_asked);
  CHECK(story(observed) == story(unobserved));
  REQUIRE(observed.states.size() == 1);
  CHECK(observed.states[0].cause == observed.operations[0].request);
}

TEST_CASE("An explanation opens at the lost message and leaves out unrelated ones", "[workload]") {
  Changed chatty(naive_program(Workload::broadcast), [](const Call& call, Effects& effects) {
    if (is(call, "ping") || call.kind == Call::begin || call.kind == Call::message) return;
    effects.set.push_back({1, milliseconds(70)});
    effects.sent.push_back({call.node == 0 ? "n2" : "n1", Body::of("ping").with("message", 9)});
  });
  const Run run =
      run_scenario(chatty, scenario_of(Workload::broadcast, "t900.100_b200.2.1_K150.400.0.2.3"));
  REQUIRE(run.verdict.kind == Verdict::lost_message);
  const Explanation explanation = explain_failure(run);
  CHECK(run.messages.size() > 400);
  CHECK(explanation.cause_at == milliseconds(200));
  CHECK(explanation.includes(first_from_to(run, 1, 2).id));
  CHECK(explanation.includes(run.verdict.message));
  CHECK(explanation.messages.size() < 15);
}

TEST_CASE("A player that is stepped makes the same run, and finishes once", "[workload]") {
  const Scenario scenario = scenario_for({.workload = Workload::broadcast, .lose = true});
  const auto program = right_program(Workload::broadcast);
  const Run whole = run_scenario(*program, scenario);
  ScenarioPlayer player(*program, scenario);
  while (!player.done() && player.now() < seconds(1)) player.step();
  CHECK_FALSE(player.done());
  const Run run = player.finish();
  CHECK(run.figures.calls == whole.figures.calls);
  CHECK(run.verdict.at == whole.verdict.at);
  CHECK(player.done());
  CHECK(player.now() == whole.ended_at);
  CHECK_THROWS_AS(player.finish(), std::invalid_argument);
}

}  // namespace workload_test
