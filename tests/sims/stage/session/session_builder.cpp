// Opening a URL, as a page does it.

#include "stage/session/session_builder.hpp"

#include <catch2/catch_test_macros.hpp>

#include "safe.hpp"

using namespace microsims;

namespace {

struct SafeUrl {
  explicit SafeUrl(std::string_view query, UrlOptions options = {.is_page = true})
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
  CHECK(with_decimal_point("1,5") == "1.5");
  CHECK(with_decimal_point("-0,125") == "-0.125");
  CHECK(with_decimal_point("1500,125") == "1500.125");
  CHECK(with_decimal_point("one,two") == "one,two");
  for (const char* text : {"1,500", "-12,000", "1.000,5", "1,000,000", ",5"})
    CHECK_FALSE(with_decimal_point(text));

  CHECK(SafeUrl{"dial=7,0"}.dial() == 7);
  CHECK(SafeUrl{"do=pull@0&at=0,5"}.session.timeline().now() == 500ms);
  const SafeUrl ambiguous{"dial=7,000"};
  REQUIRE(ambiguous.opened.warnings.size() == 1);
  CHECK(ambiguous.opened.warnings[0].kind == UrlWarning::Kind::ambiguous_comma);
  CHECK(ambiguous.dial() == 0);
}

TEST_CASE("A URL's invalid parameters are named, and the others still apply", "[session]") {
  const SafeUrl url{"only=nothing&locks=9&dial=7&pull=1&time=3&task=none&progress=x"};
  std::vector<std::string> named;
  for (const UrlWarning& warning : url.opened.warnings) named.push_back(warning.parameter);
  CHECK(named == std::vector<std::string>{"only", "locks", "task", "progress"});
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
