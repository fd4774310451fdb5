#include <catch2/catch_test_macros.hpp>
#include <stdexcept>

#include "changed.hpp"

namespace workload_test {
namespace {

FailureSearch searched(Program& program, const Settings& settings) {
  FailureSearch search(settings);
  for (double before = 0; !search.done(); before = search.progress()) {
    search.step(program);
    CHECK(search.progress() >= before);
  }
  CHECK(search.progress() == 1);
  return search;
}

}  // namespace

TEST_CASE("The search finds a short failing run, which its settings repeat", "[workload]") {
  for (const Workload workload : all_workloads) {
    if (workload == Workload::echo) continue;
    const auto program = naive_program(workload);
    const FailureSearch search = searched(*program, {.workload = workload,
                                                     .operations = 50,
                                                     .cut = workload == Workload::broadcast,
                                                     .restart = workload == Workload::unique_ids});
    REQUIRE(search.found());
    const Run& found = *search.found();
    CHECK(!found.verdict.passed());
    CHECK(found.settings.operations <= 3);
    CHECK(story(run_naive(found.settings)) == story(found));
  }
}

TEST_CASE("A remark ends no search, but its run can be repeated", "[workload]") {
  Changed program(right_program(Workload::echo), [](const Call& call, Effects& effects) {
    if (is(call, "echo") && call.now < milliseconds(110))
      effects.sent.push_back({std::string(call.src), Body::of("hello")});
  });
  const FailureSearch search = searched(program, {});
  CHECK(!search.found());
  REQUIRE(search.remarked());
  CHECK(run_workload(program, *search.remarked()).remarks.size() == 1);
  CHECK(!searched(*right_program(Workload::echo), {}).remarked());
}

TEST_CASE("The search ends after its seeds, and finds a program's error at once", "[workload]") {
  const Settings settings{.workload = Workload::unique_ids, .restart = true};
  const FailureSearch in_vain = searched(*right_program(settings.workload), settings);
  CHECK(!in_vain.found());
  CHECK(in_vain.runs() == 200);
  TextProgram broken([](const std::string&) { return "fail\tsteps\t1\t"; });
  FailureSearch search(settings);
  const FailureSearch copy = search;
  search.step(broken);
  CHECK((search.found() && !copy.found() && copy.runs() == 0));
  CHECK_THROWS_AS(FailureSearch(settings, 0), std::invalid_argument);
}

}  // namespace workload_test
