// The hands-on story engine, on a safe whose door opens a second after the right number is dialed.

#include "stage/session/task_player.hpp"

#include <catch2/catch_test_macros.hpp>

#include "stage/narration/task_words.hpp"
#include "task_walk.hpp"

using namespace microsims;

namespace {

class Safe : public ModelOf<Safe> {
 public:
  explicit Safe(std::uint64_t /*seed*/) { declare(); }

  int dial = 0, locks = 1;

  Milliseconds busy_for() const override { return left_; }
  void state(Json& json) const override {
    json.member("dial", dial);
    json.member("locks", locks);
  }
  std::string describe() const override { return {}; }
  Hint hint() const override { return {.news = "The safe."}; }

 protected:
  void declare() override {
    controls_.slider("dial", "Dial", dial, {0, 19, 1});
    controls_.slider("locks", "Locks", locks, {1, 3, 1});
    controls_.button("pull", "Pull", [this] { left_ = 1000ms; });
    controls_.button("knock", "Knock", [] {});
  }
  void simulate(Milliseconds time) override {
    left_ -= time;
    const bool opens = dial == 7 && locks < 3;
    if (left_ == 0ms) record_.mark(now() + time, MarkKind::act, opens ? "opened" : "stuck", "Door");
  }

 private:
  Milliseconds left_ = 0ms;
};

constexpr Text safe_open = "Open.", safe_stuck = "Stuck.";

tasks::Status open_the_safe(const tasks::Attempt& attempt, const Safe&) {
  if (attempt.count("opened") > 0) return tasks::won(safe_open);
  return attempt.count("stuck") > 0 ? tasks::miss(safe_stuck) : tasks::Status{};
}

tasks::Status keep_it_shut(const tasks::Attempt& attempt, const Safe&) {
  return attempt.count("opened") > 0 ? tasks::lost(safe_open) : tasks::won(safe_stuck);
}

const tasks::Story& safe_story() {
  static const tasks::Story story{
      .steps =
          {{.texts = {.id = "open"},
            .controls = "dial,pull",
            .goal = tasks::goal<open_the_safe>,
            .solution = "dial=7 +100 pull @opened"},
           {.texts =
                {"guess",
                 [] {
                   return tasks::Sentences{.answers = {"No", "Yes"}, .explanations = {"It was 7."}};
                 }},
            .start = "dial=7 pull +500",
            .correct = 2,
            .answer_controls = "knock,pull",
            .goal = tasks::goal<open_the_safe>,
            .solution = "..."}},
      .puzzles = {{.texts = {"crack",
                             [] {
                               return tasks::Sentences{.hints = {"Odd.", "Prime."}};
                             }},
                   .controls = "dial,pull",
                   .goal = tasks::goal<open_the_safe>,
                   .solution = "dial=7 pull ...",
                   .budget = {"pull", 1}},
                  {.texts = {"defend",
                             [] {
                               return tasks::Sentences{.hints = {"More.", "Three."}};
                             }},
                   .settings = "locks=2",
                   .controls = "locks",
                   .goal = tasks::goal<keep_it_shut>,
                   .solution = "locks=3",
                   .attack = [](const Safe&) { return std::string{"dial=7 pull ..."}; }}},
      .recap = {}};
  return story;
}

const Sim safe_sim = [] {
  Sim sim = play::sim_of_model<Safe>("safe");
  sim.tasks = safe_story;
  return sim;
}();

using SafeScreen = TaskPlayer::Screen;
using Flag = StoryRecord::Flag;

}  // namespace

TEST_CASE("A goal is met by any route, and its result stands", "[task-player]") {
  Session session{safe_sim, 1};
  CHECK(session.timeline().commands().empty());
  CHECK(play::moves(session, "knock pull ...") == safe_stuck);
  CHECK(play::moves(session, "locks=2 dial=7 pull +999") == safe_stuck);
  CHECK(play::moves(session, "+1") == safe_open);
  play::moves(session, "dial=1 pull ...");
  CHECK(session.tasks().screen() == SafeScreen::result);
  CHECK(session.progress() == "1_open.o_open.d");
  REQUIRE_FALSE(session.seek(0.5));
  CHECK(session.tasks().screen() == SafeScreen::task);
}

TEST_CASE("Undo takes back a whole drag of a slider, but one press at a time", "[task-player]") {
  Session session{safe_sim, 1};
  play::moves(session, "knock knock dial=1 dial=2 dial=3");
  for (const std::size_t left : {2, 1, 0, 0}) {
    session.act_in_task(&TaskPlayer::undo);
    CHECK(session.timeline().commands().size() == left);
  }
}

TEST_CASE("The clock waits at a question, and only the first answer counts", "[task-player]") {
  Session session{safe_sim, 1};
  REQUIRE_FALSE(session.open_task("guess"));
  play::set(session, "pause", "false");
  CHECK_FALSE(session.tick(5));
  CHECK(session.tasks().locks("dial"));
  play::press(session, "knock");  // points at the first answer
  play::watch(session);
  CHECK(task_words(session).explanation.view() == "It was 7.");
  session.reset();
  play::open_task(session, "guess");
  play::watch(session);
  CHECK(session.tasks().answer() == 1);
  CHECK(session.record().has("guess", Flag::wrong));
  CHECK_FALSE(session.record().has("guess", Flag::right));
}

TEST_CASE("An answer given after the result was seen doesn't count", "[task-player]") {
  Session session{safe_sim, 1};
  REQUIRE_FALSE(session.open_task("guess"));
  session.advance_story();
  play::watch(session);
  play::open_task(session, "guess");
  CHECK_FALSE(session.record().has("guess", Flag::right));
}

TEST_CASE("A puzzle is lost over its budget or with a locked control", "[task-player]") {
  for (const char* moves : {"pull ... dial=7 pull ...", "locks=2 dial=7 pull ..."}) {
    Session session{safe_sim, 1};
    play::open_task(session, "crack");
    play::moves(session, moves);
    CHECK(session.tasks().status().kind == tasks::Status::Kind::lost);
    CHECK_FALSE(session.record().has("crack", Flag::done));
    session.act_in_task(&TaskPlayer::restart);
    CHECK(play::moves(session, "dial=7 pull ...") == safe_open);
    CHECK(session.record().has("crack", Flag::scored));
  }
}

TEST_CASE("Two hints come before the solution, which costs the score but not the star",
          "[task-player]") {
  Session session{safe_sim, 1};
  play::open_task(session, "crack");
  for (const char* hint : {"Odd.", "Prime."}) {
    session.advance_story();
    CHECK(task_words(session).hint.view() == hint);
  }
  session.advance_story();
  play::moves(session,
              "dial=6 dial=7 ...");  // interrupting the solution doesn't make it the learner's
  CHECK(session.tasks().screen() == SafeScreen::result);
  CHECK_FALSE(session.record().has("crack", Flag::solved));
  session.act_in_task(&TaskPlayer::restart);
  play::moves(session, "dial=7 pull ...");
  CHECK(session.record().has("crack", Flag::solved));
  CHECK_FALSE(session.record().has("crack", Flag::scored));
}

TEST_CASE("A design counts once it has been attacked, and a change takes the attack back",
          "[task-player]") {
  Session session{safe_sim, 1};
  play::open_task(session, "defend");
  CHECK_FALSE(session.tasks().status().is_final());
  CHECK(play::attack(session) == safe_open);
  play::moves(session, "locks=3");
  CHECK(play::model_of<Safe>(session).dial == 0);
  CHECK(session.tasks().screen() == SafeScreen::task);
  CHECK(play::attack(session) == safe_stuck);
  CHECK(session.record().has("defend", Flag::scored));
  session.advance_story();
  CHECK(session.tasks().screen() == SafeScreen::finished);
}

TEST_CASE("Free play keeps the run, and nothing done in it counts", "[task-player]") {
  Session session{safe_sim, 1};
  play::open_task(session, "crack");
  play::moves(session, "dial=7");
  session.play_freely();
  session.advance_story();
  CHECK(play::model_of<Safe>(session).dial == 7);
  session.play_freely();
  play::moves(session, "pull ...");
  session.advance_story();
  CHECK(session.current_task() == "crack");
  CHECK(play::model_of<Safe>(session).dial == 0);
  CHECK_FALSE(session.record().has("crack", Flag::done));
}

TEST_CASE("A URL opens in free play unless it names a task that its run belongs to",
          "[task-player]") {
  for (const char* query :
       {"?dial=3", "?do=knock@0", "?explore=true", "?task=guess&do=knock@0&at=1"})
    CHECK(play::open(safe_sim, query)->tasks().screen() == SafeScreen::free);
  CHECK(play::open(safe_sim, "?dial=0&seed=5")->current_task() == "open");
  std::vector<std::string> warnings;
  CHECK(play::open(safe_sim, "?task=nothing", &warnings)->tasks().screen() == SafeScreen::free);
  CHECK(warnings.size() == 1);

  const auto session = play::open(safe_sim, "?task=defend");
  play::moves(*session, "locks=3");
  session->reset();
  CHECK(session->current_task() == "defend");
  CHECK(play::model_of<Safe>(*session).locks == 2);
}

TEST_CASE("A link that stops short of the solution earns nothing either", "[task-player]") {
  for (const char* query : {"?task=crack&do=dial=7@0&at=0", "?task=crack&dial=7"}) {
    const auto session = play::open(safe_sim, query);
    CHECK(play::moves(*session, "pull ...") == safe_open);
    CHECK_FALSE(session->record().has("crack", Flag::solved));
  }
}

TEST_CASE("Progress is restored on another page, and malformed progress changes nothing",
          "[task-player]") {
  Session session{safe_sim, 1};
  for (const char* text : {"", "2_open", "1_Open", "1_open&x"})
    CHECK_FALSE(session.restore_progress(text, true));
  CHECK(session.progress() == "1_open.o");
  const std::string saved = "1_crack.o_open.d_guess.wd_defend.vds";
  REQUIRE(session.restore_progress(saved, true));
  CHECK(session.progress() == saved);
  REQUIRE(session.restore_progress("1_open_guess.r", false));
  CHECK(session.progress() == saved);
  session.reset();
  CHECK(session.current_task() == "open");
  CHECK(session.record().has("defend", Flag::solved));
}
