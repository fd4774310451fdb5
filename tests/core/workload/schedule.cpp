#include "workload/schedule.hpp"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>

#include "changed.hpp"

namespace workload_test {

TEST_CASE("A schedule's text keeps its meaning", "[workload]") {
  const std::string text =
      "t2000.10.90_r5.1_c7.3.4.2.1_L0.9_P1.8.0.1.2_R2.7.0.3_K3.6.0.1.2_O3.6.0.2.1_D4.5.600_"
      "S0.2000.30.2_j40.500";
  const auto ms = milliseconds;
  const Schedule expected{ms(2000),
                          ms(10),
                          ms(90),
                          {{ms(5), 0, Operation::read}, {ms(7), 2, Operation::cas, 4, 2, 1}},
                          {{Fault::lose, 0, ms(9)},
                           {Fault::cut, ms(1), ms(8), {0, 1}},
                           {Fault::restart, ms(2), ms(7), {2}},
                           {Fault::link, ms(3), ms(6), {0, 1}},
                           {Fault::link, ms(3), ms(6), {1, 0}, 0, true},
                           {Fault::late, ms(4), ms(5), {}, ms(600)},
                           {Fault::skew, 0, ms(2000), {1}, ms(30)}},
                          {{ms(40), ms(500)}}};
  CHECK(parse_schedule(text) == expected);
  CHECK(schedule_text(expected) == text);
}

TEST_CASE("A schedule's text has no trailing zeros, but keeps an item's first number",
          "[workload]") {
  CHECK(schedule_text({.duration = milliseconds(5), .delay = 0}) == "t5");
  CHECK(schedule_text({.duration = 0, .delay = 0}) == "t0");
}

TEST_CASE("A malformed schedule is rejected", "[workload]") {
  for (const char* text : {"",
                           "none",
                           "t",
                           "t0.100",
                           "t1000",
                           "t1000.100.0.0",
                           "t600001.100",
                           "t1000.-1",
                           "t1000.100__r5.1",
                           "t1000.100_x5.1",
                           "t1000.100_r5",
                           "t1000.100_r5.26",
                           "t1000.100_r1001.1",
                           "t1000.100_a5.1.10",
                           "t1000.100_R5.9",
                           "t1000.100_R9.5.0.1",
                           "t1000.100_R5.1001.0.1",
                           "t1000.100_K5.9.0.1",
                           "t1000.100_P5.9",
                           "t1000.100_j5"}) {
    INFO(text);
    CHECK_FALSE(parse_schedule(text));
  }
}

TEST_CASE("Half of a plain broadcast schedule is reads", "[workload]") {
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    const Schedule schedule =
        plain_schedule({.workload = Workload::broadcast, .operations = 100, .seed = seed});
    const auto is_read = [](const Request& request) { return request.kind == Operation::read; };
    CHECK(std::count_if(schedule.requests.begin(), schedule.requests.end(), is_read) == 50);
  }
}

}  // namespace workload_test
