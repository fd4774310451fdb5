// The Quorum Calculator's status lines, state and timeline marks, especially under faults.

#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>

#include "../has_sentence.hpp"
#include "../play.hpp"
#include "../scene_text.hpp"
#include "quorum_calculator/model/model.hpp"
#include "quorum_calculator/texts.hpp"

using namespace microsims;
using namespace microsims::quorum_sim;
namespace texts = quorum_calculator_texts;
using Catch::Matchers::ContainsSubstring;
using play::HasSentence;

namespace {

const Sim sim = play::sim_of_model<QuorumCalculator>("quorum-calculator");

std::string dollars(int price) {
  return fill(texts::price, {{"dollars", price}});
}

}  // namespace

TEST_CASE("The description names the replicas that are down", "[quorum-calculator]") {
  QuorumCalculator model{1};
  for (const int down : {1, 2}) {
    play::set(model, phrase({"node-", down, "-down"}), "true");
    CHECK_THAT(play::narrated(model).describe(),
               HasSentence(texts::told_down, {{"numbers", down == 1 ? "1" : "1 and 2"}}));
  }
}

TEST_CASE("A write and a read are marked when they are answered", "[quorum-calculator]") {
  const auto session = play::open(sim, "?do=simulate-write@0,simulate-read@3&at=6");
  CHECK_THAT(play::history(*session), ContainsSubstring(R"("id":"write-acknowledged")") &&
                                          HasSentence(texts::write_acknowledged, {{"count", 3}}));
  CHECK_THAT(play::history(*session),
             ContainsSubstring(R"("id":"fresh-read","words":")" +
                               fill(texts::read_fresh, {{"price", dollars(5)}}) + '"'));
}

TEST_CASE("A write without enough acknowledgements is reported as failed", "[quorum-calculator]") {
  const auto session = play::open(sim, "?n=3&w=2&r=1&do=simulate-write@0,drop=m1@0.1&at=4");
  const Model& model = session->model();
  CHECK_THAT(play::state(model), ContainsSubstring(R"("outcome":"write-failed")"));
  const auto one_of_two = [](Text failed) {
    return HasSentence(failed, {{"answers", 1}, {"needed", 2}, {"price", dollars(5)}});
  };
  CHECK_THAT(play::narrated(model).describe(), one_of_two(texts::told_write_failed));
  CHECK_THAT(play::narrated(model).prompt(), HasSentence(texts::write_failed));
  CHECK_THAT(play::history(*session), one_of_two(texts::write_failed_mark));
}

TEST_CASE("A read without enough responses is reported as failed", "[quorum-calculator]") {
  const auto session = play::open(
      sim, "?n=3&w=2&r=2&do=simulate-write@0,simulate-read@2,drop=m6@2.1,drop=m7@2.1&at=4");
  const Model& model = session->model();
  CHECK_THAT(play::state(model), ContainsSubstring(R"("outcome":"read-failed","lastRead":null)"));
  CHECK_THAT(play::narrated(model).describe(),
             HasSentence(texts::told_read_failed, {{"answers", 0}, {"needed", 2}}));
  CHECK_THAT(play::history(*session),
             HasSentence(texts::read_failed_mark, {{"answers", 0}, {"needed", 2}}));
}

TEST_CASE("A stale read is marked as a conflict", "[quorum-calculator]") {
  const auto session = play::open(sim, "?w=2&r=2&do=simulate-stale-read@0&at=5");
  CHECK(session->timeline().record().marks().back().kind == MarkKind::conflict);
  CHECK(session->timeline().record().marks().back().words ==
        fill(texts::read_stale, {{"price", dollars(4)}}));
}

TEST_CASE("A read that is refused is marked with how many nodes are up", "[quorum-calculator]") {
  const auto session =
      play::open(sim, "?n=3&w=2&r=2&do=node-1-down=true@0,node-2-down=true@0,simulate-read@0");
  CHECK(session->timeline().record().marks().back().words ==
        fill(texts::read_refused_mark, {{"up", 1}, {"n", 3}, {"needed", 2}}));
  CHECK(session->timeline().record().marks().front().kind == MarkKind::cut);
  CHECK(session->timeline().record().messages().empty());
}

TEST_CASE("A node that goes down loses the messages in flight to it", "[quorum-calculator]") {
  const auto session =
      play::open(sim, "?n=3&w=3&r=1&do=simulate-write@0,node-1-down=true@0.1&at=4");
  CHECK_THAT(
      play::state(session->model()),
      ContainsSubstring(
          R"("id":"node-1","wrote":false,"read":false,"overlap":false,"version":1,"down":true)"));
  int lost = 0;
  for (const Message& message : session->timeline().record().messages()) {
    lost += message.fate == Delivery::lost;
  }
  CHECK(lost == 1);
}

TEST_CASE("Each message has its kind and its lanes", "[quorum-calculator]") {
  const auto session = play::open(sim, "?do=simulate-write@0,simulate-read@3&at=6");
  const auto lanes = play::lane_names(session->model());
  const auto kinds = session->model().message_kinds();
  CHECK(lanes.size() == 6);
  REQUIRE(kinds.size() == 4);
  int of_kind[4] = {}, in_flight = 0;
  for (const Message& message : session->timeline().record().messages()) {
    ++of_kind[message.kind];
    in_flight += message.is_in_flight();
    CHECK((message.is_in_flight() || message.fate == Delivery::arrived));
    CHECK((message.is_in_flight() || message.ended == message.due));
    CHECK((message.kind % 2 == 0 ? message.from : message.to) == 0);
  }
  CHECK(of_kind[0] == 5);
  CHECK(in_flight == 2);
  for (int kind = 1; kind < 4; ++kind) CHECK(of_kind[kind] == 3);
}

TEST_CASE("A hint credits the overlap only if some replica lacks the price",
          "[quorum-calculator][hints]") {
  const auto news = [](const char* query) {
    return play::narrated(*play::open(sim, query)).status_line().news;
  };
  CHECK(news("?n=3&w=2&r=2&seed=1&do=simulate-write@0,drop=m4@1,simulate-read@2&at=4") ==
        fill(texts::failed_but_read, {{"price", dollars(5)}}));
  CHECK(news("?n=3&w=1&r=1&do=simulate-write@0,let-them-arrive@3,simulate-read@6&at=9") ==
        fill(texts::fresh_among_confirmed, {{"price", dollars(5)}}));
  CHECK(news("?n=3&w=1&r=1&do=node-1-down=true@0,simulate-write@0,let-them-arrive@3,"
             "simulate-read@6&at=9") ==
        fill(texts::fresh_among_confirmed, {{"price", dollars(5)}}));
}

TEST_CASE("A stale read that needs a new write first says so", "[quorum-calculator][hints]") {
  QuorumCalculator model{1};
  play::set(model, "r", "1");
  play::set(model, "w", "2");
  play::press(model, "simulate-stale-read");
  CHECK(play::narrated(model).status_line().news ==
        fill(texts::new_write_first, {{"price", dollars(5)}}));
  model.advance(10);
  play::press(model, "simulate-write");
  CHECK(play::narrated(model).status_line().news ==
        fill(texts::write_goes, {{"price", dollars(9)}, {"w", 2}}));
}

TEST_CASE("Nodes keep their lanes after N is lowered", "[quorum-calculator]") {
  QuorumCalculator model{1};
  play::set(model, "n", "3");
  CHECK(model.lanes().size() == 4);
  play::set(model, "n", "5");
  play::press_and_wait(model, "simulate-write", 5);
  play::set(model, "n", "3");
  CHECK(model.lanes().size() == 6);
}

TEST_CASE("A read is fresh by luck only if it could have missed the write", "[quorum-calculator]") {
  const auto needs_luck = [](const char* query) {
    const auto session = play::open(sim, query);
    const auto& model = play::model_of<QuorumCalculator>(*session);
    const bool is_lucky = model.outcome().verdict == Verdict::lucky;
    CHECK(HasSentence(texts::fresh_by_luck).match(play::narrated(model).status_line().news) ==
          is_lucky);
    return is_lucky;
  };
  CHECK(needs_luck("?w=3&r=2&seed=1&do=simulate-write@0,simulate-read@3&at=6"));
  CHECK_FALSE(needs_luck("?w=3&r=2&do=simulate-write@0,let-them-arrive@3,simulate-read@6&at=9"));
  // Only one of the nodes that are up is without the write, and a read asks two.
  QuorumCalculator model{1};
  play::set(model, "r", "2");
  play::press_and_wait(model, "simulate-write", 3);
  play::set(model, phrase({"node-", model.store().missed().front() + 1, "-down"}), "true");
  play::press_and_wait(model, "simulate-read", 3);
  CHECK(model.outcome().verdict == Verdict::overlap);
}

TEST_CASE("Changing N resets the cluster, and the hint says so", "[quorum-calculator]") {
  const auto session =
      play::open(sim, "?do=simulate-write@0,node-1-down=true@0.1,node-5-down=true@3,n=3@4&at=4");
  const auto& model = play::model_of<QuorumCalculator>(*session);
  CHECK(model.outcome().down == 0);
  CHECK(play::narrated(model).status_line().news ==
        fill(texts::new_cluster, {{"n", 3}, {"w", 3}, {"r", 3}}));
  CHECK(model.record().last_hidden_message() == model.record().messages().back().number);
  const auto begun = play::open(sim, "?node-1-down=true&n=4");
  CHECK(play::model_of<QuorumCalculator>(*begun).outcome().down == 1);
}

TEST_CASE("A stale read under an earlier W says so", "[quorum-calculator][hints]") {
  QuorumCalculator model{1};
  play::set(model, "w", "1");
  play::set(model, "r", "1");
  play::press(model, "simulate-write");
  play::set(model, "w", "5");
  for (int i = 0; i < 20 && (model.outcome().journal.sales.empty() ||
                             !model.outcome().journal.sales.back().is_stale);
       ++i) {
    play::press_and_wait(model, "simulate-read", 5);
  }
  CHECK_THAT(play::narrated(model).status_line().news,
             HasSentence(texts::stale_earlier_w, {{"old", dollars(4)}, {"w", 1}}));
}

TEST_CASE("A raised W gets no credit for an earlier write", "[quorum-calculator][hints]") {
  QuorumCalculator model{1};
  play::set(model, "w", "2");
  play::press_and_wait(model, "simulate-write", 10);
  play::set(model, "w", "3");
  for (const char* move : {"simulate-worst-read", "deliver-1", "ask-1", "ask-2", "ask-3"})
    play::press_and_wait(model, move, 10);
  CHECK_THAT(play::narrated(model).status_line().news, HasSentence(texts::fresh_by_rule));
}

TEST_CASE("A response answers the last move, and names the nodes", "[quorum-calculator]") {
  const auto response = [](const char* moves) {
    const auto session = play::open(sim, phrase({"?do=", moves, "&at=20"}));
    return play::narrated(*session).response().value_or("");
  };
  // With this seed, the write reaches nodes 1, 2 and 4.
  CHECK_THAT(response("simulate-write@0"),
             HasSentence(texts::write_acknowledged, {{"numbers", "1, 2 and 4"}}) &&
                 HasSentence(texts::told_delayed, {{"numbers", "3 and 5"}}));
  CHECK_THAT(response("simulate-write@0,r=2@3"),
             HasSentence(texts::can_miss, {{"sum", 5}}) &&
                 HasSentence(texts::told_tolerances, {{"writes", 2}, {"reads", 3}}));
  CHECK_THAT(response("simulate-write@0,r=2@3,simulate-stale-read@3"),
             HasSentence(texts::stale) && HasSentence(texts::told_asked, {{"numbers", "3 and 5"}}));
  CHECK_THAT(response("simulate-write@0,simulate-worst-read@3"),
             HasSentence(texts::fresh_by_rule, {{"numbers", "4"}}));
  CHECK_THAT(response("simulate-write@0,simulate-read@3,node-2-down=true@6"),
             HasSentence(texts::node_crashed, {{"number", 2}}));
  CHECK_THAT(response("simulate-write@0,simulate-read@3,drop=m5@6"),
             HasSentence(texts::write_dropped));
  CHECK_THAT(response("simulate-write@0,node-3-down=true@3,deliver-3@3"),
             HasSentence(texts::delivered_to_crashed, {{"number", 3}}));
  CHECK_THAT(response("w=4@0,node-1-down=true@0,node-2-down=true@0,simulate-write@0"),
             HasSentence(texts::too_many_crashes, {{"tolerance", 1}}));
}

TEST_CASE("The summary goes from the read back to the write, and says who has which price",
          "[quorum-calculator]") {
  const auto session = play::open(sim, "?r=2&do=simulate-write@0,simulate-stale-read@3&at=6");
  const std::vector<std::string> items = play::narrated(*session).summary().items;
  REQUIRE(items.size() == 5);
  CHECK_THAT(items[0], HasSentence(texts::told_read_stale));
  CHECK_THAT(items[1], HasSentence(texts::told_write));
  CHECK_THAT(items[2],
             HasSentence(texts::told_holders, {{"numbers", "3 and 5"}, {"price", dollars(4)}}));
}

TEST_CASE("A failed write has no quorum to overlap with, in state() as in the words",
          "[quorum-calculator]") {
  const auto session =
      play::open(sim, "?w=5&node-1-down=true&do=simulate-write@0,simulate-read@3&at=6");
  const std::string state = play::state(session->model());
  REQUIRE_THAT(state, ContainsSubstring(R"("wrote":true,"read":true)"));
  CHECK_THAT(state, !ContainsSubstring(R"("overlap":true)"));
  CHECK_THAT(play::narrated(*session).describe(), !HasSentence(texts::told_both));
}

TEST_CASE("A replica is in the overlap from when it is picked, unless its response never comes",
          "[quorum-calculator]") {
  QuorumCalculator model{1};
  for (const char* id : {"deliver-1", "deliver-2", "deliver-3", "ask-3"})
    play::press_and_wait(model, id, 5);
  CHECK(model.outcome().overlap == std::vector{2});
  CHECK_THAT(play::narrated(model).describe(), HasSentence(texts::told_both, {{"numbers", "3"}}));
  for (const char* id : {"ask-4", "ask-5"}) play::press(model, id);
  for (const char* id : {"node-1-down", "node-2-down", "node-3-down"}) play::set(model, id, "true");
  model.advance(5);
  REQUIRE(model.outcome().read == Progress::failed);
  CHECK(model.outcome().overlap.empty());
  CHECK_FALSE(model.outcome().replicas[2].is_in_overlap);
}

TEST_CASE("A raised W guarantees nothing until its first write is acknowledged",
          "[quorum-calculator]") {
  const auto session = play::open(*find_sim("quorum-calculator"),
                                  "?w=1&do=simulate-write@0,w=3@3,send-write@3&at=4");
  REQUIRE(play::model_of<QuorumCalculator>(*session).outcome().write == Progress::waiting);
  CHECK_THAT(play::narrated(*session).describe(), HasSentence(texts::verdict_from_next_write));
  CHECK(play::scene_shows(*session, texts::condition_current_w));
}

TEST_CASE("A lowered W takes nothing from the write before it", "[quorum-calculator]") {
  const auto session =
      play::open(*find_sim("quorum-calculator"), "?do=simulate-write@0,w=2@5&at=6");
  CHECK_THAT(play::narrated(*session).prompt(), HasSentence(texts::next_write, {{"earlier", 3}}));
  CHECK(play::model_of<QuorumCalculator>(*session).outcome().must_overlap);
  CHECK(play::scene_shows(*session, texts::condition_current_w));
}

TEST_CASE("A held write can be dropped, but not delayed or duplicated", "[quorum-calculator]") {
  QuorumCalculator model{1};
  play::press(model, "simulate-write");
  for (const Message& message : model.record().messages()) {
    const bool is_held = model.outcome().replicas[message.to - 1].is_awaiting_write;
    CHECK_FALSE(model.why_fault_not_allowed(message, Fault::drop));
    for (const Fault fault : {Fault::delay, Fault::duplicate})
      CHECK(model.why_fault_not_allowed(message, fault).has_value() == is_held);
  }
}

TEST_CASE("No sentence spells out a name that an author can reword", "[quorum-calculator]") {
  for (const Text name : {texts::ann, texts::ben, texts::cleo, texts::dev}) {
    int uses = 0;
    for (const auto& entry : texts::all_texts())
      uses += std::string_view{entry.english}.find(name.view()) != std::string_view::npos;
    CHECK(uses == 1);
  }
}

TEST_CASE("A read that finds the write outside its quorum claims no overlap",
          "[quorum-calculator]") {
  QuorumCalculator model{1};
  play::set(model, "r", "2");
  for (const char* id : {"deliver-1", "deliver-2", "deliver-3", "deliver-4", "ask-4", "ask-5"})
    play::press_and_wait(model, id, 5);
  CHECK(play::narrated(model).status_line().news ==
        fill(texts::fresh_among_confirmed, {{"price", dollars(5)}}));
}
