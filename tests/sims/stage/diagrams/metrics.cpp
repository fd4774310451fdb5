#include "stage/diagrams/metrics.hpp"

#include <catch2/catch_test_macros.hpp>

using namespace microsims;

TEST_CASE("Good and bad facts have colors of their own", "[facts]") {
  const Theme& theme = light_theme();
  CHECK(color_of(theme, Tone::good) != color_of(theme, Tone::bad));
  CHECK(color_of(theme, Tone::plain) == theme.text);
}

TEST_CASE("As an answer a table of facts has a column of laws only where there is one", "[facts]") {
  Metric stale{"c", "Stale reads", 0.1, percent_unit, 0.12};
  stale.tone = Tone::bad;
  const Table table = table_of({"Reads", {stale}});
  REQUIRE(table.size() == 2);
  CHECK(table[0].at(1).words == stage_texts::predicted.view());
  CHECK(table[1].at(1).words == expected_text(stale));
  CHECK(table[1].at(2).words == value_text(stale));
  CHECK(table[1].at(2).tone == Tone::bad);
  CHECK(table_of({"Reads", {{"a", "Reads", 3, nodes_unit}}}).at(1).size() == 2);
}
