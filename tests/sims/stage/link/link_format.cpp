#include "stage/link/link_format.hpp"

#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>

using namespace microsims;
using Catch::Matchers::ContainsSubstring;

TEST_CASE("Instants are seconds with at most three decimals, both ways", "[run]") {
  for (const Milliseconds at : {0ms, 1ms, 10ms, 100ms, 400ms, 999ms, 1000ms, 1250ms, 86400000ms}) {
    INFO(at);
    CHECK(parse_link_time(format_link_time(at)) == at);
  }
  CHECK(format_link_time(400ms) == "0.4");
  CHECK(format_link_time(13200ms) == "13.2");
  CHECK(format_link_time(5001ms) == "5.001");
  for (const char* bad : {"", ".", "1.", ".5", "-1", "1.2345", "1e3", "86400.001", "x", "1 ",
                          "99999999999999999999"}) {
    INFO(bad);
    CHECK_FALSE(parse_link_time(bad));
  }
}

TEST_CASE("Commands are written into a link and read from it", "[run]") {
  const std::vector<TimedCommand> commands{{400ms, {"partition", std::nullopt}},
                                           {15000ms, {"manual-balance", Value{600.0}}},
                                           {15000ms, {"down", Value{true}}},
                                           {16001ms, {"who", Value{std::string{"a,b=c@d %ä"}}}}};
  const std::string text = write_commands(commands);
  CHECK_THAT(text, ContainsSubstring("partition@0.4,manual-balance=600@15,down=true@15,who="));
  std::vector<std::string> warnings;
  const auto entries = read_commands(text, warnings);
  CHECK(warnings.empty());
  REQUIRE(entries.size() == 4);
  CHECK_FALSE(entries[0].value);
  CHECK(entries[1].value == "600");
  CHECK(entries[3].value == "a,b=c@d %ä");
  CHECK(entries[3].at == 16001ms);
}

TEST_CASE("What is wrong in a link is named and left out, the rest is read", "[run]") {
  std::vector<std::string> warnings;
  const auto entries = read_commands("write@1,nonsense,@2,heal@x,back@0.5,read@2", warnings);
  REQUIRE(entries.size() == 2);
  CHECK(entries[0].id == "write");
  CHECK(entries[1].id == "read");
  REQUIRE(warnings.size() == 4);
  CHECK_THAT(warnings[0], ContainsSubstring("“nonsense”"));
  CHECK_THAT(warnings[1], ContainsSubstring("“@2”"));
  CHECK_THAT(warnings[2], ContainsSubstring("“heal@x”"));
  CHECK_THAT(warnings[3], ContainsSubstring("in time order"));
}

TEST_CASE("A link has at most 500 commands in 8 kB", "[run]") {
  std::string text = "a@0";
  for (std::size_t i = 1; i < max_link_commands; ++i) text += ",a@0";
  std::vector<std::string> warnings;
  CHECK(read_commands(text, warnings).size() == max_link_commands);
  CHECK(warnings.empty());
  CHECK(read_commands(text + ",a@0", warnings).empty());
  REQUIRE(warnings.size() == 1);
  CHECK_THAT(warnings[0], ContainsSubstring("500") && ContainsSubstring("501"));
  CHECK(read_commands(std::string(max_link_bytes + 1, 'a'), warnings).empty());
  CHECK(warnings.size() == 2);
}
