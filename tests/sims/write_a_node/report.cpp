// The report and the trace of a run that a search has found.

#include "write_a_node/narrator/report.hpp"

#include <catch2/catch_test_macros.hpp>

#include "../has_sentence.hpp"
#include "../play.hpp"

using namespace microsims;
using namespace microsims::write_a_node_sim;

TEST_CASE("A report says what the failure needs, and the run passes without it", "[write-a-node]") {
  const auto session = play::open(*find_sim("write-a-node"), "?challenge=unique-ids");
  play::press(*session, "find");
  REQUIRE_FALSE(session->advance(0));
  const Report report = report_of(play::model_of<WriteANode>(*session));
  CHECK(report.title == texts::title_duplicate_id.view());
  CHECK(report.notes.front().find(fill(texts::count_restart, {{"count", 1}})) != std::string::npos);
  REQUIRE(report.variants.size() == 1);
  play::set(*session, "schedule", report.variants.front().schedule);
  play::press(*session, "run");
  CHECK(play::model_of<WriteANode>(*session).run_shown()->verdict.passed());
}

TEST_CASE("A search that finds nothing says what it tried, and that it is no proof",
          "[write-a-node]") {
  const auto session = play::open(*find_sim("write-a-node"), "?program=solution");
  play::press(*session, "find");
  REQUIRE_FALSE(session->advance(0));
  const std::string coverage = report_of(play::model_of<WriteANode>(*session)).notes.front();
  CHECK(coverage.find(texts::faults_restart.view()) != std::string::npos);
  CHECK_THAT(coverage, play::HasSentence(texts::not_a_proof));
}

TEST_CASE("A trace lists a request before its messages and ends with the verdict",
          "[write-a-node]") {
  const auto session =
      play::open(*find_sim("write-a-node"), "?example=partition&do=play-example@0");
  const std::string trace = play::model_of<WriteANode>(*session).trace().text();
  std::size_t at = 0;
  for (const char* next : {R"("kind":"fault")", R"("type":"broadcast")", R"("lost":true)",
                           R"("kind":"recovery")", R"("kind":"verdict","blamed":true)"}) {
    INFO(next << " in " << trace);
    at = trace.find(next, at);
    REQUIRE(at != std::string::npos);
  }
}

TEST_CASE("A report counts the final requests that a schedule doesn't list", "[write-a-node]") {
  const auto session = play::open(*find_sim("write-a-node"),
                                  "?challenge=broadcast&schedule=t1400.100_P200.1200.0.3_b600.1.7");
  play::press(*session, "run");
  const Report report = report_of(play::model_of<WriteANode>(*session));
  REQUIRE(report.notes.size() == 3);
  CHECK(report.notes[0].find(fill(texts::count_requests, {{"count", 1}})) != std::string::npos);
  CHECK(report.notes[1] == fill(texts::final_requests, {{"count", 3}}));
}

TEST_CASE("A trace shows an error reply in red and says what its code means", "[write-a-node]") {
  const auto session =
      play::open(*find_sim("write-a-node"), "?challenge=register&schedule=t1200.100_r200.1");
  play::press(*session, "run");
  const std::string trace = play::model_of<WriteANode>(*session).trace().text();
  CHECK(trace.find(phrase({R"("color":"red","note":"()", texts::result_no_key})) !=
        std::string::npos);
}
