#include "stage/model/words.hpp"

#include <catch2/catch_test_macros.hpp>

using namespace microsims;

TEST_CASE("Lists are read aloud as they are written", "[words]") {
  CHECK(list_of({}).empty());
  CHECK(list_of({"a"}) == "a");
  CHECK(list_of({"a", "b"}) == "a and b");
  CHECK(list_of({"a", "b", "c"}) == "a, b and c");
  CHECK(list_of_numbers({1, 3, 4}) == "1, 3 and 4");
}

TEST_CASE("The time of a protocol in slow motion is that of its own clock", "[words]") {
  Record record;
  CHECK(time_text(record, 12500ms) == "12.5\u00a0s");
  CHECK(time_text(record, 250ms, 2) == "0.25\u00a0s");
  record.add_clock_segment({.at = 1000ms, .shown = 1000, .rate = 0.02});
  CHECK(time_text(record, 1500ms) == "1,010\u00a0ms");
}

TEST_CASE("Nodes are counted from 1 by people", "[words]") {
  CHECK(node_name(2) == "Node 3");
  CHECK(node_id(2) == "node-3");
  CHECK(node_names({1}) == "Node 2");
  CHECK(node_names({0, 2, 3}) == "Nodes 1, 3 and 4");
  CHECK(node_names({0, 1}, true) == "nodes 1 and 2");
  CHECK(node_names({}) == "No node");
  CHECK(node_names({}, true) == "no node");
}

TEST_CASE("Seconds stand beside their unit", "[words]") {
  CHECK(seconds_text(12.54) == "12.5\u00a0s");
  CHECK(seconds_text(3) == "3\u00a0s");
}

TEST_CASE("Milliseconds are rounded to whole numbers", "[words]") {
  CHECK(ms_text(19.6) == "20\u00a0ms");
}
