#include "stage/timeline/playback.hpp"

#include <catch2/catch_test_macros.hpp>

#include "test_narrator.hpp"

using namespace microsims;

namespace {

// Has a moment from 1.0 s to 1.1 s.
class ClockWithMoment : public ModelOf<ClockWithMoment> {
 public:
  ClockWithMoment() { declare(); }
  Milliseconds busy_for() const override { return 1s; }
  void state(Json&) const override {}
  std::string describe() const { return {}; }
  StatusLine status_line() const { return {}; }
  std::string_view moment() const override { return now() >= 1s && now() < 1100ms ? "one" : ""; }

 protected:
  void declare() override {
    controls_.button("go", "Go", [] {});
    controls_.choice(
        "pick", "Pick", {{"a", "A"}}, [] { return std::string_view{"a"}; },
        [](std::string_view) {});
  }
  void simulate(Milliseconds) override {}
};

struct PlaybackFixture {
  using State = Playback::State;

  PlaybackFixture() {
    timeline.on_jump = [this] { playback.after_jump(); };
  }
  void press_go() { playback.execute({"go", std::nullopt}, ControlKind::button); }
  void restart() {
    Timeline fresh{std::make_unique<ClockWithMoment>()};
    timeline.exchange(fresh);
    playback.after_restart();
  }

  Timeline timeline{std::make_unique<ClockWithMoment>()};
  Playback playback{timeline, play::narrator_of<ClockWithMoment>()};
};

}  // namespace

TEST_CASE_METHOD(PlaybackFixture, "A reset lifts a user's pause but not a script's", "[playback]") {
  playback.pause(State::paused_by_user);
  restart();
  CHECK(playback.state() == State::paused_by_user);
  playback.reset();
  CHECK(playback.state() == State::playing);

  playback.pause(State::paused_by_script);
  playback.pause(State::paused_by_user);
  playback.reset();
  CHECK(playback.state() == State::paused_by_script);
  playback.resume();
  CHECK(playback.state() == State::playing);
}

TEST_CASE_METHOD(PlaybackFixture, "A command ends a review but not a pause", "[playback]") {
  playback.skip(500);
  timeline.go_to(timeline.position_at(300ms));
  CHECK(playback.state() == State::reviewing);
  press_go();
  CHECK(playback.state() == State::playing);

  timeline.go_to(timeline.position_at(100ms));
  playback.pause(State::paused_by_user);
  press_go();
  CHECK(playback.state() == State::paused_by_user);
}

TEST_CASE_METHOD(PlaybackFixture, "A moment stops the clock once per reset", "[playback]") {
  playback.tick(2);
  CHECK(playback.state() == State::at_moment);
  CHECK(timeline.now() == 1s);
  playback.execute({"pick", std::string{"a"}}, ControlKind::choice);
  CHECK(playback.state() == State::at_moment);
  press_go();
  CHECK(playback.state() == State::playing);

  restart();
  playback.tick(2);
  CHECK(timeline.now() == 2s);
  playback.reset();
  restart();
  playback.tick(2);
  CHECK(timeline.now() == 1s);
}

TEST_CASE_METHOD(PlaybackFixture, "A replay plays through moments, and a command ends it",
                 "[playback]") {
  playback.skip(5000);
  playback.replay();
  playback.tick(20);
  CHECK(playback.state() == State::replay_finished);
  CHECK(timeline.now() == 5s);
  press_go();
  CHECK(playback.state() == State::playing);
}

TEST_CASE("A replay waits for each caption to be read, in any language", "[playback]") {
  for (const char* caption :
       {"One two three four five six seven.", "一二三四五六七八九十一二三四五六七八九十。"}) {
    PlaybackFixture fixture;
    Playback& playback = fixture.playback;
    playback.skip(600);
    playback.replay();
    for (const Milliseconds at : {0ms, 200ms, 600ms}) playback.add_caption(at, caption);
    std::vector<double> seconds(3);
    for (int frame = 0; frame < 2000 && playback.running(); ++frame) {
      if (playback.caption() == 0) CHECK(fixture.timeline.now() <= 200ms);
      seconds[playback.caption()] += 0.02;
      playback.tick(0.02);
    }
    for (const double shown : seconds) CHECK(shown >= seconds_to_read(caption) - 0.03);
    CHECK(playback.state() == Playback::State::replay_finished);
  }
}
