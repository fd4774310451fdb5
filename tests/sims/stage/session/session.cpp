#include "stage/session/session.hpp"

#include <array>
#include <catch2/catch_test_macros.hpp>
#include <limits>

#include "../../play.hpp"
#include "../draw/post.hpp"
#include "stage/session/link.hpp"
#include "stage/session/session_builder.hpp"
#include "stage/text/text.hpp"

using namespace microsims;

namespace {

// Counts down from a number that can be set.
class Countdown : public ModelOf<Countdown> {
 public:
  explicit Countdown(std::uint64_t seed) : seed_(seed) { declare(); }
  Milliseconds busy_for() const override { return left_; }
  void state(Json& json) const override {
    json.member("left", seconds_of(left_));
    json.member("seed", seed_);
  }
  std::string describe() const { return phrase({seconds_of(left_), " seconds left"}); }
  StatusLine status_line() const { return {.words = "Wait."}; }

 protected:
  void declare() override {
    controls_.slider("from", "From", from_, {1, 10, 1}).changed = [this] { begin(); };
    controls_.button("again", "Again", [this] { begin(); });
  }
  void simulate(Milliseconds time) override {
    left_ -= time;
    if (left_ == 0ms) record_.mark(now() + time, MarkKind::settled, "done", "Nothing is left");
  }

 private:
  void begin() { left_ = 1s * from_; }

  std::uint64_t seed_;
  int from_ = 3;
  Milliseconds left_ = 3000ms;
};

const Sim countdown = play::sim_of_model<Countdown>("countdown");

std::string left(const Session& session) {
  return play::narrated(session).describe();
}

// What is open below the scene: "messages", or the questions.
std::string open_parts(const Session& session) {
  std::string open = session.page().panel() == Panel::messages ? "messages " : "";
  for (const Question& question : session.page().questions()) {
    if (session.page().is_open(question)) append(open, {question.id, " "});
  }
  return open;
}

}  // namespace

TEST_CASE("A session adds reset, the timeline and, with questions, Experiments", "[session]") {
  const auto ids = [](const Sim& sim) {
    const Session session{sim, 1};
    std::string all;
    for (const Control* control : session.controls()) all += control->id + " ";
    CHECK(session.find("reset"));
    CHECK_FALSE(session.find("restart"));
    return all;
  };
  CHECK(ids(countdown) ==
        "from again reset explore pause time-back time-on time other-run question step speed ");
  Sim plain = countdown;
  plain.questions = {};
  CHECK(ids(plain) == "from again reset pause time-back time-on time other-run step speed ");
}

TEST_CASE("Reset brings back the settings of the beginning, not the defaults", "[session]") {
  Session session{countdown, 1};
  REQUIRE(SessionBuilder{session}.open("from=7").warnings.empty());
  REQUIRE_FALSE(session.set("from", 2.0));
  REQUIRE_FALSE(session.advance(1));
  CHECK(left(session) == "1 seconds left");
  REQUIRE_FALSE(session.press("reset"));
  CHECK(left(session) == "7 seconds left");
}

TEST_CASE("A bad setting at the beginning is refused and leaves the default", "[session]") {
  Session session{countdown, 1};
  CHECK(SessionBuilder{session}.open("from=70&form=7").warnings.size() == 1);
  session.reset();
  CHECK(left(session) == "3 seconds left");
}

TEST_CASE("Wall-clock time passes only while the session is not paused", "[session]") {
  Session session{countdown, 1};
  CHECK(session.tick(1));
  session.playback().pause(Playback::State::paused_by_script);
  CHECK_FALSE(session.running());
  CHECK_FALSE(session.tick(1));
  CHECK(left(session) == "2 seconds left");
  REQUIRE_FALSE(session.advance(1));
  CHECK(left(session) == "1 seconds left");
  session.reset();
  CHECK(session.playback().paused());
  session.playback().resume();
  CHECK(session.tick(5));
  CHECK_FALSE(session.running());
}

TEST_CASE("Time goes forward by a finite number of seconds", "[session]") {
  Session session{countdown, 1};
  CHECK(session.advance(86401));
  CHECK(session.advance(-1));
  CHECK(session.advance(std::numeric_limits<double>::quiet_NaN()));
  CHECK(session.advance(std::numeric_limits<double>::infinity()));
  CHECK(left(session) == "3 seconds left");
  CHECK_FALSE(session.advance(86400));
}

TEST_CASE("Every change that was asked for is counted, a refused one is not", "[session]") {
  Session session{countdown, 1};
  const auto before = session.run().counters().changes;
  REQUIRE(session.set("from", 99.0));
  CHECK(session.run().counters().changes == before);
  REQUIRE_FALSE(session.set("from", 9.0));
  CHECK(session.run().counters().changes == before + 1);
}

TEST_CASE("Speed lets more or less simulated time pass on the wall clock", "[session]") {
  Session session{countdown, 1};
  REQUIRE(SessionBuilder{session}.open("from=10").warnings.empty());
  session.reset();
  REQUIRE_FALSE(session.set("speed", std::string{"5"}));
  session.tick(1);
  CHECK(left(session) == "5 seconds left");
  REQUIRE_FALSE(session.set("speed", std::string{"0.25"}));
  session.tick(1);
  CHECK(left(session) == "4.75 seconds left");
}

TEST_CASE("Step pauses and lets one step of time pass", "[session]") {
  Session session{countdown, 1};
  REQUIRE_FALSE(session.press("step"));
  CHECK(left(session) == "2.9 seconds left");
  CHECK(session.playback().paused());
}

TEST_CASE("Reset also brings back speed and pause, and leaves Experiments open", "[session]") {
  Session session{countdown, 1};
  REQUIRE_FALSE(session.set("speed", std::string{"2"}));
  REQUIRE_FALSE(session.set("pause", true));
  REQUIRE_FALSE(session.set("explore", true));
  session.reset();
  CHECK(std::get<std::string>(session.find("speed")->value()) == "1");
  CHECK_FALSE(session.playback().paused());
  CHECK(session.page().panel() == Panel::experiments);
}

TEST_CASE("Messages or Experiments is open, never both; links and Reset keep it so", "[session]") {
  static constexpr Question questions[] = {{"price", "How much?"}, {"route", "Which way?"}};
  Sim sim = post;
  sim.questions = questions;
  const auto session = play::open(sim, "?question=route");
  for (const auto& [id, value, open] : {std::array{"question", "price", "price "},
                                        {"diagram", "true", "messages "},
                                        {"explore", "false", "messages "},
                                        {"explore", "true", "price route "},
                                        {"question", "none", ""},
                                        {"question", "route", "route "},
                                        {"diagram", "false", "route "},
                                        {"explore", "false", ""}}) {
    INFO(id << "=" << value);
    play::set(*session, id, value);
    CHECK(open_parts(*session) == open);
    std::string link;
    REQUIRE_FALSE(moment_query(*session, link));
    CHECK(open_parts(*play::open(sim, link)) == open);
    if (session->page().panel() == Panel::experiments)
      CHECK(open_parts(*play::open(sim, settings_query(*session))) == open);
    session->reset();
    CHECK(open_parts(*session) == open);
  }
  CHECK(open_parts(*play::open(sim, "?diagram=true&explore=true")) == "price route ");
  CHECK(open_parts(*play::open(sim, "?diagram=true&question=price")) == "price ");
  CHECK(session->set_text("question", "weight"));
}

TEST_CASE("The first screen has the main controls, or an author's", "[session]") {
  const auto first_screen = [](const Sim& sim, std::string_view only) {
    Session session{sim, 1};
    REQUIRE_FALSE(session.offer_only(only));
    std::string ids;
    for (const Control* control : session.controls()) {
      if (session.page().on_first_screen(*control)) ids += control->id + " ";
    }
    return ids;
  };
  CHECK(first_screen(post, "") == "send reset ");
  CHECK(first_screen(post, "first") == "send reset ");
  CHECK(first_screen(post, "send-far,express,explore,pause") == "send-far express ");

  Sim chosen = post;
  chosen.only_first = "lanes";
  CHECK(first_screen(chosen, "") == "send reset ");
  CHECK(first_screen(chosen, "first") == "lanes ");
}
