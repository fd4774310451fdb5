#include "stage/narration/announcer.hpp"

#include <catch2/catch_test_macros.hpp>

#include "../../listener.hpp"
#include "../../play.hpp"
#include "stage/text/text.hpp"

using namespace microsims;

namespace {

// A lamp that warms up for three seconds; its temperature changes with every tick. That of seed 2 has
// a decisive moment after one second.
class Lamp : public ModelOf<Lamp> {
 public:
  explicit Lamp(std::uint64_t seed) : decisive_(seed == 2) { declare(); }
  Milliseconds busy_for() const override {
    return on_ && warm_ < 3000ms ? 100ms - warm_ % 100 : 0ms;
  }
  void state(Json& json) const override { json.member("warm", warm_.count()); }
  std::string describe() const {
    return phrase(
        {"The lamp has ", warm_.count(), " degrees. It has ", watts_, " W. It stands still."});
  }
  std::string describe_experiments() const { return phrase({"It costs ", watts_, " cents."}); }
  StatusLine status_line() const {
    if (moment().empty()) {
      return {.words = !on_ ? "Press Switch On." : moving() ? "It warms up." : "It is warm."};
    }
    return {.news = "It is warm enough.", .words = "Press Tap.", .control = "tap"};
  }
  std::string_view moment() const override {
    return decisive_ && warm_ >= 1000ms && warm_ < 1500ms ? "warm-enough" : "";
  }

 protected:
  void declare() override {
    controls_.slider("watts", "Watts", watts_, {10, 20, 1});
    controls_.button("on", "Switch On", [this] { on_ = true; });
    controls_.button("tap", "Tap", [] {});
    controls_.button("ask", "Ask", [this] {
      record_.mark(now(), MarkKind::read, "looked", "Somebody looks");
      record_.mark(now(), MarkKind::settled, "answered", "It has " + std::string(180, '1') + " W");
      on_ = true;
    });
  }
  void simulate(Milliseconds time) override {
    warm_ += time;
    if (warm_ % 100 == 0ms) record_.mark(now() + time, MarkKind::act, "warmer", "It is warmer");
    if (warm_ == 2000ms) record_.mark(now() + time, MarkKind::elected, "glows", "The lamp glows");
  }

 private:
  Milliseconds warm_ = 0ms;
  int watts_ = 10;
  bool on_ = false, decisive_;
};

const Sim lamp = play::sim_of_model<Lamp>("lamp");

// Writes its own responses. Once it has boiled, it asks a question.
class Kettle : public ModelOf<Kettle> {
 public:
  explicit Kettle(std::uint64_t) { declare(); }
  Milliseconds busy_for() const override { return left_; }
  void state(Json&) const override {}
  std::string describe() const { return "A kettle."; }
  std::optional<std::string> response() const { return moving() ? "" : result_; }
  StatusLine status_line() const {
    if (!is_poured_) return {.news = "The cup is empty."};
    return {.news = "The cup is full."};
  }

 protected:
  void declare() override {
    controls_.button("boil", "Boil", [this] { left_ = 2000ms; });
    Control& tea = controls_.button("tea", "Tea", [this] {
      is_poured_ = true;
      result_ = "You poured tea.";
    });
    tea.prompt = [this] { return Text{result_.empty() || is_poured_ ? "" : "Tea or coffee?"}; };
  }
  void simulate(Milliseconds time) override {
    left_ -= time;
    if (left_ > 0ms) return;
    record_.mark(now() + time, MarkKind::settled, "clicked", "The switch clicked");
    result_ = "The water boiled.";
  }

 private:
  Milliseconds left_ = 0ms;
  std::string result_;
  bool is_poured_ = false;
};

const Sim kettle = play::sim_of_model<Kettle>("kettle");

using Heard = std::vector<std::string>;

}  // namespace

TEST_CASE("One announcement for what is done, one for each outcome", "[announcer]") {
  Session session{lamp, 1};
  play::Listener listener{session};
  listener.wait(5);
  CHECK(listener.heard.empty());
  play::press(session, "on");
  listener.wait(10);
  CHECK(listener.heard == Heard{"It warms up.", "The lamp glows.", "It is warm."});
}

TEST_CASE("A setting tells what it has changed, once it is at rest", "[announcer]") {
  Session session{lamp, 1};
  play::Listener listener{session};
  for (const char* watts : {"12", "14", "17"}) {
    play::set(session, "watts", watts);
    listener.wait(0.25);
  }
  listener.wait(5);
  CHECK(listener.heard == Heard{"It has 17 W."});
}

TEST_CASE("Figures that come with Experiments are not told, what changes them is", "[announcer]") {
  Session session{lamp, 1};
  play::Listener listener{session};
  play::set(session, "explore", "true");
  listener.wait(2);
  CHECK(listener.heard.empty());
  play::set(session, "watts", "12");
  listener.wait(2);
  CHECK(listener.heard == Heard{"It has 12 W. It costs 12 cents."});
}

TEST_CASE("A person who goes to another place of the run hears where it is", "[announcer]") {
  Session session{lamp, 1};
  play::press(session, "on");
  REQUIRE_FALSE(session.advance(5));
  play::Listener listener{session};
  REQUIRE_FALSE(session.seek(2.05));
  listener.wait(1);
  REQUIRE(listener.heard.size() == 1);
  CHECK(listener.heard[0].starts_with("2.1\u00a0s, after The lamp glows."));
}

TEST_CASE("Whoever presses a button hears so, though nothing has changed", "[announcer]") {
  Session session{lamp, 1};
  play::Listener listener{session};
  play::press(session, "tap");
  listener.wait(5);
  CHECK(listener.heard == Heard{"Nothing changed."});
}

TEST_CASE("What was asked for is told, and before what to do next", "[announcer]") {
  Session session{lamp, 1};
  play::Listener listener{session};
  play::press(session, "ask");
  listener.wait(1);
  REQUIRE(listener.heard.size() == 1);
  CHECK(listener.heard[0].starts_with("It has 111"));
  CHECK(listener.heard[0].ends_with(" W."));
}

TEST_CASE("While time stands still, what is done says so", "[announcer]") {
  Session session{lamp, 1};
  session.playback().pause(Playback::State::paused_by_script);
  play::Listener listener{session};
  play::press(session, "on");
  listener.wait(1);
  CHECK(listener.heard == Heard{"Time is paused. Use the play button to go on."});
}

TEST_CASE("Where the clock waits at a decisive moment, it says so once, and what to do there",
          "[announcer]") {
  Session session{lamp, 2};
  play::Listener listener{session};
  play::press(session, "on");
  listener.wait(10);
  CHECK(session.timeline().now() < 1100ms);
  CHECK(listener.heard == Heard{"It warms up.", "It is warm enough. Paused. Press Tap."});
  play::set(session, "pause", "false");
  listener.wait(10);
  REQUIRE(listener.heard.size() == 4);
  CHECK(listener.heard[2].starts_with("The lamp glows."));
}

TEST_CASE("An event that the hint describes isn't announced twice", "[announcer]") {
  class Move : public ModelOf<Move> {
   public:
    explicit Move(std::uint64_t) { declare(); }
    Milliseconds busy_for() const override { return left_; }
    void state(Json&) const override {}
    std::string describe() const { return "Keys."; }
    StatusLine status_line() const { return {.news = moved_ ? "2 of 10 keys moved." : "Wait."}; }

   protected:
    void declare() override {
      controls_.button("move", "Move", [this] { left_ = 100ms; });
    }
    void simulate(Milliseconds time) override {
      moved_ = (left_ -= time) == 0ms;
      if (moved_) record_.mark(now() + time, MarkKind::settled, "moved", "2 keys moved");
    }

   private:
    Milliseconds left_ = 0ms;
    bool moved_ = false;
  };
  const Sim move = play::sim_of_model<Move>("move");
  Session session{move, 1};
  play::Listener listener{session};
  play::press(session, "move");
  listener.wait(5);
  CHECK(listener.heard.back() == "2 of 10 keys moved.");
}

TEST_CASE("Where nothing was done there is nothing to say", "[announcer]") {
  Session session{lamp, 1};
  play::press(session, "on");
  CHECK(Announcer{session}.trigger_count() == 0);
}

TEST_CASE("When much has changed, the first three changes are told", "[announcer]") {
  class Row : public ModelOf<Row> {
   public:
    explicit Row(std::uint64_t) { declare(); }
    Milliseconds busy_for() const override { return 0ms; }
    void state(Json&) const override {}
    std::string describe() const {
      return phrase({"One: ", n_, ". Two: ", n_, ". Three: ", n_, ". Four: ", n_, "."});
    }
    StatusLine status_line() const { return {.words = "Move it."}; }

   protected:
    void declare() override { controls_.slider("n", "N", n_, {1, 9, 1}); }
    void simulate(Milliseconds) override {}

   private:
    int n_ = 1;
  };
  const Sim row = play::sim_of_model<Row>("row");
  Session session{row, 1};
  play::Listener listener{session};
  play::set(session, "n", "2");
  listener.wait(5);
  CHECK(listener.heard == Heard{"One: 2. Two: 2. Three: 2."});
}

TEST_CASE("Each action gets the model's response, and each offer is spoken once", "[announcer]") {
  Session session{kettle, 1};
  play::Listener listener{session};
  for (const char* button : {"boil", "tea", "tea"}) {
    play::press(session, button);
    listener.wait(10);
  }
  CHECK(listener.heard == Heard{"The water boiled.", "You poured tea.", "You poured tea."});
  CHECK(listener.offers == Heard{"Tea or coffee?"});
}

TEST_CASE("Reset is answered with the status line, and without the time", "[announcer]") {
  Session session{kettle, 1};
  play::Listener listener{session};
  play::press(session, "boil");
  listener.wait(10);
  session.clear_run();
  listener.wait(2);
  CHECK(listener.heard == Heard{"The water boiled.", "The cup is empty."});
}
