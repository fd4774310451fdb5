// Histories with the verdicts that Maelstrom gives them. docs/write-a-node.md says how they were found.

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <map>
#include <sstream>

#include "changed.hpp"
#include "workload/checkers.hpp"
#include "workload/judge.hpp"

namespace workload_test {
namespace {

// One event for each millisecond, each after the letter of its client: a call ("a write 3", "a cas 3 4",
// "a final" for a final read) or its end ("a ok", "a ok 3", "a error 22", "a timeout").
Run run_of_events(Workload workload, const std::string& events) {
  Run run{.settings = {workload}, .faults = {{}}};  // a fault may excuse silence
  std::map<std::string, std::size_t> open;
  for (std::size_t from = 0, to = 0; from < events.size(); from = to + 2) {
    to = std::min(events.find(", ", from), events.size());
    std::string client, what, first, second;
    std::istringstream(events.substr(from, to - from)) >> client >> what >> first >> second;
    run.ended_at += milliseconds(1);
    if (what == "ok" || what == "error" || what == "timeout") {
      Operation& operation = run.operations[open.at(client)];
      operation.ended_at = run.ended_at;
      if (what == "timeout") continue;
      operation.answer = static_cast<MessageId>(run.ended_at);
      if (what == "ok") operation.result = first;
      if (what == "error") operation.code = std::stoi(first);
      operation.outcome = what == "ok"                   ? Operation::ok
                          : is_definite(*operation.code) ? Operation::failed
                                                         : Operation::unknown;
      continue;
    }
    Operation operation{.final = what == "final",
                        .called_at = run.ended_at,
                        .argument = what == "cas" ? second : first,
                        .from = what == "cas" ? first : ""};
    while (name_of(operation.kind) != (operation.final ? "read" : what)) {
      REQUIRE(operation.kind != Operation::cas);
      operation.kind = static_cast<Operation::Kind>(operation.kind + 1);
    }
    open[client] = run.operations.size();
    run.operations.push_back(operation);
  }
  return run;
}

enum Validity { valid, invalid, unknown };

struct Published {
  const char* source;
  Workload workload;
  Validity validity;
  std::string events;
};

// jepsen-io/jepsen at 017d7eb, jepsen/test/jepsen/checker_test.clj
constexpr const char* set_full = "Jepsen, set-full-test";
// A later version of that file
constexpr const char* ids = "Jepsen, unique-ids-test";
// jepsen-io/maelstrom at 54e7810, test/maelstrom/workload/pn_counter_test.clj; g-counter has that checker
constexpr const char* counter = "Maelstrom, pn-counter-test";
// jepsen-io/knossos at f2e1695, test/knossos/wgl_test.clj. Where its register begins with 0, ours is
// written first.
constexpr const char* wgl = "Knossos, wgl-test";

constexpr const char* flutter =
    "a broadcast 0, a ok, b broadcast 1, c read, c ok [1], b ok, c read, d read, d ok [1], c ok "
    "[0]";
constexpr const char* open_adds =
    "a add 10, a ok, b add 5, b timeout, c add -1, c timeout, d add -1, d timeout";

constexpr Workload broadcast = Workload::broadcast, g_counter = Workload::g_counter,
                   lin_kv = Workload::lin_kv;

const Published published[] = {
    {set_full, broadcast, unknown, "a broadcast 0, a ok"},
    {set_full, broadcast, unknown, "a broadcast 0, b read, b ok []"},
    {set_full, broadcast, valid, "b read, a broadcast 0, b ok [0], a ok"},
    {set_full, broadcast, valid, "b read, a broadcast 0, a ok, b ok [0]"},
    {set_full, broadcast, valid, "a broadcast 0, b read, b ok [0], a ok"},
    {set_full, broadcast, valid, "a broadcast 0, b read, a ok, b ok [0]"},
    {set_full, broadcast, valid, "a broadcast 0, a ok, b read, b ok [0]"},
    {set_full, broadcast, invalid, "a broadcast 0, a ok, b read, b ok []"},
    {set_full, broadcast, unknown, "b read, a broadcast 0, b ok [], a ok"},
    {set_full, broadcast, unknown, "b read, a broadcast 0, a ok, b ok []"},
    {set_full, broadcast, unknown, "a broadcast 0, b read, b ok [], a ok"},
    {set_full, broadcast, unknown, "a broadcast 0, b read, a ok, b ok []"},
    {set_full, broadcast, invalid,
     "a broadcast 0, b broadcast 1, c read, c ok [1], a ok, b ok, c read, c ok [0,1], c read, "
     "c ok [0], c read, c ok []"},
    {set_full, broadcast, invalid, flutter},
    {ids, Workload::unique_ids, valid, ""},
    {ids, Workload::unique_ids, invalid,
     "a generate, a ok 0, b generate, b ok 1, c generate, c ok 0, d generate, d ok 0, e generate, "
     "e timeout"},
    {"Maelstrom, the tutorial's chapter on echo", Workload::echo, invalid,
     "a echo 15, a ok not-right"},
    {counter, g_counter, valid, ""},
    {counter, g_counter, invalid, "a add 2, a ok, a add 3, a ok, a final, a ok 5, a final, a ok 4"},
    {counter, g_counter, invalid, open_adds + std::string(", a final, a ok 11, a final, a ok 15")},
    {wgl, lin_kv, valid, "z write 0, z ok, a write 1, a timeout"},
    {wgl, lin_kv, valid, "z write 0, z ok, a read, a ok 0"},
    {wgl, lin_kv, invalid, "z write 0, z ok, a write 1, a ok, a read, a ok 2"},
    {wgl, lin_kv, invalid, "z write 0, z ok, a read, a ok 1"},
    {"Knossos at 7b600b9, data/cas-register/bad/bad-analysis.edn", lin_kv, invalid,
     "a write 2, a ok, b read, c write 4, c ok, d read, d ok 4, e write 0, e ok, f read, g write "
     "1, "
     "f ok 0, h read, i read, i ok 2, h ok 3"},
    {"Knossos at 7b600b9, data/cas-register/bad/rethink-fail-minimal.edn", lin_kv, invalid,
     "a write 0, a ok, b read, c write 4, b ok 3, c ok, d read, d ok 4"},
    {"Knossos at 9d93483, data/cas-register/bad/immediate-failure.edn", lin_kv, invalid,
     "a read, b write 3, b error 11, a ok 3"},
    {"Knossos at fa5ea16, data/cas-register/good/cas-register-bug.edn", lin_kv, valid,
     "a write 2, a ok, b read, c write 4, c ok, d read, d ok 4, e write 0, e ok, f read, f ok 0"},
};

Run judged_events(Workload workload, const std::string& events) {
  Run run = run_of_events(workload, events);
  judge(run);
  return run;
}

}  // namespace

TEST_CASE("The checkers agree with the tests of Maelstrom, Jepsen and Knossos", "[workload]") {
  for (const auto& [source, workload, validity, events] : published) {
    INFO(source << ": " << events);
    const Verdict failure = check_answers(run_of_events(workload, events)).failure;
    CHECK((failure.passed()                     ? valid
           : failure.kind < Verdict::never_read ? invalid
                                                : unknown) == validity);
  }
  // Jepsen's stats-test: one kind of request has succeeded, and the other one never.
  CHECK(judged_events(
            lin_kv,
            "a write 1, a ok, a write 2, a error 11, a cas 1 3, a timeout, b cas 1 4, b error 11, "
            "b cas 1 5, b error 11")
            .verdict.kind == Verdict::only_errors);
}

TEST_CASE("Latencies and possible sums are those of the same tests", "[workload]") {
  CHECK(stable_latencies(run_of_events(broadcast, flutter)) == std::vector{milliseconds(2)});
  for (int sum = 0; sum < 20; ++sum) {
    const Run run =
        judged_events(g_counter, open_adds + (", a final, a ok " + std::to_string(sum)));
    CHECK(run.verdict.passed() == ((sum >= 8 && sum <= 10) || (sum >= 13 && sum <= 15)));
  }
}

// No test of theirs has these cases: the verdicts follow from reading the sources that judge.hpp names.
TEST_CASE("What Maelstrom refuses fails, and so does a register's wrong error or null",
          "[workload]") {
  struct Case {
    Workload workload;
    const char* events;
    Verdict::Kind verdict, remark = Verdict::ok;
  };
  for (const auto& [workload, events, verdict, remark] : std::vector<Case>{
           {Workload::echo, "a echo 1, a ok 1, a echo 2, a timeout", Verdict::no_answer},
           {Workload::echo, "a echo 1, a ok 1, a echo 2, a error 11", Verdict::refused_echo},
           {Workload::unique_ids,
            "a generate, a ok 1, a generate, a timeout, b generate, b error 11", Verdict::ok},
           {Workload::unique_ids, "a generate, a ok 1, b generate, b ok 1", Verdict::duplicate_id},
           {broadcast, "a broadcast 1, a ok, a final, a ok [1,9]", Verdict::ok,
            Verdict::invented_message},
           {broadcast, "a broadcast 1, a ok, a final, a ok [], b final, b ok [1]", Verdict::ok,
            Verdict::lost_message},
           {broadcast, "a broadcast 1, a ok, a final, a ok [1], b final, b ok []",
            Verdict::lost_message},
           {broadcast, "a broadcast 1, a ok, a final, a ok [1,1]", Verdict::ok},
           {broadcast, "a broadcast 1, a ok, a broadcast 2, a timeout, b final, b ok [1]",
            Verdict::ok},
           {broadcast, "a broadcast 1, a timeout, b read, b ok [1], c final, c ok []",
            Verdict::lost_message},
           {broadcast, "a broadcast 1, a timeout, b final, b ok [1]", Verdict::no_answer},
           {broadcast, "a read, a ok [], a broadcast 1, a ok", Verdict::never_read},
           {g_counter, "a add 1, a ok, a read, a ok 99, a final, a ok 1, b final, b timeout",
            Verdict::ok},
           {g_counter, "a add 1, a ok, a add 2, a error 13, a final, a ok 3", Verdict::ok},
           {g_counter, "a add 1, a ok, a add 2, a error 14, a final, a ok 3", Verdict::wrong_sum},
           {lin_kv, "a write 1, a ok, a read, a ok null", Verdict::not_linearizable},
           {lin_kv, "a write 1, a ok, a read, a error 20, a read, a ok 1",
            Verdict::not_linearizable},
           {lin_kv, "a write 1, a ok, a cas 1 2, a error 22, a cas 1 3, a ok",
            Verdict::not_linearizable},
           {lin_kv, "a write 1, a ok, a cas 7 2, a error 22", Verdict::only_errors},
           {lin_kv, "a write 1, a ok, a cas 1 2, a ok, a cas 1 3, a ok", Verdict::not_linearizable},
       }) {
    INFO(events);
    const Run run = judged_events(workload, events);
    CHECK(run.verdict.kind == verdict);
    CHECK((run.remarks.empty() ? Verdict::ok : run.remarks.front().kind) == remark);
  }
}

}  // namespace workload_test
