// Taking a node's state apart for display.

#include "write_a_node/model/node_state.hpp"

#include <catch2/catch_test_macros.hpp>

using namespace microsims::write_a_node_sim;

TEST_CASE("A node's shown fields come before those on disk, and none appears twice",
          "[write-a-node]") {
  const auto fields = fields_of(
      R"({"disk":{"term":2,"log":[{"term":1},{"op":"a,]\"}"}]},"shown":{"role":"leader","term":2}})");
  REQUIRE(fields.size() == 3);
  CHECK((fields[0].name == "role" && !fields[0].is_durable));
  CHECK((fields[1].name == "term" && fields[1].is_durable));
  CHECK(fields[2].name == "disk.log");
  CHECK(json_parts(fields[2].json).size() == 2);
  CHECK(readable(R"({"a":[1,"x,y"]})") == "{a: [1, x,y]}");
}

TEST_CASE("A state that isn't made of objects has no fields", "[write-a-node]") {
  for (const char* json :
       {"", "{", R"({"disk":{},"shown":null})", R"({"disk":"…","shown":[1]})", R"({"disk":{"a)"})
    CHECK(fields_of(json).empty());
}

TEST_CASE("Equal objects are displayed alike, whatever the order of their keys", "[write-a-node]") {
  CHECK(with_sorted_keys(R"({"n3":3,"n1":[2,1]})") == R"({"n1":[2,1],"n3":3})");
  CHECK(with_sorted_keys("[2,1]") == "[2,1]");
}
