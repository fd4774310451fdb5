// Opening a URL, as a page does it.

#include "stage/session/session_builder.hpp"

#include <catch2/catch_test_macros.hpp>

#include "counter.hpp"
#include "safe.hpp"

using namespace microsims;

namespace {

struct SafeUrl {
  explicit SafeUrl(std::string_view query, const UrlOptions& options = {.is_page = true})
      : session{safe_sim, SessionBuilder::seed_of(query)},
        opened{SessionBuilder{session}.open(query, options)} {}

  int dial() const { return play::model_of<Safe>(session).dial; }
  std::string task() const { return session.navigator().current_task(); }

  Session session;
  OpenedUrl opened;
};

}  // namespace

TEST_CASE("A seed that isn't a 32-bit whole number is 1", "[session]") {
  CHECK(SessionBuilder::seed_of("?seed=0") == 0);
  CHECK(SessionBuilder::seed_of("n=2&seed=4294967295&seed=3") == 4294967295U);
  for (const char* query : {"", "seed", "seed=-1", "seed=4294967296", "seed=0x10", "seed=7.5"})
    CHECK(SessionBuilder::seed_of(query) == 1);
}

TEST_CASE("A decimal comma counts as a point, unless it could group digits", "[session]") {
  const auto fraction = [](const char* text) { return as_decimal(text, Fractions::possible); };
  CHECK(fraction("1,5") == "1.5");
  CHECK(fraction("-0,125") == "-0.125");
  CHECK(fraction("1500,125") == "1500.125");
  CHECK(fraction("2.341") == "2.341");
  CHECK(fraction("one,two") == "one,two");
  for (const char* text : {"1,500", "-12,000", "1.000,5", ",5"}) CHECK_FALSE(fraction(text));

  const auto whole = [](const char* text) { return as_decimal(text, Fractions::impossible); };
  for (const char* text : {"$1,000", "$1.000", "$1000"}) CHECK(whole(text) == "1000");
  for (const char* text : {"1,000,000", "1.000.000"}) CHECK(whole(text) == "1000000");
  for (const char* text : {"2.000", "10.000", "10,000"}) CHECK_FALSE(whole(text));
  CHECK(whole("7.0") == "7.0");

  CHECK(SafeUrl{"dial=7,0"}.dial() == 7);
  CHECK(SafeUrl{"do=pull@0&at=0,5"}.session.timeline().now() == 500ms);
  const SafeUrl ambiguous{"dial=7,000"};
  REQUIRE(ambiguous.opened.warnings.size() == 1);
  CHECK(ambiguous.opened.warnings[0].kind == UrlWarning::Kind::ambiguous_number);
  CHECK(ambiguous.dial() == 0);
}

TEST_CASE("A URL's invalid parameters are named, and the others still apply", "[session]") {
  const SafeUrl url{"only=nothing&locks=9&dial=7&pull=1&time=3&task=none&progress=x"};
  std::vector<std::string> named;
  for (const UrlWarning& warning : url.opened.warnings) named.push_back(warning.parameter);
  CHECK(named == std::vector<std::string>{"locks", "only", "task", "progress"});
  CHECK(url.dial() == 7);
  CHECK(url.session.run().is_empty());  // neither a button nor the time is a setting
}

TEST_CASE("A page that needs a task keeps its story, even with only some controls", "[session]") {
  CHECK(SafeUrl{"only=dial"}.task().empty());
  for (const char* query : {"only=dial&guide=1", "only=dial&score=puzzles", "only=dial&figure"})
    CHECK(SafeUrl{query}.task() == "open");
  CHECK(SafeUrl{"only=dial&task=crack"}.task() == "crack");
  CHECK(SafeUrl{"guide=own&task=crack"}.task().empty());
  CHECK(SafeUrl{"story=false"}.task().empty());
}

TEST_CASE("play=1 rewinds a run, but opens an attempt at a puzzle at its end", "[session]") {
  CHECK(SafeUrl{"do=dial=7@0,pull@0&at=2&play=1"}.session.timeline().now() == 0ms);
  const SafeUrl attempt{"task=crack&do=dial=7@0,pull@0&at=2&play=1"};
  CHECK(attempt.session.timeline().now() == 2000ms);
  CHECK(attempt.session.tasks().screen() == TaskPlayer::Screen::result);
}

TEST_CASE("Only a page applies the parameters that arrange a page", "[session]") {
  const std::string progress = SafeUrl{"task=defend"}.session.navigator().progress();
  CHECK(SafeUrl{"progress=" + progress}.task() == "defend");
  CHECK(SafeUrl{"progress=" + progress, {}}.task() == "open");
  CHECK(SafeUrl{"do=pull@0&at=2&play=1", {}}.session.timeline().now() == 2000ms);
}

TEST_CASE("A puzzle's link is simulated once, and its first verdict stands", "[session]") {
  Safe::simulated = 0ms;
  // The second and third pulls are over the budget.
  SafeUrl url{"task=crack&do=dial=7@0,pull@0,pull@2,pull@4&at=6"};
  CHECK(url.session.tasks().screen() == SafeScreen::result);
  CHECK(url.session.tasks().has_played_on());
  CHECK(Safe::simulated == 3s);

  // A page that has stepped through the attempt loads the task again.
  url.session.timeline().go_to({});
  url.session.timeline().go_to(url.session.timeline().end());
  REQUIRE_FALSE(url.session.navigator().load_task("crack"));
  CHECK(url.session.tasks().screen() == SafeScreen::result);
  CHECK(Safe::simulated == 3s);
}

TEST_CASE("Moves after the time that a link shows aren't judged", "[session]") {
  const SafeUrl url{"task=crack&do=dial=7@0,pull@0,pull@2,pull@4&at=0.5"};
  CHECK(url.session.tasks().screen() == SafeScreen::task);
  CHECK_FALSE(url.session.tasks().has_played_on());
}

TEST_CASE("A link opens in slices of a second or a move, and can be stopped", "[session]") {
  const Sim sim = play::sim_of_model<Counter>("counter");
  Session session{sim, 1};
  SessionBuilder builder{session};
  Counter::simulated = 0ms;
  session.work().set_may_wait(true);
  builder.begin("do=double@0,double@0,double@30,on=false@60&at=86400", {.is_page = true});
  const auto work = [&] {
    return Counter::simulated + 1s * static_cast<int>(session.timeline().commands().size());
  };
  CHECK(work() == 0ms);

  SECTION("To the end") {
    int slices = 0;
    for (Milliseconds before = 0ms; session.work().step(); before = work(), ++slices) {
      CHECK(work() - before <= 1s);
      CHECK(session.work().progress() < 1);
    }
    // All of the idle time is one slice, and beginning and ending take one each.
    CHECK(slices == 60 + 4 + 1 + 2);
    CHECK(builder.finish().warnings.empty());
    CHECK(session.timeline().position() == Timeline::Position{24h, 4});
  }
  SECTION("Stopped") {
    for (int slice = 0; slice < 1 + 12; ++slice) REQUIRE(session.work().step());
    CHECK(builder.finish().warnings.empty());
    CHECK(session.timeline().end() == Timeline::Position{10s, 2});
    CHECK(session.playback().paused());
    play::press(session, "double");
    CHECK(session.find("add")->number() == 8);
  }
}

TEST_CASE("Undo brings back a long run without replaying it", "[session]") {
  const Sim sim = play::sim_of_model<Counter>("counter");
  const auto session = play::open(sim, "do=double@0,double@300,double@600&at=601");
  SECTION("After Reset") {
    session->clear_run();
  }
  SECTION("After a move in the past") {
    REQUIRE_FALSE(session->seek(0));
    play::press(*session, "double");
  }
  Counter::simulated = 0ms;
  session->simulation().undo();
  CHECK(session->timeline().end() == Timeline::Position{601s, 3});
  CHECK(Counter::simulated == 0ms);
  session->simulation().undo();
  CHECK(session->timeline().end() == Timeline::Position{600s, 2});
  CHECK(Counter::simulated <= 4s);  // from the last checkpoint
}
