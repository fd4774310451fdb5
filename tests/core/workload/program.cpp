#include "workload/program.hpp"

#include <catch2/catch_test_macros.hpp>

#include "changed.hpp"

namespace workload_test {

TEST_CASE("Calls as text", "[workload]") {
  const Body body = Body::of("read");
  CHECK(call_text({.kind = Call::begin, .nodes = 2}) == "begin\tn1\tn2");
  CHECK(call_text({Call::start, 2, 1, seconds(2), 4'000'000'000}) == "start\tn2\t2000\t4000000000");
  CHECK(call_text({Call::message, 2, 0, 0, 5, "c3", &body}) ==
        "message\tn1\t0\t5\tc3\t{\"type\":\"read\"}");
  CHECK(call_text({.kind = Call::timer, .timer_id = 9}) == "timer\tn1\t0\t0\t9");
}

TEST_CASE("Effects as text, and back", "[workload]") {
  const Effects effects{.sent = {{"c1", Body::of("add_ok").with("in_reply_to", 4)}},
                        .set = {{1, seconds(1)}},
                        .cleared = {2},
                        .log = {"a\tb", ""},
                        .failure = Failure{Failure::memory, 12, "out of memory"}};
  const std::string text =
      "send\tc1\t{\"type\":\"add_ok\",\"in_reply_to\":4}\ttype\t\"add_ok\"\tin_reply_to\t4\n"
      "set\t1\t1000\nclear\t2\nlog\ta\tb\nlog\t\nfail\tmemory\t12\tout of memory";
  CHECK(effects_text(effects) == text);
  CHECK(parse_effects('\n' + text + '\n') == effects);
  CHECK(parse_effects(effects_text({.unsupported = "no fs"})).unsupported == "no fs");
  CHECK(parse_effects("") == Effects{});
  CHECK(effects_text({.set = {{1, 1}}, .log = {"a\nb"}}) == "set\t1\t1\nlog\ta b");
}

TEST_CASE("A line that is no effect is the program's error", "[workload]") {
  for (const char* line : {"hello", "send\tn1", "send\tn1\t5", "send\tn1\t{}\ttype", "set\t1",
                           "set\t1\t-5", "set\t1\t2.5", "clear\tx", "fail\tbored\t1\tx"}) {
    CHECK(parse_effects(line).failure == Failure{.text = line});
  }
}

TEST_CASE("A program behind the text form gives the same run", "[workload]") {
  for (const Workload workload : all_workloads) {
    const Settings settings{.workload = workload, .lose = true, .cut = true, .restart = true};
    std::vector<std::pair<std::string, std::string>> dialogue;
    const Run direct = run_changed(settings, [&](const Call& call, Effects& effects) {
      dialogue.emplace_back(call_text(call), effects_text(effects));
    });
    std::size_t next = 0;
    TextProgram program([&](const std::string& call) {
      REQUIRE(call == dialogue.at(next).first);
      return dialogue[next++].second;
    });
    const Run by_text = run_workload(program, settings);
    CHECK(by_text.verdict.passed());
    CHECK(story(by_text) == story(direct));
  }
}

}  // namespace workload_test
