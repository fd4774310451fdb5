#include "stage/text/wording.hpp"

#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers.hpp>

#include "../../keys.hpp"
#include "../../play.hpp"
#include "../../tested_sims.hpp"
#include "quorum_calculator/texts.hpp"
#include "stage/model/words.hpp"
#include "stage/text/plural.hpp"

using namespace microsims;

namespace {

// From CLDR's plurals.xml: one, few, many; then other.
constexpr const char* russian_rule =
    "v = 0 and i % 10 = 1 and i % 100 != 11 | v = 0 and i % 10 = 2..4 and i % 100 != 12..14 | "
    "v = 0 and i % 10 = 0 or v = 0 and i % 10 = 5..9 or v = 0 and i % 100 = 11..14";

std::string without_keys(std::string text) {
  for (std::size_t at; (at = text.rfind("«")) != text.npos;) {
    text.erase(at, text.find("»", at) + sizeof "»" - 1 - at);
  }
  return text;
}

}  // namespace

TEST_CASE("Plural rules choose the forms that CLDR lists", "[wording]") {
  const auto forms = [](const char* rule) {
    std::string all;
    for (const char* number : {"0", "1", "2", "5", "11", "21", "103", "112", "1.0", "1.5", "x"}) {
      append(all, {plural_form(rule, number).value()});
    }
    return all;
  };
  CHECK(forms("i = 1 and v = 0") == "10111111111");
  CHECK(forms("") == "00000000000");
  CHECK(forms("i = 0,1") == "00111111001");
  CHECK(forms(russian_rule) == "20122012333");
  CHECK(forms("n = 0 | n = 1 | n = 2 | n % 100 = 3..10 | n % 100 = 11..99") == "01234434155");
  for (const char* bad : {"x = 1", "n", "n = ", "n = 1 |", "n = 1 2", "n = 1 or", "n > 1"}) {
    CHECK_FALSE(plural_form(bad, "1"));
  }
}

TEST_CASE("A table turns placeholders round and brings its own plural rule", "[wording]") {
  StringTable table{find_sim("quorum-calculator")->texts()};
  CHECK_FALSE(table.set("@plural", russian_rule));
  CHECK_FALSE(table.set("survive_no_write", "{w} {w|one|few|many}, {up} {up|one|few|many}"));
  CHECK(table.set("survive_no_write", "{upp}")
            ->reason.starts_with("'survive_no_write' has no value {upp}; it has {"));
  for (const char* bad : {"{up", "up}", "{{up}}", "{}"}) CHECK(table.set("survive_no_write", bad));
  CHECK(table.set("no_such_key", "x"));
  CHECK(table.set("@plural", "x"));
  set_string_table(&table);
  CHECK(fill(quorum_calculator_texts::survive_no_write, {{"up", 3}, {"w", 21}}) == "21 one, 3 few");
  CHECK(fill(stage_texts::unit_nodes, {{"count", 21}}) == "nodes");  // English keeps its rule
  set_string_table(nullptr);
}

TEST_CASE("A missing value or fact is an error that names it", "[wording]") {
  CHECK_THROWS_WITH(fill(Text{"{a} {b}"}, {{"a", 1}}), "fill: {b} needs a value in: {a} {b}");
  CHECK_THROWS_WITH(find_metric({count_metric("sent", "", 1)}, "lost"),
                    "there is no fact 'lost'; there are: sent");
}

TEST_CASE("Other words change nothing else in a run", "[all-sims][wording]") {
  const auto play_at_random = [](Session& session) {
    distributed::Generator rng{3};
    for (int step = 1; step <= 16; ++step) {
      play::use_any(session, rng);
      (void)session.advance(1.5);
      // Forks, then ends before the end of the run.
      if (step % 8 == 0) session.timeline().go_to(session.timeline().previous_stop());
    }
    const Model* other = session.timeline().other_run();
    return phrase({play::all_of(play::narrated(session)),
                   other ? play::all_of({session.narrator(), *other}) : "",
                   session.timeline().end().at.count(),
                   session.playback().paused() ? " paused" : ""});
  };
  // A value that contains a key counts as text, so its digits aren't grouped.
  const auto without_commas = [](std::string text) { return std::erase(text, ','), text; };
  for (const Sim* sim : tested_sims()) {
    INFO(sim->id);
    const auto in_english_owner = new_session(*sim, 1);
    Session& in_english = *in_english_owner;
    const std::string english = play_at_random(in_english);
    const play::ShowKeys keys{*sim};
    const auto session_owner = new_session(*sim, 1);
    Session& session = *session_owner;
    CHECK(without_commas(without_keys(play_at_random(session))) == without_commas(english));
    for (const Control* each : session.controls()) CHECK(each->label != without_keys(each->label));
    for (const Mark& mark : session.timeline().record().marks())
      CHECK(mark.words != without_keys(mark.words));
  }
}
