#include "stage/text/figures.hpp"

#include <catch2/catch_test_macros.hpp>

#include "../../translation.hpp"
#include "stage/model/words.hpp"

using namespace microsims;

TEST_CASE("Numbers follow the language, and a second time changes nothing", "[figures]") {
  CHECK(localize_number("12345.5") == "12,345.5");
  const play::Translation german{{"@decimal", ","}, {"@thousands", "."}};
  const std::pair<const char*, const char*> examples[] = {{"1.5", "1,5"},
                                                          {"1234", "1234"},
                                                          {"12345", "12.345"},
                                                          {"-1234567.25", "-1.234.567,25"},
                                                          {"0.125", "0,125"},
                                                          {"1.23456", "1,23456"},
                                                          {"$120000", "$120.000"},
                                                          {"> 99.9 | 1.2×", "> 99,9 | 1,2×"},
                                                          {"1.5, 2.5", "1,5, 2,5"},
                                                          {"v1.5", "v1.5"},
                                                          {"节点 1.5", "节点 1.5"},
                                                          {"00123", "00123"},
                                                          {"1114292971208", "1114292971208"},
                                                          {"1.2.3", "1.2.3"},
                                                          {"3.10.", "3.10."},
                                                          {"", ""}};
  for (const auto& [plain, local] : examples) {
    CHECK(localize_number(plain) == local);
    CHECK(localize_number(local) == local);
  }
}

TEST_CASE("A value is shown in the language's way, and its plural follows the number",
          "[figures]") {
  const play::Translation french{{"@decimal", ","},
                                 {"@thousands", "\u202f"},
                                 {"@plural", "i = 0,1"},
                                 {"stage.node_count", "{count} {count|nœud|nœuds}, 0.5"}};
  CHECK(fill(stage_texts::node_count, {{"count", 1.5}}) == "1,5 nœud, 0.5");
  CHECK(fill(stage_texts::node_count, {{"count", number_text(1.5)}}) == "1,5 nœud, 0.5");
  CHECK(fill(stage_texts::node_count, {{"count", 20000}}) == "20\u202f000 nœuds, 0.5");
  CHECK(fill_verbatim(stage_texts::node_count, {{"count", 1.5}}) == "1.5 nœud, 0.5");
}

TEST_CASE("Units come from the table, and JSON has plain numbers", "[figures]") {
  const play::Translation other{{"@decimal", ","},
                                {"stage.in_ms", "{value}毫秒"},
                                {"stage.in_seconds", "{value}秒"},
                                {"stage.in_percent", "%{value}"},
                                {"stage.with_unit", "{value}{unit}"},
                                {"stage.unit_nodes", "个节点"}};
  CHECK(ms_text(12) == "12毫秒");
  CHECK(seconds_text(1.5) == "1,5秒");
  CHECK(fill(Text{"{share}!"}, {{"share", percent_text(0.167)}}) == "%16,7!");
  const Metric share{"share", "", 0.125, percent_unit};
  CHECK(value_text(share) == "%12,5");
  CHECK(value_text({"", "", 0.25, milliseconds_unit}) == "0,25毫秒");
  CHECK(value_text({"", "", 3, nodes_unit}) == "3个节点");
  CHECK(value_text({"", "", 2.5}) == "2,5");
  Json json;
  json.object([&] { write_metrics(json, {share}); });
  CHECK(json.text() == R"({"share":0.125})");
}

TEST_CASE("A refusal is translated, but names numbers as an address takes them", "[figures]") {
  const play::Translation german{{"@decimal", ","},
                                 {"stage.takes_steps", "{id}: {min} bis {max}, Schritt {step}"},
                                 {"stage.but_given", ", nicht {given}"}};
  Controls controls;
  double lag = 1;
  controls.slider("lag", "Lag", lag, {0.5, 2, 0.5});
  CHECK(controls.set_text("lag", "2.5")->words() == "lag: 0.5 bis 2, Schritt 0.5, nicht 2.5");
}

TEST_CASE("A separator of digits is one sign", "[figures]") {
  StringTable table{std::vector<KeyedSentence>{}};
  for (const char* bad : {"0", ", ", "comma"}) CHECK(table.set("@decimal", bad));
  for (const char* good : {",", "\u066b", ""}) CHECK_FALSE(table.set("@decimal", good));
  CHECK(table.decimal() == ".");
}

TEST_CASE("A long number is four digits in a row, wherever they are", "[figures]") {
  for (unsigned pattern = 1; pattern < 2048; ++pattern) {
    std::string text;
    for (unsigned rest = pattern; rest > 1; rest /= 2) text += rest % 2 ? '7' : 'x';
    REQUIRE(has_long_number(text) == (text.find("7777") != text.npos));
  }
}
