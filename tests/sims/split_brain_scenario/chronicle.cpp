// What the record has of a story, by its instants in whole seconds.

#include <catch2/catch_test_macros.hpp>

#include "../play.hpp"
#include "split_brain_scenario/model.hpp"

using namespace microsims;
using namespace play;

namespace {

using Lines = std::vector<std::string>;

// "10 elected: Node 2 was elected", of what has happened since it was asked last.
Lines told(const SplitBrainScenario& sim, std::size_t& noted) {
  Lines lines;
  for (const Mark& mark : sim.record().marks_since(noted)) {
    if (!mark.command) lines.push_back(phrase({mark.at / 1s, " ", mark.id, ": ", mark.words}));
  }
  noted = sim.record().marks_noted();
  return lines;
}

}  // namespace

TEST_CASE("The record tells who leads and what became of the writes", "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  std::size_t noted = 0;
  set(sim, "promotion", "majority");
  press(sim, "partition");
  sim.advance(30);
  CHECK(told(sim, noted) == Lines{"10 timeout: Node 2 heard no heartbeat for 10\u00a0s",
                                  "10 stood-down: Node 1 stood down",
                                  "11 elected: Node 2 was elected",
                                  "14 write-refused: Node 1 refused Write A",
                                  "16 write-confirmed: Node 2 confirmed Write B, $750"});
  CHECK(told(sim, noted).empty());
  press(sim, "heal");
  sim.advance(30);
  const Lines end = told(sim, noted);
  REQUIRE(end.size() == 1);
  CHECK(end[0].find("settled: Nodes 1, 2 and 3 agree on $750") != std::string::npos);
}

TEST_CASE("The record tells of power cut off and of writes without an answer",
          "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  std::size_t noted = 0;
  set(sim, "promotion", "fencing");
  press(sim, "partition");
  sim.advance(30);
  CHECK(told(sim, noted) == Lines{"10 timeout: Node 2 heard no heartbeat for 10\u00a0s",
                                  "12 powered-off: Node 1 was powered off",
                                  "12 elected: Node 2 was elected",
                                  "15 write-confirmed: Node 2 confirmed Write B, $750",
                                  "15 write-unanswered: Write A got no answer"});
  press(sim, "heal");
  CHECK(told(sim, noted)[0].find("powered-on: Node 1 is on again") != std::string::npos);
}

TEST_CASE("The record tells of the conflict, and of the writes that the decision loses",
          "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  std::size_t noted = 0;
  press(sim, "partition");
  sim.advance(30);
  press(sim, "heal");
  (void)told(sim, noted);
  sim.advance(5);
  const Lines conflict = told(sim, noted);
  REQUIRE(conflict.size() == 1);
  CHECK(conflict[0].find("conflict: Nodes 1 and 2 contradict each other") != std::string::npos);
  press(sim, "resolve-manual");
  const Lines lost = told(sim, noted);
  REQUIRE(lost.size() == 3);
  CHECK(lost[0].find("Node 1 follows Node 2") != std::string::npos);
  CHECK(lost[1].find("Write A was lost, although it was confirmed") != std::string::npos);
  CHECK(lost[2].find("Write B was lost, although it was confirmed") != std::string::npos);
}

TEST_CASE("A node that was not elected is told too", "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  std::size_t noted = 0;
  set(sim, "promotion", "majority");
  set(sim, "beside-2", "true");
  press(sim, "partition");
  sim.advance(30);
  const Lines lines = told(sim, noted);
  REQUIRE(lines.size() == 4);
  CHECK(lines[0] == "10 timeout: Node 3 heard no heartbeat for 10\u00a0s");
  CHECK(lines[1].find("not-elected: Node 3 was not elected") != std::string::npos);
}
