#include "workload/body.hpp"

#include <catch2/catch_test_macros.hpp>

#include "changed.hpp"

namespace workload_test {

TEST_CASE("A body has its JSON text and its members", "[workload]") {
  const Body body = Body::of("read_ok").with("in_reply_to", -7).with("value", "1.5");
  CHECK(body.json == R"({"type":"read_ok","in_reply_to":-7,"value":1.5})");
  CHECK(body.type() == "read_ok");
  CHECK(body.number("in_reply_to") == -7);
  CHECK(body.member("value") == "1.5");
  CHECK(!body.number("value"));
  CHECK(body.member("code").empty());
  CHECK(Body{}.with("type", 123).type().empty());
  for (const char* text : {"", "-", "\"1\"", "1e+21", "1234567890123456789"}) {
    CHECK(!whole_number(text));
  }
}

TEST_CASE("A JSON list is split only at its own commas", "[workload]") {
  const std::vector<std::string> items{"1", R"("a,\"],\\")", "[2,[3]]", R"({"a":1,"b":"}"})", "4"};
  const std::string list = json_list(items);
  CHECK(json_items(list) == std::vector<std::string_view>(items.begin(), items.end()));
  CHECK(json_items("[]")->empty());
  for (const char* text : {"", "[", "{}", "1"}) CHECK(!json_items(text));
}

TEST_CASE("Maelstrom's definite errors", "[workload]") {
  for (const int code : {1, 10, 11, 12, 14, 20, 21, 22, 30}) CHECK(is_definite(code));
  for (const int code : {0, 13, 2, 1000}) CHECK(!is_definite(code));
}

}  // namespace workload_test
