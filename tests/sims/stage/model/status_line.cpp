#include "stage/model/status_line.hpp"

#include <catch2/catch_test_macros.hpp>

#include "stage/model/words.hpp"
#include "stage/narration/presenter.hpp"
#include "stage/session/session.hpp"
#include "test_narrator.hpp"

using namespace microsims;

namespace {

// A letter that is under way for two seconds; half-way there is a decisive moment.
class Letter : public ModelOf<Letter> {
 public:
  explicit Letter(std::uint64_t) { declare(); }
  Milliseconds busy_for() const override { return left_; }
  void state(Json& json) const override { json.member("left", left_.count()); }
  std::string describe() const { return phrase({"The letter needs ", left_.count(), " ms."}); }
  StatusLine status_line() const {
    if (!stamp_) return {.words = "Switch Stamp on.", .control = "stamp", .value = true};
    if (left_ > 0ms) return {.news = "The letter is under way."};
    return {.words = "Press Send.", .control = "send"};
  }
  std::string_view moment() const override {
    return left_ > 900ms && left_ <= 1000ms ? "half-way" : "";
  }

 protected:
  void declare() override {
    Control& send = controls_.button("send", "Send", [this] { left_ = 2000ms; }).shown(Shown::main);
    send.enabled = [this] { return stamp_; };
    send.why = [] { return Text{"The letter has no stamp."}; };
    controls_.group("Post");
    controls_.toggle("stamp", "Stamp", stamp_).in_experiment("How much?");
  }
  void simulate(Milliseconds time) override {
    left_ -= time;
    if (left_ == 0ms)
      record_.mark(now() + time, MarkKind::settled, "arrived", "The letter is there");
  }

 private:
  bool stamp_ = false;
  Milliseconds left_ = 0ms;
};

constexpr Question letter_questions[] = {{"price", "How much?", nullptr, 100}};
const Sim letter{.id = "letter",
                 .title = "Letter",
                 .make_model = [](std::uint64_t seed) -> std::unique_ptr<Model> {
                   return std::make_unique<Letter>(seed);
                 },
                 .narrator = play::narrator_of<Letter>,
                 .only_first = "send",
                 .questions = letter_questions};

}  // namespace

TEST_CASE("A disabled control says why it refuses", "[hints]") {
  Session session{letter, 1};
  const auto error = session.press("send");
  REQUIRE(error);
  CHECK(error->reason == "'send' is currently disabled: The letter has no stamp.");
}

TEST_CASE("The first time that a decisive moment comes the wall clock stands still there",
          "[hints]") {
  Session session{letter, 1};
  REQUIRE_FALSE(session.set("stamp", true));
  REQUIRE_FALSE(session.press("send"));
  for (int i = 0; i < 100; ++i) session.tick(0.1);
  CHECK(session.playback().state() == Playback::State::at_moment);
  CHECK(session.timeline().now() >= 1000ms);
  CHECK(session.timeline().now() < 1020ms);
  CHECK_FALSE(session.running());
  session.playback().resume();
  for (int i = 0; i < 100; ++i) session.tick(0.1);
  CHECK(session.timeline().now() == 2000ms);

  // Once is enough, until Reset; and whoever plays by program or link is never held.
  REQUIRE_FALSE(session.press("send"));
  for (int i = 0; i < 100; ++i) session.tick(0.1);
  CHECK(session.timeline().now() == 4000ms);
  REQUIRE_FALSE(session.press("reset"));
  REQUIRE_FALSE(session.set("stamp", true));
  REQUIRE_FALSE(session.press("send"));
  for (int i = 0; i < 100; ++i) session.tick(0.1);
  CHECK(session.playback().state() == Playback::State::at_moment);
  Session other{letter, 1};
  REQUIRE_FALSE(other.set("stamp", true));
  REQUIRE_FALSE(other.press("send"));
  REQUIRE_FALSE(other.advance(2));
  CHECK(other.timeline().now() == 2000ms);
}

TEST_CASE("While time is paused the next step is to let it pass", "[hints]") {
  Session session{letter, 1};
  REQUIRE_FALSE(session.set("stamp", true));
  REQUIRE_FALSE(session.press("send"));
  CHECK(Presenter{session}.status_line().control != "pause");
  REQUIRE_FALSE(session.set("pause", true));
  CHECK(Presenter{session}.status_line().control == "pause");
  CHECK(Presenter{session}.status_line().news == "The letter is under way.");
}

TEST_CASE("An author can have fewer controls offered, and hints name no others", "[hints]") {
  Session session{letter, 1};
  REQUIRE_FALSE(session.offer_only("send,reset"));
  CHECK(session.page().offers(*session.find("send")));
  CHECK_FALSE(session.page().offers(*session.find("explore")));
  CHECK(Presenter{session}.status_line().control != "stamp");
  REQUIRE_FALSE(session.set("stamp", true));  // a program reaches all
  CHECK(Presenter{session}.status_line().control == "send");
  REQUIRE_FALSE(session.offer_only("first"));
  CHECK_FALSE(session.page().offers(*session.find("reset")));
  const auto error = session.offer_only("send,post");
  REQUIRE(error);
  CHECK(error->words() == "'only' takes 'first' or any of: send, reset, explore, not 'post'");
  CHECK_FALSE(session.page().offers(*session.find("reset")));
  REQUIRE_FALSE(session.offer_only("explore"));
  CHECK(session.page().offers(*session.find("stamp")));
  REQUIRE_FALSE(session.offer_only(""));
  CHECK(session.page().offers(*session.find("reset")));
}
