// Each kind of verdict in words.

#include "write_a_node/model/verdict.hpp"

#include <catch2/catch_test_macros.hpp>
#include <set>

#include "../grammar.hpp"
#include "../has_sentence.hpp"
#include "stage/model/words.hpp"
#include "stage/narration/announcer.hpp"
#include "workload/examples.hpp"
#include "write_a_node/model/recorded_run.hpp"

using namespace microsims;
using namespace microsims::write_a_node_sim;

namespace {

Operation answered(Operation::Kind kind, NodeId node, std::uint32_t client, Time ms) {
  return {.kind = kind,
          .outcome = Operation::ok,
          .client = client,
          .node = node,
          .called_at = 1000 * ms,
          .ended_at = 1000 * ms};
}

}  // namespace

TEST_CASE("A verdict names the answers that contradict each other", "[write-a-node]") {
  Run run;
  run.operations = {answered(Operation::generate, 1, 1, 40),
                    answered(Operation::generate, 1, 3, 910)};
  run.verdict = {
      .kind = Verdict::duplicate_id, .operations = {0, 1}, .restarts = {0}, .value = "\"n2-17\""};
  CHECK(judgment_of(run).words == fill(texts::id_twice_after_restart, {{"node", 2},
                                                                       {"client", 1},
                                                                       {"other", 3},
                                                                       {"id", "n2-17"},
                                                                       {"time", ms_text(40)},
                                                                       {"later", ms_text(910)}}));
  run.operations[1].node = 2;
  CHECK_THAT(judgment_of(run).words,
             play::HasSentence(texts::id_at_two_nodes, {{"other_node", 3}}));
  CHECK_THAT(cause_of(run), play::HasSentence(texts::cause_duplicate_id));

  run.operations = {answered(Operation::write, 0, 1, 40), answered(Operation::read, 1, 2, 90)};
  run.operations[0].argument = "3";
  run.operations[1].result = "1";
  run.verdict.kind = Verdict::not_linearizable;
  CHECK(judgment_of(run).words.starts_with(
      fill(texts::wrote, {{"node", 1}, {"value", 3}, {"time", ms_text(40)}}) + " " +
      fill(texts::has_read, {{"node", 2}, {"value", 1}, {"time", ms_text(90)}})));

  run.verdict = {.kind = Verdict::program_error, .value = "ReferenceError: x", .line = 7};
  CHECK(judgment_of(run).words ==
        fill(texts::error_in_line, {{"node", 1}, {"line", 7}, {"error", "ReferenceError: x"}}));

  run.settings.recovery = distributed::simulation::seconds(10);
  run.verdict = {.kind = Verdict::no_recovery, .operations = {1}};
  CHECK(judgment_of(run).words == fill(texts::no_recovery, {{"request", "read"}, {"seconds", 10}}));
}

TEST_CASE("Each kind of verdict has its own words and advice, short enough to be said",
          "[write-a-node]") {
  Run run;
  run.operations = {answered(Operation::broadcast, 0, 1, 2040),
                    answered(Operation::read, 24, 25, 7910)};
  std::set<std::string> ids, sentences;
  for (int kind = Verdict::ok; kind <= Verdict::too_much_work; ++kind) {
    run.verdict = {.kind = static_cast<Verdict::Kind>(kind),
                   .at = 7'910'000,
                   .node = 24,
                   .operations = {0, 1},
                   .value = std::string(500, 'v'),
                   .expected = "broadcast_ok",
                   .line = 120};
    const Judgment judgment = judgment_of(run);
    const std::string said = judgment.words + " " + judgment.advice;
    INFO(said);
    CHECK(ids.insert(judgment.id).second);
    CHECK(sentences.insert(judgment.words).second);
    CHECK_FALSE(judgment.advice.empty());
    CHECK(said.size() <= Announcer::longest);
    CHECK_FALSE(title_of(run.verdict).empty());
    if (kind > Verdict::no_setup) {
      CHECK(phrase({texts::passed_with_remark, " ", judgment.words, " ", texts::advice_find})
                .size() <= Announcer::longest);
    }
    CHECK(play::badly_begun(said) == "");
  }
}

TEST_CASE("What the starting programs get to hear fits an announcement", "[write-a-node]") {
  for (const Challenge challenge :
       {Challenge::unique_ids, Challenge::broadcast, Challenge::g_counter, Challenge::lin_kv}) {
    for (std::uint32_t seed = 0; seed < 100; ++seed) {
      const Setup setup{challenge,     2 + seed % 24, 1 + seed,
                        seed % 2 == 0, seed % 3 == 0, seed % 5 == 0};
      const Judgment judgment = judgment_of(workload::run_scenario(
          *workload::naive_program(workload_of(challenge)), setup.scenario(seed)));
      INFO(judgment.words);
      CHECK(judgment.words.size() + judgment.advice.size() < Announcer::longest);
    }
  }
}

TEST_CASE("A node that lacks a number is told what it missed, and why it was read then",
          "[write-a-node]") {
  using distributed::simulation::Loss;
  Run run;
  run.faults = {{workload::Fault::cut, 432'000, 2'408'000, {2}}};
  run.operations = {answered(Operation::broadcast, 1, 2, 932),
                    answered(Operation::read, 2, 3, 2709)};
  run.operations[1].final = true;
  run.verdict = {.kind = Verdict::lost_message, .at = 2'709'000, .node = 2, .operations = {0, 1}};
  // The first is older than the broadcast, and the last went to another node.
  for (const auto& [ms, to] : {std::pair{500, 2u}, {932, 2u}, {1932, 2u}, {1932, 0u}}) {
    workload::Message& message = run.messages.emplace_back();
    message.to = to;
    message.sent_at = message.lost_at = 1000 * ms;
    message.loss = Loss::cut;
  }
  CHECK(judgment_of(run).advice == fill(texts::advice_missed, {{"node", 3}, {"count", 2}}));
  // Node n1 missed a message too, although it wasn't the one that was cut off.
  run.verdict.node = 0;
  CHECK(judgment_of(run).advice == fill(texts::advice_missed, {{"node", 1}, {"count", 1}}));
  CHECK(why_read_then(run) == std::string{texts::read_early});
  run.operations[1].called_at = 12'508'000;
  CHECK(why_read_then(run) == fill(texts::read_late, {{"seconds", 10}}));
  run.verdict.kind = Verdict::ok;
  CHECK(why_read_then(run).empty());
}

TEST_CASE("A run that passes tells its first remark, and the screens mark it", "[write-a-node]") {
  Run run;
  run.operations = {answered(Operation::read, 1, 2, 90)};
  run.remarks = {{.kind = Verdict::invented_message,
                  .at = 90'000,
                  .node = 1,
                  .operations = {0},
                  .value = "7"}};
  CHECK(judgment_of(run).words ==
        phrase({texts::passed_with_remark, " ",
                fill(texts::invented, {{"node", 2}, {"value", 7}, {"time", ms_text(90)}})}));
  CHECK(&highlighted_verdict(run) == &run.remarks[0]);
  run.verdict.kind = Verdict::never_read;
  CHECK(&highlighted_verdict(run) == &run.verdict);
}

TEST_CASE("A long value is cut between characters", "[write-a-node]") {
  CHECK(clipped("äöü", 3) == "äöü");
  CHECK(clipped("äöü", 1) == "ä…");
}

TEST_CASE("The history doesn't call an undecided run a bug", "[write-a-node]") {
  Run run;
  run.verdict.kind = Verdict::undecided;
  const RecordedRun recorded{run, {}};
  Record record;
  recorded.note(recorded.events.back(), record, 0ms, 0, {});
  CHECK(record.marks().back().words == texts::title_undecided.view());
}
