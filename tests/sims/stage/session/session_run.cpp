// The run of a Session: going through it, forks, links, faults.

#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>

#include "../../has_sentence.hpp"
#include "../../play.hpp"
#include "counter.hpp"
#include "quorum_calculator/model/model.hpp"
#include "quorum_calculator/texts.hpp"
#include "stage/link/link_format.hpp"
#include "stage/narration/presenter.hpp"
#include "stage/session/link.hpp"
#include "stage/session/session_builder.hpp"
#include "stage/texts.hpp"

using namespace microsims;
using Catch::Matchers::ContainsSubstring;
using play::all_of;
using play::press;
using play::set;
using quorum_sim::QuorumCalculator;

namespace {

const Sim counter = play::sim_of_model<Counter>("counter");
const Sim quorum = play::sim_of_model<QuorumCalculator>("quorum-calculator");

void advance(Session& session, double seconds) {
  REQUIRE_FALSE(session.advance(seconds));
}

std::string words(const Session& session) {
  return play::narrated(session).describe();
}

}  // namespace

TEST_CASE("Every place of a run can be gone back to, and on from there", "[session]") {
  Session session{counter, 1};
  std::vector<std::string> seen;
  for (int i = 0; i < 100; ++i) {
    seen.push_back(all_of(play::narrated(session)));
    advance(session, 0.05);
    if (i % 10 == 9) press(session, "double");
  }
  const std::string end = all_of(play::narrated(session));
  for (const int i : {99, 0, 50, 51, 49, 98, 1}) {
    REQUIRE_FALSE(session.seek(0.05 * i));
    // A command of the same instant has been applied.
    if (i % 10 != 0 || i == 0)
      CHECK(all_of(play::narrated(session)) == seen[static_cast<std::size_t>(i)]);
    CHECK(session.timeline().end().at == 5000ms);
    CHECK_FALSE(session.tick(1));
  }
  session.timeline().go_to(session.timeline().end());
  CHECK(all_of(play::narrated(session)) == end);
  CHECK(session.timeline().at_end());
}

TEST_CASE("Seeking is refused outside of what was played", "[session]") {
  Session session{counter, 1};
  advance(session, 2);
  CHECK(session.seek(2.001));
  CHECK(session.seek(-0.001));
  CHECK(session.seek(std::numeric_limits<double>::quiet_NaN()));
  CHECK_THAT(session.seek(3)->reason, ContainsSubstring("from 0 to 2"));
  CHECK(session.timeline().now() == 2000ms);
}

TEST_CASE("After going back time goes on as it was played, commands included", "[session]") {
  Session session{counter, 1};
  advance(session, 1.5);
  press(session, "double");
  advance(session, 1.5);
  REQUIRE_FALSE(session.seek(1));
  CHECK(session.playback().paused());
  session.playback().resume();
  REQUIRE(session.tick(0.4));
  CHECK(words(session) == "1400 ms, sum 1");
  REQUIRE(session.tick(0.4));
  CHECK(words(session) == "1800 ms, sum 2");
  CHECK(session.timeline().end().at == 3000ms);
  // And beyond where it was left.
  advance(session, 2);
  CHECK(session.timeline().end().at == 3800ms);
  CHECK(session.timeline().at_end());
  CHECK_FALSE(session.timeline().other_run() != nullptr);
}

TEST_CASE("Going back and doing something else forks, and the other run can be returned to",
          "[session]") {
  Session session{counter, 1};
  advance(session, 1);
  press(session, "double");
  advance(session, 1);
  const std::string first = all_of(play::narrated(session));
  REQUIRE_FALSE(session.seek(0.5));
  set(session, "add", "7");
  CHECK(session.timeline().other_run() != nullptr);
  CHECK(session.timeline().at_end());
  CHECK(session.timeline().end().at == 500ms);
  CHECK(all_of({session.narrator(), *session.timeline().other_run()}) == first);
  advance(session, 0.25);
  const std::string second = all_of(play::narrated(session));

  press(session, "other-run");
  CHECK(all_of(play::narrated(session)) == first);
  CHECK(session.timeline().end().at == 2000ms);
  CHECK(all_of({session.narrator(), *session.timeline().other_run()}) == second);
  REQUIRE_FALSE(session.seek(1.2));
  CHECK(words(session) == "1200 ms, sum 2");

  press(session, "other-run");
  CHECK(all_of(play::narrated(session)) == second);
  REQUIRE_FALSE(session.seek(0.4));
  CHECK(words(session) == "400 ms, sum 1");

  // Another fork lets the older one go.
  press(session, "double");
  CHECK(all_of({session.narrator(), *session.timeline().other_run()}) == second);
  session.reset();
  CHECK_FALSE(session.timeline().other_run() != nullptr);
  CHECK_FALSE(session.press("other-run") == std::nullopt);
}

TEST_CASE("Controls are those of the shown model after every change of it", "[session]") {
  Session session{counter, 1};
  advance(session, 1);
  set(session, "add", "7");
  advance(session, 1);
  REQUIRE_FALSE(session.seek(0.5));
  CHECK(std::get<double>(session.find("add")->value()) == 1);
  session.timeline().go_to(session.timeline().end());
  CHECK(std::get<double>(session.find("add")->value()) == 7);
  for (const Control* control : session.controls()) CHECK(session.find(control->id) == control);
}

TEST_CASE("One event back and on stop at commands and at what happened", "[session]") {
  Session session{counter, 1};
  advance(session, 1.5);
  press(session, "double");
  advance(session, 0.7);
  const auto places = [&](const char* id) {
    std::string text;
    while (session.find(id)->is_enabled()) {
      press(session, id);
      append(text, {session.timeline().now().count(), " ",
                    words(session).back() == '1' ? "before" : "after", ", "});
    }
    return text;
  };
  CHECK(places("time-back") == "2000 after, 1500 after, 1500 before, 1000 before, 0 before, ");
  CHECK(places("time-on") == "1000 before, 1500 before, 1500 after, 2000 after, 2200 after, ");
}

TEST_CASE("There is a place before a command at the beginning", "[session]") {
  Session session{counter, 1};
  press(session, "double");
  press(session, "time-back");
  CHECK(words(session) == "0 ms, sum 1");
  CHECK_FALSE(session.find("time-back")->is_enabled());
  press(session, "time-on");
  CHECK(words(session) == "0 ms, sum 2");
  advance(session, 1);
  set(session, "time", "0");
  CHECK(words(session) == "0 ms, sum 1");
  REQUIRE_FALSE(session.seek(0));
  CHECK(words(session) == "0 ms, sum 2");
}

TEST_CASE("History tells in order what was done and what happened", "[session]") {
  Session session{counter, 1};
  advance(session, 0.5);
  set(session, "add", "7");
  advance(session, 1);
  const std::string all = play::history(session);
  CHECK(all == R"([{"at":0.5,"kind":"command","id":"add","value":7,"words":"Add: 7"},)"
               R"({"at":1,"kind":"event","id":"second","words":"A second is over"}])");
  // All that is known, also of what lies after the shown place.
  REQUIRE_FALSE(session.seek(0.2));
  CHECK(play::history(session) == all);
}

TEST_CASE("The bar tells its place in words", "[session]") {
  Session session{counter, 1};
  const auto place = [&] { return session.find("time")->value_text(); };
  CHECK(place() == "0\u00a0s, at the start");
  advance(session, 1.5);
  CHECK(place() == "1.5\u00a0s, after A second is over");
}

TEST_CASE("A link plays what it says and goes to its moment", "[session]") {
  const auto session =
      play::open(counter, "?add=3&seed=7&do=double@0.4,on=false@2.5,double@9&at=1");
  CHECK(session->run().initial().seed == 7);
  CHECK(words(*session) == "1000 ms, sum 6");
  CHECK(session->timeline().end().at == 9000ms);
  CHECK(session->playback().paused());
  session->timeline().go_to(session->timeline().end());
  // It stood still from 2.5 s on.
  CHECK(words(*session) == "2500 ms, sum 12");
  std::string query;
  REQUIRE_FALSE(moment_query(*session, query));
  CHECK(query == phrase({"on=true&add=3&link-version=", link_version(),
                         "&seed=7&do=double@0.4,on=false@2.5,double@9&at=9"}));
}

TEST_CASE("What is wrong in a link is named, the rest is played", "[session]") {
  std::vector<std::string> warnings;
  const auto session = play::open(
      counter,
      "?do=double@0.4,add=7777@1,nobody@1,reset@1,pause=true@1,double=3@1,add=7@2,junk&at=never",
      &warnings);
  REQUIRE(warnings.size() == 7);
  CHECK_THAT(warnings[0], ContainsSubstring("“junk”"));
  CHECK_THAT(warnings[1], ContainsSubstring("“add=7777@1”") && ContainsSubstring("from 0 to 1000"));
  CHECK_THAT(warnings[2], ContainsSubstring("“nobody@1”"));
  CHECK_THAT(warnings[3],
             ContainsSubstring("“reset@1”") && ContainsSubstring("can't be part of a run"));
  CHECK_THAT(warnings[4], ContainsSubstring("“pause=true@1”"));
  CHECK_THAT(warnings[5], ContainsSubstring("“double=3@1”"));
  CHECK_THAT(warnings[6], ContainsSubstring("“at=never”"));
  CHECK(words(*session) == "2000 ms, sum 7");
}

TEST_CASE("A move that can't be made stays with its run", "[session]") {
  const std::string moves = "do=a%26b@0,double@1,add=7777@1,drop=m1@1,add=7@2,gone=x%2Cy@3&at=3";
  std::vector<std::string> warnings;
  const auto session = play::open(counter, "?link-version=2&" + moves, &warnings);
  CHECK(warnings.size() == 4);
  CHECK_THAT(warnings.back(), play::HasSentence(stage_texts::move_gone));
  const auto shared_moves = [&] {
    const std::string link = play::link_to(*session);
    return link.substr(link.find("do="));
  };
  CHECK(shared_moves() == moves);

  SECTION("A later move comes after it") {
    press(*session, "double");
    CHECK(shared_moves().ends_with("gone=x%2Cy@3,double@3&at=3"));
    session->simulation().undo();
    CHECK(shared_moves() == moves);
  }
  SECTION("A fork leaves it to the other run") {
    REQUIRE_FALSE(session->seek(0.5));
    press(*session, "double");
    CHECK(shared_moves() == "do=a%26b@0,double@0.5&at=0.5");
    press(*session, "other-run");
    CHECK(shared_moves() == moves);
  }
  SECTION("Undo brings it back after Reset") {
    session->clear_run();
    CHECK_THAT(play::link_to(*session), !ContainsSubstring("do="));
    session->simulation().undo();
    CHECK(shared_moves() == moves);
  }
}

TEST_CASE("A link names a message by its kind, sender and receiver", "[session]") {
  const auto session = play::open(quorum, "?do=simulate-write@0,duplicate=m2@0.1,drop=m6@0.1");
  const Message& original = *session->model().record().find(2);
  const std::string name = phrase({"write.", original.from + 1, ".", original.to + 1});
  const std::string link = play::link_to(*session);
  CHECK_THAT(link, ContainsSubstring(phrase({"duplicate=", name, "@0.1,drop=", name, ".2@0.1&"})));
  CHECK(play::history(*play::open(quorum, link)) == play::history(*session));

  // After a read, the write's messages have higher numbers.
  const std::string fault = phrase({"drop=", name, "@20.1"});
  const auto later = play::open(quorum, "?do=simulate-read@0,simulate-write@20," + fault);
  const Message& dropped =
      targeted_message(later->model(), later->timeline().past().back().command);
  CHECK(dropped.number > 5);
  CHECK((dropped.fate == Delivery::dropped && dropped.to == original.to));

  std::vector<std::string> warnings;
  (void)play::open(quorum, "?do=" + fault, &warnings);
  REQUIRE(warnings.size() == 1);
  CHECK_THAT(warnings[0], play::HasSentence(stage_texts::message_not_in_flight));
}

TEST_CASE("Whatever is wrong in a link is told with one full stop", "[session]") {
  std::vector<std::string> warnings;
  (void)play::open(counter, "?do=drop=m1@1,nobody@1", &warnings);
  REQUIRE(warnings.size() == 2);
  for (const std::string& warning : warnings) {
    CHECK(warning.ends_with('.'));
    CHECK_FALSE(warning.ends_with(".."));
  }
}

TEST_CASE("A link can be played from a place in the middle of a run", "[session]") {
  Session session{counter, 1};
  advance(session, 3);
  REQUIRE_FALSE(session.seek(1));
  CHECK(SessionBuilder{session}.play("double@2", "2.5").empty());
  CHECK(words(session) == "2500 ms, sum 2");
  CHECK(session.timeline().end().at == 2500ms);
  CHECK(session.timeline().at_end());
  CHECK(session.timeline().other_run() != nullptr);
}

TEST_CASE("A run that is too long for a link is refused in words", "[session]") {
  Session session{counter, 1};
  for (std::size_t i = 0; i < max_link_commands; ++i) set(session, "add", i % 2 ? "1" : "2");
  std::string query;
  CHECK_FALSE(moment_query(session, query));
  press(session, "double");
  const auto error = moment_query(session, query);
  REQUIRE(error);
  CHECK_THAT(error->reason, ContainsSubstring("hold 500 commands") && ContainsSubstring("has 501"));
}

TEST_CASE("Past 10,000 commands the beginning of a run moves on", "[session]") {
  Session session{counter, 1};
  std::vector<std::pair<Milliseconds, std::string>> seen;
  for (std::size_t i = 0; i < Timeline::max_commands + 500; ++i) {
    set(session, "add", std::to_string(i % 1000));
    if (i % 250 == 0) seen.emplace_back(session.timeline().now(), words(session));
    advance(session, 0.01);
  }
  CHECK(session.timeline().beginning().at > 0ms);
  CHECK(session.timeline().beginning().at < 20000ms);
  std::string query;
  REQUIRE(moment_query(session, query));
  CHECK_THAT(moment_query(session, query)->reason, ContainsSubstring("no longer stored"));
  CHECK(session.seek(seconds_of(session.timeline().beginning().at - 1ms)));
  int sought = 0;
  for (const auto& [at, text] : seen) {
    if (at < session.timeline().beginning().at) continue;
    ++sought;
    REQUIRE_FALSE(session.seek(seconds_of(at)));
    CHECK(words(session) == text);
  }
  CHECK(sought > 20);
  set(session, "time", format_link_time(session.timeline().beginning().at));
  CHECK(session.timeline().now() == session.timeline().beginning().at);
  CHECK_FALSE(session.find("time-back")->is_enabled());
}

TEST_CASE("Fractions of milliseconds are carried on, not lost", "[session]") {
  Session session{counter, 1};
  for (int i = 0; i < 600; ++i) session.tick(1 / 60.0);
  CHECK(session.timeline().now() >= 9999ms);
  CHECK(session.timeline().now() <= 10000ms);
  session.reset();
  REQUIRE_FALSE(session.set("speed", std::string{"0.25"}));
  for (int i = 0; i < 4000; ++i) session.tick(0.001);
  CHECK(session.timeline().now() >= 999ms);
  CHECK(session.timeline().now() <= 1000ms);
}

TEST_CASE("A message under way can be dropped, by the command of a run", "[session]") {
  Session session{quorum, 1};
  CHECK_FALSE(session.find("drop")->is_enabled());
  press(session, "simulate-write");
  CHECK(session.find("drop")->choices().size() == 5);
  namespace texts = quorum_calculator_texts;
  const std::string first = phrase({"m1, ", texts::write, " from ", texts::lane_shop, " to Node "});
  CHECK_THAT(session.find("drop")->choices()[0].label, ContainsSubstring(first));
  advance(session, 0.1);
  set(session, "drop", "m1");
  CHECK_THAT(play::history(session), ContainsSubstring("Dropped " + first));
  CHECK(session.find("drop")->choices().size() == 4);
  advance(session, 4);
  CHECK_THAT(words(session), play::HasSentence(texts::told_write_failed));
  // Going back before it mends all.
  REQUIRE_FALSE(session.seek(0.05));
  CHECK_THAT(words(session), !ContainsSubstring("failed"));
}

TEST_CASE("A fault that cannot be says why", "[session]") {
  Session session{quorum, 1};
  press(session, "simulate-write");
  const auto why = [&](const char* id, const char* message) {
    const auto error = session.set(id, std::string{message});
    return error ? error->reason : "taken";
  };
  CHECK_THAT(why("drop", "m9"), ContainsSubstring("no message m9"));
  CHECK_THAT(why("drop", "9"), ContainsSubstring("takes the id of a message"));
  CHECK_THAT(why("drop", "m1x"), ContainsSubstring("takes the id of a message"));
  CHECK(session.press("drop"));
  CHECK(session.set("drop", 1.0)->kind == Error::Kind::type);
  CHECK(why("drop", "m1") == "taken");
  CHECK_THAT(why("delay", "m1"), ContainsSubstring("already been lost"));
  CHECK(why("duplicate", "m2") == "taken");
  CHECK_THAT(why("duplicate", "m5"), play::HasSentence(stage_texts::message_is_held));
  advance(session, 10);
  CHECK_THAT(why("drop", "m2"), ContainsSubstring("already arrived"));
}

TEST_CASE("An author may leave the timeline out", "[session]") {
  Session session{counter, 1};
  SessionBuilder{session}.open("timeline=0", {.is_page = true});
  for (const Control* control : session.controls()) CHECK(control->place != ControlPlace::timeline);
  CHECK(session.find("pause")->place == ControlPlace::explore);
  CHECK(session.find("time")->place == ControlPlace::parameter);
  advance(session, 1);
  REQUIRE_FALSE(session.seek(0.5));
}

TEST_CASE("A story plays from its beginning, stands still at its end, and Play tells it again",
          "[session]") {
  Session session{counter, 1};
  CHECK(SessionBuilder{session}.play("double@1,double@30", "60").empty());
  const std::string end = all_of(play::narrated(session));
  session.playback().replay();
  CHECK(session.timeline().now() == 0ms);
  CHECK(session.running());

  // A long run is told within fifteen seconds.
  session.tick(5);
  CHECK(session.timeline().now() == 20'000ms);
  CHECK_THAT(words(session), ContainsSubstring("sum 2"));
  session.tick(20);
  CHECK(session.timeline().now() == 60'000ms);
  CHECK(all_of(play::narrated(session)) == end);
  CHECK_FALSE(session.running());

  set(session, "pause", "false");
  CHECK(session.timeline().now() == 0ms);
  session.tick(5);
  CHECK(session.timeline().now() == 20'000ms);

  // Whatever is done is no part of the story: time passes as usual from then on, also from its end.
  press(session, "double");
  session.tick(100);
  CHECK(session.timeline().now() == 120'000ms);
  session.playback().replay();
  session.tick(15);
  CHECK(Presenter{session}.status_line().control == "pause");
  press(session, "double");
  CHECK(session.running());
  session.tick(1);
  CHECK(session.timeline().now() == 121'000ms);
}

TEST_CASE("A short run is told slowly enough to be followed, and no run is no story", "[session]") {
  Session session{counter, 1};
  session.playback().replay();
  session.tick(1);
  CHECK(session.timeline().now() == 1000ms);

  CHECK(SessionBuilder{session}.play("double@1.5", "2").empty());
  session.playback().replay();
  session.tick(2);
  CHECK(session.timeline().now() == 1000ms);
  session.tick(2);
  CHECK(session.timeline().now() == 2000ms);
  CHECK_FALSE(session.running());
}
