// The story engine, on a kettle that heats by one degree every 10 ms.

#include "stage/session/story_player.hpp"

#include <catch2/catch_test_macros.hpp>

#include "play.hpp"
#include "stage/narration/narrator.hpp"

using namespace microsims;

namespace {

class Kettle : public ModelOf<Kettle> {
 public:
  explicit Kettle(std::uint64_t /*seed*/) { declare(); }

  int degrees() const { return 20 + static_cast<int>(heated_ / 10ms); }
  int cups = 1, poured = 0, volume = 1;
  bool is_on = false;

  Milliseconds busy_for() const override { return is_on ? 10ms - heated_ % 10ms : 0ms; }
  void state(Json& json) const override { json.member("degrees", degrees()); }
  std::string describe() const override { return {}; }
  Hint hint() const override { return {.news = "The kettle."}; }

 protected:
  void declare() override {
    controls_.slider("cups", "Cups", cups, {1, 4, 1});
    controls_.slider("volume", "Volume", volume, {1, 4, 1});
    controls_.toggle("on", "On", is_on);
    controls_.button("rinse", "Rinse", [] {});
    controls_.button("pour", "Pour", [this] { ++poured; });
  }
  void simulate(Milliseconds time) override {
    heated_ += time;
    if (degrees() == 100 && heated_ % 10ms == 0ms)
      record_.mark(now() + time, MarkKind::act, "boiled", "Boiled");
  }

 private:
  Milliseconds heated_ = 0ms;
};

const Story& kettle_story() {
  using namespace moves;
  static const Story story{
      .steps = {{.id = "warm",
                 .title = "Warm",
                 .setup = "It is cold.",
                 .question = "Will it warm up?",
                 .answers = {"No", "Yes"},
                 .correct = 1,
                 .moves = {set("cups", "1"), set("on", "true").cue("heat"),
                           wait_until([](const Kettle& kettle) { return kettle.degrees() >= 60; })},
                 .result = "It has {degrees} degrees.",
                 .moment = "warm"},
                {.id = "boil",
                 .title = "Boil",
                 .setup = "Now boil it.",
                 .prepare = {press("rinse"), wait_about(100ms)},
                 .action = "Boil",
                 .moves = {set("cups", "2").say("One two three."), wait_for("boiled"),
                           set("on", "false").say("Off.")},
                 .result = "It stopped at {degrees}.",
                 .moment = "boiled"},
                {.id = "serve",
                 .title = "Your turn",
                 .setup = "Pour twice.",
                 .moves = {set("cups", "4")},
                 .checks = {{"Two", [](const Kettle& kettle) { return kettle.poured == 2; }}},
                 .solution = {press("pour"), press("pour")},
                 .result = "Served.",
                 .moment = "served"}},
      .recap = {},
      .fill =
          [](Text text, const Kettle& kettle) {
            return fill(text, {{"degrees", kettle.degrees()}});
          },
      .unrelated_controls = "volume"};
  return story;
}

const Sim kettle_sim = [] {
  Sim sim = play::sim_of_model<Kettle>("kettle");
  sim.story = kettle_story;
  return sim;
}();

using KettleScreen = StoryPlayer::Screen;

const Kettle& kettle_in(const Session& session) {
  return play::model_of<Kettle>(session);
}

void play_step(Session& session, std::optional<std::size_t> answer = std::nullopt) {
  session.advance_story(answer);
  for (int frame = 0; frame < 1000 && session.running(); ++frame) session.tick(0.033);
}

}  // namespace

TEST_CASE("A step issues ordinary commands, and holds its last frame", "[story-player]") {
  Session session{kettle_sim, 1};
  CHECK(Narrator{session}.story_sentence() == "It is cold. Will it warm up?");
  CHECK(session.story().cue().empty());
  play_step(session, 0);
  CHECK(session.story().screen() == KettleScreen::result);
  CHECK(session.story().sentence() == "It has 60 degrees.");
  CHECK(session.story().prediction_in(0) == 0);
  CHECK(session.story().cue() == "heat");
  CHECK(session.playback().paused());
  CHECK(play::link_to(session).ends_with("&do=on=true@0&at=0.4"));
}

TEST_CASE("A result keeps its numbers, and the next step starts where it ended", "[story-player]") {
  Session session{kettle_sim, 1};
  session.advance_story(1);
  REQUIRE_FALSE(session.advance(3));
  REQUIRE(kettle_in(session).degrees() == 320);
  CHECK(session.story().sentence() == "It has 60 degrees.");
  session.advance_story();
  CHECK(session.story().screen() == KettleScreen::setup);
  CHECK(kettle_in(session).degrees() == 70);
  REQUIRE_FALSE(session.advance(2));
  play_step(session);
  CHECK(session.story().sentence() == "It stopped at 100.");
}

TEST_CASE("The clock waits until a caption has been read", "[story-player]") {
  Session session{kettle_sim, 1};
  play_step(session, 1);
  session.advance_story();
  session.advance_story();
  double seconds = 0;
  for (; session.story().sentence() == "One two three."; seconds += 0.05) session.tick(0.05);
  CHECK(seconds >= seconds_to_read("One two three."));
  CHECK(session.story().sentence() == "Off.");
  CHECK(kettle_in(session).degrees() == 100);
}

TEST_CASE("The same command by hand counts, and any other leaves the story", "[story-player]") {
  Session session{kettle_sim, 1};
  play::set(session, "volume", "3");
  play::set(session, "on", "true");
  REQUIRE_FALSE(session.advance(0.4));
  CHECK(session.story().screen() == KettleScreen::result);
  play::press(session, "pour");
  CHECK(session.story().screen() == KettleScreen::away);
  CHECK(Narrator{session}.story_sentence().empty());
  session.advance_story();
  CHECK(session.story().screen() == KettleScreen::setup);
  CHECK(session.story().current() == 1);
  CHECK(kettle_in(session).poured == 0);
}

TEST_CASE("An unrelated control doesn't disturb a step or its last frame", "[story-player]") {
  Session session{kettle_sim, 1};
  session.advance_story(1);
  session.tick(0.1);
  play::set(session, "volume", "2");
  REQUIRE(session.story().is_performing());
  while (session.tick(0.1)) continue;
  play::set(session, "volume", "3");
  CHECK(session.story().sentence() == "It has 60 degrees.");
  CHECK(session.playback().paused());
}

TEST_CASE("A script's command never triggers the rest of a step", "[story-player]") {
  const auto session = play::open(kettle_sim, "?do=on=true@0,rinse@0.4,cups=2@0.5&at=0.5");
  REQUIRE_FALSE(session->advance(1));
  CHECK(kettle_in(*session).is_on);
  CHECK(session->story().screen() == KettleScreen::away);
}

TEST_CASE("The challenge accepts any solution, and Show me starts it over", "[story-player]") {
  Session session{kettle_sim, 1};
  for (int press = 0; press < 4; ++press) play_step(session, 1);
  REQUIRE(session.story().screen() == KettleScreen::challenge);
  CHECK(kettle_in(session).cups == 4);
  play::set(session, "cups", "3");
  play::press(session, "pour");
  REQUIRE(session.story().screen() == KettleScreen::challenge);
  SECTION("by hand") {
    play::press(session, "pour");
  }
  SECTION("shown") {
    play_step(session);
    CHECK(kettle_in(session).cups == 4);
  }
  CHECK(session.story().sentence() == "Served.");
  session.advance_story();
  CHECK(session.story().screen() == KettleScreen::finished);
  CHECK(session.story().current() == 3);
  session.return_to_step(1);
  CHECK(session.story().sentence() == "Now boil it.");
  CHECK(kettle_in(session).degrees() == 70);
}

TEST_CASE("A URL's settings stay until the user starts the story", "[story-player]") {
  const auto session = play::open(kettle_sim, "?cups=3");
  CHECK(session->story().screen() == KettleScreen::away);
  session->advance_story();
  CHECK(session->story().screen() == KettleScreen::setup);
  CHECK(kettle_in(*session).cups == 1);
  session->reset();
  CHECK(kettle_in(*session).cups == 3);
  CHECK(play::open(kettle_sim, "?cups=1&volume=2")->story().screen() == KettleScreen::setup);
}

TEST_CASE("An author's choice of controls or own guide hides the story", "[story-player]") {
  Session session{kettle_sim, 1};
  REQUIRE_FALSE(session.offer_only("pour"));
  CHECK_FALSE(session.story().story());
  session.advance_story(0);
  CHECK_FALSE(kettle_in(session).is_on);
  REQUIRE_FALSE(session.offer_only(""));
  CHECK(session.story().story());
  session.pin_story(true);
  REQUIRE_FALSE(session.offer_only("pour"));
  CHECK(session.story().story());
  session.pin_story(false);
  REQUIRE_FALSE(session.offer_only(""));
  CHECK_FALSE(session.story().story());
}

TEST_CASE("Play can't run past a question that the story has led to", "[story-player]") {
  Session session{kettle_sim, 1};
  play_step(session, 1);
  for (const KettleScreen screen : {KettleScreen::result, KettleScreen::setup}) {
    play::set(session, "pause", "false");
    CHECK_FALSE(session.tick(1));
    CHECK(session.story().screen() == screen);
    if (screen == KettleScreen::result) session.advance_story();
  }
  session.play_freely();
  CHECK(session.tick(1));
}

TEST_CASE("A later step can be opened, but the steps that were skipped earn nothing",
          "[story-player]") {
  Session session{kettle_sim, 1};
  REQUIRE_FALSE(session.open_task("serve"));
  for (int frame = 0; frame < 100 && session.is_performing(); ++frame) session.tick(0.1);
  play::press(session, "pour");
  play::press(session, "pour");
  CHECK(session.progress() == "1_serve.o_serve.scd");
  REQUIRE_FALSE(session.open_task("warm"));
  play_step(session, 0);
  session.reset();
  play_step(session, 1);
  CHECK(session.progress() == "1_warm.o_serve.scd_warm.wd");
  CHECK_FALSE(play::open(kettle_sim, play::link_to(session))
                  ->record()
                  .has("warm", StoryRecord::Flag::done));
}

TEST_CASE("A scripted story shares its run with the Simulation view", "[story-player]") {
  Session session{kettle_sim, 1};
  play_step(session, 1);
  const std::string state = play::state(session.model());
  session.show_simulation();
  CHECK((session.is_in_simulation() && play::state(session.model()) == state));
  session.show_story();
  CHECK((!session.is_in_simulation() && play::state(session.model()) == state));
}
