#include "workload/run.hpp"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <set>
#include <stdexcept>

#include "changed.hpp"
#include "workload/schedule.hpp"

namespace workload_test {

TEST_CASE("A seed gives one run, also from a program that has run before", "[workload]") {
  for (const Workload workload : all_workloads) {
    Settings settings{workload, 4, 30, milliseconds(50), milliseconds(50), true, true, true};
    const auto program = right_program(workload);
    const std::string first = story(run_workload(*program, settings));
    CHECK(story(run_workload(*program, settings)) == first);
    settings.seed = 2;
    CHECK(story(run_workload(*program, settings)) != first);
  }
}

TEST_CASE("A node hears init and topology first, also after a restart", "[workload]") {
  std::vector<std::string> heard(3);
  std::set<std::uint32_t> seeds;
  const Run run = run_changed({.workload = Workload::broadcast, .restart = true},
                              [&](const Call& call, Effects&) {
                                if (call.kind == Call::begin) return;
                                seeds.insert(call.seed);
                                heard[call.node] += call.kind == Call::start ? 's'
                                                    : is(call, "init")       ? 'i'
                                                    : is(call, "topology")   ? 't'
                                                                             : '.';
                              });
  std::size_t starts = 0;
  for (const std::string& calls : heard) {
    for (auto at = calls.find('s'); at != std::string::npos; at = calls.find('s', at + 1)) {
      CHECK(calls.substr(at, 3) == "sit");
      ++starts;
    }
  }
  CHECK(starts == 3 + run.faults.size());
  CHECK(starts > 3);
  CHECK(seeds.size() == run.figures.calls);
  CHECK(run.messages[0].body.json ==
        R"({"type":"init","node_id":"n1","node_ids":["n1","n2","n3"],"msg_id":1})");
}

TEST_CASE("The record of a run agrees with its faults", "[workload]") {
  std::set<Loss> losses;
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    const Run run =
        run_right({Workload::broadcast, 5, 30, milliseconds(100), 0, true, true, true, seed});
    const Fault& cut = run.faults.at(1);
    const auto side = [&](NodeId node) {
      return std::count(cut.nodes.begin(), cut.nodes.end(), node);
    };
    std::uint32_t between_nodes = 0;
    for (const Message& message : run.messages) {
      CHECK(&run.messages[message.id - 1] == &message);
      const bool of_client = run.is_client(message.from) || run.is_client(message.to);
      between_nodes += !of_client;
      CHECK(message.arrives_at - message.sent_at == milliseconds(of_client ? 0 : 100));
      losses.insert(message.loss);
      const bool crosses = !of_client && side(message.from) != side(message.to) &&
                           message.arrives_at > cut.from && message.sent_at < cut.until;
      if (crosses) CHECK(message.lost());
      if (of_client || message.sent_at > run.settings.duration) CHECK(!message.lost());
    }
    CHECK(run.figures.between_nodes == between_nodes);
    const auto is_skipped = [&](const Request& request) {
      return std::ranges::any_of(run.faults, [&](const Fault& fault) {
        return fault.kind == Fault::restart && fault.nodes[0] == request.node &&
               fault.from <= request.at && request.at < fault.until;
      });
    };
    const auto skipped = std::ranges::count_if(plain_schedule(run.settings).requests, is_skipped);
    const std::size_t sent = 30 - static_cast<std::size_t>(skipped);
    REQUIRE(run.operations.size() == sent + 5);
    for (std::size_t i = 1; i < run.operations.size(); ++i) {
      CHECK(run.operations[i].called_at >= run.operations[i - 1].ended_at);
      CHECK(run.operations[i].final == (i >= sent));
    }
    CHECK(run.operations[sent].called_at > run.settings.duration);
    CHECK(run.verdict.at == run.ended_at);
  }
  CHECK(losses == std::set{Loss::none, Loss::cut, Loss::chance, Loss::receiver_down});
}

TEST_CASE("Timers fire once, unless they are cleared, replaced or lost in a crash", "[workload]") {
  std::vector<std::pair<std::uint64_t, Time>> fired;
  const Run run = run_changed({.nodes = 1, .restart = true}, [&](const Call& call, Effects& done) {
    if (call.kind == Call::timer) fired.emplace_back(call.timer_id, call.now);
    if (call.kind != Call::start || call.now > 0) return;
    done.set = {{1, 0}, {2, 5000}, {3, 6000}, {2, 7500}, {4, seconds(2.9)}};
    done.cleared = {3, 99};
  });
  CHECK(fired == decltype(fired){{1, milliseconds(1)}, {2, milliseconds(8)}});
  CHECK(run.ended_at < seconds(4));
}

TEST_CASE("A disturbance changes one message, and nothing before it", "[workload]") {
  Settings settings{.workload = Workload::broadcast};
  const Run plain = run_naive(settings);
  const Message told =
      *std::find_if(plain.messages.begin(), plain.messages.end(),
                    [](const Message& message) { return message.body.type() == "tell"; });
  const Time at = told.sent_at + milliseconds(40);
  const auto disturbed = [&](Disturbance disturbance) {
    settings.disturbances = {disturbance};
    Run run = run_naive(settings);
    CHECK(story(run, disturbance.at) == story(plain, disturbance.at));
    return run;
  };

  const Run dropped = disturbed({Disturbance::drop, told.id, at});
  CHECK(dropped.messages[told.id - 1].loss == Loss::dropped);
  CHECK(dropped.messages[told.id - 1].lost_at == at);
  CHECK(dropped.verdict.kind == Verdict::lost_message);
  CHECK(dropped.verdict.node == told.to);
  CHECK(disturbed({Disturbance::drop, told.id}).messages[told.id - 1].lost_at == told.sent_at);

  const Run delayed = disturbed({Disturbance::delay, told.id, at, seconds(30)});
  CHECK(delayed.messages[told.id - 1].arrives_at == told.arrives_at + seconds(30));
  CHECK(delayed.verdict.passed());

  const Run doubled = disturbed({Disturbance::duplicate, told.id, at, milliseconds(10)});
  const auto copy =
      std::find_if(doubled.messages.begin(), doubled.messages.end(),
                   [&](const Message& message) { return message.copy_of == told.id; });
  REQUIRE(copy != doubled.messages.end());
  CHECK(copy->body == told.body);
  CHECK(copy->copied_at == at);
  CHECK(copy->arrives_at == told.arrives_at + milliseconds(10));
  CHECK(doubled.figures.calls == plain.figures.calls + 1);

  // Too late, a client's, and no message at all.
  for (const MessageId id : {told.id, plain.operations[5].request, MessageId{0}, MessageId{999}}) {
    const Run run = disturbed({Disturbance::drop, id, told.arrives_at});
    CHECK(story(run) == story(plain));
    CHECK(run.verdict.passed());
  }
}

TEST_CASE("A program that fails or misaddresses ends the run there", "[workload]") {
  const auto at_first_echo = [](const Effects& instead) {
    const Run run = run_changed({}, [&](const Call& call, Effects& effects) {
      if (is(call, "echo")) effects = instead;
    });
    CHECK(run.operations.size() == 1);
    CHECK(run.verdict.at == run.operations[0].called_at);
    CHECK(run.verdict.node == run.operations[0].node);
    CHECK(run.log.size() == instead.log.size());
    return run.verdict;
  };
  const Verdict error = at_first_echo({.log = {"here"}, .failure = Failure{{}, 7, "x is null"}});
  CHECK(error.kind == Verdict::program_error);
  CHECK(error.line == 7);
  CHECK(error.value == "x is null");
  CHECK(at_first_echo({.failure = Failure{Failure::steps}}).kind == Verdict::too_many_steps);
  CHECK(at_first_echo({.failure = Failure{Failure::memory}}).kind == Verdict::too_much_memory);
  for (const char* name : {"n0", "n4", "n01", "c9", "c-1", "c4294967296", "", "undefined"}) {
    const Verdict verdict = at_first_echo({.sent = {{name, Body::of("hello")}}});
    CHECK(verdict.kind == Verdict::unknown_receiver);
    CHECK(verdict.value == name);
  }

  int calls = 0;
  const Run unread = run_changed({}, [&](const Call&, Effects& effects) {
    ++calls;
    effects.failure = Failure{.line = 3};
  });
  CHECK(unread.verdict.line == 3);
  CHECK(calls == 1);
  const Run mute = run_changed({}, [](const Call&, Effects& effects) { effects = {}; });
  CHECK(mute.verdict.kind == Verdict::no_setup);
  CHECK(mute.verdict.value == "init");
}

TEST_CASE("Floods end at their limits", "[workload]") {
  const auto flood = [](const Effects& each_call, Limits limits = {}) {
    const Run run = run_changed({.limits = limits}, [&](const Call& call, Effects& effects) {
      if (call.src != "c0" && call.kind != Call::begin) effects = each_call;
    });
    CHECK(run.figures.calls <= limits.calls);
    CHECK(run.messages.size() <= limits.messages + 1);
    return run;
  };
  const Effects twice{.sent = {{"n1", Body::of("ping")}, {"n2", Body::of("ping")}}};
  CHECK(flood(twice).verdict.kind == Verdict::too_many_messages);
  CHECK(flood(twice, {.calls = 100}).verdict.kind == Verdict::too_many_messages);
  CHECK(flood(twice).verdict.value == "ping");
  const Effects timers{.set = {{1, 0}, {2, 0}, {3, 0}, {4, 0}}};
  CHECK(flood(timers).verdict.kind == Verdict::too_many_timers);
  CHECK(flood(timers, {.calls = 100}).verdict.kind == Verdict::too_many_timers);
  const Body large = Body::of("all").with("zeros", '1' + std::string(200'000, '0'));
  CHECK(flood({.sent = {{"n1", large}}}).verdict.kind == Verdict::too_many_bytes);

  const Run talkative = flood({.log = {std::string(499, 'a') + "\xC3\xA9"}}, {.log_lines = 5});
  CHECK(talkative.log.size() == 5);
  CHECK(talkative.log[0].text.size() == 499);
  CHECK(talkative.figures.log_lines > 5);
}

TEST_CASE("A cluster that dies for good fails, and one that comes back in time passes",
          "[workload]") {
  for (const Workload workload : all_workloads) {
    INFO(name_of(workload));
    const auto verdict_if_silent_until = [&](Time until) {
      return run_changed({.workload = workload, .operations = 30},
                         [&](const Call& call, Effects& effects) {
                           if (call.now > seconds(3) && call.now < until) effects.sent.clear();
                         })
          .verdict.kind;
    };
    // Every echo needs an answer.
    const bool is_echo = workload == Workload::echo;
    CHECK(verdict_if_silent_until(distributed::simulation::never) ==
          (is_echo ? Verdict::no_answer : Verdict::no_recovery));
    if (workload != Workload::unique_ids && workload != Workload::lin_kv) continue;
    CHECK(verdict_if_silent_until(seconds(11)) == Verdict::ok);
  }
}

TEST_CASE("Nodes that refuse their final requests get the whole recovery time", "[workload]") {
  const Change refuse = answering("generate", Body::of("error").with("code", 11));
  const Run run =
      run_changed({.workload = Workload::unique_ids}, [&](const Call& call, Effects& effects) {
        if (call.now > seconds(3) && call.now < seconds(12)) refuse(call, effects);
      });
  CHECK(run.verdict.passed());
}

TEST_CASE("Settings outside their range are refused", "[workload]") {
  for (const Settings& settings : std::vector<Settings>{{.nodes = 0},
                                                        {.nodes = 26},
                                                        {.operations = 0},
                                                        {.operations = 1001},
                                                        {.delay = 0},
                                                        {.jitter = -1},
                                                        {.disturbances = {{.by = seconds(61)}}},
                                                        {.duration = 0},
                                                        {.recovery = -1},
                                                        {.schedule = "t0"}}) {
    CHECK_THROWS_AS(run_right(settings), std::invalid_argument);
  }
}

}  // namespace workload_test
