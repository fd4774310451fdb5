#include "workload/judge.hpp"

#include <catch2/catch_test_macros.hpp>

#include "changed.hpp"

namespace workload_test {
namespace {

using Places = std::vector<std::size_t>;

Body error_with(int code) {
  return Body::of("error").with("code", code);
}

// An operation of a handmade run, called at `ms` and answered a millisecond later.
Operation made(Operation::Kind kind, int ms, std::string json,
               Operation::Outcome outcome = Operation::ok) {
  Operation operation{.kind = kind,
                      .outcome = outcome,
                      .final = ms >= 9000,
                      .called_at = milliseconds(ms),
                      .ended_at = milliseconds(ms + 1),
                      .answer = static_cast<MessageId>(ms)};
  (kind == Operation::read ? operation.result : operation.argument) = std::move(json);
  return operation;
}

Run handmade(Workload workload, std::vector<Operation> operations) {
  return {.settings = {workload}, .faults = {{}}, .operations = std::move(operations)};
}

}  // namespace

TEST_CASE("Wrong programs get the verdict that they deserve", "[workload]") {
  using enum Workload;
  const auto verdict = [](Workload workload, const char* type, const Body& answer) {
    return run_changed({.workload = workload, .operations = 30}, answering(type, answer)).verdict;
  };
  const Body read_ok = Body::of("read_ok");
  const Verdict parrot = verdict(echo, "echo", Body::of("echo_ok").with("echo", "\"hi\""));
  CHECK(parrot.kind == Verdict::wrong_echo);
  CHECK(parrot.value == "\"hi\"");
  CHECK(parrot.expected == "\"Please echo 1\"");
  const Verdict typo = verdict(echo, "echo", Body::of("echo"));
  CHECK(typo.kind == Verdict::wrong_type);
  CHECK(typo.expected == "echo_ok");
  CHECK(verdict(echo, "echo", Body::of("error")).expected == "code");
  CHECK(verdict(echo, "init", error_with(10)).kind == Verdict::no_setup);
  CHECK(verdict(broadcast, "topology", error_with(10)).value == "topology");
  CHECK(verdict(unique_ids, "generate", Body::of("generate_ok")).kind == Verdict::bad_member);
  CHECK(verdict(unique_ids, "generate", Body::of("generate_ok").with("id", "[1]")).operations ==
        Places{0, 1});
  CHECK(verdict(broadcast, "read", read_ok.with("messages", "{}")).expected == "messages");
  CHECK(verdict(broadcast, "read", read_ok.with("messages", "[]")).kind == Verdict::lost_message);
  CHECK(verdict(broadcast, "read", read_ok.with("messages", "null")).kind == Verdict::lost_message);
  CHECK(verdict(g_counter, "read", read_ok.with("value", "null")).kind == Verdict::bad_member);
  CHECK(verdict(g_counter, "read", read_ok.with("value", 0)).kind == Verdict::wrong_sum);
  CHECK(verdict(lin_kv, "read", read_ok.with("value", 1)).kind == Verdict::not_linearizable);
  CHECK(verdict(lin_kv, "read", error_with(20)).kind == Verdict::not_linearizable);
  CHECK(verdict(lin_kv, "cas", Body::of("cas_ok")).kind == Verdict::not_linearizable);
  CHECK(verdict(lin_kv, "cas", error_with(22)).kind == Verdict::not_linearizable);
  // It says that an add did not happen, but counts it.
  CHECK(run_changed({.workload = g_counter}, answering("add",
                                                       [](const Call& call) {
                                                         return call.node == 0 ? error_with(11)
                                                                               : Body::of("add_ok");
                                                       }))
            .verdict.kind == Verdict::wrong_sum);
}

TEST_CASE("Silence and errors are found, with or without faults", "[workload]") {
  for (const Workload workload : all_workloads) {
    for (const bool faults : {false, true}) {
      const Settings settings{.workload = workload, .lose = faults, .restart = faults};
      const auto silent_at = [&](NodeId first) {
        return run_changed(settings, [=](const Call& call, Effects& effects) {
          if (call.node < first || call.src == "c0" || !call.src.starts_with('c')) return;
          effects.sent.clear();
        });
      };
      CHECK(silent_at(0).verdict.kind == Verdict::no_answer);
      // A register's answers would be right, and the others may have lost what that node was told.
      if (workload == Workload::lin_kv || workload == Workload::echo) {
        const Run run = silent_at(2);
        CHECK(run.verdict.passed() == (workload == Workload::lin_kv));
        const Verdict& found = run.verdict.passed() ? run.remarks.at(0) : run.verdict;
        CHECK(found.kind == Verdict::no_answer);
        CHECK(found.node == 2);
      }
      // One kind of request is enough: here the first, which changes something.
      const std::string type(name_of(run_right(settings).operations[0].kind));
      for (const int code : {11, 13}) {
        const Run run = run_changed(settings, [&](const Call& call, Effects& effects) {
          if (is(call, type)) effects.sent.clear();
          answering(type, error_with(code))(call, effects);
        });
        CHECK(!run.verdict.passed());
        if (code == 13) CHECK(run.verdict.kind == Verdict::only_errors);
      }
    }
  }
}

TEST_CASE("Without faults one missing answer is a remark, and a late one is none", "[workload]") {
  for (const bool late : {false, true}) {
    Effects held;
    int requests = 0;
    const Run run =
        run_changed({.workload = Workload::unique_ids}, [&](const Call& call, Effects& effects) {
          if (is(call, "generate") && ++requests == 2) {
            held = std::exchange(effects, {.set = {{1, seconds(5.1)}}});
          }
          if (call.kind == Call::timer && late) effects = held;
        });
    const Operation& second = run.operations[1];
    CHECK(second.outcome == Operation::unknown);
    CHECK(second.ended_at == second.called_at + seconds(5));
    CHECK(run.operations[12 + second.node].client == 4);
    CHECK(run.verdict.passed());
    REQUIRE(run.remarks.size() == (late ? 0 : 1));
    if (late) continue;
    CHECK(run.remarks[0].kind == Verdict::no_answer);
    CHECK(run.remarks[0].operations == Places{1});
  }
}

TEST_CASE("A duplicate id names both answers and the restart between them", "[workload]") {
  const Run run = run_naive({.workload = Workload::unique_ids, .restart = true});
  const Verdict& verdict = run.verdict;
  REQUIRE(verdict.kind == Verdict::duplicate_id);
  const Operation& first = run.operations[verdict.operations.at(0)];
  const Operation& second = run.operations[verdict.operations.at(1)];
  const Fault& restart = run.faults[verdict.restarts.at(0)];
  CHECK(first.result == verdict.value);
  CHECK(second.result == verdict.value);
  CHECK(restart.nodes == std::vector{verdict.node});
  CHECK(first.ended_at <= restart.from);
  CHECK(restart.until < second.called_at);
  CHECK(verdict.at == second.ended_at);
  CHECK(verdict.message == second.answer);
}

TEST_CASE("A counter may have any of the unknown adds, but no part of one", "[workload]") {
  for (int sum = 0; sum < 14; ++sum) {
    Run run =
        handmade(Workload::g_counter,
                 {made(Operation::add, 10, "1"), made(Operation::add, 20, "2", Operation::unknown),
                  made(Operation::add, 30, "5", Operation::unknown),
                  made(Operation::add, 40, "4", Operation::failed), made(Operation::read, 50, "99"),
                  made(Operation::read, 9000, std::to_string(sum))});
    judge(run);
    const Verdict& verdict = run.verdict;
    CHECK(verdict.passed() == (sum == 1 || sum == 3 || sum == 6 || sum == 8));
    if (verdict.passed()) continue;
    CHECK(verdict.operations == Places{5, 0, 1, 2});
    CHECK(verdict.least == 1);
    CHECK(verdict.most == 8);
  }
}

TEST_CASE("A node that lacks a message is read last, so that the message counts as lost",
          "[workload]") {
  for (NodeId deaf = 0; deaf < 3; ++deaf) {
    const Run run =
        run_changed({.workload = Workload::broadcast}, [&](const Call& call, Effects& effects) {
          if (call.node == deaf)
            answering("read", Body::of("read_ok").with("messages", "[]"))(call, effects);
        });
    CHECK(run.verdict.kind == Verdict::lost_message);
    CHECK(run.verdict.node == deaf);
    CHECK(run.operations.back().node == deaf);
    CHECK(run.operations.size() == (deaf == 2 ? 15 : 16));
  }
}

TEST_CASE("A malformed answer is no success, and a remark if others of its kind succeed",
          "[workload]") {
  const Body ok = Body::of("add_ok");
  for (const auto& [answer, kind] : {std::pair{Body::of("add"), Verdict::wrong_type},
                                     {Body::of("error"), Verdict::bad_member},
                                     {ok.with("msg_id", "\"a\""), Verdict::bad_member},
                                     {ok.with("delta", 1), Verdict::extra_member}}) {
    CHECK(run_changed({.workload = Workload::g_counter}, answering("add", answer)).verdict.kind ==
          kind);
    const Body& wrong = answer;
    int adds = 0;
    const Run run =
        run_changed({.workload = Workload::g_counter}, answering("add", [&](const Call&) {
                      return ++adds == 1 ? wrong : ok.with("msg_id", adds);
                    }));
    CHECK(run.verdict.passed());
    CHECK(run.operations[0].outcome == Operation::unknown);
    REQUIRE(run.remarks.size() == 1);
    CHECK(run.remarks[0].kind == kind);
  }
}

TEST_CASE("A message to a client that is no reply fails only in place of the reply", "[workload]") {
  for (const bool replies : {false, true}) {
    const Run run = run_changed({}, [&](const Call& call, Effects& effects) {
      if (!is(call, "echo")) return;
      if (!replies) effects.sent.clear();
      effects.sent.push_back({std::string(call.src), Body::of("echo_ok")});
    });
    CHECK(run.verdict.passed() == replies);
    CHECK((replies ? run.remarks.at(0) : run.verdict).kind == Verdict::not_a_reply);
  }
}

TEST_CASE("A stable latency lasts until the last read that lacks the message", "[workload]") {
  const Figures figures = measure(
      handmade(Workload::broadcast,
               {made(Operation::broadcast, 9, "1"), made(Operation::broadcast, 19, "2"),
                made(Operation::broadcast, 29, "3"), made(Operation::broadcast, 39, "4"),
                made(Operation::read, 100, "[1,2,3]"), made(Operation::read, 200, "[1]"),
                made(Operation::read, 500, "[1,2]"), made(Operation::read, 9000, "[1,2,3]")}));
  CHECK(figures.median == milliseconds(180));
  CHECK(figures.slowest == milliseconds(470));
}

}  // namespace workload_test
