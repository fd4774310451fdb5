// The events that an episode records, with their times in whole seconds.

#include "played.hpp"

using namespace microsims;
using namespace microsims::split_brain;
using namespace play;

namespace {

using Lines = std::vector<std::string>;

// The events since the last call, such as "10 elected: Node 2 was elected leader".
Lines new_marks(const SplitBrainScenario& sim, std::size_t& noted) {
  Lines lines;
  for (const Mark& mark : sim.record().marks_since(noted)) {
    if (!mark.command) lines.push_back(phrase({mark.at / 1s, " ", mark.id, ": ", mark.words}));
  }
  noted = sim.record().total_marks();
  return lines;
}

std::string of_node(const char* start, Text sentence, int node, Text write = "") {
  return start + fill(sentence, {{"node", node_name(node - 1)},
                                 {"write", write},
                                 {"balance", money(750)},
                                 {"timeout", 10}});
}

}  // namespace

TEST_CASE("Leader changes and write outcomes are recorded", "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  std::size_t noted = 0;
  set(sim, "promotion", "majority");
  press_and_wait(sim, "partition", 30);
  CHECK(new_marks(sim, noted) ==
        Lines{of_node("10 timeout: ", texts::heard_no_heartbeat, 2),
              of_node("10 stood-down: ", texts::stood_down, 1),
              of_node("11 elected: ", texts::was_elected, 2),
              of_node("14 write-refused: ", texts::event_refused, 1, texts::write_a),
              of_node("16 write-confirmed: ", texts::has_confirmed, 2, texts::write_b)});
  CHECK(new_marks(sim, noted).empty());
  press_and_wait(sim, "heal", 30);
  const Lines end = new_marks(sim, noted);
  REQUIRE(end.size() == 2);
  CHECK(end[0].ends_with(
      fill(texts::has_confirmed,
           {{"node", "Node 2"}, {"write", texts::retry_a}, {"balance", money(650)}})));
  CHECK(end[1].ends_with("settled: " + fill(texts::agree_on, {{"nodes", "Nodes 1, 2 and 3"},
                                                              {"balance", money(650)}})));
}

TEST_CASE("Fencing and unanswered writes are recorded", "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  std::size_t noted = 0;
  set(sim, "promotion", "fencing");
  press_and_wait(sim, "partition", 30);
  CHECK(new_marks(sim, noted) ==
        Lines{of_node("10 timeout: ", texts::heard_no_heartbeat, 2),
              of_node("12 powered-off: ", texts::powered_off, 1),
              of_node("12 elected: ", texts::was_elected, 2),
              of_node("14 write-unanswered: ", texts::event_unanswered, 1, texts::write_a),
              of_node("15 write-confirmed: ", texts::has_confirmed, 2, texts::write_b)});
  press(sim, "heal");
  CHECK(new_marks(sim, noted)[0].ends_with(of_node("powered-on: ", texts::powered_on, 1)));
}

TEST_CASE("The conflict and the lost writes are recorded", "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  std::size_t noted = 0;
  press_and_wait(sim, "partition", 30);
  press(sim, "heal");
  (void)new_marks(sim, noted);
  sim.advance(5);
  const Lines conflict = new_marks(sim, noted);
  REQUIRE(conflict.size() == 1);
  CHECK(
      conflict[0].ends_with("conflict: " + fill(texts::contradict, {{"nodes", "Nodes 1 and 2"}})));
  press(sim, "resolve-manual");
  const Lines lost = new_marks(sim, noted);
  REQUIRE(lost.size() == 3);
  CHECK(lost[0].ends_with(fill(texts::stood_down, {{"node", "Node 1"}})));
  CHECK(lost[1].ends_with(fill(texts::event_lost, {{"write", texts::write_a}})));
  CHECK(lost[2].ends_with(fill(texts::event_lost, {{"write", texts::write_b}})));
}

TEST_CASE("A failed election is recorded", "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  std::size_t noted = 0;
  set(sim, "promotion", "majority");
  set(sim, "beside-2", "true");
  press_and_wait(sim, "partition", 30);
  const Lines lines = new_marks(sim, noted);
  REQUIRE(lines.size() == 4);
  CHECK(lines[0] == of_node("10 timeout: ", texts::heard_no_heartbeat, 3));
  CHECK(lines[1].ends_with(of_node("not-elected: ", texts::was_not_elected, 3)));
}
